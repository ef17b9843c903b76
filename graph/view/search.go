package view

import (
	"context"
	"slices"
	"strings"

	"headwater/graph"
)

func (v *rowView) Search(ctx context.Context, q SearchQuery) (SearchPage, error) {
	text := FoldText(q.Text)
	after, err := ParseRank(q.After)
	if err != nil {
		return SearchPage{}, err
	}
	if !q.Ancestor.IsZero() {
		return v.searchDescendants(ctx, &q, after)
	}
	var page SearchPage
	given := map[graph.ID]bool{}
	take := func(engine RowReader, r Rank) (bool, error) {
		node, ok, err := v.match(ctx, engine, &q, text, r, given)
		if err != nil || !ok {
			return true, err
		}
		if len(page.IDs) == q.Limit {
			page.Next = page.Ranks[len(page.Ranks)-1].String()
			return false, nil
		}
		page.IDs, page.Ranks = append(page.IDs, node), append(page.Ranks, r)
		return true, ctx.Err()
	}
	if !v.remote() {
		err = v.rows.Search(ctx, text, after, func(r Rank) (bool, error) { return take(v.rows, r) })
		return page, err
	}
	var ranks []Rank // to be read together
	more := true
	look := func() (bool, error) {
		engine, err := v.prefetchMatches(ctx, &q, ranks)
		for i := 0; i < len(ranks) && more && err == nil; i++ {
			more, err = take(engine, ranks[i])
		}
		ranks = ranks[:0]
		return more, err
	}
	err = v.rows.Search(ctx, text, after, func(r Rank) (bool, error) {
		if ranks = append(ranks, r); len(ranks) <= q.Limit {
			return true, nil
		}
		return look()
	})
	if err == nil && more && len(ranks) > 0 {
		_, err = look()
	}
	return page, err
}

// prefetchMatches reads everything known about the nodes that ranks may lead to.
func (v *rowView) prefetchMatches(ctx context.Context, q *SearchQuery, ranks []Rank) (RowReader, error) {
	var bases []graph.ID
	for _, r := range ranks {
		if !q.Includes(r.ID) {
			continue
		}
		node, deleted, err := v.resolveEnd(r.ID)
		if err != nil {
			return nil, err
		}
		if !deleted {
			bases = append(bases, node.Base())
		}
	}
	slices.SortFunc(bases, graph.ID.Compare)
	return v.prefetch(ctx, v.rows, slices.Compact(bases), 0)
}

// match returns the node for a name that matches the text: the node itself, or, if only one of its aliases matches, the
// node that the alias resolves to. Nodes in given have been returned already.
func (v *rowView) match(ctx context.Context, engine RowReader, q *SearchQuery, text string, r Rank, given map[graph.ID]bool) (graph.ID, bool, error) {
	if !q.Includes(r.ID) {
		return graph.ID{}, false, nil
	}
	node, deleted, err := v.resolveEnd(r.ID)
	if err != nil || deleted || given[node] {
		return graph.ID{}, false, err
	}
	match := true
	if node != r.ID {
		err := engine.Names(ctx, []graph.ID{node}, func(id graph.ID, n graph.Name) error {
			match = RankName(SearchText(n), text, id).Class == NoMatch
			return nil
		})
		if err != nil || !match {
			return graph.ID{}, false, err
		}
	}
	match = false
	err = v.emitNodes(ctx, engine, node.Base(), []graph.ID{node}, 0, func(n Node) error {
		match = q.Selects(&n)
		return nil
	})
	given[node] = match
	return node, match, err
}

// Selects reports whether a node exists and has the facts that the query wants. Case is ignored, but for the namespace.
func (q *SearchQuery) Selects(n *Node) bool {
	return n.Deleted == 0 && (q.Region == "" || n.Name.Region == q.Region) && (q.Namespace == "" || n.Name.Namespace == q.Namespace) &&
		(q.Type == "" || strings.EqualFold(n.Facts.Kind, q.Type)) &&
		(q.Owner == "" || slices.ContainsFunc(n.Facts.Owners, func(o string) bool { return FoldText(o) == FoldText(q.Owner) })) &&
		(q.Tag == "" || slices.ContainsFunc(n.Facts.Tags, q.selectsTag))
}

// selectsTag reports whether the query's tag is the name of t, or NAME=VALUE.
func (q *SearchQuery) selectsTag(t graph.Tag) bool {
	want := FoldText(q.Tag)
	return want == FoldText(t.Name) || strings.Contains(want, "=") && want == FoldText(t.Name+"="+t.Value)
}

func (v *rowView) Conflicts(ctx context.Context, after graph.ID, limit int) ([]Conflict, []Gap, error) {
	var conflicts []Conflict
	err := v.rows.AliasedNames(ctx, after, func(id graph.ID) (bool, error) {
		v.mu.Lock()
		ends, err := v.resolver.ConflictingTargets(id)
		v.mu.Unlock()
		if err != nil || len(ends) == 0 {
			return true, err
		}
		names := map[graph.ID]graph.Name{}
		look := append([]graph.ID{id}, ends...)
		slices.SortFunc(look, graph.ID.Compare)
		if err := v.rows.Names(ctx, look, func(id graph.ID, n graph.Name) error {
			names[id] = n
			return nil
		}); err != nil {
			return false, err
		}
		c := Conflict{Name: names[id]}
		for _, e := range ends {
			c.Targets = append(c.Targets, names[e])
		}
		conflicts = append(conflicts, c)
		return len(conflicts) < limit, ctx.Err()
	})
	return conflicts, nil, err
}
