package catalog

// RecordRetraction adds a retraction of reports to the audit trail. The regions carry it out afterwards.
type RecordRetraction struct {
	// Selection says in words what the editor has selected, and Count how much that was.
	Selection string `json:"selection"`
	Count     int    `json:"count"`
	Why       string `json:"why,omitempty"`
}

func (RecordRetraction) kind() string { return "reports.retract" }

func (c RecordRetraction) apply(d *draft) error {
	const maxText = 1000
	if err := checkText("the selection", c.Selection, maxText); err != nil {
		return err
	}
	if err := checkText("why", c.Why, maxText); err != nil && c.Why != "" {
		return err
	}
	d.record(c.Selection, nil, map[string]any{"count": c.Count, "why": c.Why})
	return nil
}

// RecordRetirement is RecordRetraction for the retirement of jobs.
type RecordRetirement RecordRetraction

func (RecordRetirement) kind() string { return "jobs.retire" }

func (c RecordRetirement) apply(d *draft) error { return RecordRetraction(c).apply(d) }
