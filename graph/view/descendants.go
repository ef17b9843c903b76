package view

import (
	"context"
	"slices"

	"headwater/graph"
)

// searchDescendants is Search for a query with an Ancestor.
func (v *rowView) searchDescendants(ctx context.Context, q *SearchQuery, after Rank) (page SearchPage, _ error) {
	ids, err := v.descendantsOf(ctx, q.Ancestor)
	if err != nil {
		return page, err
	}
	text := FoldText(q.Text)
	_, err = v.Nodes(ctx, ids, 0, func(n Node) error {
		rank := RankName(SearchText(n.Name), text, n.ID)
		if rank.Class != NoMatch && rank.Compare(after) > 0 && q.Includes(n.ID) && q.Selects(&n) {
			page.Ranks = append(page.Ranks, rank)
		}
		return nil
	})
	slices.SortFunc(page.Ranks, Rank.Compare)
	if q.Limit > 0 && len(page.Ranks) > q.Limit {
		page.Ranks, page.Next = page.Ranks[:q.Limit], page.Ranks[q.Limit-1].String()
	}
	for _, rank := range page.Ranks {
		page.IDs = append(page.IDs, rank.ID)
	}
	return page, err
}

// descendantsOf returns the processes whose chain of parents leads to one. A child's report mentions its parent, so
// the index of contributors has the candidates of each generation.
func (v *rowView) descendantsOf(ctx context.Context, ancestor graph.ID) (found []graph.ID, err error) {
	if ancestor, err = v.Resolve(ctx, ancestor); err != nil {
		return nil, err
	}
	visited := map[graph.ID]bool{ancestor: true}
	for parents := []graph.ID{ancestor}; len(parents) > 0; {
		var names, candidates []graph.ID
		for _, parent := range parents {
			own, err := v.names(parent)
			if err != nil {
				return nil, err
			}
			names = append(names, own...)
		}
		names = graph.SortedSet(names)
		err := v.rows.Contributors(ctx, names, func(_ graph.ID, by graph.Key) error {
			if !visited[by.Subject] {
				candidates = append(candidates, by.Subject)
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
		children, _, err := descendants(ctx, v, names, graph.SortedSet(candidates), nil)
		if err != nil {
			return nil, err
		}
		parents = slices.DeleteFunc(children, func(id graph.ID) bool { return visited[id] })
		for _, id := range parents {
			visited[id], found = true, append(found, id)
		}
	}
	return found, nil
}
