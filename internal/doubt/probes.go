package doubt

import (
	"slices"

	"headwater/graph"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// ofUnprobedTag returns the lead for an endpoint that shows the results of a probe of another version.
func ofUnprobedTag(service graph.Name, c *graph.Content) []Lead {
	at := slices.IndexFunc(c.Facts.Tags, func(t graph.Tag) bool { return t.Name == mention.UnprobedTag })
	if at < 0 {
		return nil
	}
	l := Lead{Kind: PartlyUnderstood, Subject: "the service " + service.Name, ColumnsOnly: true, OfProbe: true}
	for _, d := range c.Reads {
		l.Reads = append(l.Reads, d.Name.ID())
	}
	for _, d := range c.Writes {
		l.Writes = append(l.Writes, d.Name.ID())
	}
	l.Reads, l.Writes = graph.SortedSet(l.Reads), graph.SortedSet(l.Writes)
	return []Lead{l.Because(problem.ProbeOutdated.New(c.Facts.Tags[at].Value))}
}
