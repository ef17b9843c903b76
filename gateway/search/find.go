package search

import (
	"cmp"
	"context"

	"headwater/graph"
	"headwater/graph/view"
)

// A Request is a page of a search.
type Request struct {
	Query *Query
	// Filter selects kinds of nodes and their facts, and has the length of the page. Its text and its cursor are ignored.
	Filter view.SearchQuery
	// OtherNamespace, unless it is empty, is another spelling of the filter's namespace.
	OtherNamespace string
	After          Rank
	// Selects, unless it is nil, is a further condition.
	Selects func(*view.Node) bool
}

// A Page has the matches of a Request, the best first.
type Page struct {
	Ranks []Rank
	More  bool
	Gaps  []view.Gap
	// Behind is set if an index was still being built, or lacked changes.
	Behind bool
}

// The numbers of nodes that Find first takes from the index, and that it reads at a time, beyond those of the page.
const (
	spareCandidates = 500
	spareReads      = 10
)

// Find returns the nodes that an index proposes, and that match in a view. The index may be nil.
func Find(ctx context.Context, x *Index, v view.View, r Request) (Page, error) {
	if x == nil || r.Query == nil {
		return Page{}, nil
	}
	return find(ctx, v, r, func(r *Request, limit int) ([]Rank, error) { return x.search(ctx, r, limit) })
}

// find returns the nodes that match in a view, of those that a function proposes. That returns fewer than limit only if it has no more.
func find(ctx context.Context, v view.View, r Request, propose func(r *Request, limit int) ([]Rank, error)) (page Page, err error) {
	limit := r.Filter.Limit
	for take, read := limit+spareCandidates, limit+spareReads; ; take *= 8 {
		proposed, err := propose(&r, take)
		if err != nil {
			return page, err
		}
		for rest := proposed; len(rest) > 0; read *= 2 {
			batch := rest[:min(read, len(rest))]
			rest = rest[len(batch):]
			matches, gaps, err := r.verify(ctx, v, batch)
			if err != nil {
				return page, err
			}
			page.Gaps = append(page.Gaps, gaps...)
			if page.Ranks = append(page.Ranks, matches...); len(page.Ranks) > limit {
				page.Ranks, page.More = page.Ranks[:limit], true
				return page, nil
			}
		}
		if len(proposed) < take {
			break
		}
		r.After = proposed[take-1]
	}
	return page, nil
}

// filters reports whether a node has the facts of the filter, with a tag in place of its own.
func (r *Request) filters(n *view.Node, tag string) bool {
	filter := r.Filter
	if filter.Tag = tag; r.OtherNamespace != "" && n.Name.Namespace == r.OtherNamespace {
		filter.Namespace = ""
	}
	return filter.Selects(n)
}

// verify returns those of some proposed nodes that match in a view.
func (r *Request) verify(ctx context.Context, v view.View, proposed []Rank) ([]Rank, []view.Gap, error) {
	matches := map[graph.ID]bool{}
	gaps, err := v.Nodes(ctx, graph.SortedSet(Page{Ranks: proposed}.IDs()), 0, func(n view.Node) error {
		matches[n.ID] = r.filters(&n, r.Filter.Tag) && (r.Selects == nil || r.Selects(&n)) && r.Query.Matches(&n)
		return ctx.Err()
	})

	// A region proposes its own name for a node. The first one that leads to it counts.
	var ranks []Rank
	for i := 0; i < len(proposed) && err == nil; i++ {
		rank := proposed[i]
		if rank.node, err = v.Resolve(ctx, rank.ID); matches[rank.node] {
			matches[rank.node], ranks = false, append(ranks, rank)
		}
	}
	return ranks, gaps, err
}

// IDs returns the IDs of the matches.
func (p Page) IDs() []graph.ID {
	ids := make([]graph.ID, len(p.Ranks))
	for i := range ids {
		ids[i] = cmp.Or(p.Ranks[i].node, p.Ranks[i].ID)
	}
	return ids
}
