package plan

import "slices"

// Restore returns the effect of adding a whole contribution, with its history, to a store that lacks it. All parts must have
// been loaded. The deletions of data stores depend on several contributions, and are not included.
func Restore(c *Contribution) (Planned, error) {
	k := c.Record.Key()
	none := &Contribution{Record: Record{Subject: c.Record.Subject, Origin: c.Record.Origin}, memory: c.memory, loaded: allParts}
	segments, err := c.segments()
	if err != nil {
		return Planned{}, err
	}
	ch := &Change{Key: k, PutParts: c.StoredParts(), History: true}
	if err := ch.indexAll(none, c); err != nil {
		return Planned{}, err
	}
	if err := ch.diffRows(none, nil, c, segments); err != nil {
		return Planned{}, err
	}
	if subject := (IndexEdit{Node: k.Subject, Put: true}); !slices.Contains(ch.Index, subject) {
		ch.Names, ch.NameIDs = append(ch.Names, c.Record.Subject.Normalized()), append(ch.NameIDs, k.Subject)
		ch.Index = append(ch.Index, subject)
	}
	return Planned{Change: ch, Refresh: Refresh{Key: k, Record: &c.Record}}, nil
}
