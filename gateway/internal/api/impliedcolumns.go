package api

// A table whose columns are unknown has those that its SELECT * copies are known to have, and the other way round.

import (
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/fieldpath"
)

var bothDirections = [...]graph.Direction{graph.Upstream, graph.Downstream}

// findBehindStars finds the missing columns to which stars carry a column that another data store has.
func (s *impliedSearch) findBehindStars(ctx context.Context) error {
	frontier, err := s.namesakesBehindStars(ctx)
	seen := map[graph.ID]bool{}
	for err == nil && len(frontier) > 0 && len(seen) < maxCopies {
		var next []graph.ID
		for _, id := range frontier {
			seen[id] = true
		}
		err = s.flowsAround(ctx, frontier, view.FlowQuery{Layer: graph.ColumnLayer, Fields: true, Stars: true},
			func(f view.Flow) {
				if _, isMissing := s.missing[f.To]; isMissing {
					s.found[f.To] = "" // the view has learnt its path
					delete(s.missing, f.To)
				}
				if !f.Coarse && !seen[f.To] {
					next = append(next, f.To)
				}
			})
		frontier = graph.SortedSet(next)
	}
	s.isCut = len(frontier) > 0
	return err
}

// namesakesBehindStars returns the columns with the names of missing ones, in the data stores that stars connect with
// theirs.
func (s *impliedSearch) namesakesBehindStars(ctx context.Context) (columns []graph.ID, err error) {
	missing := slices.SortedFunc(maps.Keys(s.missing), graph.ID.Compare)
	seen := map[graph.ID]bool{}
	for frontier := basesOf(missing); len(frontier) > 0 && len(seen) < maxCopies; {
		var next []graph.ID
		tables := view.FlowQuery{Layer: graph.TableLayer, CoarseOnly: true}
		if err := s.flowsAround(ctx, frontier, tables, func(f view.Flow) {
			if fieldpath.IsStarFlow(f.Kinds, f.Coarse) && !seen[f.To] {
				seen[f.To], next = true, append(next, f.To)
			}
		}); err != nil {
			return nil, err
		}
		frontier = graph.SortedSet(next)
	}
	if len(seen) == 0 {
		return nil, nil
	}

	names := map[uint64]bool{}
	for _, id := range missing {
		names[id.ColumnHash()] = true
	}
	stores := slices.SortedFunc(maps.Keys(seen), graph.ID.Compare)
	gaps, err := s.view.Nodes(ctx, stores, view.WantColumns, func(n view.Node) error {
		for _, c := range n.AllColumns() {
			if id := n.ID.Column(c.Path); names[id.ColumnHash()] {
				columns = append(columns, id)
			}
		}
		return nil
	})
	s.gaps = append(s.gaps, gaps...)
	return graph.SortedSet(columns), err
}

// flowsAround calls each with the flows of some nodes in both directions.
func (s *impliedSearch) flowsAround(ctx context.Context, ids []graph.ID, q view.FlowQuery, each func(view.Flow)) error {
	q.FromDeleted = true
	for _, q.Dir = range bothDirections {
		gaps, err := s.view.Flows(ctx, ids, q, func(flows []view.Flow) error {
			for _, f := range flows {
				each(f)
			}
			return nil
		})
		if err != nil {
			return err
		}
		s.gaps = append(s.gaps, gaps...)
	}
	return nil
}
