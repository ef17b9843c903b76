package scan

import (
	"headwater/ingest"
	"headwater/ingest/internal/routines"
	"headwater/ingest/redact"
)

// listCalls lists the statements that call a function of the folder whose tables are missing in their lineage, and
// those whose arguments are not followed into a procedure.
func (s *scanner) listCalls() {
	index := s.routineIndex()
	s.listSwaps()
	l := &s.listing
	for _, j := range s.jobs {
		s.listOpenNames(j)
		for _, c := range j.scripts {
			for _, u := range index.Unread(j.File, c.routines, c.Line) {
				u = u.Because(u.Why().Edit(redact.Text))
				l.Unread = append(l.Unread, u)
				l.Problems = append(l.Problems, ingest.Problem{Where: u.Where, Line: u.Line}.Because(u.Why()))
			}
		}
	}
}

// routineIndex returns the routines of all jobs.
func (s *scanner) routineIndex() *routines.Index {
	var index routines.Index
	for _, j := range s.jobs {
		for _, c := range j.scripts {
			index.Add(c.routines)
		}
	}
	return &index
}
