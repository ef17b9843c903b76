package search

import (
	"testing"

	"headwater/graph"
	"headwater/graph/view"
)

func TestChangedNodeMayMatch(t *testing.T) {
	name := graph.Name{Kind: graph.DataStoreKind, Namespace: "hive://lake", Name: "shop.dailyOrder"}
	changed := textsOf(&view.Node{ID: name.ID(), Name: name, Facts: graph.Facts{
		Owners: []string{"ann"}, Columns: []graph.Field{{Path: "net_amount", Description: "Without taxes"}},
	}})
	for _, c := range []struct {
		query *Query
		want  bool
	}{
		{NewQuery("orders daily"), true},
		{NewQuery("order amount column"), true},
		{NewQuery("tax lake ann"), true},
		{NewQuery("weekly orders"), false},
		{NewQuery("amuont"), false},
		{NewSimilarQuery("amoint"), true},
		{NewSimilarQuery("refunds"), false},
	} {
		if got := c.query.mayMatchAmong(changed.words); got != c.want {
			t.Errorf("%q may match: %v", c.query.text, got)
		}
	}
}
