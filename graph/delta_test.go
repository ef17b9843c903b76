package graph_test

import (
	"bytes"
	"reflect"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/testkit/graphtest"
)

// Sealing a delta, or storing and reading it, does not change what it is planned to.
func TestSealKeepsPlan(t *testing.T) {
	r := graphtest.NewRandom(5)
	s1, s2 := plan.NewState(), plan.NewState()
	plan := func(s *plan.State, d *graph.Delta) plan.Planned {
		t.Helper()
		for {
			n, err := s.Missing(d)
			if err != nil {
				t.Fatal(err)
			}
			if n.IsZero() {
				p, err := plan.Plan(s, d)
				if err != nil {
					t.Fatal(err)
				}
				return p
			}
			for _, k := range n.Contributions {
				s.PutContribution(k, nil, nil)
			}
			for _, id := range n.Deletions {
				s.PutDeletions(id, nil)
			}
			for _, id := range n.Writers {
				s.PutWriters(id, nil)
			}
		}
	}
	changes := 0
	for range 500 {
		plain := r.Delta()
		sealed := plain
		sealed.Seal()
		stored := graph.AppendDelta(nil, &sealed)
		back, err := graph.DecodeDelta(stored)
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(graph.AppendContent(nil, &back.Content), graph.AppendContent(nil, &sealed.Content)) {
			t.Fatalf("stored %+v, read back %+v", sealed.Content, back.Content)
		}
		if back.Seal(); !bytes.Equal(graph.AppendDelta(nil, &back), stored) {
			t.Fatalf("sealed again %+v is %+v", sealed, back)
		}
		p1, p2 := plan(s1, &plain), plan(s2, &sealed)
		if !reflect.DeepEqual(p1, p2) {
			t.Fatalf("%+v is planned to %+v, sealed to %+v", plain, p1, p2)
		}
		if p1.Change != nil {
			changes++
		}
	}
	if changes < 50 {
		t.Errorf("%d deltas changed something", changes)
	}
}
