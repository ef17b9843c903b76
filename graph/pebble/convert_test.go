package pebble

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
)

// unpack gives a converted store format 3, with the rows that earlier releases derive from its contributions.
func unpack(t testing.TB, s *Store) {
	t.Helper()
	var keys []graph.Key
	for r, err := range s.Contributions(t.Context(), graph.Key{}) {
		succeed(t, err)
		keys = append(keys, r.Key())
	}
	b, r := s.db.NewBatch(), s.currentRows()
	succeed(t, r.Contributions(t.Context(), keys, func(c *plan.Contribution) error {
		p, err := plan.Restore(c)
		if err != nil {
			return err
		}
		by := p.Change.Key
		for _, e := range p.Change.Flows {
			k := key{'f', byte(e.Row.Layer), byte(e.Row.Dir)}.id(e.Row.Node).contribution(by)
			set(b, k, graph.AppendTargets(nil, e.Targets))
		}
		for _, e := range p.Change.Columns {
			set(b, key{'k'}.id(e.Column).text(e.Display).contribution(by), nil)
		}
		for _, e := range p.Change.Index {
			set(b, key{map[bool]byte{false: 'x', true: 'W'}[e.Writes]}.id(e.Node).contribution(by), nil)
		}
		return nil
	}))
	succeed(t, r.Close())
	for _, space := range []byte{spacePacked, spaceColumnCounts} {
		succeed(t, b.DeleteRange([]byte{space}, []byte{space + 1}, nil))
	}
	set(b, metaFormat, []byte("3"))
	succeed(t, errors.Join(b.Commit(pebble.NoSync), s.flush()))
}

// A convertingStore is almost always being converted: it gets format 3 again whenever it is reopened with packed rows.
type convertingStore struct {
	*testStore
	t      testing.TB
	random *rand.Rand
}

func (c *convertingStore) Store() graphtest.StreamStore {
	if c.store.Converting() && c.random.IntN(8) == 0 {
		_, err := c.store.convertNext(c.t.Context())
		succeed(c.t, err)
	}
	return c.store
}

func (c *convertingStore) Reopen(t testing.TB, how int) {
	if !c.store.Converting() {
		unpack(t, c.store)
	}
	c.testStore.Reopen(t, how)
}

func TestEngineWhileItIsConverted(t *testing.T) {
	open := func(t testing.TB, memory bool) graphtest.TestStore {
		p := &testStore{fs: vfs.NewCrashableMem(), holdsConversion: true}
		p.open(t, Options{OnDisk: !memory})
		t.Cleanup(func() { p.close(t) })
		return &convertingStore{p, t, rand.New(rand.NewPCG(1, 2))}
	}
	graphtest.Suite{Open: open, Histories: longtest.Size(12, 4), DiskEvery: 2}.Run(t)
}

func TestConversion(t *testing.T) {
	for seed := range uint64(longtest.Size(8, 2)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			p, h := &testStore{fs: vfs.NewCrashableMem(), holdsConversion: true}, graphtest.NewHistory(seed)
			p.open(t, Options{})
			t.Cleanup(func() { p.close(t) })
			h.Extend(t, 60)
			succeed(t, h.CatchUp(t.Context(), p.store))
			want := rowsIn(t, p.store, spacePacked)
			unpack(t, p.store)
			p.Reopen(t, 0)

			// No process lives for more than two steps, of which the second may be lost.
			crashes := 0
			for ; p.store.Converting(); crashes++ {
				for step := 0; step < 2 && p.store.Converting(); step++ {
					_, err := p.store.convertNext(t.Context())
					if succeed(t, err); step == 0 {
						succeed(t, p.store.flush())
					}
				}
				p.Crash(t, rand.New(rand.NewPCG(seed, uint64(crashes))))
				succeed(t, h.Compare(t.Context(), p.store))
			}
			if got := rowsIn(t, p.store, spacePacked); crashes < 3 || !slices.Equal(got, want) {
				t.Errorf("after %d crashes, the %d rows differ from the %d wanted", crashes, len(got), len(want))
			}
			if left := rowsIn(t, p.store, 'f', 'k', 'x', 'W'); len(left) > 0 {
				t.Errorf("%d unpacked rows are left", len(left))
			}
			if format, err := p.store.get(metaFormat); string(format) != "4" {
				t.Errorf("the format is %q: %v", format, err)
			}
		})
	}
}

func TestAFinishedConversionIsDurableAndFreesTheUnpackedRows(t *testing.T) {
	p, h := &testStore{fs: vfs.NewCrashableMem(), holdsConversion: true}, graphtest.NewHistory(1)
	p.open(t, Options{})
	t.Cleanup(func() { p.close(t) })
	h.Extend(t, 60)
	succeed(t, h.CatchUp(t.Context(), p.store))
	unpack(t, p.store)
	succeed(t, p.store.Compact(t.Context()))
	p.Reopen(t, 0)

	p.store.convert(t.Context())
	p.Crash(t, rand.New(rand.NewPCG(1, 2)))
	if p.store.Converting() {
		t.Error("the conversion starts again after a crash")
	}
	for _, prefix := range unpackedPrefixes {
		stored, err := p.store.db.ScanStatistics(t.Context(), prefix, prefixEnd(prefix), pebble.ScanStatisticsOptions{})
		if n := stored.Accumulated.KindsCount[pebble.InternalKeyKindSet]; n > 0 || err != nil {
			t.Errorf("%d rows with the prefix %q are still on disk: %v", n, prefix, err)
		}
	}
	succeed(t, h.Compare(t.Context(), p.store))
}

func TestASweepOfUnpackedRowsLeavesNoIteratorOpen(t *testing.T) {
	p, h := &testStore{fs: vfs.NewCrashableMem(), holdsConversion: true}, graphtest.NewHistory(1)
	p.open(t, Options{})
	h.Extend(t, 60)
	succeed(t, h.CatchUp(t.Context(), p.store))
	unpack(t, p.store)
	p.Reopen(t, 0)

	st, err := p.store.acquire()
	succeed(t, err)
	ids, err := st.ids(inSpace(spaceName))
	succeed(t, err)
	sweep, columns, before := (&stateView{state: st}).Sweep(), 0, p.store.db.Metrics().TableIters
	for _, id := range ids {
		succeed(t, sweep.Columns(t.Context(), id, func(plan.ColumnRow) error { columns++; return nil }))
	}
	succeed(t, errors.Join(sweep.Close(), st.release()))
	if open := p.store.db.Metrics().TableIters - before; open != 0 || columns == 0 {
		t.Fatalf("%d iterators are open after reading %d columns", open, columns)
	}
	p.close(t)
}

func TestCopyingJobHasOneRowAtEachNode(t *testing.T) {
	name := func(kind graph.Kind, s string) graph.Name {
		return graph.Name{Kind: kind, Region: "local", Namespace: "ns", Name: s}
	}
	in, lineage := name(graph.DataStoreKind, "in"), &graph.Lineage{}
	for i := range 10 {
		column := fmt.Sprint("c", i)
		source := graph.Source{Name: in.Of(column), Kinds: graph.Identity}
		lineage.Columns = append(lineage.Columns, graph.ColumnLineage{Column: column, Inputs: []graph.Source{source}})
	}
	d := graph.Delta{Subject: name(graph.ProcessKind, "copy"), Origin: "openlineage", Run: "1", Time: 1}
	d.State = graph.Completed
	d.Content.Reads = []graph.Dataset{{Name: in}}
	d.Content.Writes = []graph.Dataset{{Name: name(graph.DataStoreKind, "out"), Lineage: lineage}}
	s := openWith(t, 1<<20)
	graphtest.Feed(t, s, d)
	if rows, counts := rowsIn(t, s, spacePacked), rowsIn(t, s, spaceColumnCounts); len(rows) != 3 || len(counts) != 2 {
		t.Errorf("there are %d packed rows and %d counts, want 3 and 2", len(rows), len(counts))
	}

	// Counts add up to nothing, also with those that have been compacted.
	succeed(t, s.Compact(t.Context()))
	d.Run, d.Time, d.Content.Writes = "2", 2, []graph.Dataset{{Name: d.Content.Writes[0].Name}}
	graphtest.Feed(t, s, d)
	for range 2 {
		if counts, err := s.get(inSpace(spaceColumnCounts).base(in.ID())); err != nil || len(counts) > 0 {
			t.Errorf("the counts %q are left: %v", counts, err)
		}
		succeed(t, s.Compact(t.Context()))
	}
}
