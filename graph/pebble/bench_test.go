package pebble

import (
	"context"
	"fmt"
	"slices"
	"syscall"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/synthetic"
	"headwater/internal/testkit/graphtest"
)

// platform returns a store with one run of all tasks of a generated platform.
func platform(b *testing.B, tasks int) (*Store, *synthetic.Platform) {
	b.Helper()
	s := openWith(b, 256<<20)
	p := &synthetic.Platform{Tasks: tasks, Seed: 1, Region: "local"}
	feed(b, s, run(p, 0))
	return s, p
}

// run returns what the tasks of a platform report at run n.
func run(p *synthetic.Platform, n int) []graph.Delta {
	deltas := make([]graph.Delta, p.Tasks)
	for i := range deltas {
		deltas[i] = p.Delta(i, n)
	}
	return deltas
}

func feed(b *testing.B, s *Store, deltas []graph.Delta) {
	b.Helper()
	for part := range slices.Chunk(deltas, 500) {
		graphtest.Feed(b, s, part...)
	}
}

func processorTime() time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		panic(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// compacted returns the disk space of a store without superseded data.
func compacted(b *testing.B, s *Store) float64 {
	b.Helper()
	if err := s.db.Compact(context.Background(), []byte{0}, []byte{0xff}, false); err != nil {
		b.Fatal(err)
	}
	size, err := s.db.EstimateDiskUsage([]byte{0}, []byte{0xff})
	if err != nil {
		b.Fatal(err)
	}
	return float64(size)
}

// BenchmarkApply loads, plans and applies the runs of all tasks of platforms with narrow and with wide tables: new
// tasks, unchanged re-runs, and re-runs that read one more table. It also reports by how much a run makes the store
// grow; unchanged re-runs are measured when records have reached their maximum length.
func BenchmarkApply(b *testing.B) {
	for name, p := range map[string]*synthetic.Platform{
		"narrow": {Tasks: 20_000, Seed: 1, Region: "local", Narrow: true},
		"wide":   {Tasks: 4_000, Seed: 1, Region: "local"},
	} {
		perTask := func(b *testing.B, v float64, unit string) { b.ReportMetric(v/float64(b.N*p.Tasks), unit) }
		var cpu time.Duration
		feed := func(b *testing.B, s *Store, deltas []graph.Delta) {
			before := processorTime()
			feed(b, s, deltas)
			cpu += processorTime() - before
		}
		b.Run(name+"/new", func(b *testing.B) {
			deltas := run(p, 0)
			cpu = 0
			for b.Loop() {
				b.StopTimer()
				s := openWith(b, 256<<20)
				b.StartTimer()
				feed(b, s, deltas)
			}
			perTask(b, float64(b.Elapsed().Microseconds()), "µs/task")
			perTask(b, float64(cpu.Microseconds()), "cpu-µs/task")
		})
		for _, kind := range []struct {
			name         string
			before, each int
		}{{"unchanged", 18, 0}, {"changing", 1, 1000}} {
			b.Run(name+"/"+kind.name, func(b *testing.B) {
				s := openWith(b, 256<<20)
				n := 0
				for ; n < kind.before; n++ {
					feed(b, s, run(p, n))
				}
				p := *p
				p.Changing = kind.each
				revision, size := s.mark.Revision, compacted(b, s)
				cpu = 0
				for b.Loop() {
					b.StopTimer()
					deltas := run(&p, n)
					n++
					b.StartTimer()
					feed(b, s, deltas)
				}
				perTask(b, float64(b.Elapsed().Microseconds()), "µs/task")
				perTask(b, float64(cpu.Microseconds()), "cpu-µs/task")
				perTask(b, float64(s.mark.Revision-revision), "revisions/task")
				perTask(b, compacted(b, s)-size, "grown-B/task")
			})
		}
	}
}

// BenchmarkLineage queries three hops in both directions, for tables spread over a platform of 20,000 tasks.
func BenchmarkLineage(b *testing.B) {
	const tasks = 20_000
	s, p := platform(b, tasks)
	for name, g := range map[string]graph.Granularity{"datastore": graph.DataStores, "column": graph.Columns,
		"process": graph.Processes} {
		b.Run(name, func(b *testing.B) {
			ctx := context.Background()
			nodes, edges, n := 0, 0, 0
			for b.Loop() {
				t := p.Table(tasks/2 + (n*7919)%(tasks/2))
				n++
				v, err := s.View(ctx, view.At{})
				if err != nil {
					b.Fatal(err)
				}
				root := graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: t.Namespace, Name: t.Name}
				a, err := walk.Lineage(ctx, v, walk.LineageQuery{Root: root.ID(), Direction: graph.Both, Granularity: g,
					Depth: 3, Limit: 1000})
				if err != nil {
					b.Fatal(err)
				}
				nodes, edges = nodes+len(a.Nodes), edges+len(a.Edges)
				if err := v.Close(); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(nodes)/float64(n), "nodes")
			b.ReportMetric(float64(edges)/float64(n), "edges")
		})
	}
}

// BenchmarkSearch searches the names of a platform of 20,000 tasks.
func BenchmarkSearch(b *testing.B) {
	s, _ := platform(b, 20_000)
	for _, text := range []string{"order", "ads.order_amount", "der_amo", "created_at", "zzz"} {
		b.Run(fmt.Sprintf("text=%s", text), func(b *testing.B) {
			ctx := context.Background()
			for b.Loop() {
				v, err := s.View(ctx, view.At{})
				if err != nil {
					b.Fatal(err)
				}
				if _, err := v.Search(ctx, view.SearchQuery{Text: text, Limit: 20}); err != nil {
					b.Fatal(err)
				}
				if err := v.Close(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
