package plan

import "headwater/graph"

// Confirms reports whether a delta has the content that is stored already. Unless exact is set too, planning it would
// still record that the content was reported at the delta's time. The contribution's record must have been loaded.
func (s *State) Confirms(d *graph.Delta) (confirms, exact bool) {
	c := s.contributions[d.Key()]
	if c == nil || len(c.Record.Runs) == 0 || d.Task != graph.Report {
		return false, false
	}
	next := c.Record
	run := next.add(d, s.info(d).hash)
	if next.equal(&c.Record) {
		return true, true
	}
	last := &c.Record.Runs[len(c.Record.Runs)-1]
	follows := run.ID == "" && last.ID == "" && run.Start > last.Start
	return follows && run.Deletes == last.Deletes && samePartHashes(run.Parts, last.Parts), false
}
