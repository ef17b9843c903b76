package federation

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
)

// pages returns all pages of a lineage, without what depends on the revisions of regions.
func (c *comparison) pages(v view.View, q walk.LineageQuery) (pages []*walk.Answer) {
	for {
		a, err := walk.Lineage(c.t.Context(), v, q)
		if err != nil {
			c.t.Fatal(err)
		}
		if a.Marks, pages = nil, append(pages, a); a.Truncated == nil {
			return pages
		}
		q.After, a.Truncated.After = a.Truncated.After, ""
	}
}

// basesOf returns the data stores and processes on some pages, sorted.
func basesOf(pages []*walk.Answer) []graph.ID {
	bases := map[graph.ID]bool{}
	for _, page := range pages {
		for _, n := range page.Nodes {
			bases[n.ID.Base()] = true
		}
	}
	return slices.SortedFunc(maps.Keys(bases), graph.ID.Compare)
}

// Hiding nodes gives the same answers over regions as in one store, and loses none of the other nodes.
func TestHiding(t *testing.T) {
	check := rapid.MakeFuzz(func(t *rapid.T) {
		c := newComparison(t, func(region string) view.Store { return graphtest.NewModel(region) }, 3)
		for range 40 {
			c.reportRandom()
		}
		hides := func(id graph.ID) bool { return id.Prefix()%3 == 0 }
		hiding := &walk.Hiding{Hides: func(n *view.Node) bool { return hides(n.ID) }}
		for range 8 {
			views := c.openBoth(c.readers())
			q := walk.LineageQuery{Root: c.random.AnyID(), Direction: graph.Direction(c.random.IntN(3)),
				Granularity: graph.Granularity(c.random.IntN(3)), Depth: c.random.IntN(4), Limit: c.random.IntN(5),
				Hiding: hiding, Filter: walk.NodeFilter{PassThrough: true, Deleted: walk.DeletedMode(c.random.IntN(3))}}
			if diff := cmp.Diff(c.pages(views[1], q), c.pages(views[0], q)); diff != "" {
				t.Fatalf("%+v (-single store +federation):\n%s", q, diff)
			}

			q.Depth, q.Filter.Deleted = 100, walk.SkipDeleted
			shown := c.pages(views[0], q)
			q.Hiding = nil
			want := slices.DeleteFunc(basesOf(c.pages(views[0], q)), func(id graph.ID) bool {
				return hides(id) && id != shown[0].Root.Base()
			})
			got := basesOf(shown)
			if q.Root.Kind() == graph.ProcessKind && q.Granularity == graph.Columns {
				// If a process reads a hidden table that it also writes, the walk goes on to the other writers of those
				// columns, as it does for a deleted table. So there may be more nodes, but never fewer.
				got = slices.DeleteFunc(got, func(id graph.ID) bool { return !hides(id) && !slices.Contains(want, id) })
			}
			if !slices.Equal(got, want) {
				t.Fatalf("%+v: got %v, want %v", q, got, want)
			}
			c.close(views[:]...)
		}
	})
	for seed := range byte(longtest.Size(40, 10)) {
		draws := make([]byte, 4096)
		_, _ = rand.NewChaCha8([32]byte{seed}).Read(draws) // never fails
		t.Run(fmt.Sprint("seed_", seed), func(t *testing.T) { check(t, draws) })
	}
}
