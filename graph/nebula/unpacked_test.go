package nebula

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/nebulatest"
)

// loadSecondLayout is loadFirstLayout for the last version with layout 2. The directory lacks its checkpoint of flows.
func loadSecondLayout(t *testing.T, o *Options) *graphtest.History {
	t.Helper()
	o.Partitions, o.NoModel, o.RedoBytes, o.settleTime = 3, true, 1, 1
	h := loadLayout(t, o, 2)
	o.Init = false
	return h
}

func feedBoth(t *testing.T, h *graphtest.History, s *Store, deltas int) {
	t.Helper()
	for range deltas {
		d := h.Delta()
		graphtest.Feed(t, h.Model, d)
		graphtest.Feed(t, s, d)
	}
}

func TestSecondLayoutIsConvertedAndDropped(t *testing.T) {
	onEach(t, func(t *testing.T, o Options) {
		h := loadSecondLayout(t, &o)
		o.OnDisk = true
		s, err := Open(t.Context(), "data", o)
		must(t, err)
		waitFor(t, "the conversion", func() bool { return !s.Converting() })
		checkEqual(t, h, s)

		feedBoth(t, h, s, 10)
		must(t, s.e.dropUnpacked(t.Context()))
		for i, table := range tables {
			_, err := s.e.pool.run(t.Context(), fmt.Sprintf(describeTable, table.kind(), table.name), nil)
			if isUnpacked(uint8(i)) != (err != nil) {
				t.Errorf("%s: %v", table.name, err)
			}
		}
		feedBoth(t, h, s, 10)
		mustClose(t, s)

		o.Local.FS, o.TakeOver, o.OnDisk = vfs.NewMem(), true, false
		s, err = Open(t.Context(), "data", o)
		must(t, err)
		checkEqual(t, h, s)
		if s.Converting() {
			t.Error("the directory that has taken over converts the graph again")
		}
		mustClose(t, s)
	})
}

// The step of the conversion fails, so batches pack the nodes that they edit, and the others stay as they are.
func TestSecondLayoutServesWhileItIsConverted(t *testing.T) {
	for name, m := range modes {
		t.Run(name, func(t *testing.T) {
			server, o := startFakeServer(t, nebulatest.Options{})
			h := loadSecondLayout(t, &o)
			o.Tries, o.OnDisk, o.CacheBytes, o.Local.CopyBytes = 1, !m.memory, m.cache, m.copies
			for round := range 6 {
				failed := make(chan struct{}, 100)
				server.SetFaults(func(_ uint64, text string) nebulatest.Fault {
					if !strings.Contains(text, "GO FROM $-.id OVER internal_write") {
						return nebulatest.Fault{}
					}
					failed <- struct{}{}
					return nebulatest.Fault{Kind: nebulatest.Refuse}
				})
				if o.TakeOver = round%2 == 0; o.TakeOver {
					o.Local.FS = vfs.NewMem()
				}
				s, err := Open(t.Context(), "data", o)
				must(t, err)
				<-failed
				must(t, s.e.dir.Tidy(t.Context())) // it waits for the end of the step
				server.SetFaults(nil)
				checkEqual(t, h, s)
				feedBoth(t, h, s, 1)
				checkEqual(t, h, s)
				mustClose(t, s)
			}
			s, err := Open(t.Context(), "data", o)
			must(t, err)
			waitFor(t, "the conversion", func() bool { return !s.Converting() })
			checkEqual(t, h, s)
			mustClose(t, s)
		})
	}
}

func TestQueriesCachePackedRows(t *testing.T) {
	p := openOnFakeServer(t, mode{cache: 1 << 20}, func(*Options) {})
	graphtest.Feed(t, p.store, copyDelta(0, "job", "one", "out", "id"))
	want, first := jobGraph(t, p.store), p.store.Counts()
	got, second := jobGraph(t, p.store), p.store.Counts()
	onlyHit := second.Misses == first.Misses && second.Hits > first.Hits
	if got != want || first.Misses == 0 || !onlyHit {
		t.Errorf("the counts were %+v, and then %+v", first, second)
	}
}
