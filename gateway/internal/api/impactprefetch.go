package api

import (
	"context"

	"headwater/gateway/internal/readahead"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// prefetchShare is the share of a request's remaining time that fetching ahead may take.
const prefetchShare = 0.4

// prefetchImpact saves an impact at a gateway requests to the regions, and returns the context for its analysis.
func (s *session) prefetchImpact(ctx context.Context, v *sharedView, root graph.ID, limit int) context.Context {
	if selected(ctx).at("affected").has("priority") { // it is in a facet
		ctx = readahead.OfJobs(ctx, view.WantObserved)
	}
	if v.restricted != nil && root.Kind() != graph.ProcessKind {
		fetching, cancel := s.readContextFor(ctx, prefetchShare)
		defer cancel()
		whole, roots := v.restricted.Unrestricted(root)
		_ = fetchDownstream(fetching, whole, roots[0], limit) // the analysis meets any error or gap that concerns it
	}
	return ctx
}

// fetchDownstream reads the flows downstream of a node and their jobs, if a view has regions. It then keeps them.
//
// A policy hides that its inner view has regions. So an analysis would ask them twice for each level: for the flows,
// and for their jobs, which the policy examines.
func fetchDownstream(ctx context.Context, v view.View, root graph.ID, limit int) error {
	if _, remote := v.(walk.RemoteView); !remote {
		return nil
	}
	q := walk.LineageQuery{Root: root, Depth: walk.Unlimited, Limit: limit}
	if root.IsColumn() {
		q.Granularity = graph.Columns
	}
	answer, err := walk.Lineage(ctx, v, q)
	if err != nil {
		return err
	}
	var jobs []graph.ID
	for i := range answer.Edges {
		for _, source := range answer.Edges[i].Sources {
			if job := source.Contribution.Subject; job.Kind() == graph.ProcessKind {
				jobs = append(jobs, job)
			}
		}
	}
	_, err = v.Nodes(ctx, graph.SortedSet(jobs), view.WantColumns, func(view.Node) error { return nil })
	return err
}
