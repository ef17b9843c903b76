package catalog

import "cmp"

// RecordDeadLetterReplay adds the replay of a dead letter to the audit trail. Its region carries it out afterwards.
type RecordDeadLetterReplay struct {
	Region string `json:"region"`
	ID     string `json:"id"`
	// Subject is what the event was about, or where it came from.
	Subject string `json:"subject"`
}

func (RecordDeadLetterReplay) kind() string { return "dead.replay" }

func (c RecordDeadLetterReplay) apply(d *draft) error {
	if err := cmp.Or(checkText("the region", c.Region, 200), checkText("the ID", c.ID, 200)); err != nil {
		return err
	}
	d.record(c.Region+"/"+c.ID, map[string]string{"subject": c.Subject}, nil)
	return nil
}

// RecordDeadLetterDrop is RecordDeadLetterReplay for a dead letter that is deleted.
type RecordDeadLetterDrop RecordDeadLetterReplay

func (RecordDeadLetterDrop) kind() string { return "dead.drop" }

func (c RecordDeadLetterDrop) apply(d *draft) error { return RecordDeadLetterReplay(c).apply(d) }
