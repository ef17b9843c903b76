package federation

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

func TestFieldsAreFollowedAcrossRegions(t *testing.T) {
	for seed := range uint64(25) {
		t.Run("", func(t *testing.T) {
			state := catalog.New()
			var regions []Region
			for _, name := range []string{"eu", "us", "asia"} {
				o := pebble.Options{Region: name, FS: vfs.NewMem(), MemTableBytes: 1 << 20, FactsBytes: 1 << 20}
				s, err := pebble.Open("graph", o)
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() { _ = s.Close() }) // it is in memory
				mark := func() graph.Mark { return graph.Mark{} }
				regions = append(regions, Region{Name: name, Reader: s, Mark: mark})
				state = apply(t, state, setRegion(name))
			}
			index := border.New(apply(t, state, setNamespace(graphtest.NestedNamespace, "eu")))
			p := graphtest.NewNestedPipeline(seed)
			var earlier graphtest.NestedPipeline
			for i := range 12 {
				r := regions[i%len(regions)]
				d := p.AddJob(r.Name)
				graphtest.Feed(t, r.Reader.(view.Store), d)
				d.Content.EachName(d.Subject, func(n graph.Name, _ bool) { index.Add(n.DataStore()) })
				if i == 7 {
					earlier = *p
				}
			}
			f := newFederation(t, regions, index)
			p.Check(t, f, view.At{}, "eu")
			earlier.Check(t, f, view.At{AsOf: earlier.Now()}, "eu")
		})
	}
}
