package api

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"headwater/analysis/heat"
	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/testkit/snapshottest"
)

const everyReportField = `
query reports {
	reports { name title description options { name description default choices } }
	report(name: "heat") { ready computing time ageSeconds summary { label type value { text number estimated } } notes
		kinds { name description finding } columns { key title type } headline
		next totalCount omittedCount findingCount complete certain doubts { kind } gaps { region }
		rows { kind node { id } name namespace reason path { id } cells { number } } }
	catalog { layering { preset layers { name patterns optional } } }
}
mutation layers { setLayers(preset: "dbt") { version } }
`

// A listView is a view that has some nodes, and nothing else.
type listView struct {
	view.View
	nodes []*view.Node
}

func (v listView) Nodes(_ context.Context, ids []graph.ID, _ view.Want, emit func(view.Node) error) ([]view.Gap, error) {
	for _, n := range v.nodes {
		if slices.Contains(ids, n.ID) {
			_ = emit(*n)
		}
	}
	return nil, nil
}

func (v listView) search(t *testing.T, q view.SearchQuery) (page view.SearchPage) {
	after, err := view.ParseRank(q.After)
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range v.nodes {
		if r := view.RankName(n.Name.Name, q.Text, n.ID); r.Class != view.NoMatch && r.Compare(after) > 0 && q.Selects(n) {
			page.Ranks = append(page.Ranks, r)
		}
	}
	if slices.SortFunc(page.Ranks, view.Rank.Compare); len(page.Ranks) > q.Limit {
		page.Ranks, page.Next = page.Ranks[:q.Limit], page.Ranks[q.Limit-1].String()
	}
	for _, r := range page.Ranks {
		page.IDs = append(page.IDs, r.ID)
	}
	return page
}

// Pages have each match once and in the order of classes, although heat changes between them.
func TestHotSearch(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	names := []string{"order", "other"}
	for i := range 60 {
		names = append(names, fmt.Sprintf([]string{"order%02d", "big_order%02d", "reorder%02d"}[i%3], i))
	}
	var v listView
	newIndex := func() *heat.Index {
		var g snapshottest.Graph
		for _, name := range names {
			g.Flow(name, names[r.IntN(len(names))]+"-copy")
			g.Flow("order57", name+"-copy")
		}
		h, err := heat.Compute(t.Context(), g.Build(), &report.Demand{})
		if err != nil {
			t.Fatal(err)
		}
		v.nodes = nil
		for _, name := range names {
			v.nodes = append(v.nodes, g.Store(name))
		}
		g.Store("order03").Deleted = 1 // since the index was made
		return h.Index()
	}
	for _, size := range []int{1, 7, 100} {
		var got []string
		for after, more := "", true; more; {
			q := view.SearchQuery{Text: "order", Limit: size, After: after}
			index := newIndex()
			hot, err := newHotSearch(t.Context(), v, index, &q)
			if err != nil {
				t.Fatal(err)
			}
			page, cursor := hot.merge(v.search(t, q), size)
			for _, id := range page.IDs {
				got = append(got, v.nodes[slices.IndexFunc(v.nodes, func(n *view.Node) bool { return n.ID == id })].Name.Name)
			}
			after, more = cursor(len(page.IDs)-1), page.Next != ""
		}
		class := func(name string) int { return view.RankName(name, "order", graph.ID{}).Class }
		if len(got) != 60 || len(slices.Compact(slices.Sorted(slices.Values(got)))) != 60 || got[0] != "order" || got[1] != "order57" ||
			!slices.IsSortedFunc(got, func(a, b string) int { return class(a) - class(b) }) {
			t.Errorf("pages of %d: %s", size, strings.Join(got, " "))
		}
	}
	for _, cursor := range []string{"~", "~AQ~", "~!~"} {
		if _, err := newHotSearch(t.Context(), v, nil, &view.SearchQuery{After: cursor}); err == nil {
			t.Errorf("the cursor %q is accepted", cursor)
		}
	}
}
