package federation

import (
	"context"
	"fmt"
	"testing"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/synthetic"
	"headwater/internal/testkit/graphtest"
)

// BenchmarkLineage walks 3 hops both ways by column and reads the details of all nodes: over two regions with half of a
// platform each, and over one store with all of it.
func BenchmarkLineage(b *testing.B) {
	const tasks = 4000
	p := &synthetic.Platform{Tasks: tasks, Seed: 1, Region: "r0"}
	open := func(region string) *pebble.Store {
		s, err := pebble.Open(b.TempDir(), pebble.Options{Region: region})
		if err != nil {
			b.Fatal(err)
		}
		b.Cleanup(func() { _ = s.Close() })
		return s
	}
	single, stores := open("r0"), []*pebble.Store{open("r0"), open("r1")}
	state := apply(b, catalog.New(), setRegion("r0"), setRegion("r1"))
	for _, namespace := range synthetic.PlatformNamespaces() {
		state = apply(b, state, setNamespace(namespace, "r0"))
	}
	index := border.New(state)
	var deltas [2][]graph.Delta
	var all []graph.Delta
	for i := range tasks {
		all = append(all, p.Delta(i, 0))
		q := *p
		which := i * 2 / tasks
		q.Region = fmt.Sprint("r", which)
		deltas[which] = append(deltas[which], q.Delta(i, 0))
	}
	feed := func(s *pebble.Store, list []graph.Delta) {
		for from := 0; from < len(list); from += 500 {
			graphtest.Feed(b, s, list[from:min(len(list), from+500)]...)
		}
	}
	feed(single, all)
	var regions []Region
	for i, s := range stores {
		feed(s, deltas[i])
		for n := range s.Names(context.Background()) {
			index.Add(n)
		}
		regions = append(regions, Region{Name: fmt.Sprint("r", i), Reader: s})
	}
	for name, reader := range map[string]view.Reader{"regions": newFederation(b, regions, index), "one": single} {
		b.Run(name, func(b *testing.B) {
			nodes := 0
			for i := 0; b.Loop(); i++ {
				t := p.Table((i * 7919) % tasks)
				nodes += lineageWithDetails(b, reader, dataStore("r0", t.Namespace, t.Name))
			}
			b.ReportMetric(float64(nodes)/float64(b.N), "nodes/op")
		})
	}
}

// lineageWithDetails returns how many nodes the walk of BenchmarkLineage found.
func lineageWithDetails(b *testing.B, reader view.Reader, root graph.Name) int {
	v, err := reader.View(b.Context(), view.At{})
	if err != nil {
		b.Fatal(err)
	}
	q := walk.LineageQuery{Direction: graph.Both, Granularity: graph.Columns, Depth: 3, Limit: 1000}
	if p, ok := v.(walk.Prefetcher); ok {
		expected := q.PartialRequest()
		expected.Details = true
		p.Prefetch(expected, nil, []graph.Name{root})
	}
	q.Root = root.ID()
	if _, err := v.Nodes(b.Context(), []graph.ID{q.Root}, 0, ignoreNode); err != nil {
		b.Fatal(err)
	}
	a, err := walk.Lineage(b.Context(), v, q)
	if err != nil {
		b.Fatal(err)
	}
	if _, err := v.Nodes(b.Context(), idsOf(a), 0, ignoreNode); err != nil {
		b.Fatal(err)
	}
	if err := v.Close(); err != nil {
		b.Fatal(err)
	}
	return len(a.Nodes)
}
