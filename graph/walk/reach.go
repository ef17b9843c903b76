package walk

import (
	"context"
	"errors"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

// A ReachQuery asks which of some nodes can be reached from any of some others. All IDs must be resolved.
type ReachQuery struct {
	// The search ends once it has found all of To. If To is empty, it visits all that it can reach.
	From, To []graph.ID
}

// A ReachAnswer is the result of one ReachQuery.
type ReachAnswer struct {
	// Distances has the number of hops to each node of To that was found.
	Distances map[graph.ID]int
	// Visited has the nodes whose flows were read, in no order. It is nil if the search has found all of To.
	Visited []graph.ID
	// Cut is CutLimit or CutDeadline if the search was given up, and otherwise empty.
	Cut  string
	Gaps []view.Gap
}

const (
	// maxReachVisits is how many nodes the searches of one call of Reach may visit together. Their IDs take 48 MB.
	maxReachVisits = 2_000_000
	// maxReachPrefetch is the number of nodes up to which the flows of all searches are fetched together.
	maxReachPrefetch = 100_000
	// nearHops is how far regions are asked to look first.
	nearHops = 2
)

// Reach runs many searches over any view. Each takes no further hop once it has visited more than limit nodes. If ctx
// ends, the remaining searches are marked as cut.
func Reach(ctx context.Context, v view.View, queries []ReachQuery, o WalkOptions, limit int) ([]ReachAnswer, error) {
	prefetch := min(len(queries)*min(limit, pathPrefetch), maxReachPrefetch)
	if remote, ok := v.(RemoteView); ok {
		far, err := distantQueries(ctx, remote, queries, o, prefetch)
		if err != nil {
			return nil, err
		}
		if v, err = fetchTogether(ctx, remote, far, o, prefetch); err != nil {
			return nil, err
		}
	}

	results := make([]reachResult, len(queries))
	budget := maxReachVisits
	for i, q := range queries {
		a, err := fetchAndReach(ctx, v, q, o, min(limit, budget))
		if err != nil {
			return nil, err
		}
		results[i], budget = a, budget-len(a.Visited)
	}
	if err := findOverlaps(ctx, v, queries, results); err != nil {
		return nil, err
	}

	answers := make([]ReachAnswer, len(queries))
	for i, q := range queries {
		a := results[i].ReachAnswer
		if len(q.To) > 0 && !slices.ContainsFunc(q.To, a.lacks) {
			a.Visited = nil
		}
		answers[i] = a
	}
	return answers, nil
}

// fetchTogether runs one search from the beginnings of all queries. That fetches what the single searches need, in as
// few rounds as one of them.
func fetchTogether(ctx context.Context, v RemoteView, queries []ReachQuery, o WalkOptions,
	limit int) (view.View, error) {
	w := v.StartWalk(PartialRequest{
		Granularity: o.Granularity, Depth: o.Depth, Kinds: o.Kinds, Origins: o.Origins, Limit: limit,
	})
	var all ReachQuery
	for _, q := range queries {
		all.From = append(all.From, q.From...)
	}
	_, err := fetchAndReach(ctx, w, all, o, limit)
	return w, err
}

// distantQueries leaves out the queries whose targets are at most nearHops away. Regions would otherwise send all that
// lies beyond these, and a cached answer would depend on it.
func distantQueries(ctx context.Context, v RemoteView, queries []ReachQuery, o WalkOptions,
	limit int) (far []ReachQuery, _ error) {
	if o.Depth <= nearHops || !slices.ContainsFunc(queries, func(q ReachQuery) bool { return len(q.To) > 0 }) {
		return queries, nil
	}
	o.Depth = nearHops
	near, err := fetchTogether(ctx, v, queries, o, limit)
	if err != nil {
		return nil, err
	}
	for _, q := range queries {
		a, err := withHandles(near, q.From, func(g view.HandleGraph) (reachResult, error) {
			return reachOver(ctx, g, q, o, limit)
		})
		if err != nil {
			return nil, err
		}
		if len(q.To) == 0 || slices.ContainsFunc(q.To, a.lacks) {
			far = append(far, q)
		}
	}
	return far, nil
}

// A reachResult is an answer before fields are considered.
type reachResult struct {
	ReachAnswer
	// beside has, by level, the columns that were reached in the data stores of missing targets.
	beside [][]graph.ID
}

func (a *ReachAnswer) lacks(id graph.ID) bool {
	_, found := a.Distances[id]
	return !found
}

// fetchAndReach repeats a search until it misses no flows.
func fetchAndReach(ctx context.Context, v view.View, q ReachQuery, o WalkOptions, limit int) (reachResult, error) {
	remote, isRemote := v.(RemoteWalk)
	for {
		a, err := withHandles(v, q.From, func(g view.HandleGraph) (reachResult, error) {
			return reachOver(ctx, g, q, o, limit)
		})
		if err != nil || !isRemote {
			return a, err
		}
		more, err := remote.Fetch(ctx)
		if ctx.Err() != nil { // Fetch may have left flows missing
			a.Cut = CutDeadline
			return a, nil
		}
		if err != nil || !more {
			return a, err
		}
	}
}

// reachOver runs a search over what the view has.
func reachOver(ctx context.Context, g view.HandleGraph, q ReachQuery, o WalkOptions, limit int) (reachResult, error) {
	seeds := make([]handleSeed, len(q.From))
	for i, id := range q.From {
		seeds[i].handle, _ = g.Handle(id)
	}
	w := newWalker(g, seeds, o, nil)
	defer w.release()

	a := reachResult{ReachAnswer: ReachAnswer{Distances: map[graph.ID]int{}}}
	missing := w.findTargets(slices.Clone(q.To), a.Distances)
	a.beside = append(a.beside, nil) // a column does not flow into its own fields
	for !w.done && (len(missing) > 0 || len(q.To) == 0) {
		if len(a.Visited) > limit {
			a.Cut = CutLimit
			break
		}
		nodes, err := w.step(ctx)
		if err != nil && ctx.Err() != nil && errors.Is(err, ctx.Err()) {
			a.Cut = CutDeadline
			break
		}
		if err != nil {
			return a, err
		}
		for _, h := range nodes {
			a.Visited = append(a.Visited, g.ID(h))
		}
		missing = w.findTargets(missing, a.Distances)
		a.beside = append(a.beside, w.columnsBeside(missing))
	}
	for h := range w.deleted {
		a.Visited = append(a.Visited, g.ID(h))
	}
	a.Gaps = w.gaps
	return a, nil
}

// findTargets records the distance of those targets that the last step has led to, and returns the others. A data store
// is reached with any of its columns, and a column with its data store as a whole.
func (w *walker) findTargets(targets []graph.ID, distances map[graph.ID]int) []graph.ID {
	entered := map[view.Handle]bool{}
	if w.options.Granularity == graph.Columns && len(targets) > 0 {
		for _, h := range *w.frontiers.at(w.level) {
			entered[w.handles.Base(h)] = true
		}
	}
	return slices.DeleteFunc(targets, func(id graph.ID) bool {
		h, hasFlows := w.handles.Handle(id)
		found := hasFlows && (w.isVisited(h) || entered[h] || w.deleted[h])
		if !found && id.IsColumn() {
			store, hasFlows := w.handles.Handle(id.Base())
			found = hasFlows && w.allColumns.get(store) != 0
		}
		if found {
			distances[id] = w.level
		}
		return found
	})
}
