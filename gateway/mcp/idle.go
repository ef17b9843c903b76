package mcp

import (
	"context"
	"slices"

	"headwater/internal/apiclient"
)

// noteIdleUses names what a reader of the SQL would expect next to the root of a lineage by table, and what is not in it because no data
// flow: a table in a WITH clause that nothing uses, or a job that only checks the root.
func noteIdleUses(ctx context.Context, c *call, g *graph, v apiclient.GraphQuery) error {
	data, err := apiclient.JobsAround(ctx, c.api, v.Of)
	if err != nil {
		return err
	}
	nodes := g.byID()
	var inputs, readers []string
	for _, job := range data.Around.Producers {
		for _, read := range job.Reads {
			// A job with several outputs may read a table for another of them.
			if len(job.Writes) == 1 && read.ID != v.Of.ID && nodes[read.ID].Upstream == 0 {
				inputs = append(inputs, c.brief(read))
			}
		}
	}
	for _, job := range data.Around.Consumers {
		if !slices.ContainsFunc(job.Writes, func(n node) bool { return n.ID == v.Of.ID || nodes[n.ID].Downstream > 0 }) {
			readers = append(readers, short(job))
		}
	}
	slices.Sort(inputs)
	slices.Sort(readers)
	if len(inputs) > 0 && v.Direction != "DOWNSTREAM" {
		c.note("Its job also reads these, but is not known to copy data from them: %s.", enumerate(slices.Compact(inputs)))
	}
	if len(readers) > 0 && v.Direction != "UPSTREAM" {
		c.note("These jobs also read it, but are not known to pass its data on: %s.", enumerate(readers))
	}
	return nil
}
