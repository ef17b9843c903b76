package nebula

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/nebulatest"
)

// feed extends a history by n batches and applies them.
func feed(t *testing.T, h *graphtest.History, s view.Store, n int) {
	t.Helper()
	h.Extend(t, n)
	if err := h.CatchUp(t.Context(), s); err != nil {
		t.Fatal(err)
	}
}

// checkEqual fails unless a store has all that the model of a history has.
func checkEqual(t *testing.T, h *graphtest.History, s view.Reader) {
	t.Helper()
	var dumps [2]string
	for i, r := range []view.Reader{h.Model, s} {
		v, err := r.View(t.Context(), view.At{})
		if err != nil {
			t.Fatal(err)
		}
		dumps[i], err = graphtest.Dump(t.Context(), v, h.IDs())
		if err = errors.Join(err, v.Close()); err != nil {
			t.Fatal(err)
		}
	}
	if dumps[0] != dumps[1] {
		t.Fatalf("the store has\n%s\nthe model\n%s", dumps[1], dumps[0])
	}
	for range 10 {
		if err := h.Compare(t.Context(), s); err != nil {
			t.Fatal(err)
		}
	}
}

// takeOver opens the store on an empty directory, and returns the one before, which is still open.
func (p *testStore) takeOver(t *testing.T) (former *Store) {
	t.Helper()
	former = p.store
	p.fs, p.opts.TakeOver = vfs.NewCrashableMem(), true
	p.open(t)
	p.opts.TakeOver = false
	return former
}

func mustClose(t *testing.T, s *Store) {
	t.Helper()
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestTakeoverRebuildsAndFences(t *testing.T) {
	for name, m := range modes {
		t.Run(name, func(t *testing.T) {
			p, h := openTestStore(t, m), graphtest.NewHistory(11)
			for round := range 4 {
				feed(t, h, p.store, 10)
				if round%2 == 1 { // batches follow the checkpoint before and after it is adopted
					if err := p.store.e.writeCheckpoint(t.Context()); err != nil {
						t.Fatal(err)
					}
					feed(t, h, p.store, 8)
				}
				revisions := p.Revisions(t, 0)
				former := p.takeOver(t)
				checkEqual(t, h, p.store)
				if got := p.Revisions(t, 0); fmt.Sprint(got) != fmt.Sprint(revisions) {
					t.Errorf("the change log is %v, want %v", got, revisions)
				}
				h.Extend(t, 1)
				if err := h.CatchUp(t.Context(), former); !errors.Is(err, ErrFenced) {
					t.Errorf("the former writer: %v", err)
				}
				<-former.Fenced()
				mustClose(t, former)
			}
			p.Reopen(t, 0)
			feed(t, h, p.store, 3)
			checkEqual(t, h, p.store)
		})
	}
}

// The directory is lost while a batch fails in some way, and its statements may arrive after the takeover.
func TestTakeoverDuringBatch(t *testing.T) {
	for seed := range uint64(longtest.Sizes(12, 3, 2)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			p := openOnFakeServer(t, modes["neither"], func(o *Options) { o.Tries = 1 })
			h := graphtest.NewHistory(seed)
			for _, fault := range append(immediateFaults, lateFaults...) {
				feed(t, h, p.store, 4)
				h.Extend(t, 3)
				for range 1 + h.IntN(2) { // the second attempt is another batch, by another writer
					p.server.SetFaults(func(_ uint64, text string) nebulatest.Fault {
						if strings.Contains(text, "; INSERT EDGE internal_progress") && strings.Contains(text, "internal_blob") {
							return nebulatest.Fault{Kind: fault}
						}
						return nebulatest.Fault{}
					})
					p.store.e.opts.Timeout = faultTimeout
					if err := h.ApplyNext(t.Context(), p.store); !errors.Is(err, graph.ErrUnavailable) {
						t.Fatalf("fault %d: %v", fault, err)
					}
				}
				p.server.SetFaults(nil)
				mustClose(t, p.takeOver(t))
				p.server.Release()
				if h.IntN(2) == 0 { // the next one must know the rows of the interrupted batch as well
					mustClose(t, p.takeOver(t))
				}
				feed(t, h, p.store, 1)
				checkEqual(t, h, p.store)
			}
		})
	}
}

func TestInterruptedRebuildIsRepeated(t *testing.T) {
	p, h := openOnFakeServer(t, modes["topology"], func(o *Options) { o.Tries = 1 }), graphtest.NewHistory(2)
	feed(t, h, p.store, 10)
	p.close(t)
	o := p.opts
	p.fs = vfs.NewCrashableMem()
	o.Local.FS, o.TakeOver = p.fs, true
	failNext(p.server, "UNWIND $ids AS id | FETCH PROP ON internal_blob", nebulatest.Refuse)
	if _, err := Open(t.Context(), "data", o); err == nil || !strings.Contains(err.Error(), "rebuild the region's directory") {
		t.Fatalf("Open: %v", err)
	}
	if _, err := pebble.Open("data", pebble.Options{Region: "local", FS: p.fs}); err == nil || !strings.Contains(err.Error(), "--store") {
		t.Errorf("Open without NebulaGraph: %v", err)
	}
	p.open(t) // without TakeOver
	checkEqual(t, h, p.store)
}

func TestJournalIsReplacedByCheckpoints(t *testing.T) {
	p := openOnFakeServer(t, modes["topology"], func(o *Options) { o.heartbeat, o.journalBytes = time.Millisecond, 1 })
	h := graphtest.NewHistory(4)
	const batches = 60
	for range batches {
		feed(t, h, p.store, 1)
	}
	e := p.store.e
	waitFor(t, "a checkpoint, and the deletion of what it replaces", func() bool {
		j, err := parseJournal(e.committed.Load().journal)
		return err == nil && j.CheckpointBytes > 0 && !j.needsCheckpoint(1) && !e.isUntidy(e.committed.Load())
	})
	for number := range int64(batches / 2) {
		if chunk, err := e.readChunks(t.Context(), chunkRun{ID: e.writer.Load()}.blob(number)); err != nil || chunk[0] != nil {
			t.Errorf("chunk %d has not been deleted: %v", number, err)
		}
	}
	mustClose(t, p.takeOver(t))
	checkEqual(t, h, p.store)
}

func waitFor(t *testing.T, what string, done func() bool) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); !done(); time.Sleep(2 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("waited a minute for %s", what)
		}
	}
}

func TestSessionsOfSpaceAdmin(t *testing.T) {
	server, o := startFakeServer(t, nebulatest.Options{Admin: "lineage"})
	root := o
	o.User, o.Region, o.HubRows, o.Local.FS = "lineage", "local", 20, vfs.NewMem()
	if _, err := Open(t.Context(), "data", o); err == nil || !strings.Contains(err.Error(), "GRANT ROLE ADMIN ON test TO lineage") {
		t.Fatalf("without a space: %v", err)
	}
	console := dialForTest(t, root)
	if _, err := console.runOnce(t.Context(), false, "CREATE SPACE test(partition_num=3, vid_type=FIXED_STRING(32))", nil); err != nil {
		t.Fatal(err)
	}
	p := openOn(t, server, o, modes["neither"], func(*Options) {})
	h := graphtest.NewHistory(1)
	feed(t, h, p.store, 3)
	mustRun(t, console, "DESC TAG process", nil)
	own := p.store.e.pool.sessionIDs()[0]

	t.Run("refused_process_ends_none", func(t *testing.T) {
		before := p.store.e.pool.failures.Load()
		if _, err := Open(t.Context(), "other", o); !errors.Is(err, ErrInUse) {
			t.Fatal(err)
		}
		feed(t, h, p.store, 3)
		if n := p.store.e.pool.failures.Load() - before; n > 0 {
			t.Errorf("%d statements of the running process have failed", n)
		}
	})
	t.Run("next_process_ends_those_of_the_former", func(t *testing.T) {
		former := p.takeOver(t)
		defer mustClose(t, former)
		waitFor(t, fmt.Sprint("the end of the sessions ", own), func() bool {
			return server.Sessions() == len(p.store.e.pool.sessionIDs()[0])+1
		})
		mustRun(t, console, "DESC TAG process", nil)
		if console.failures.Load() > 0 {
			t.Error("the session of another user was ended")
		}
	})
}

func TestFormerDirectoryIsFencedWhenItOpens(t *testing.T) {
	p := openOnFakeServer(t, modes["neither"], func(*Options) {})
	feed(t, graphtest.NewHistory(1), p.store, 3)
	former := p.opts
	mustClose(t, p.takeOver(t))
	if _, err := Open(t.Context(), "data", former); !errors.Is(err, ErrFenced) {
		t.Errorf("got %v, want ErrFenced", err)
	}
}
