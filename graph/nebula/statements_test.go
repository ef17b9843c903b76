package nebula

import (
	"fmt"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/synthetic"
)

// platformTasks is the number of tasks of the generated platform.
const platformTasks = 600

// openPlatform opens a store with one run of all tasks of a generated platform.
func openPlatform(t testing.TB, m mode) (*testStore, *synthetic.Platform) {
	t.Helper()
	p := openTestStoreWith(t, m, func(o *Options) { o.HubRows = 0 })
	platform := &synthetic.Platform{Tasks: platformTasks, Seed: 1, Region: "local", Narrow: true}
	for from := 0; from < platformTasks; from += 200 {
		feedRun(t, p.store, platform, from, from+200, 0)
	}
	return p, platform
}

// feedRun applies one run of some tasks as a single batch, planned as in a region.
func feedRun(t testing.TB, s view.Store, p *synthetic.Platform, from, to, run int) {
	t.Helper()
	var deltas []*graph.Delta
	for i := from; i < to; i++ {
		d := p.Delta(i, run)
		deltas = append(deltas, &d)
	}
	mark, err := s.Applied(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	state := plan.NewState()
	if err := plan.LoadFor(t.Context(), s, state, deltas...); err != nil {
		t.Fatal(err)
	}
	b := plan.Batch{Region: "local", Mark: graph.Mark{Position: mark.Position + 1, Revision: mark.Revision}}
	for _, d := range deltas {
		p, err := plan.LoadAndPlan(t.Context(), s, state, d)
		if err != nil {
			t.Fatal(err)
		}
		b.Add(p)
	}
	if err := s.Apply(t.Context(), b); err != nil {
		t.Fatal(err)
	}
}

// walkTable walks upstream from a table, and returns the number of nodes and of statements.
func walkTable(t testing.TB, p *testStore, table synthetic.Table, g graph.Granularity, depth int) (nodes int,
	statements uint64) {
	t.Helper()
	v, err := p.store.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := v.Close(); err != nil {
			t.Error(err)
		}
	}()
	root := graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: table.Namespace, Name: table.Name}
	before := p.store.Counts().Statements
	sum, err := walk.Walk(t.Context(), v, []walk.Seed{{ID: root.ID()}},
		walk.WalkOptions{Direction: graph.Upstream, Granularity: g,
			Depth: depth}, func(walk.Level) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	return sum.Nodes, p.store.Counts().Statements - before
}

func TestWalkStatements(t *testing.T) {
	p, platform := openPlatform(t, modes["neither"])
	for depth := range 12 {
		for i := range 10 {
			table := platform.Table(platformTasks - 1 - 13*i)
			if nodes, n := walkTable(t, p, table, graph.DataStores, depth); n > uint64(depth+1) {
				t.Errorf("%d statements for %d tables within %d hops", n, nodes, depth)
			}
			// Flows without column lineage need one more statement, if there are any.
			if nodes, n := walkTable(t, p, table, graph.Columns, depth); n > uint64(2*depth+1) {
				t.Errorf("%d statements for %d columns within %d hops", n, nodes, depth)
			}
		}
	}
}

// readNodes reads 300 nodes and returns the number of statements.
func readNodes(t testing.TB, p *testStore, platform *synthetic.Platform) (statements uint64) {
	t.Helper()
	var ids []graph.ID
	for i := range 300 {
		table := platform.Table(i)
		ids = append(ids, graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: table.Namespace,
			Name: table.Name}.ID())
	}
	v, err := p.store.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	before, n := p.store.Counts().Statements, 0
	if _, err := v.Nodes(t.Context(), ids, view.WantColumns|view.WantObserved|view.WantPartitions,
		func(view.Node) error { n++; return nil }); err != nil || n != len(ids) {
		t.Fatalf("%v: %d of %d nodes", err, n, len(ids))
	}
	if err := v.Close(); err != nil {
		t.Fatal(err)
	}
	return p.store.Counts().Statements - before
}

func TestNodesStatements(t *testing.T) {
	p, platform := openPlatform(t, modes["neither"])
	if n := readNodes(t, p, platform); n > 3 {
		t.Errorf("%d statements for 300 nodes", n)
	}
}

func TestUpdateStatements(t *testing.T) {
	p, platform := openPlatform(t, modes["topology"])
	changing := *platform
	changing.Changing = 1000
	for name, update := range map[string]func(run int){
		"unchanged task":    func(run int) { feedRun(t, p.store, platform, 7, 8, run) },
		"changed task":      func(run int) { feedRun(t, p.store, &changing, 8, 9, run) },
		"200 changed tasks": func(run int) { feedRun(t, p.store, &changing, 200, 400, run) },
	} {
		for run := 1; run < 4; run++ {
			before := p.store.Counts().Statements
			update(run)
			// Reads: a record, its parts, contributors and writers. Writes: new rows, and deletions of rows that an
			// earlier batch has hidden. Those of 200 tasks take two texts, and the progress a third.
			most := uint64(6)
			if name == "200 changed tasks" {
				most += 2
			}
			if n := p.store.Counts().Statements - before; n > most {
				t.Errorf("%s: %d statements", name, n)
			}
		}
	}
}

// BenchmarkStatements counts the statements of walks and updates.
func BenchmarkStatements(b *testing.B) {
	for _, name := range []string{"neither", "cache", "topology"} {
		m := modes[name]
		if m.cache > 0 {
			m.cache = 64 << 20
		}
		p, platform := openPlatform(b, m)
		for _, g := range []graph.Granularity{graph.DataStores, graph.Columns} {
			for _, depth := range []int{1, 3, 10} {
				b.Run(fmt.Sprintf("%s/%s/depth=%d", name,
					map[graph.Granularity]string{graph.DataStores: "datastore",
						graph.Columns: "column"}[g], depth), func(b *testing.B) {
					nodes, statements, i := 0, uint64(0), 0
					for b.Loop() {
						n, s := walkTable(b, p, platform.Table(platformTasks-1-(i*7)%100), g, depth)
						nodes, statements, i = nodes+n, statements+s, i+1
					}
					b.ReportMetric(float64(statements)/float64(i), "statements/walk")
					b.ReportMetric(float64(nodes)/float64(i), "nodes/walk")
				})
			}
		}
		changing := *platform
		changing.Changing = 1000
		for _, tasks := range []int{1, 200} {
			b.Run(fmt.Sprintf("%s/update/tasks=%d", name, tasks), func(b *testing.B) {
				run, before := 1, p.store.Counts().Statements
				for b.Loop() {
					feedRun(b, p.store, &changing, 100, 100+tasks, run)
					run++
				}
				b.ReportMetric(float64(p.store.Counts().Statements-before)/float64(run-1), "statements/batch")
			})
		}
	}
}
