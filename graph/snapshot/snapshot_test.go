package snapshot_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/internal/testkit/snapshottest"
)

func names(s *snapshot.Snapshot, nodes []snapshot.Node) string {
	var list []string
	for _, n := range nodes {
		list = append(list, s.Name(n).Name)
	}
	slices.Sort(list)
	return strings.Join(list, " ")
}

func TestFacts(t *testing.T) {
	var g snapshottest.Graph
	g.Task("load", "a", "b")
	a, b, load := g.Store("a"), g.Store("b"), g.Process("load")
	alias := graph.Name{Kind: graph.DataStoreKind, Namespace: "s3://lake", Name: "b"}
	a.Facts.Columns = []graph.Field{{Path: "x"}, {Path: "y"}}
	b.Facts = graph.Facts{Kind: "VIEW", Platform: "hive", Owners: []string{"ann"}, Columns: []graph.Field{{Path: "X"}, {Path: "x"}, {Path: "z"}}}
	b.Aliases, b.Updated = []graph.Name{alias}, 7
	g.Add(graph.ColumnLayer, a.ID.Column("x"), b.ID.Column("x"), load.ID, false)
	g.Add(graph.ColumnLayer, a.ID.Column("y"), b.ID, load.ID, false)
	g.Add(graph.ControlLayer, g.Process("wait").ID, load.ID, load.ID, false)
	g.Add(graph.TableLayer, a.ID, alias.ID(), load.ID, false) // not a node
	s := g.Build()

	n, task := s.Find(alias.ID()), s.Find(load.ID)
	got := fmt.Sprintln(s.Name(n), s.Kind(n), s.Platform(n), s.Owners(n), s.Updated(n), s.Aliases(n), s.Columns(n), s.Columns(s.Find(a.ID)),
		names(s, s.Writers(n)), names(s, s.Reads(task)), names(s, s.Before(task)), names(s, slices.Collect(s.Processes())))
	if want := "db b VIEW hive [ann] 7 [s3://lake b] {2 1 0} {2 0 2} load a wait load wait\n"; got != want {
		t.Errorf("got %swant %s", got, want)
	}
	if want := []snapshot.Flow{{Node: s.Find(a.ID), By: task, Coarse: true}}; !slices.Equal(s.Sources(n), want) {
		t.Errorf("sources are %v, want %v", s.Sources(n), want)
	}
	if empty := new(snapshot.Builder).Build(); empty.Find(a.ID) != snapshot.None {
		t.Error("an empty snapshot has a node")
	}
}

func TestWideTaskIsLinear(t *testing.T) {
	var g snapshottest.Graph
	var ins, outs string
	for i := range 500 {
		ins, outs = fmt.Sprint(ins, " in", i), fmt.Sprint(outs, " out", i)
	}
	g.Task("copy", ins, outs)
	s := g.Build()
	n := s.Find(g.Store("out7").ID)
	if s.Hubs() != 1 || len(s.Sources(n)) != 1 || len(s.Inputs(nil, n)) != 500 {
		t.Errorf("%d hubs, %d flows, %d inputs", s.Hubs(), len(s.Sources(n)), len(s.Inputs(nil, n)))
	}
}

// Inputs and outputs equal those of a search that passes through deleted data stores.
func TestDeletedAreBypassed(t *testing.T) {
	const stores = 60
	hubs := 0
	for seed := range uint64(100) {
		r := rand.New(rand.NewPCG(seed, 0))
		var g snapshottest.Graph
		var reaches [stores][stores]bool
		for task := range 25 {
			width := 2
			if task == 0 {
				width = 25
			}
			ins, outs := r.Perm(stores)[:width], r.Perm(stores)[:width]
			g.Task(fmt.Sprint("t", task), strings.Trim(fmt.Sprint(ins), "[]"), strings.Trim(fmt.Sprint(outs), "[]"))
			for _, in := range ins {
				for _, out := range outs {
					reaches[in][out] = true
				}
			}
		}
		for via := range stores {
			g.Store(fmt.Sprint(via))
			if via%5 != 0 {
				continue
			}
			g.Store(fmt.Sprint(via)).Deleted = 1
			for i := range stores * stores {
				reaches[i/stores][i%stores] = reaches[i/stores][i%stores] || reaches[i/stores][via] && reaches[via][i%stores]
			}
		}
		s := g.Build()
		hubs += s.Hubs()
		node := func(i int) snapshot.Node { return s.Find(g.Store(fmt.Sprint(i)).ID) }
		for i := range stores {
			ins, outs := s.Inputs(nil, node(i)), s.Outputs(nil, node(i))
			for j := range stores {
				both := i != j && i%5 != 0 && j%5 != 0
				if slices.Contains(ins, node(j)) != (both && reaches[j][i]) || slices.Contains(outs, node(j)) != (both && reaches[i][j]) {
					t.Fatalf("seed %d: the flows between %d and %d differ", seed, i, j)
				}
			}
		}
	}
	if hubs == 0 {
		t.Error("no graph had a hub")
	}
}
