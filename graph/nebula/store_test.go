package nebula

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/nebulatest"
)

// readAll returns everything that a view has about all nodes, and the results of some queries.
func readAll(t testing.TB, v view.View) (string, error) {
	t.Helper()
	dump, err := graphtest.Dump(t.Context(), v, graphtest.NewRandom(0).IDs())
	if err != nil {
		return "", err
	}
	answers, err := answersOf(t.Context(), 77, viewReader{v})
	return dump + answers, err
}

// Readers run queries while batches are written and statements fail. Each answer must be that of the model at the
// view's mark.
func TestReadersSeeWholeBatches(t *testing.T) {
	for name, m := range modes {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			// Failed statements are not retried, so that batches fail and are replaced by others.
			p := openOnFakeServer(t, m, func(o *Options) { o.Tries = 1 })
			h := graphtest.NewHistory(5)
			batches := longtest.Size(30, 10)
			answers := make([]string, batches+1)
			for i := range answers {
				v, err := h.Model.View(t.Context(), view.At{})
				if err != nil {
					t.Fatal(err)
				}
				if answers[i], err = readAll(t, v); err != nil {
					t.Fatal(err)
				}
				if i < batches {
					h.Extend(t, 1)
				}
			}
			// A batch needs luck with each of its statements, so it could fail hundreds of times.
			const maxFailures = 3
			var failuresInARow atomic.Int32
			p.server.SetFaults(func(n uint64, text string) nebulatest.Fault {
				if n%2 == 0 && failuresInARow.Load() < maxFailures && (strings.Contains(text, "INSERT") || strings.Contains(text, "DELETE")) {
					return nebulatest.Fault{Kind: nebulatest.PartialWrite}
				}
				return nebulatest.Fault{}
			})
			ctx, stop := context.WithCancel(t.Context())
			var readers sync.WaitGroup
			var reads [3]int
			for i := range reads {
				readers.Go(func() {
					for ctx.Err() == nil {
						v, err := p.store.View(ctx, view.At{})
						if err != nil {
							t.Error(err)
							return
						}
						for range 3 {
							got, err := readAll(t, v)
							if errors.Is(err, graph.ErrUnavailable) {
								continue
							}
							if want := answers[v.Marks()["local"].Position]; err != nil || got != want {
								t.Errorf("at %v: %v\n%s\nwant\n%s", v.Marks(), err, got, want)
								stop()
							}
							reads[i]++
						}
						if err := v.Close(); err != nil {
							t.Error(err)
						}
					}
				})
			}
			failed := 0
			for ctx.Err() == nil {
				mark, err := p.store.Applied(t.Context())
				if err != nil || h.Complete(mark) {
					break
				}
				if err := h.ApplyNext(t.Context(), p.store); err == nil {
					failuresInARow.Store(0)
				} else {
					failuresInARow.Add(1)
					if failed++; !errors.Is(err, graph.ErrUnavailable) {
						t.Error(err)
						break
					}
				}
				v, err := p.store.View(t.Context(), view.At{})
				if err != nil {
					t.Fatal(err)
				}
				got, err := readAll(t, v)
				if want := answers[v.Marks()["local"].Position]; err != nil || got != want {
					t.Errorf("after a batch, at %v: %v\n%s\nwant\n%s", v.Marks(), err, got, want)
					break
				}
				if err := v.Close(); err != nil {
					t.Error(err)
				}
			}
			stop()
			readers.Wait()
			p.server.SetFaults(nil)
			t.Logf("%v answers, %d failed batches", reads, failed)
		})
	}
}

// Hidden rows must be deleted once no view sees them, so that NebulaGraph only has the rows of the newest view.
func TestHiddenRowsAreDeleted(t *testing.T) {
	p := openTestStore(t, modes["neither"])
	h := graphtest.NewHistory(3)
	h.Extend(t, 40)
	if err := h.CatchUp(t.Context(), p.store); err != nil {
		t.Fatal(err)
	}
	empty := func() {
		t.Helper()
		mark, err := p.store.Applied(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		mark.Position++
		if err := p.store.Apply(t.Context(), plan.Batch{Region: "local", Mark: mark}); err != nil {
			t.Fatal(err)
		}
	}
	held, err := p.store.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	other := graphtest.NewHistory(4)
	other.Extend(t, 1)
	for i := range other.Batch(0) {
		graphtest.Feed(t, p.store, other.Batch(0)[i])
	}
	empty()
	empty()
	if n := p.store.hiddenRowCount(); n == 0 {
		t.Error("no row is kept for a view that is held")
	}
	if err := held.Close(); err != nil {
		t.Fatal(err)
	}
	empty()
	empty()
	empty()
	if n := p.store.hiddenRowCount(); n > 0 {
		t.Errorf("%d hidden rows have not been deleted", n)
	}
	e := p.store.e
	ids := h.IDs()
	for _, table := range []int{factsTable, observedTable, partitionsTable} {
		all, seen := 0, 0
		now := snapshot{e: e, ordinal: e.last}
		err := e.readEdges(t.Context(), uint8(table), false, ids, nil, func(_ []graph.ID, rows edgeRows) error {
			all += len(rows)
			seen += len(now.visibleRows(rows))
			return nil
		})
		if err != nil || all != seen {
			t.Errorf("%v: %d rows of %s, of which %d are visible", err, all, tables[table].name, seen)
		}
	}
}

// hiddenRowCount returns the number of hidden rows that have not been deleted yet.
func (s *Store) hiddenRowCount() (n int) {
	for _, h := range s.e.hidden.rows {
		if _, ok := h.since(); ok {
			n++
		}
	}
	return n
}

func TestDirectoryAndSpaceMustMatch(t *testing.T) {
	p := openOnFakeServer(t, modes["neither"], func(*Options) {})
	h := graphtest.NewHistory(1)
	feed := func(n int) {
		t.Helper()
		h.Extend(t, n)
		if err := h.CatchUp(t.Context(), p.store); err != nil {
			t.Fatal(err)
		}
	}
	refused := func(what, want string, change func(o *Options)) {
		t.Helper()
		o := p.opts
		change(&o)
		s, err := Open(t.Context(), "data", o)
		if err == nil {
			t.Fatalf("Open succeeded with %s", what)
		}
		if !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", what, err, want)
		}
		_ = s
	}
	feed(3)
	p.close(t)
	old := p.fs.CrashClone(vfs.CrashCloneCfg{})
	p.open(t)
	feed(3)
	p.close(t)
	refused("an empty directory", "the region's directory is empty", func(o *Options) { o.Local.FS = vfs.NewMem() })
	refused("an old copy of the directory", "the directory is older", func(o *Options) { o.Local.FS = old })
	refused("another, empty space", "it is empty, but the region's directory is not",
		func(o *Options) { o.Space += "2" })
	refused("another region", "belongs to region", func(o *Options) { o.Region = "us" })
	refused("another region with an empty directory", `belongs to region "local"`,
		func(o *Options) { o.Region, o.Local.FS = "us", vfs.NewMem() })
	other := vfs.NewMem()
	o := p.opts
	o.Space, o.Local.FS = p.opts.Space+"3", other
	s, err := Open(t.Context(), "data", o)
	if err != nil {
		t.Fatal(err)
	}
	graphtest.Feed(t, s, graphtest.NewHistory(2).Delta())
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	refused("the directory of another space", "it belongs to another directory",
		func(o *Options) { o.Local.FS = other })
	p.open(t)
	if err := h.Compare(t.Context(), p.store); err != nil {
		t.Error(err)
	}
}

// hubReaders returns deltas of n processes that read the same table, and each describe it differently.
func hubReaders(n int) []graph.Delta {
	name := func(kind graph.Kind, s string) graph.Name {
		return graph.Name{Kind: kind, Region: "local", Namespace: "ns", Name: s}
	}
	var all []graph.Delta
	for i := range n {
		d := graph.Delta{Subject: name(graph.ProcessKind, fmt.Sprint("job", i)), Origin: "openlineage", Run: "r",
			State: graph.Completed, Time: int64(i + 1)}
		d.Content.Reads = []graph.Dataset{{Name: name(graph.DataStoreKind, "hub"), Facts: graph.Facts{Description: fmt.Sprint(i)}}}
		d.Content.Writes = []graph.Dataset{{Name: name(graph.DataStoreKind, fmt.Sprint("out", i))}}
		all = append(all, d)
	}
	return all
}

func countFactsOfHub(t *testing.T, s *Store) (n int, _ error) {
	now := snapshot{e: s.e, ordinal: s.e.last}
	err := now.Facts(t.Context(), []graph.ID{tableNamed("hub").ID()}, func(graph.ID, view.ReportedFacts) error {
		n++
		return nil
	})
	return n, err
}

// storaged silently truncates the edges of a vertex, at a limit that is not lower than HubRows.
func TestTruncatedRowsAreReadCompletely(t *testing.T) {
	server, o := startFakeServer(t, nebulatest.Options{MaxEdges: 50})
	o.Region, o.HubRows, o.OnDisk, o.CacheBytes = "local", 50, true, -1
	o.Local.FS = vfs.NewMem()
	s, err := Open(t.Context(), "data", o)
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}()
	for _, readers := range []int{30, 50, 51, 237} {
		graphtest.Feed(t, s, hubReaders(readers)...)
		before := server.Statements()
		if n, err := countFactsOfHub(t, s); err != nil || n != readers {
			t.Errorf("%v: got %d of %d facts", err, n, readers)
		}
		// One more page for each 50 rows, including the last, empty one; or else one probe. Another reads the facts.
		if got, want := server.Statements()-before, uint64(2+(readers+49)/50); got > want {
			t.Errorf("%d statements for %d facts, want %d at most", got, readers, want)
		}
	}
	o.HubRows, o.Local.FS, o.Space = 51, vfs.NewMem(), "other"
	if _, err := Open(t.Context(), "data", o); err == nil ||
		!strings.Contains(err.Error(), "max_edge_returned_per_vertex") {
		t.Errorf("storaged returns 50 rows of a vertex, HubRows is 51: %v", err)
	}
}

// The leader of a partition changes to a storaged with a low limit, after the store was opened.
func TestLimitOfNewLeaderGivesNoShortAnswer(t *testing.T) {
	const readers = 200
	p := openOnFakeServer(t, modes["neither"], func(o *Options) { o.HubRows, o.Partitions = 0, 3 })
	graphtest.Feed(t, p.store, hubReaders(readers)...)
	p.store.e.opts.heartbeat = time.Nanosecond // so that the smallest probe is never valid
	count := func() (int, error) { return countFactsOfHub(t, p.store) }
	for _, limit := range []int{1, 15, 16, 64, 100, readers - 1} {
		refused := 0
		for part := range 3 {
			p.server.SetMaxEdges(part, limit)
			n, err := count()
			if errors.Is(err, graph.ErrUnavailable) && strings.Contains(err.Error(), "max_edge_returned_per_vertex") {
				refused++
			} else if err != nil || n != readers {
				t.Errorf("limit %d in partition %d: %d of %d facts: %v", limit, part, n, readers, err)
			}
			p.server.SetMaxEdges(part, 0)
		}
		if refused == 0 {
			t.Errorf("limit %d: no read was refused", limit)
		}
	}
	if n, err := count(); err != nil || n != readers {
		t.Errorf("without a limit: %d of %d facts: %v", n, readers, err)
	}
}
