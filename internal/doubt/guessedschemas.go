package doubt

import (
	"slices"

	"headwater/graph"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// OfGuessedSchemas returns the lead for an operation of a service whose spans name tables without a known search path.
func OfGuessedSchemas(service graph.Name, c *graph.Content) []Lead {
	at := slices.IndexFunc(c.Facts.Tags, func(t graph.Tag) bool { return t.Name == mention.UnknownTablesTag })
	if at < 0 || c.SQL != "" { // a job of a log has a lead of its own
		return nil
	}
	tables := mention.SplitUnresolved(c.Facts.Tags[at].Value)
	l := Lead{Kind: PartlyUnderstood, Subject: "the service " + service.Name}
	l = l.Because(problem.GuessedTraceSchema.New(listOf(tables)))
	for _, d := range c.Reads {
		if slices.Contains(tables, d.Name.Name) {
			l.Reads = append(l.Reads, d.Name.ID())
		}
	}
	for _, d := range c.Writes {
		l.Writes = append(l.Writes, d.Name.ID())
	}
	l.Reads, l.Writes = graph.SortedSet(l.Reads), graph.SortedSet(l.Writes)
	return []Lead{l}
}
