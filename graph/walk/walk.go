// Package walk searches the graph of any view.
//
// [Lineage] answers what a node depends on or feeds, with distances, edges, filters and pages; [GetPaths] finds the
// shortest paths between two nodes; [Reach] finds whether there is any, for many pairs; [Walk] only lists the nodes
// within reach. All run the same search, the walker: a breadth-first search over a [view.HandleGraph], one level at a
// time. Between columns it follows nested fields; see [view.FlowQuery.Fields].
//
// A region's flows may be on another machine. [RemoteView] describes a view that fetches them: the search is repeated
// with what has been fetched until nothing is missing. The regions help by searching their own part first: a
// [PartialWalk] is every list of flows that such a search read, so that whoever has it can repeat the search without
// asking.
package walk

import (
	"context"
	"errors"

	"headwater/graph"
	"headwater/graph/view"
)

// A Seed is a node where a walk begins, at a distance from the root.
type Seed struct {
	ID       graph.ID
	Distance int
}

// WalkOptions describe a walk. With the zero value, Depth is 0: the walk visits nothing but its seeds.
type WalkOptions struct {
	Direction   graph.Direction // Downstream or Upstream
	Granularity graph.Granularity
	// Depth is the maximum number of hops; see Unlimited.
	Depth int
	// Kinds are the dependency kinds to follow; 0 means all but Control.
	Kinds   graph.Kinds
	Origins []string
	// FromDeleted continues from seeds that are deleted. Otherwise they lead nowhere.
	FromDeleted bool
	// First, if set, is a process: the first hop follows only the flows that it reports.
	First graph.ID
	// SkipUnseen is as in NodeFilter.
	SkipUnseen bool
}

// Unlimited is a Depth without limit.
const Unlimited = 1 << 30

// A Level has the nodes that a walk found at one depth. Its slices are valid only until emit returns.
type Level struct {
	// Depth is the number of hops from the seeds.
	Depth int
	// Nodes are the handles of the nodes; IDs returns their IDs, for callers that need more than their number.
	Nodes []view.Handle
	// Distances are the nodes' distances, or nil if all equal Depth. A column's distance may be less than Depth: it was
	// found through an edge after its data store had been visited.
	Distances []int32
	walker    *walker
}

// IDs returns the nodes' IDs.
func (r *Level) IDs() []graph.ID {
	w := r.walker
	w.ids = sized(w.ids, len(r.Nodes))
	w.handles.IDs(r.Nodes, w.ids)
	return w.ids
}

// A Summary describes how a walk ended.
type Summary struct {
	// Nodes were found within Levels hops.
	Nodes, Levels int
	Gaps          []view.Gap
	// TimedOut is set if ctx ended first. What was emitted is correct, and the nearest nodes came first.
	TimedOut bool
}

// Walk calls emit with the nodes that seeds reach, seeds included, level by level and in no order within a level. It
// stops early, without an error, when ctx ends.
func Walk(ctx context.Context, v view.View, seeds []Seed, o WalkOptions, emit func(Level) error) (sum Summary, err error) {
	remote, ok := v.(RemoteView)
	if !ok {
		return walkView(ctx, v, seeds, o, emit)
	}
	w := remote.StartWalk(PartialRequest{Granularity: o.Granularity, Depth: o.Depth, Kinds: o.Kinds, Origins: o.Origins})
	for more := true; more && err == nil; {
		if sum, err = walkView(ctx, w, seeds, o, func(Level) error { return nil }); err == nil {
			more, err = w.Fetch(ctx)
		}
	}
	if err != nil {
		return sum, err
	}
	return walkView(ctx, w, seeds, o, emit)
}

// walkView walks a view that needs no fetching.
func walkView(ctx context.Context, v view.View, seeds []Seed, o WalkOptions, emit func(Level) error) (Summary, error) {
	ids := make([]graph.ID, len(seeds))
	for i, s := range seeds {
		ids[i] = s.ID
	}
	emitted := -1 // a walk that starts again finds the same levels
	return withHandles(v, ids, func(g view.HandleGraph) (Summary, error) {
		return walkHandles(ctx, g, seeds, o, func(l Level) error {
			if l.Depth <= emitted {
				return nil
			}
			emitted = l.Depth
			return emit(l)
		})
	})
}

func walkHandles(ctx context.Context, g view.HandleGraph, seeds []Seed, o WalkOptions, emit func(Level) error) (Summary, error) {
	numbered := make([]handleSeed, len(seeds))
	for i, s := range seeds {
		h, _ := g.Handle(s.ID)
		numbered[i] = handleSeed{handle: h, distance: s.Distance}
	}
	if o.SkipUnseen {
		g = newSeenGraph(g)
	}
	var sum Summary
	w := newWalker(g, numbered, o, nil)
	defer w.release()
	for !w.done {
		nodes, err := w.step(ctx)
		if err != nil && ctx.Err() != nil && errors.Is(err, ctx.Err()) {
			sum.TimedOut = true
			break
		}
		if err != nil {
			return sum, err
		}
		if len(nodes) == 0 {
			continue
		}
		sum.Levels = w.level - 1
		sum.Nodes += len(nodes)
		found := Level{Depth: w.level - 1, Nodes: nodes, walker: w}
		if o.Granularity == graph.Columns {
			w.distanceBuf = sized(w.distanceBuf, len(nodes))
			for i, h := range nodes {
				w.distanceBuf[i] = w.resultDistance(h)
			}
			found.Distances = w.distanceBuf
		}
		if err := emit(found); err != nil {
			return sum, err
		}
	}
	sum.Gaps = w.gaps
	return sum, nil
}
