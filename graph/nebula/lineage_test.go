package nebula

import (
	"fmt"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	store "headwater/graph/pebble"
	"headwater/graph/pebble/disk"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/synthetic"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/nebulatest"
)

// lineage runs a query and reads the names and brief facts of the nodes that it finds, as the API does.
func lineage(t testing.TB, r view.Reader, at view.At, q walk.LineageQuery) (nodes int) {
	t.Helper()
	v, err := r.View(t.Context(), at)
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := v.Close(); err != nil {
			t.Error(err)
		}
	}()
	a, err := walk.Lineage(t.Context(), v, q)
	if err != nil {
		t.Fatal(err)
	}
	var ids []graph.ID
	for _, n := range a.Nodes {
		ids = append(ids, n.ID)
	}
	for _, e := range a.Edges {
		for _, s := range e.Sources {
			ids = append(ids, s.Contribution.Subject)
		}
	}
	if _, err := v.Nodes(t.Context(), ids, view.WantBrief, func(n view.Node) error {
		nodes++
		if n.Name.Name == "" {
			t.Errorf("node %s has no name", n.ID)
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return nodes
}

// threeHops reads the lineage of some tables of a platform, three hops in both directions.
func threeHops(t testing.TB, r view.Reader, p *synthetic.Platform) (nodes int) {
	t.Helper()
	for i := 0; i < p.Tasks; i += p.Tasks / 10 {
		table := p.Table(i)
		root := graph.Name{Kind: graph.DataStoreKind, Region: p.Region, Namespace: table.Namespace, Name: table.Name}
		for _, g := range []graph.Granularity{graph.DataStores, graph.Columns, graph.Processes} {
			nodes += lineage(t, r, view.At{}, walk.LineageQuery{Root: root.ID(), Direction: graph.Both, Granularity: g,
				Depth: 3, Limit: 1000})
		}
	}
	return nodes
}

// With the flows in memory, lineage with names and brief facts needs no statement, even if nobody has read it before.
func TestLineageWithoutStatements(t *testing.T) {
	p := openOnFakeServer(t, modes["topology"], func(*Options) {})
	platform := &synthetic.Platform{Tasks: 200, Seed: 1, Region: "local", Changing: 300}
	want := func(what string, statements bool) {
		t.Helper()
		before := p.server.Statements()
		nodes := threeHops(t, p.store, platform)
		sent := p.server.Statements() - before
		if nodes < 100 || sent > 0 != statements {
			t.Errorf("%s: %d statements for %d nodes", what, sent, nodes)
		}
	}
	feedRun(t, p.store, platform, 0, platform.Tasks, 0)
	want("after writing", false)
	p.Reopen(t, 0)
	want("after opening", false)

	// If a batch can't update the copy of a name, the next query reads its rows, once.
	feedRun(t, p.store, platform, 0, platform.Tasks, 1)
	threeHops(t, p.store, platform)
	want("after changes", false)
	p.Reopen(t, 0)
	want("after changes and opening", false)

	replaceCopies(t, p, nil)
	want("in a directory without copies", true)
	p.Reopen(t, 0)
	want("with the copies that queries have made", false)
}

// replaceCopies closes the store, replaces the copies of remote rows in its directory, and opens it again. It returns
// the previous ones.
func replaceCopies(t testing.TB, p *testStore, with map[string][]byte) (previous map[string][]byte) {
	t.Helper()
	p.close(t)
	defer p.open(t)
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	// A compaction would need the store's merge operator.
	db, err := disk.Open("data", &pebble.Options{FS: p.fs, FormatMajorVersion: pebble.FormatNewest,
		DisableAutomaticCompactions: true}, p.opts.Log)
	check(err)
	previous = map[string][]byte{}
	for _, prefix := range []string{"q", "Mcopies"} {
		from, to := []byte(prefix), []byte(prefix)
		to[len(to)-1]++
		rows, err := db.NewIter(&pebble.IterOptions{LowerBound: from, UpperBound: to})
		check(err)
		for ok := rows.First(); ok; ok = rows.Next() {
			previous[string(rows.Key())] = append([]byte(nil), rows.Value()...)
		}
		check(rows.Close())
		check(db.DeleteRange(from, to, pebble.Sync))
	}
	for k, v := range with {
		check(db.Set([]byte(k), v, pebble.Sync))
	}
	check(db.Close())
	return previous
}

// Versions of headwater without copies can have written a directory, or have applied batches to one with copies.
func TestCopiesFromOtherVersions(t *testing.T) {
	for name, m := range modes {
		t.Run(name, func(t *testing.T) {
			p := openOnFakeServer(t, m, func(o *Options) { o.Local.CopyBytes = 0 })
			h := graphtest.NewHistory(11)
			compare := func() {
				t.Helper()
				h.Extend(t, 3)
				if err := h.CatchUp(t.Context(), p.store); err != nil {
					t.Fatal(err)
				}
				var texts [2]string
				for i, r := range []view.Reader{h.Model, p.store} {
					v, err := r.View(t.Context(), view.At{})
					if err != nil {
						t.Fatal(err)
					}
					if texts[i], err = readAll(t, v); err != nil {
						t.Fatal(err)
					}
					if err := v.Close(); err != nil {
						t.Error(err)
					}
				}
				if texts[0] != texts[1] {
					t.Fatalf("got\n%s\nwant\n%s", texts[1], texts[0])
				}
			}
			for range 4 {
				compare()
				old := replaceCopies(t, p, nil)
				if len(old) < 2 {
					t.Fatalf("%d copies", len(old))
				}
				compare()
				compare()
				replaceCopies(t, p, old)
				compare()
			}
		})
	}
}

// hub returns tasks that read one table, and the table.
func hub(readers int) (graph.Name, []graph.Delta) {
	table := func(name string) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: "hive://metastore:9083", Name: name}
	}
	hub := table("dwd.orders")
	began := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	deltas := make([]graph.Delta, readers)
	for i := range deltas {
		d := &deltas[i]
		d.Subject = graph.Name{Kind: graph.ProcessKind, Region: "local", Namespace: "airflow", Name: fmt.Sprint("report_", i)}
		d.Origin, d.Run, d.State = "openlineage", fmt.Sprint("run-", i), graph.Completed
		d.Time = began.Add(time.Duration(i)).UnixNano()
		d.Content.Reads = []graph.Dataset{{Name: hub, Facts: graph.Facts{Kind: "TABLE",
			Columns: []graph.Field{{Path: "amount", Type: "decimal", Ordinal: 1}}}}}
		d.Content.Writes = []graph.Dataset{{Name: table(fmt.Sprint("mart.report_", i))}}
	}
	return hub, deltas
}

// A table about which many different facts are reported has no copy, and is read from NebulaGraph.
func TestManyDifferentFacts(t *testing.T) {
	p := openOnFakeServer(t, modes["topology"], func(*Options) {})
	table, deltas := hub(150)
	for i := range deltas {
		deltas[i].Content.Reads[0].Facts.Description = fmt.Sprint("as read by report ", i)
	}
	for _, c := range []struct {
		from, to   int
		statements bool
	}{{0, 100, false}, {100, 150, true}} {
		graphtest.Feed(t, p.store, deltas[c.from:c.to]...)
		before := p.server.Statements()
		v, err := p.store.View(t.Context(), view.At{})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := v.Nodes(t.Context(), []graph.ID{table.ID()}, 0, func(n view.Node) error {
			if want := fmt.Sprint("as read by report ", c.to-1); n.Facts.Description != want {
				t.Errorf("got %q, want %q", n.Facts.Description, want)
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		if err := v.Close(); err != nil {
			t.Fatal(err)
		}
		if sent := p.server.Statements() - before; sent > 0 != c.statements {
			t.Errorf("%d reports: %d statements", c.to, sent)
		}
	}
}

// A query of the past reads each contribution that it needs once, in few statements.
func TestHubInThePast(t *testing.T) {
	longtest.SkipShortRace(t)
	const readers = 5000
	p := openOnFakeServer(t, modes["topology"], func(o *Options) { o.HubRows = 0 })
	table, deltas := hub(readers)
	graphtest.Feed(t, p.store, deltas...)
	before, rows := p.server.Statements(), p.store.Counts().Rows
	nodes := lineage(t, p.store, view.At{AsOf: time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC)},
		walk.LineageQuery{Root: table.ID(), Direction: graph.Downstream, Granularity: graph.Columns, Depth: 1, Limit: 100})
	sent, read := p.server.Statements()-before, p.store.Counts().Rows-rows
	// The contributors, their records and their parts.
	if nodes < 100 || sent > 2*readers/500+10 || read > 3*readers+1000 {
		t.Errorf("%d statements and %d rows for %d nodes", sent, read, nodes)
	}
}

// BenchmarkLineage queries tables that were not queried since the store was opened.
func BenchmarkLineage(b *testing.B) {
	p := openOnFakeServer(b, modes["topology"], func(*Options) {})
	platform := &synthetic.Platform{Tasks: 3000, Seed: 1, Region: "local"}
	for from := 0; from < platform.Tasks; from += 500 {
		feedRun(b, p.store, platform, from, from+500, 0)
	}
	p.server.SetFaults(delayed)
	defer p.server.SetFaults(nil)
	for b.Loop() {
		b.StopTimer()
		p.Reopen(b, 0)
		b.StartTimer()
		threeHops(b, p.store, platform)
	}
	b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(b.N*30), "µs/query")
}

// BenchmarkHubInThePast queries a table with 25,000 readers as of a time.
func BenchmarkHubInThePast(b *testing.B) {
	table, deltas := hub(25_000)
	measure := func(b *testing.B, s view.Store) {
		graphtest.Feed(b, s, deltas...)
		for b.Loop() {
			lineage(b, s, view.At{AsOf: time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC)}, walk.LineageQuery{Root: table.ID(),
				Direction: graph.Downstream, Granularity: graph.Columns, Depth: 1, Limit: 100})
		}
	}
	b.Run("pebble", func(b *testing.B) {
		s, err := store.Open(b.TempDir(), store.Options{Region: "local"})
		if err != nil {
			b.Fatal(err)
		}
		measure(b, s)
		if err := s.Close(); err != nil {
			b.Fatal(err)
		}
	})
	b.Run("nebula", func(b *testing.B) {
		p := openOnFakeServer(b, modes["topology"], func(o *Options) { o.HubRows = 0 })
		p.server.SetFaults(delayed)
		defer p.server.SetFaults(nil)
		measure(b, p.store)
	})
}

// delayed makes each statement take two milliseconds more, since the fake server is on no network.
func delayed(uint64, string) nebulatest.Fault {
	time.Sleep(2 * time.Millisecond)
	return nebulatest.Fault{}
}
