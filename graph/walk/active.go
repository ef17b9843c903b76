package walk

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/jobs/jobstate"
)

// An activeGraph leaves out dormant and one-off flows. It belongs to one collector.
type activeGraph struct {
	view.HandleGraph
	jobs *jobstate.Index
}

// Hops implements view.HandleGraph.
func (g activeGraph) Hops(
	ctx context.Context, frontier []view.Handle, q *view.FlowQuery, _ *view.Bound, emit view.Emit,
) ([]view.Gap, error) {
	all, gaps, err := collectHops(ctx, g.HandleGraph, frontier, q)
	if err != nil {
		return gaps, err
	}
	subjects := make([]graph.ID, len(all))
	for i, hop := range all {
		subjects[i] = g.Contribution(hop.Contribution).Subject
	}
	g.jobs.Gaps = nil
	if err := g.jobs.LoadIrregular(ctx, subjects); err != nil {
		return gaps, err
	}

	all = slices.DeleteFunc(all, func(hop view.Hop) bool {
		from, to := g.ID(hop.From), g.ID(hop.To)
		if q.Dir == graph.Upstream {
			from, to = to, from
		}
		return !g.jobs.Job(g.Contribution(hop.Contribution).Subject).Flow(from, to).IsActive()
	})
	return append(g.jobs.Gaps, gaps...), emit.Hops(all)
}
