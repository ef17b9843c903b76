package view

import (
	"context"
	"slices"

	"headwater/graph"
)

// minAmongPage is the least number of matches that SearchAmong reads at a time once its first page has not been enough.
const minAmongPage = 100

// SearchAmong is View.Search among the nodes that selects returns, which is called with sorted IDs. Its pages are full, and its
// cursors are those of selected nodes.
func SearchAmong(ctx context.Context, v View, q SearchQuery,
	selects func([]graph.ID) (map[graph.ID]bool, []Gap, error)) (found SearchPage, err error) {
	limit := q.Limit
	for q.Limit += limit/4 + 2; ; q.Limit = max(q.Limit, minAmongPage) {
		page, err := v.Search(ctx, q)
		if err != nil {
			return found, err
		}
		selected, gaps, err := selects(slices.SortedFunc(slices.Values(page.IDs), graph.ID.Compare))
		if err != nil {
			return found, err
		}
		found.Gaps = slices.Concat(found.Gaps, page.Gaps, gaps)
		for i, id := range page.IDs {
			switch {
			case !selected[id]:
			case len(found.IDs) == limit:
				found.Next = found.Ranks[limit-1].String()
				return found, nil
			default:
				found.IDs, found.Ranks = append(found.IDs, id), append(found.Ranks, page.Ranks[i])
			}
		}
		if q.After = page.Next; q.After == "" {
			return found, nil
		}
	}
}
