// Package reported connects nodes with the names that they were reported under.
//
// Headwater changes names: it groups dates, merges jobs, applies aliases and naming rules, and finds the successors of
// jobs. Whatever people attach to a name has to outlive that. So a pattern is compared with all [Names] of a node, and
// an exact name is looked up with [Nodes].
package reported

import (
	"context"
	"errors"
	"iter"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/internal/jobs/jobstate"
)

// Names yields the names of a data store or process, its own first. One with a placeholder represents all its dates;
// see dated.MatchWildcard.
func Names(n *view.Node) iter.Seq[graph.Name] {
	return func(yield func(graph.Name) bool) {
		if !yield(n.Name) {
			return
		}
		for _, alias := range n.Aliases {
			if !yield(alias) {
				return
			}
		}
	}
}

// Nodes returns the node that each of some names means in a view. For a job that has ended, this is its successor,
// unless past is nil. A name without a node keeps its ID, so that whoever reads it gets the gaps.
func Nodes(ctx context.Context, v view.View, past view.Reader, names ...graph.Name) ([]graph.ID, error) {
	if len(names) == 0 {
		return nil, nil
	}

	// Most dates of a series are not stored as names. A gateway resolves a name only once it has read it.
	candidates := make([][]graph.ID, len(names))
	var all []graph.ID
	for i, name := range names {
		candidates[i] = []graph.ID{name.ID()}
		for _, other := range naming.Candidates(name) {
			candidates[i] = append(candidates[i], other.ID())
		}
		all = append(all, candidates[i]...)
	}
	existing := map[graph.ID]*view.Node{}
	if _, err := v.Nodes(ctx, graph.SortedSet(all), view.WantBrief, func(n view.Node) error {
		existing[n.ID] = &n
		return nil
	}); err != nil {
		return nil, err
	}

	nodes := make([]graph.ID, len(names))
	for i := range names {
		for _, candidate := range candidates[i] {
			id, err := v.Resolve(ctx, candidate)
			if err != nil {
				return nil, err
			}
			if nodes[i].IsZero() {
				nodes[i] = id
			}
			if n := existing[id]; n != nil {
				if nodes[i], err = Current(ctx, v, past, n); err != nil {
					return nil, err
				}
				break
			}
		}
	}
	return nodes, nil
}

// Current returns the successor of a node if it is a job that has one, and otherwise its own ID. past may be nil.
func Current(ctx context.Context, v view.View, past view.Reader, n *view.Node) (graph.ID, error) {
	if past == nil || n.Deleted == 0 || n.ID.Kind() != graph.ProcessKind {
		return n.ID, nil
	}
	then, err := past.View(ctx, jobstate.LastMoment(n))
	if err != nil {
		return n.ID, ctx.Err() // its history has expired
	}
	next, _, err := jobstate.Successor(ctx, then, v, n.ID)
	if next.IsZero() {
		next = n.ID
	}
	return next, errors.Join(err, then.Close())
}
