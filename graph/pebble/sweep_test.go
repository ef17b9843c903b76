package pebble

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

// The shortcuts of scans give what ordinary reads do, on random histories.
func TestScanShortcuts(t *testing.T) {
	for seed := range uint64(10) {
		s, r := openWith(t, 8<<20), graphtest.NewRandom(seed)
		for range 80 {
			graphtest.Feed(t, s, r.Delta())
		}
		snapshot, err := s.Snapshot()
		if err != nil {
			t.Fatal(err)
		}
		compareSweep(t, view.NewView(snapshot.rows, plan.Forever), r.IDs())
		inMemory := columnEnds(t, snapshot)
		flows := snapshot.rows.flows
		snapshot.rows.flows = nil
		onDisk := columnEnds(t, snapshot)
		snapshot.rows.flows = flows
		if len(inMemory) == 0 || !maps.Equal(inMemory, onDisk) {
			t.Errorf("seed %d: the ends of flows are %v in memory, %v on disk", seed, inMemory, onDisk)
		}
		if err := snapshot.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

func compareSweep(t *testing.T, v view.View, ids []graph.ID) {
	read := func(ids []graph.ID, want view.Want) (nodes []view.Node) {
		if _, err := v.Nodes(t.Context(), ids, want, func(n view.Node) error {
			nodes = append(nodes, n)
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		return nodes
	}
	for _, ids := range [][]graph.ID{ids, slices.DeleteFunc(slices.Clone(ids), graph.ID.IsColumn)} {
		for _, want := range []view.Want{0, view.WantColumns | view.WantPartitions | view.WantObserved} {
			if swept, sought := read(ids, want|view.WantUncached), read(ids, want); len(swept) == 0 || !reflect.DeepEqual(swept, sought) {
				t.Errorf("a sweep reads %+v, want %+v", swept, sought)
			}
		}
	}
}

func columnEnds(t *testing.T, s *Snapshot) map[graph.ID][2]bool {
	ends := map[graph.ID][2]bool{}
	if err := s.ColumnEnds(t.Context(), func(column graph.ID, read, written bool) error {
		ends[column] = [2]bool{ends[column][0] || read, ends[column][1] || written}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return ends
}

func TestContributionsResumeAfterAKey(t *testing.T) {
	s, r := openWith(t, 8<<20), graphtest.NewRandom(1)
	for range 80 {
		graphtest.Feed(t, s, r.Delta())
	}
	after := func(k graph.Key) (keys []graph.Key) {
		for record, err := range s.Contributions(t.Context(), k) {
			if err != nil {
				t.Fatal(err)
			}
			keys = append(keys, record.Key())
		}
		return keys
	}
	all := after(graph.Key{})
	if len(all) < 2 {
		t.Fatalf("only %d contributions", len(all))
	}
	for i, k := range all {
		if got := after(k); !slices.Equal(got, all[i+1:]) {
			t.Errorf("after %v: got %v, want %v", k, got, all[i+1:])
		}
	}
}
