package reconcile

import (
	"log/slog"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/service/fresh"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
	"headwater/region/internal/index"
)

// The stages themselves are the judges: what isolation spares them must not matter to them.
func TestIsolatedNamesDoNotMatter(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	quiet, events, spared := slog.New(slog.DiscardHandler), openLog(t), 0
	for seed := range uint64(longtest.Size(1500, 200)) {
		options := pebble.Options{Region: "local", FS: vfs.NewMem(), Log: quiet}
		options.CacheBytes, options.MemTableBytes, options.FactsBytes = 1<<20, 256<<10, 1<<20
		store, err := pebble.Open("graph", options)
		must(err)
		indexes, err := index.Open(index.Options{Store: store, Log: events})
		must(err)
		r, err := New(Options{Region: "local", Store: store, Log: events, Logger: quiet, Indexes: indexes, Jobs: true})
		must(err)
		must(addLifetimes(r))

		// Apply a few random batches, and ask each stage about the names that it was spared.
		random, b := graphtest.NewRandom(seed), plan.Batch{Region: "local"}
		for range 3 {
			b = plan.Batch{Region: "local", Mark: graph.Mark{Position: b.Mark.Position + 1, Revision: b.Mark.Revision}}
			state := plan.NewState()
			for range 1 + random.IntN(3) {
				p, err := plan.LoadAndPlan(t.Context(), store, state, new(random.Delta()))
				must(err)
				b.Add(p)
			}
			isolated := isolatedNames(&b, fresh.NamesOf(&b, store))
			must(store.Apply(t.Context(), b))
			must(r.read(t.Context(), func(v view.View) error {
				for _, s := range []*stage{r.jobs, r.lifetimes.stage} {
					var void []item
					s.dirty(b.Changes, b.Refreshes, func(id graph.ID, why reason) {
						if isolated[id] && why <= s.voidIfIsolated {
							void = append(void, item{id, why})
						}
					})
					for _, it := range void {
						if matters, err := s.matters(t.Context(), v, it); matters || err != nil {
							t.Errorf("seed %d, %s: %s matters for reason %d: %v", seed, s.doing, it.id, it.reason, err)
						}
					}
					spared += len(void)
				}
				return nil
			}))
		}
		must(store.Close())
	}
	if spared < 100 {
		t.Errorf("only %d examinations were spared", spared)
	}
}
