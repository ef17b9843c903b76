package walk

import (
	"context"

	"headwater/graph"
	"headwater/graph/view"
)

// A RemoteView is a view whose flows are on other machines, so that reading them one by one would be slow. A search
// over it runs in rounds: it searches what has been fetched, then fetches everything it missed in one request per
// region, and starts again, until it misses nothing. The result equals that of a search over a single store. The number
// of rounds is the number of region borders on the longest path, plus one.
type RemoteView interface {
	view.View
	// StartWalk returns a view for one walk. Root of q may be zero.
	StartWalk(q PartialRequest) RemoteWalk
}

// A RemoteWalk is a view for one walk. Nodes whose flows have not been fetched appear to have none.
type RemoteWalk interface {
	view.View
	// Fetch fetches the flows that were missed since the last call. It returns false if there were none: then the
	// result of the last search is correct.
	Fetch(ctx context.Context) (bool, error)
	// NeedsFetch reports whether Fetch would fetch anything, in which case the result of the search may be discarded.
	NeedsFetch(ctx context.Context) bool
	// RootGaps returns the regions that could not be asked about the names that were resolved. If the walk never leaves
	// its root, no flow would show that they are missing.
	RootGaps() []view.Gap
}

// fetchAndWalk calls f with a view until it misses nothing, and returns the gaps around the root.
func fetchAndWalk(ctx context.Context, v view.View, q PartialRequest, f func(v view.View) error) ([]view.Gap, error) {
	remote, ok := v.(RemoteView)
	if !ok {
		return nil, f(v)
	}
	w := remote.StartWalk(q)
	for {
		if err := f(w); err != nil {
			return nil, err
		}
		if more, err := w.Fetch(ctx); err != nil || !more {
			return w.RootGaps(), err
		}
	}
}

// pathPrefetch is how many nodes a search for paths prefetches from each node at which it enters a region.
const pathPrefetch = 2000

// A Prefetcher is a RemoteView that accepts hints: it then fetches details of the roots, the walk q that begins at one
// of them, and details of what it reaches, all in one request.
type Prefetcher interface {
	RemoteView
	// Prefetch announces the IDs of roots, or the names that they may have.
	Prefetch(q PartialRequest, ids []graph.ID, names []graph.Name)
}

// PartialRequest returns the partial walk that a region contributes to the answer.
func (q *LineageQuery) PartialRequest() PartialRequest {
	return PartialRequest{Root: q.allRoots()[0].ID, Direction: q.Direction, Granularity: q.Granularity, Depth: q.Depth, Kinds: q.Kinds, Origins: q.Filter.Origins, Limit: q.Limit}
}
