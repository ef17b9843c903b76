package nebula

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/nebulatest"
)

// jobDelta returns what a job reports at a run: it reads the given table and writes another one.
func jobDelta(run int, table string) graph.Delta {
	name := func(kind graph.Kind, s string) graph.Name {
		return graph.Name{Kind: kind, Region: "local", Namespace: "ns", Name: s}
	}
	d := graph.Delta{Subject: name(graph.ProcessKind, "job"), Origin: "openlineage", Run: string(rune('a' + run)),
		State: graph.Completed, Time: int64(run + 1)}
	d.Content.Reads = []graph.Dataset{{Name: name(graph.DataStoreKind, table)}}
	d.Content.Writes = []graph.Dataset{{Name: name(graph.DataStoreKind, "out")}}
	return d
}

// applyDelta plans a delta as a batch of its own and applies it.
func applyDelta(t *testing.T, s view.Store, d graph.Delta) error {
	t.Helper()
	mark, err := s.Applied(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	p, err := plan.LoadAndPlan(t.Context(), s, plan.NewState(), &d)
	if err != nil {
		t.Fatal(err)
	}
	b := plan.Batch{Region: "local", Mark: graph.Mark{Position: mark.Position + 1, Revision: mark.Revision}}
	b.Add(p)
	return s.Apply(t.Context(), b)
}

// failNext makes the next statement with the given beginning fail.
func failNext(s *nebulatest.Server, begin string, fault nebulatest.FaultKind) {
	done := false
	s.SetFaults(func(_ uint64, text string) nebulatest.Fault {
		if done || !strings.Contains(text, begin) {
			return nebulatest.Fault{}
		}
		done = true
		return nebulatest.Fault{Kind: fault}
	})
}

// jobInputs lists the tables that the job reads.
func jobInputs(t *testing.T, s view.Store) (tables []graph.ID) {
	t.Helper()
	v, err := s.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	tables = jobInputsOf(t, v)
	if err := v.Close(); err != nil {
		t.Fatal(err)
	}
	return tables
}

func jobInputsOf(t *testing.T, v view.View) (tables []graph.ID) {
	t.Helper()
	job := jobDelta(0, "").Subject.ID()
	if _, err := v.Flows(t.Context(), []graph.ID{job}, view.FlowQuery{Layer: graph.UseLayer, Dir: graph.Upstream},
		func(fs []view.Flow) error {
			for _, f := range fs {
				tables = append(tables, f.To)
			}
			return nil
		}); err != nil {
		t.Fatal(err)
	}
	return tables
}

func openWithShortTimeout(t *testing.T) *testStore {
	t.Helper()
	p := openOnFakeServer(t, modes["neither"], func(o *Options) {
		o.Timeout, o.Tries, o.settleTime = 100*time.Millisecond, 1, time.Hour
	})
	t.Cleanup(func() { p.server.SetFaults(nil); p.server.Release() })
	return p
}

// A job returns to an input whose rows a lost statement deletes later.
func TestLateDeletionNeitherStopsBatchesNorLosesRows(t *testing.T) {
	for name, then := range map[string]func(*testing.T, *testStore){
		"running":    func(*testing.T, *testStore) {},
		"restarted":  func(t *testing.T, p *testStore) { p.Reopen(t, 0) },
		"taken_over": func(t *testing.T, p *testStore) { mustClose(t, p.takeOver(t)) },
	} {
		t.Run(name, func(t *testing.T) {
			// The other store gets the same runs without a fault.
			p, other := openOnFakeServer(t, modes["cache"], func(o *Options) { o.Tries, o.settleTime = 1, time.Hour }),
				openOnFakeServer(t, modes["neither"], func(*Options) {})
			t.Cleanup(p.server.Release)
			run := func(n int, table string) {
				t.Helper()
				graphtest.Feed(t, p.store, jobDelta(n, table))
				graphtest.Feed(t, other.store, jobDelta(n, table))
			}
			compare := func(when string) {
				t.Helper()
				if got, want := jobGraph(t, p.store), jobGraph(t, other.store); got != want {
					t.Fatalf("%s:\n%s\nwant\n%s", when, got, want)
				}
			}
			run(0, "one")
			run(1, "two")
			ctx, cancel := context.WithCancel(t.Context())
			p.server.SetFaults(func(_ uint64, text string) nebulatest.Fault {
				if !strings.Contains(text, "DELETE") {
					return nebulatest.Fault{}
				}
				cancel()
				return nebulatest.Fault{Kind: nebulatest.LateExecution}
			})
			if err := p.store.e.dir.Tidy(ctx); !errors.Is(err, graph.ErrUnavailable) {
				t.Fatalf("delayed deletion: %v", err)
			}
			p.server.SetFaults(nil)

			run(2, "one")
			flows := tables[blobTable].name
			before := len(p.server.Rows(p.opts.Space, flows))
			p.server.Release()
			if len(p.server.Rows(p.opts.Space, flows)) == before {
				t.Fatal("the late deletion has removed no flow")
			}
			then(t, p)
			compare("after the deletion")
			run(3, "two")
			run(4, "one")
			compare("after further runs")

			p.store.e.opts.settleTime, p.store.e.settledAt = time.Nanosecond, time.Time{}
			must(t, p.store.e.dir.Tidy(t.Context()))
			p.Reopen(t, 0)
			if n := len(p.store.e.pinnedRows()); n > 0 {
				t.Errorf("%d rows are still pinned", n)
			}
			compare("after the writes have settled")
		})
	}
}

// jobGraph returns all that a store has about the nodes of jobDelta.
func jobGraph(t *testing.T, s view.Store) string {
	t.Helper()
	d := jobDelta(0, "one")
	v, err := s.View(t.Context(), view.At{})
	must(t, err)
	dump, err := graphtest.Dump(t.Context(), v, []graph.ID{d.Subject.ID(), d.Content.Reads[0].Name.ID(),
		d.Content.Writes[0].Name.ID(), jobDelta(0, "two").Content.Reads[0].Name.ID()})
	must(t, errors.Join(err, v.Close()))
	return dump
}

func TestPinnedRowHasItsValues(t *testing.T) {
	const odd = "a,\"b\"\\n\n\x00\\u0000\xff"
	p := writePlan{ordinal: 7, batch: newBatch(0)}
	k := rowKey{table: flowTables}
	p.batch.add(k, nil, text(odd), number(-3), boolean(true))
	p.pin(&p.batch.ops[0])
	v, err := p.pins.values(k)
	if err != nil || string(v[0].GetSVal()) != odd || v[1].GetIVal() != -3 || !v[2].GetBVal() || v[3].GetIVal() != 7 {
		t.Errorf("got %v, %v", v, err)
	}
}

func TestDeletionWaitsForPendingInsert(t *testing.T) {
	p := openWithShortTimeout(t)
	graphtest.Feed(t, p.store, jobDelta(0, "one"))
	failNext(p.server, "INSERT", nebulatest.LateExecution)
	two := jobDelta(1, "two")
	if err := applyDelta(t, p.store, two); !errors.Is(err, graph.ErrUnavailable) {
		t.Fatalf("delayed insertion: %v", err)
	}
	p.server.SetFaults(nil)
	for run, table := range []string{"two", "three", "four"} {
		if err := applyDelta(t, p.store, jobDelta(1+run, table)); err != nil {
			t.Fatal(err)
		}
	}
	closed := p.store.hiddenRowCount()
	if closed == 0 {
		t.Error("rows were deleted although their insertion may still take effect")
	}
	p.server.Release() // the insertion takes effect
	four := jobDelta(0, "four").Content.Reads[0].Name.ID()
	if got := jobInputs(t, p.store); len(got) != 1 || got[0] != four {
		t.Errorf("the job reads %v, want %s", got, four)
	}
	p.store.e.opts.settleTime = time.Nanosecond
	graphtest.Feed(t, p.store, jobDelta(5, "four"))
	graphtest.Feed(t, p.store, jobDelta(6, "four"))
	if n := p.store.hiddenRowCount(); n >= closed {
		t.Errorf("%d rows are hidden, want fewer than %d", n, closed)
	}
}

// A row is removed and added again several times, while views of different times are held and released.
func TestReappearingRowInOldViews(t *testing.T) {
	for name, m := range modes {
		p := openTestStore(t, m)
		type heldView struct {
			v    view.View
			want graph.ID
		}
		var held []heldView
		check := func() {
			t.Helper()
			for i, h := range held {
				if got := jobInputsOf(t, h.v); len(got) != 1 || got[0] != h.want {
					t.Fatalf("%s: view %d of %d: the job reads %v, want %s", name, i, len(held), got, h.want)
				}
			}
		}
		drop := func(i int) {
			if err := held[i].v.Close(); err != nil {
				t.Fatal(err)
			}
			held = slices.Delete(held, i, i+1)
		}
		tables := []string{"one", "two", "one", "one", "two", "three", "one", "two"}
		for run := range 24 {
			table := tables[run%len(tables)]
			graphtest.Feed(t, p.store, jobDelta(run, table))
			v, err := p.store.View(t.Context(), view.At{})
			if err != nil {
				t.Fatal(err)
			}
			held = append(held, heldView{v, jobDelta(0, table).Content.Reads[0].Name.ID()})
			check()
			switch {
			case run%7 == 6: // all
				for len(held) > 0 {
					drop(0)
				}
			case run%3 == 2:
				drop(0)
			case run%5 == 4:
				drop(len(held) - 1)
			}
			check()
		}
		for len(held) > 0 {
			drop(0)
		}
	}
}

// If a task reads a table again that it read before, the index has this already, and views of the past must keep seeing
// it.
func TestExistingIndexRowIsNotRewritten(t *testing.T) {
	p := openTestStore(t, modes["neither"])
	for run, table := range []string{"one", "two"} {
		graphtest.Feed(t, p.store, jobDelta(run, table))
	}
	p.Reopen(t, 0) // clears the cache of known rows
	past, err := p.store.View(t.Context(), view.At{AsOf: time.Unix(0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	readers := func() (n int) {
		t.Helper()
		one := jobDelta(0, "one").Content.Reads[0].Name.ID()
		if _, err := past.Flows(t.Context(), []graph.ID{one},
			view.FlowQuery{Layer: graph.UseLayer, Dir: graph.Downstream}, func(fs []view.Flow) error {
				n += len(fs)
				return nil
			}); err != nil {
			t.Fatal(err)
		}
		return n
	}
	if n := readers(); n != 1 {
		t.Fatalf("the view of the past has %d readers, want 1", n)
	}
	graphtest.Feed(t, p.store, jobDelta(2, "one"))
	if n := readers(); n != 1 {
		t.Errorf("the view of the past has %d readers after a batch, want 1", n)
	}
	if err := past.Close(); err != nil {
		t.Fatal(err)
	}
}
