package catalog

// GrantTerm gives a term of a region to one of its copies, which may then take over without an operator. Each term is granted
// once, and terms only grow.
type GrantTerm struct {
	Region string `json:"region"`
	Term   uint64 `json:"term"`
	// To identifies the copy's data folder. Address is where the gateway has reached it, for the audit trail.
	To      string `json:"to"`
	Address string `json:"address"`
}

func (GrantTerm) kind() string { return "term.grant" }

func (c GrantTerm) apply(d *draft) error {
	if err := d.checkRegion(c.Region); err != nil {
		return err
	}
	if err := checkText("to", c.To, 200); err != nil {
		return err
	}
	if err := checkText("address", c.Address, 300); err != nil {
		return err
	}
	switch old, ok := getRow(d.grants, c.Region); {
	case !ok || c.Term > old.Term:
		setEntry(d, &d.grants, c.Region, c)
	case c.Term < old.Term || c.To != old.To:
		return refused("region %q: term %d has been granted to %s", c.Region, old.Term, old.Address)
	}
	return nil
}

// Grant returns the newest term that has been granted in a region, if there is one.
func (s *State) Grant(region string) (GrantTerm, bool) { return getRow(s.grants, region) }
