package snapshot

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
)

func TestReplaceKeepsNameOrderAndKinds(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	nodes := new(Nodes)
	for range 5 {
		var b Builder
		for range 2000 {
			name := graph.Name{Kind: graph.DataStoreKind, Namespace: fmt.Sprint(r.IntN(400))}
			name.Name = fmt.Sprint("warehouse.orders_"[:r.IntN(3)*8], r.IntN(1+r.IntN(3)*500))
			b.AddNode(&view.Node{ID: name.ID(), Name: name, Facts: graph.Facts{Kind: name.Namespace}})
		}
		stale := make([]bool, nodes.Len())
		for n := range stale {
			stale[n] = r.IntN(4) == 0
		}
		nodes, _ = nodes.Replace(stale, b.Build().Nodes())
		s := &nodes.s
		for rank, n := range slices.SortedFunc(s.DataStores(), s.compareNames) {
			if got := s.NameRanks()[n]; int(got) != rank || s.Kind(n) != s.Name(n).Namespace || s.Find(s.ID(n)) != n {
				t.Fatalf("%s has kind %s and rank %d, want rank %d", s.Name(n), s.Kind(n), got, rank)
			}
		}
	}
}
