package mcp

import (
	"context"
	"maps"
	"slices"
)

// incompleteTag is the tag of a task that was not understood completely.
const incompleteTag = "lineage-incomplete"

// A writer is a process with what says whether it was understood.
type writer struct {
	node
	Tags       []tag
	Unresolved []string
}

const writersQuery = lineageCall + `nodes { node {
  ...writer ... on DataStore { producers { ...writer } } ... on Column { dataStore { producers { ...writer } } }
} } } }
fragment writer on Process { name tags { name } unresolved }`

// doubtUpstream marks the answer as incomplete if a job at or upstream of the root of a lineage was not understood. Such a job
// may have no flows at all, so it is looked for among the writers of the nodes.
func (c *call) doubtUpstream(ctx context.Context, lineage variables) error {
	v := maps.Clone(lineage)
	v["direction"], v["limit"] = "UPSTREAM", smallLineage
	delete(v, "filter")
	type written struct{ Producers []writer }
	var data struct {
		Lineage struct {
			Nodes []struct {
				Node struct {
					Name       string
					Tags       []tag
					Unresolved []string
					Producers  []writer
					DataStore  written
				}
			}
		}
	}
	if err := c.query(ctx, writersQuery, v, &data); err != nil {
		return err
	}
	partly := map[string]bool{}
	for _, reached := range data.Lineage.Nodes {
		n := &reached.Node
		for _, w := range slices.Concat(n.Producers, n.DataStore.Producers, []writer{{node{Name: n.Name}, n.Tags, n.Unresolved}}) {
			if len(w.Unresolved) > 0 || slices.ContainsFunc(w.Tags, func(t tag) bool { return t.Name == incompleteTag }) {
				partly[w.short()] = true
			}
		}
	}
	if len(partly) > 0 {
		c.lacks("inputs may be missing, since these jobs were not fully understood: %s", enumerate(slices.Sorted(maps.Keys(partly))))
	}
	return nil
}

// doubtDownstream marks the answer as incomplete if anything in a scanned source was not understood. Any of it may be a reader.
func (c *call) doubtDownstream(ctx context.Context) error {
	var data struct {
		Regions []struct {
			Sources []struct {
				Name         string
				ProblemCount int
			}
		}
	}
	if err := c.query(ctx, `{ regions { sources { name problemCount } } }`, nil, &data); err != nil {
		return err
	}
	var sources []string
	for _, r := range data.Regions {
		for _, s := range r.Sources {
			if s.ProblemCount > 0 {
				sources = append(sources, s.Name+" ("+plural(s.ProblemCount, "place")+")")
			}
		}
	}
	if len(sources) > 0 {
		c.lacks("readers may be missing, since parts of these sources were not understood: %s", enumerate(sources))
	}
	return nil
}
