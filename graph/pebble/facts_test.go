package pebble

import (
	"fmt"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

// The cache holds one version of a node's facts and of a task's contribution, however often they change and are read,
// while each view returns those of its own state.
func TestFactsCacheKeepsOneVersion(t *testing.T) {
	s := openWith(t, 8<<20)
	table := graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: "db", Name: "t"}
	job := graph.Name{Kind: graph.ProcessKind, Region: "local", Namespace: "jobs", Name: "j"}
	fetch := func(v view.View) (description string) {
		if _, err := v.Nodes(t.Context(), []graph.ID{table.ID()}, 0, func(n view.Node) error {
			description = n.Facts.Description
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		if _, err := v.Contributions(t.Context(), []graph.ID{job.ID()}, func(s plan.Version) error {
			if got := s.Content.Writes[0].Facts.Description; got != description {
				t.Errorf("the node's description is %q, its task reports %q", description, got)
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		s.factsCache.Wait()
		return description
	}
	open := func(i int) view.View {
		graphtest.Feed(t, s, graph.Delta{Subject: job, Origin: "declared", State: graph.Declared, Time: int64(i + 1),
			Content: graph.Content{Writes: []graph.Dataset{{Name: table,
				Facts: graph.Facts{Description: fmt.Sprintf("%04d", i)}}}}})
		v, err := s.View(t.Context(), view.At{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := v.Close(); err != nil {
				t.Error(err)
			}
		})
		return v
	}
	old := open(0)
	if got := fetch(old); got != "0000" {
		t.Fatalf("description %q", got)
	}
	left := s.factsCache.RemainingCost()
	if left == s.factsCache.MaxCost() {
		t.Fatal("nothing is cached")
	}
	for i := 1; i < 50; i++ {
		want := fmt.Sprintf("%04d", i)
		now := open(i)
		for _, test := range []struct {
			v    view.View
			want string
		}{{now, want}, {old, "0000"}, {now, want}} {
			if got := fetch(test.v); got != test.want {
				t.Fatalf("after change %d: description %q, want %q", i, got, test.want)
			}
		}
	}
	if now := s.factsCache.RemainingCost(); now != left {
		t.Errorf("%d bytes of the cache are free, %d were after the first change", now, left)
	}
}
