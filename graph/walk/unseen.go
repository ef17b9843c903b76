package walk

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/traced"
)

// A seenGraph leaves out the guesses about services that a probe has examined without seeing the values.
type seenGraph struct {
	view.HandleGraph
	// skipped has the nodes that these lead to.
	skipped map[graph.ID]bool
}

func newSeenGraph(g view.HandleGraph) seenGraph { return seenGraph{g, map[graph.ID]bool{}} }

// Hops implements view.HandleGraph.
func (g seenGraph) Hops(
	ctx context.Context, frontier []view.Handle, q *view.FlowQuery, _ *view.Bound, emit view.Emit,
) ([]view.Gap, error) {
	all, gaps, err := collectHops(ctx, g.HandleGraph, frontier, q)
	if err != nil {
		return gaps, err
	}
	return gaps, emit.Hops(slices.DeleteFunc(all, func(hop view.Hop) bool {
		isUnseen := traced.VerdictOf(g.Contribution(hop.Contribution).Origin).IsUnseen()
		if isUnseen {
			g.skipped[g.ID(hop.To)] = true
		}
		return isUnseen
	}))
}

// countSkipped returns the number of skipped nodes that an answer has neither as a whole nor in part.
func (g seenGraph) countSkipped(nodes []AnswerNode) int {
	if len(g.skipped) == 0 {
		return 0
	}
	for _, n := range nodes {
		delete(g.skipped, n.ID)
		delete(g.skipped, n.ID.Base())
	}
	return len(g.skipped)
}

// collectHops returns all hops of a frontier, for a graph that leaves some out. It takes no bound, since any of the
// first neighbours may be among those. The hops are not emitted at once, because a remote view is locked meanwhile.
func collectHops(
	ctx context.Context, g view.HandleGraph, frontier []view.Handle, q *view.FlowQuery,
) (all []view.Hop, _ []view.Gap, _ error) {
	gaps, err := g.Hops(ctx, frontier, q, nil, view.Emit{Hops: func(hops []view.Hop) error {
		all = append(all, hops...)
		return nil
	}})
	return all, gaps, err
}
