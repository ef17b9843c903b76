package nebula

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/nebulatest"
)

func allPartitions(int) bool { return true }

// Partitions go back to different states, while the store is open or not. No answer may be wrong, and nothing is lost.
func TestPowerCutIsRepaired(t *testing.T) {
	for seed := range uint64(longtest.Sizes(12, 4, 2)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			p, h := openOnFakeServer(t, modes["cache"], func(*Options) {}), graphtest.NewHistory(seed)
			for round := range 4 {
				feed(t, h, p.store, 5)
				early := p.server.Sync(p.opts.Space)
				feed(t, h, p.store, 5)
				if err := p.store.e.writeCheckpoint(t.Context()); err != nil {
					t.Fatal(err)
				}
				late := p.server.Sync(p.opts.Space)
				feed(t, h, p.store, 5)
				early(func(i int) bool { return i%3 == 0 || round == 3 })
				late(func(i int) bool { return i%3 == 1 && round < 3 })
				if round%2 == 0 {
					p.Crash(t, h.Rand)
				} else {
					p.server.FailNext(1, nebulatest.Refuse) // storaged has been away
					v, err := p.store.View(t.Context(), view.At{})
					if err != nil {
						t.Fatal(err)
					}
					if _, err := readAll(t, v); !errors.Is(err, errLost) || v.Close() != nil {
						t.Fatalf("reading a space that has lost rows: %v", err)
					}
					if err := p.store.e.newWatcher()(t.Context()); err != nil {
						t.Fatal(err)
					}
				}
				checkEqual(t, h, p.store)
				if err := p.store.e.checkpointIfDue(t.Context()); err != nil {
					t.Fatal(err)
				}
				feed(t, h, p.store, 1)
				if round == 1 { // the journal is whole again
					mustClose(t, p.takeOver(t))
					checkEqual(t, h, p.store)
				}
			}
		})
	}
}

// The first rows of a batch are lost, and the statement that would commit it fails.
func TestPowerCutDuringBatch(t *testing.T) {
	p := openOnFakeServer(t, modes["neither"], func(*Options) {})
	graphtest.Feed(t, p.store, jobDelta(0, "one"))
	cut, texts := p.server.Sync(p.opts.Space), 0
	p.server.SetFaults(func(_ uint64, text string) nebulatest.Fault {
		if strings.Contains(text, "INSERT EDGE internal_progress") {
			if texts++; texts == 1 {
				cut(allPartitions)
				return nebulatest.Fault{Kind: nebulatest.Refuse}
			}
		}
		return nebulatest.Fault{}
	})
	const readers = 2500 // more than one statement
	graphtest.Feed(t, p.store, hubReaders(readers)...)
	if n := len(p.server.Rows(p.opts.Space, tables[factsTable].name)); n != readers {
		t.Errorf("%d facts are stored, want %d", n, readers)
	}
}

func TestOlderSpaceIsRefusedBeyondRedoLog(t *testing.T) {
	p := openOnFakeServer(t, modes["neither"], func(o *Options) { o.redoTime = time.Nanosecond })
	h := graphtest.NewHistory(1)
	feed(t, h, p.store, 5)
	cut := p.server.Sync(p.opts.Space)
	feed(t, h, p.store, 15)
	p.close(t)
	refused := func(fs vfs.FS, want string) {
		t.Helper()
		o := p.opts
		o.Local.FS, o.TakeOver = fs, true
		if _, err := Open(t.Context(), "data", o); err == nil || !strings.Contains(err.Error(), want) {
			t.Fatalf("got %v, want an error with %q", err, want)
		}
	}
	cut(func(i int) bool { return i == 2 })
	refused(vfs.NewMem(), "a partition has lost the batches")
	refused(p.fs, "the space is older than the region's directory")

	// A space that is older as a whole is consistent, and can be taken over.
	cut(allPartitions)
	refused(p.fs, "the space is older than the region's directory")
	p.takeOver(t)
	if mark, err := p.store.Applied(t.Context()); err != nil || mark.Position != 5 {
		t.Errorf("the store is at %v: %v", mark, err)
	}
	feed(t, h, p.store, 0)
	checkEqual(t, h, p.store)
}
