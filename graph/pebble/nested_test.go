package pebble_test

import (
	"reflect"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/graphtest"
)

// withStore opens the store in a file system for the duration of a call.
func withStore(t *testing.T, fs vfs.FS, use func(*pebble.Store)) {
	s, err := pebble.Open("graph", pebble.Options{Region: "local", FS: fs, MemTableBytes: 1 << 20, FactsBytes: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	use(s)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestFieldsAreFollowedAfterARestart(t *testing.T) {
	for seed := range uint64(20) {
		p, fs := graphtest.NewNestedPipeline(seed), vfs.NewMem()
		withStore(t, fs, func(s *pebble.Store) {
			for range 12 {
				graphtest.Feed(t, s, p.AddJob("local"))
			}
		})
		withStore(t, fs, func(s *pebble.Store) { p.Check(t, s, view.At{}, "local") })
	}
}

func TestValidReadsGiveTheSameFields(t *testing.T) {
	type cached struct {
		reads view.ReadSet
		edges []walk.Edge
	}
	reused := 0
	for seed := range uint64(40) {
		p, answers := graphtest.NewNestedPipeline(seed), map[graph.ID]*cached{}
		withStore(t, vfs.NewMem(), func(s *pebble.Store) {
			for range 10 {
				d := p.AddJob("local")
				graphtest.Feed(t, s, d)
				answers[d.Content.Writes[0].Lineage.Columns[0].Inputs[0].Name.ID()] = &cached{}
				v, err := s.View(t.Context(), view.At{})
				if err != nil {
					t.Fatal(err)
				}
				for root, before := range answers {
					now := &cached{}
					q := walk.LineageQuery{Root: root, Direction: graph.Both, Granularity: graph.Columns, Depth: 9}
					a, err := walk.Lineage(t.Context(), view.Track(v, &now.reads), q)
					if err != nil {
						t.Fatal(err)
					}
					now.edges, answers[root] = a.Edges, now
					if !v.(view.HandleView).Handles().(view.Validator).StillValid(&before.reads) {
						continue
					}
					reused++
					if !reflect.DeepEqual(before.edges, now.edges) {
						t.Errorf("seed %d: an answer that counts as valid has changed", seed)
					}
				}
				_ = v.Close() // it was only read
			}
		})
	}
	if reused == 0 {
		t.Error("no answer stayed valid")
	}
}
