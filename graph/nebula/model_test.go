package nebula

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"headwater/graph"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/nebulatest"
)

// modelRows returns all rows of the model, once it is current.
func (p *testStore) modelRows(t *testing.T) (rows []string) {
	t.Helper()
	mark, err := p.store.Applied(t.Context())
	must(t, err)
	waitFor(t, "the model", func() bool {
		must(t, p.store.e.updateModel(t.Context(), p.store.Store))
		return p.store.e.model.known && p.store.ModelRevision() == mark.Revision
	})
	for _, table := range modelTables[:modelProgressEdge] {
		for _, row := range p.server.Rows(p.opts.Space, table.name) {
			rows = append(rows, table.name+" "+row)
		}
	}
	return rows
}

func TestModelRows(t *testing.T) {
	p := openOnFakeServer(t, modes["topology"], func(*Options) {})
	d := jobDelta(0, "s3 \"in\"\n")
	in, out := d.Content.Reads[0].Name, &d.Content.Writes[0]
	table, next := in, d.Subject
	table.Name, next.Name = "in", "next"
	d.Content.Reads[0].Aliases = []graph.Alias{{From: in, To: table}}
	d.Content.Processes = []graph.ProcessFlow{{From: d.Subject, To: next, Kinds: graph.Control}}
	out.Facts = graph.Facts{Kind: "VIEW", Owners: []string{"ann", "bob"}, Columns: []graph.Field{{Path: "total", Type: "int", Ordinal: 1}}}
	out.Lineage = &graph.Lineage{Columns: []graph.ColumnLineage{{Column: "total", Inputs: []graph.Source{{Name: in.Of("price"), Kinds: graph.Aggregation}}}}}
	graphtest.Feed(t, p.store, d)

	names := strings.NewReplacer(modelVID(table.Of("price").ID()), "PRICE", modelVID(out.Name.Of("total").ID()), "TOTAL",
		table.ID().String(), "IN", out.Name.ID().String(), "OUT", d.Subject.ID().String(), "JOB", next.ID().String(), "NEXT")
	got := strings.Split(names.Replace(strings.Join(p.modelRows(t), "\n")), "\n")
	slices.Sort(got)
	want := []string{
		`column PRICE "ns" "in" "price" "" 0`,
		`column TOTAL "ns" "out" "total" "int" 0`,
		`column_feeds PRICE->TOTAL "job" "AGGREGATION"`,
		`data_store IN "ns" "in" "TABLE" "" "" "ns s3 \"in\"\n" 0`,
		`data_store OUT "ns" "out" "VIEW" "" "ann, bob" "" 0`,
		`feeds IN->OUT "job" "AGGREGATION" 0`,
		`has_column IN->PRICE 0`,
		`has_column OUT->TOTAL 1`,
		`precedes JOB->NEXT "openlineage"`,
		`process JOB "ns" "job" "" "" 0`,
		`process NEXT "ns" "next" "" "" 0`,
		`read_by IN->JOB "openlineage"`,
		`writes JOB->OUT "openlineage"`,
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// A model that has followed a history, through failures and power cuts, equals one that is written at once.
func TestModelFollowsChanges(t *testing.T) {
	for seed := range uint64(longtest.Sizes(24, 6, 2)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			m := modes[[]string{"topology", "cache"}[seed%2]]
			p, h := openOnFakeServer(t, m, func(*Options) {}), graphtest.NewHistory(seed)
			for round := range 40 {
				cut := p.server.Sync(p.opts.Space)
				feed(t, h, p.store, 1+h.IntN(2))
				switch h.IntN(4) {
				case 0:
					failNext(p.server, "INSERT VERTEX data_store", nebulatest.PartialWrite)
					_ = p.store.e.updateModel(t.Context(), p.store.Store) // it fails if there is anything to write
					p.server.SetFaults(nil)
				case 1:
					p.modelRows(t)
					cut(func(i int) bool { return i%2 == round%2 })
					p.Reopen(t, 0)
				default:
					p.modelRows(t)
				}
				if round%10 < 9 {
					continue
				}
				fresh := openOnFakeServer(t, m, func(o *Options) { o.Local.Import = true })
				importFrom(t, fresh.store.Store, p.store.Store)
				got, want := p.modelRows(t), fresh.modelRows(t)
				if !slices.Equal(got, want) {
					t.Fatalf("round %d: too many:\n%s\nmissing:\n%s", round, without(got, want), without(want, got))
				}
			}
		})
	}
}

func without(all, others []string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(all), func(s string) bool { return slices.Contains(others, s) }), "\n")
}

func TestModelIsSwitchedOffAndOn(t *testing.T) {
	p, h := openOnFakeServer(t, modes["topology"], func(*Options) {}), graphtest.NewHistory(1)
	feed(t, h, p.store, 20)
	if len(p.modelRows(t)) == 0 {
		t.Fatal("the model has no rows")
	}
	refused := func(o Options, dir, want string) {
		t.Helper()
		if _, err := Open(t.Context(), dir, o); err == nil || !strings.Contains(err.Error(), want) {
			t.Fatalf("got %v, want an error with %q", err, want)
		}
	}
	stored := func() (n int) {
		for _, table := range modelTables {
			n += len(p.server.Rows(p.opts.Space, table.name))
		}
		return n
	}
	off := p.opts
	off.NoModel = true
	refused(off, "other", "it is in use")
	off.Init = false
	refused(off, "other", "start once with --init, which drops them")
	if stored() == 0 {
		t.Fatal("a process that was refused has dropped the model")
	}

	p.opts.NoModel = true
	p.Reopen(t, 0)
	p.opts.Init = false
	p.Reopen(t, 0)
	feed(t, h, p.store, 20)
	checkEqual(t, h, p.store)
	if n := stored(); n > 0 {
		t.Errorf("the model has %d rows while it is off", n)
	}

	p.opts.NoModel = false
	refused(p.opts, "other", "--init creates it")
	p.opts.Init = true
	p.Reopen(t, 0)
	fresh := openOnFakeServer(t, modes["topology"], func(o *Options) { o.Local.Import = true })
	importFrom(t, fresh.store.Store, p.store.Store)
	if got, want := p.modelRows(t), fresh.modelRows(t); !slices.Equal(got, want) {
		t.Errorf("too many:\n%s\nmissing:\n%s", without(got, want), without(want, got))
	}
}

func TestIndexOfAUserIsExplainedWhenTheModelIsDropped(t *testing.T) {
	p := openOnFakeServer(t, modes["topology"], func(*Options) {})
	e, tag := p.store.e, modelTables[dataStoreTag].name
	if _, err := e.pool.run(t.Context(), "CREATE TAG INDEX IF NOT EXISTS mine ON "+tag+"(name(64))", nil); err != nil {
		t.Fatal(err)
	}
	err := e.dropModel(t.Context())
	if err == nil || !strings.Contains(err.Error(), "drop TAG "+tag) || !strings.Contains(err.Error(), "SHOW TAG INDEXES") {
		t.Errorf("got %v", err)
	}
}

func TestModelStopsYieldingWhenBatchesEnd(t *testing.T) {
	var e engine
	synctest.Test(t, func(t *testing.T) {
		const batches, interval = 20, restingAfter / 2
		var writing sync.WaitGroup
		defer writing.Wait()
		writing.Go(func() {
			for range batches {
				time.Sleep(interval)
				e.rowsWritten.Add(1)
			}
		})

		began := time.Now()
		e.yieldToBatches(t.Context(), time.Hour)
		if waited := time.Since(began); waited < batches*interval || waited > batches*interval+2*restingAfter {
			t.Errorf("waited %s for batches that ended after %s", waited, batches*interval)
		}
	})
}
