package graphtest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// RandomQuery runs a random query, chosen by r, on each store. It returns the query and the results as text; stores
// with equal contents give equal text. Each call makes one query.
func RandomQuery[R view.Reader](ctx context.Context, r *Random, store ...R) (query string, answers []string,
	err error) {
	return randomQuery(ctx, r, r.IntN(6), store)
}

// RandomWalkQuery is RandomQuery restricted to lineage and paths.
func RandomWalkQuery[R view.Reader](ctx context.Context, r *Random, store ...R) (query string, answers []string,
	err error) {
	return randomQuery(ctx, r, r.IntN(4), store)
}

func randomQuery[R view.Reader](ctx context.Context, r *Random, kind int, store []R) (query string, answers []string,
	err error) {
	at := view.At{}
	if r.chance(30) {
		at.AsOf = time.Unix(0, r.Time()).UTC()
	}
	var ask func(v view.View) (string, error)
	switch kind {
	case 0, 1, 2:
		q := walk.LineageQuery{Root: r.AnyID(), Direction: graph.Direction(r.IntN(3)),
			Granularity: graph.Granularity(r.IntN(3)), Depth: r.IntN(6),
			Filter: walk.NodeFilter{PassThrough: r.chance(50)}}
		if r.chance(30) {
			q.Kinds = pick(r, []graph.Kinds{graph.DirectKinds, graph.Control, graph.AllKinds, graph.RowKinds})
		}
		if r.chance(30) {
			q.Limit = 1 + r.IntN(5)
		}
		if r.chance(20) && !r.NoFilters {
			q.Filter.Namespaces = []string{pick(r, worldNamespaces)}
		}
		if r.chance(10) {
			q.Filter.Origins = []string{"openlineage"}
		}
		query = fmt.Sprintf("lineage %+v as of %s", q, at.AsOf)
		ask = func(v view.View) (string, error) { return lineageText(ctx, v, q) }
	case 3:
		q := walk.PathQuery{From: r.AnyID(), To: r.AnyID(), Granularity: graph.Granularity(r.IntN(3)), MaxDepth: 6,
			First: 1 + r.IntN(4)}
		query = fmt.Sprintf("paths %+v as of %s", q, at.AsOf)
		ask = func(v view.View) (string, error) {
			p, err := walk.GetPaths(ctx, v, q)
			return fmt.Sprintf("%+v", p), err
		}
	case 4:
		q := view.SearchQuery{Text: pick(r, []string{"order", "s", "rder", "user_id", "der_it", "_", "", "id", "zzz",
			"ly_s", "EVENTS", "x"}), Limit: 1 + r.IntN(6)}
		if r.chance(30) {
			q.Columns = true
		}
		if r.chance(20) {
			q.Tag = "pii"
		}
		query = fmt.Sprintf("search %+v", q)
		ask = func(v view.View) (string, error) { return searchText(ctx, v, q) }
	default:
		ids := []graph.ID{r.AnyID(), r.AnyID(), r.AnyID()}
		query = fmt.Sprintf("nodes %v as of %s", ids, at.AsOf)
		ask = func(v view.View) (string, error) { return nodesText(ctx, v, ids) }
	}
	for _, s := range store {
		v, err := s.View(ctx, at)
		if err != nil {
			return query, nil, err
		}
		a, err := ask(v)
		if cerr := v.Close(); err == nil {
			err = cerr
		}
		if err != nil {
			return query, nil, fmt.Errorf("%s: %w", query, err)
		}
		answers = append(answers, a)
	}
	return query, answers, nil
}

// lineageText returns all pages of an answer as text.
func lineageText(ctx context.Context, v view.View, q walk.LineageQuery) (string, error) {
	var b strings.Builder
	for page := 0; ; page++ {
		a, err := walk.Lineage(ctx, v, q)
		if err != nil {
			return "", err
		}
		fmt.Fprintf(&b, "page %d, hidden %d, changed %v, gaps %v\n", page, a.Filtered, a.Changed, a.Gaps)
		for _, n := range a.Nodes {
			fmt.Fprintf(&b, "%s %d %d %d\n", n.ID, n.Distance(), n.Upstream, n.Downstream)
		}
		for _, e := range a.Edges {
			fmt.Fprintf(&b, "%s -> %s %s coarse=%v %v\n", e.From, e.To, e.Kinds, e.Coarse, e.Sources)
		}
		if a.Truncated == nil {
			return b.String(), nil
		}
		fmt.Fprintf(&b, "%s\n", a.Truncated.Reason)
		q.After = a.Truncated.After
		if q.After == "" || page > 200 {
			return b.String(), nil
		}
	}
}

func searchText(ctx context.Context, v view.View, q view.SearchQuery) (string, error) {
	var b strings.Builder
	for page := 0; page < 100; page++ {
		p, err := v.Search(ctx, q)
		if err != nil {
			return "", err
		}
		fmt.Fprintf(&b, "%v\n", p.IDs)
		if q.After = p.Next; q.After == "" {
			break
		}
	}
	return b.String(), nil
}

func nodesText(ctx context.Context, v view.View, ids []graph.ID) (string, error) {
	var lines []string
	_, err := v.Nodes(ctx, ids, view.WantColumns|view.WantPartitions|view.WantObserved, func(n view.Node) error {
		column := n.Column
		n.Column = nil
		lines = append(lines, fmt.Sprintf("%+v column %+v", n, column))
		return nil
	})
	if err != nil {
		return "", err
	}
	_, err = v.Contributions(ctx, ids, func(s plan.Version) error {
		content := []byte{}
		if s.Content != nil {
			content = graph.AppendContent(nil, s.Content)
		}
		lines = append(lines, fmt.Sprintf("%+v %x %v %d", s.Record, content, s.Provisional, s.From))
		return nil
	})
	if err != nil {
		return "", err
	}
	conflicts, _, err := v.Conflicts(ctx, graph.ID{}, 3)
	lines = append(lines, fmt.Sprintf("%+v", conflicts))
	slices.Sort(lines)
	return strings.Join(lines, "\n"), err
}
