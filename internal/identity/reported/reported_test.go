package reported

import (
	"slices"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

func TestNodes(t *testing.T) {
	table := func(name string) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "db", Name: name}
	}
	series, old := table("pay_{date}"), table("old")
	store := graphtest.NewModel("eu")
	written := graph.Dataset{Name: series, Aliases: []graph.Alias{{From: old, To: series}}}
	graphtest.Feed(t, store, graph.Delta{
		Subject: series, Origin: "catalog", Time: 1, Content: graph.Content{Writes: []graph.Dataset{written}},
	})
	v, err := store.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	defer v.Close()

	got, err := Nodes(t.Context(), v, store, old, table("pay_20261230"), table("fees_20261230"))
	if want := []graph.ID{series.ID(), series.ID(), table("fees_20261230").ID()}; !slices.Equal(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
}
