// Package readahead lets a query tell a federation what it will read of jobs later. Regions then send each job once,
// and not again for each further part.
package readahead

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

type jobsKey struct{}

// OfJobs returns a context in which a read of jobs fetches some more parts of them.
func OfJobs(ctx context.Context, parts view.Want) context.Context {
	return context.WithValue(ctx, jobsKey{}, parts)
}

// Parts returns what to fetch for a read of some nodes.
func Parts(ctx context.Context, nodes []graph.ID, want view.Want) view.Want {
	more, ok := ctx.Value(jobsKey{}).(view.Want)
	if !ok || slices.ContainsFunc(nodes, func(id graph.ID) bool { return id.Kind() != graph.ProcessKind }) {
		return want
	}
	return want.Union(more)
}
