package inventory

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
)

func TestPagesAddUp(t *testing.T) {
	const tables = maxListed + 10
	var b snapshot.Builder
	for i := range tables {
		name := graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: fmt.Sprintf("s%d.t%d", i%2, i)}
		b.AddNode(&view.Node{ID: name.ID(), Name: name})
	}
	s := b.Build()
	hideOne := func(nodes []Node) ([]Node, error) {
		return slices.DeleteFunc(nodes, func(n Node) bool { return n.Name.Name == "s1.t1" }), nil
	}
	for _, c := range []struct {
		query   Query
		visible Filter
		nodes   int
		folders map[string]int
	}{
		{Query{}, nil, 0, map[string]int{"db": tables}},
		{Query{Folder: []string{"db"}}, hideOne, 0, map[string]int{"s0": tables / 2, "s1": tables/2 - 1}},
		{Query{Folder: []string{"db", "s1"}}, hideOne, tables/2 - 1, nil},
		{Query{Flat: true}, nil, tables, nil},
		{Query{Flat: true, Limit: maxListed + 1}, hideOne, maxListed + 1, nil},
	} {
		c.query.Kind = graph.DataStoreKind
		got, err := Of(s, c.query, c.visible)
		if err != nil || len(got.Nodes) != c.nodes || !maps.Equal(got.Folders, c.folders) {
			t.Errorf("%+v: %d nodes, folders %v, %v", c.query, len(got.Nodes), got.Folders, err)
		}
	}
}
