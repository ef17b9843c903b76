package pebble

import (
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
)

// inputsDir returns the directory of shared test data, or skips the test.
func inputsDir(t testing.TB) string {
	t.Helper()
	dir := cmp.Or(os.Getenv("HEADWATER_INPUTS"), "../../../shared/inputs")
	if _, err := os.Stat(dir); err != nil {
		t.Skip("skipped: no inputs")
	}
	return dir
}

// debianDeltas returns the package graph of Debian as deltas.
func debianDeltas(t testing.TB) []graph.Delta {
	t.Helper()
	f, err := os.Open(filepath.Join(inputsDir(t), "graphs/debian-bookworm/edges.csv.gz"))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()
	z, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	deltas, err := graphtest.Packages(z)
	if err != nil {
		t.Fatal(err)
	}
	edges := 0
	for i := range deltas {
		edges += len(deltas[i].Content.Reads)
	}
	if edges != 264_191 {
		t.Fatalf("%d edges, want 264,191", edges)
	}
	return deltas
}

func TestDebianReachability(t *testing.T) {
	if raceEnabled || !longtest.Full() {
		t.Skip("skipped: needs HEADWATER_TEST=full and no race detector")
	}
	ctx := context.Background()
	deltas := debianDeltas(t)
	stores := map[string]view.Store{"pebble": openWith(t, 8<<20), "model": graphtest.NewModel("local")}
	feeder := graphtest.Feeder{Region: "local"}
	if err := feeder.Feed(ctx, slices.Collect(maps.Values(stores)), deltas...); err != nil {
		t.Fatal(err)
	}
	b, err := os.ReadFile(filepath.Join(inputsDir(t), "graphs/debian-bookworm/expected.json"))
	if err != nil {
		t.Fatal(err)
	}
	var expected struct {
		Answers []struct {
			Start, Direction string
			MaxHops          *int  `json:"max_hops"`
			Reachable        int   `json:"reachable"`
			PerHop           []int `json:"per_hop"`
		} `json:"answers_hard_edges_only"`
	}
	if err := json.Unmarshal(b, &expected); err != nil {
		t.Fatal(err)
	}
	starts := map[string]bool{}
	for which, store := range stores {
		v, err := store.View(ctx, view.At{})
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range expected.Answers {
			starts[want.Start] = true
			q := walk.LineageQuery{Root: graphtest.Package(want.Start).ID(), Direction: graph.Downstream,
				Depth: walk.Unlimited}
			if want.Direction == "upstream" {
				q.Direction = graph.Upstream
			}
			if want.MaxHops != nil {
				q.Depth = *want.MaxHops
			}
			a, err := walk.Lineage(ctx, v, q)
			if err != nil {
				t.Fatal(err)
			}
			hops := map[int]int{}
			for _, n := range a.Nodes[1:] {
				hops[max(n.Upstream, n.Downstream)]++
			}
			if !a.Complete() || len(a.Nodes)-1 != want.Reachable {
				t.Errorf("%s: %s %s, %v hops: reached %d (complete %v), want %d", which, want.Start, want.Direction,
					want.MaxHops, len(a.Nodes)-1, a.Complete(), want.Reachable)
			}
			for i, n := range want.PerHop {
				if hops[i+1] != n {
					t.Errorf("%s: %s %s: %d at hop %d, want %d", which, want.Start, want.Direction, hops[i+1], i+1, n)
				}
			}
		}
		if err := v.Close(); err != nil {
			t.Fatal(err)
		}
	}
	t.Logf("%d answers for %d packages on %d stores", len(expected.Answers), len(starts), len(stores))
}
