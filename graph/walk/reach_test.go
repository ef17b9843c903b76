package walk_test

import (
	"context"
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/graphtest"
)

// forRandomGraphs calls check with views of random histories, and some distinct nodes of each.
func forRandomGraphs(t *testing.T, check func(seed uint64, v view.View, nodes []walk.Root)) {
	for seed := range uint64(150) {
		r, store, feeder := graphtest.NewRandom(seed), graphtest.NewModel("local"), graphtest.Feeder{Region: "local"}
		for range 25 {
			if err := feeder.Feed(t.Context(), []view.Store{store}, r.Delta()); err != nil {
				t.Fatal(err)
			}
		}
		v, err := store.View(t.Context(), view.At{})
		if err != nil {
			t.Fatal(err)
		}
		var nodes []walk.Root
		ids := graph.SortedSet([]graph.ID{r.AnyID(), r.AnyID(), r.AnyID(), r.AnyID(), r.AnyID()})
		_, err = v.Nodes(t.Context(), ids, 0, func(n view.Node) error {
			nodes = append(nodes, walk.Root{ID: n.ID, Deleted: n.Deleted != 0})
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		if len(nodes) > 0 {
			check(seed, v, nodes)
		}
		v.Close()
	}
}

func TestReachAgreesWithPaths(t *testing.T) {
	counts := map[bool]int{}
	forRandomGraphs(t, func(seed uint64, v view.View, nodes []walk.Root) {
		for i := range len(nodes) * len(nodes) {
			from, to := nodes[i/len(nodes)], nodes[i%len(nodes)]
			o := walk.WalkOptions{Direction: graph.Downstream, Granularity: graph.DataStores, Depth: walk.Unlimited}
			switch {
			case from.ID.Kind() != to.ID.Kind() || from.ID == to.ID || to.Deleted:
				continue
			case from.ID.Kind() == graph.ProcessKind:
				o.Granularity = graph.Processes
			case from.ID.IsColumn() || to.ID.IsColumn():
				o.Granularity = graph.Columns
			}
			paths, err := walk.GetPaths(t.Context(), v,
				walk.PathQuery{From: from.ID, To: to.ID, Granularity: o.Granularity, MaxDepth: 99, First: 1})
			if err != nil {
				t.Fatal(err)
			}
			queries := []walk.ReachQuery{{From: []graph.ID{from.ID}, To: []graph.ID{to.ID}}}
			answers, err := walk.Reach(t.Context(), v, queries, o, 1000)
			if err != nil {
				t.Fatal(err)
			}
			hops, found := answers[0].Distances[to.ID]
			counts[found]++
			if found != (len(paths.Paths) > 0) ||
				found && o.Granularity != graph.Columns && hops != len(paths.Paths[0])-1 {
				t.Errorf("seed %d, %v to %v: got %v, but the paths %v", seed, from, to, answers[0].Distances, paths)
			}
		}
	})
	if counts[true] < 20 || counts[false] < 20 {
		t.Errorf("too few pairs with each answer: %v", counts)
	}
}

// readPages returns the nodes of a lineage with their distances, and its edges.
func readPages(t *testing.T, v view.View, q walk.LineageQuery) (map[graph.ID]int, map[[2]graph.ID]bool) {
	nodes, edges := map[graph.ID]int{}, map[[2]graph.ID]bool{}
	for {
		a, err := walk.Lineage(context.Background(), v, q)
		if err != nil {
			t.Fatal(err)
		}
		for _, n := range a.Nodes {
			if _, repeated := nodes[n.ID]; repeated {
				t.Fatalf("%v is listed twice in %+v", n, q)
			}
			nodes[n.ID] = max(n.Upstream, n.Downstream)
		}
		for _, e := range a.Edges {
			edges[[2]graph.ID{e.From, e.To}] = true
		}
		if a.Truncated == nil {
			return nodes, edges
		}
		q.After = a.Truncated.After
	}
}

func TestLineageOfSeveralRootsIsTheUnion(t *testing.T) {
	forRandomGraphs(t, func(seed uint64, v view.View, roots []walk.Root) {
		q := walk.LineageQuery{
			Direction: graph.Direction(seed % 2), Granularity: graph.Granularity(seed % 3), Depth: int(seed % 5),
		}
		want, wantEdges := map[graph.ID]int{}, map[[2]graph.ID]bool{}
		for _, root := range roots {
			q.Root = root.ID
			nodes, edges := readPages(t, v, q)
			maps.Copy(wantEdges, edges)
			for id, hops := range nodes {
				if nearest, known := want[id]; !known || hops < nearest {
					want[id] = hops
				}
			}
		}

		q.Roots = roots
		for _, q.Limit = range []int{0, 2} {
			got, edges := readPages(t, v, q)
			for id, hops := range got {
				// A column is also as near as its data store, if another root reaches that as a whole.
				if store, ok := want[id.Base()]; ok && id.IsColumn() && store <= hops && hops < want[id] {
					got[id] = want[id]
				}
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("seed %d, limit %d: nodes (-want +got):\n%s", seed, q.Limit, diff)
			}
			for edge := range wantEdges {
				if !edges[edge] {
					t.Errorf("seed %d, limit %d: the edge %v is missing", seed, q.Limit, edge)
				}
			}
		}
	})
}
