package scan

import (
	"slices"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/redact"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// listSwaps lists the statements that rename a table which another file fills. The analysis follows rows to the new name only within
// one script. A migration is not listed: it has run once, and the other files use the names that it has left.
func (s *scanner) listSwaps() {
	filledBy := map[graph.Name][]*job{}
	for _, j := range s.jobs {
		for _, c := range j.scripts {
			for _, n := range c.writes {
				filledBy[n] = append(filledBy[n], j)
			}
		}
	}
	l := &s.listing
	for _, j := range s.jobs {
		for _, c := range j.scripts {
			for _, x := range c.changes {
				fillers := filledBy[x.table]
				if x.verb != "RENAME" || x.to.IsZero() || len(fillers) == 0 || slices.Contains(fillers, j) || migration.MatchString(j.File) {
					continue
				}
				reason := problem.SwapAcrossFiles.New(x.to.Name, x.table.Name)
				u := ingest.Unread{Where: j.File, Line: x.line, Extent: ingest.UnreadInPart}.
					Because(reason.Edit(redact.Text))
				u.Mentions.Add(mention.Named(x.table.Name, mention.Reads), mention.Named(x.to.Name, mention.Writes))
				l.Unread = append(l.Unread, u)
				l.Problems = append(l.Problems, ingest.Problem{Where: u.Where, Line: u.Line}.Because(u.Why()))
			}
		}
	}
}
