package federation

import (
	"testing"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/graphtest"
)

// Two regions give a name different targets, and only a third knows that these are one.
func TestAliasesThatForkAndMeetAgain(t *testing.T) {
	state := apply(t, catalog.New(), setRegion("c"), setNamespace("db", "c"))
	index := border.New(state)
	var regions []Region
	aliases := [][3]string{{"a", "fork", "end"}, {"b", "fork", "detour"}, {"c", "x", "y"}, {"d", "detour", "end"}}
	for _, a := range aliases {
		from, to := dataStore(a[0], "db", a[1]), dataStore(a[0], "db", a[2])
		index.Add(from, to)
		d := graph.Delta{Subject: from, Origin: "test", Time: 1}
		d.Content.Writes = []graph.Dataset{{Name: from, Aliases: []graph.Alias{{From: from, To: to}}}}
		store, feeder := graphtest.NewModel(a[0]), graphtest.Feeder{Region: a[0]}
		if err := feeder.Feed(t.Context(), []view.Store{store}, d); err != nil {
			t.Fatal(err)
		}
		regions = append(regions, Region{Name: a[0], Reader: store, Mark: func() graph.Mark { return graph.Mark{} }})
	}
	open := func() view.View {
		v, err := newFederation(t, regions, index).View(t.Context(), view.At{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = v.Close() })
		return v
	}

	fork, end := dataStore("c", "db", "fork").ID(), dataStore("c", "db", "end").ID()
	a, err := walk.Lineage(t.Context(), open(), walk.LineageQuery{Root: fork, Depth: 1})
	if err != nil || a.Nodes[0].ID != end {
		t.Errorf("the walk is %v, want the root %s; error: %v", a, end, err)
	}
	var got graph.ID
	_, err = open().Nodes(t.Context(), []graph.ID{fork}, 0, func(n view.Node) error {
		got = n.ID
		return nil
	})
	if err != nil || got != end {
		t.Errorf("the node is %s, want %s; error: %v", got, end, err)
	}
}
