package nebula

import (
	"context"
	"errors"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/nebulatest"
)

// startTwoGraphds starts a cluster with two graphds, and returns options that list both.
func startTwoGraphds(t testing.TB, with nebulatest.Options) (a, b *nebulatest.Server, o Options) {
	t.Helper()
	a, o = startFakeServer(t, with)
	b, _ = startFakeServer(t, nebulatest.Options{SharedWith: a})
	o.Addresses = append(o.Addresses, b.Addr())
	return a, b, o
}

func TestStoreOpensWhileGraphdIsDown(t *testing.T) {
	a, b, o := startTwoGraphds(t, nebulatest.Options{})
	o.suspectTime = 10 * time.Millisecond
	a.Stop()
	p, h := openOn(t, b, o, modes["neither"], func(*Options) {}), graphtest.NewHistory(1)
	feed(t, h, p.store, 5)

	// The graphd is used when it is back.
	must(t, a.Resume())
	b.Stop()
	feed(t, h, p.store, 5)
	checkEqual(t, h, p.store)
}

func TestFrozenGraphdIsLeft(t *testing.T) {
	a, _, o := startTwoGraphds(t, nebulatest.Options{})
	o.Timeout, o.suspectTime, o.checkTimeout = time.Hour, 10*time.Millisecond, 200*time.Millisecond
	p, h := openOn(t, a, o, modes["neither"], func(*Options) {}), graphtest.NewHistory(1)
	feed(t, h, p.store, 5)
	thaw := a.Freeze()
	defer thaw()
	feed(t, h, p.store, 5)
	checkEqual(t, h, p.store)
	thaw()
	waitFor(t, "the graphd to be used again", func() bool { return !p.store.e.pool.needsCheck(p.store.e.pool.hosts[0]) })
	feed(t, h, p.store, 5)
	checkEqual(t, h, p.store)
}

func TestSlowStatementIsNotGivenUp(t *testing.T) {
	a, _, o := startTwoGraphds(t, nebulatest.Options{RecordDelay: 100 * time.Millisecond})
	o.Tries, o.suspectTime = 1, time.Millisecond
	p := dialForTest(t, o)
	_, err := p.runOnce(t.Context(), false, "CREATE SPACE test(partition_num=1, vid_type=FIXED_STRING(32))", nil)
	must(t, err)
	mustRun(t, p, "CREATE TAG slow(n int64)", nil)
	mustRun(t, p, `INSERT VERTEX slow(n) VALUES "a":(1), "b":(2)`, nil)
	if rows := a.Rows("test", "slow"); len(rows) != 2 {
		t.Errorf("stored rows: %q", rows)
	}
}

func TestWritesGoOnWithoutMetad(t *testing.T) {
	a, _, o := startTwoGraphds(t, nebulatest.Options{})
	o.newSessionTime = time.Nanosecond
	p, h := openOn(t, a, o, modes["neither"], func(*Options) {}), graphtest.NewHistory(1)
	feed(t, h, p.store, 5)
	a.SetMetadDown(true)
	a.FailNext(3, nebulatest.Refuse) // an error of storaged must not cost the session
	feed(t, h, p.store, 5)
	checkEqual(t, h, p.store)
	graphtest.Feed(t, p.store, hubReaders(1000)...) // more statements at once than there are sessions
}

func TestWriteAvoidsSpaceOfSharedSession(t *testing.T) {
	for name, age := range map[string]time.Duration{"new_session": time.Hour, "old_session": time.Nanosecond} {
		t.Run(name, func(t *testing.T) {
			s, o := startFakeServer(t, nebulatest.Options{})
			o.newSessionTime = age
			other := o
			other.Space = "other"
			p := dialForTest(t, o)
			must(t, errors.Join(ensureSchema(t.Context(), p), ensureSchema(t.Context(), dialForTest(t, other))))
			_, err := p.hosts[0].idle[0].execute(t.Context(), "USE other", nil)
			must(t, err)
			mustRun(t, p, insertHeads[blobTable]+`"a":("b")`, nil)
			if own, foreign := s.Rows("test", "internal_blob"), s.Rows("other", "internal_blob"); len(own) != 1 || len(foreign) != 0 {
				t.Errorf("the pool's space has %q, the other one %q", own, foreign)
			}
		})
	}
}

func TestElectionIsWaitedOut(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{})
	o.Tries, o.electionTime = 2, time.Hour
	p := testSchema(t, o)
	var failing atomic.Int64
	s.SetFaults(func(uint64, string) nebulatest.Fault {
		if failing.Add(-1) < 0 {
			return nebulatest.Fault{}
		}
		return nebulatest.Fault{Kind: nebulatest.Refuse, Code: codeExecution, Message: "Storage Error: Not the leader of 5. Please retry later."}
	})
	failing.Store(4)
	mustRun(t, p, "YIELD 1 AS x", nil)

	// Once the outage has lasted longer than an election, statements fail quickly.
	failing.Store(4)
	p.outage.began, p.outage.last = time.Now().Add(-2*time.Hour), time.Now()
	if _, err := p.run(t.Context(), "YIELD 1 AS x", nil); !errors.Is(err, graph.ErrUnavailable) || failing.Load() != 2 {
		t.Errorf("after %d tries: %v", 4-failing.Load(), err)
	}
}

func TestSessionsAreEndedAtTheirGraphd(t *testing.T) {
	t.Run("lost", func(t *testing.T) {
		a, _, o := startTwoGraphds(t, nebulatest.Options{})
		p := testSchema(t, o)
		ctx, cancel := context.WithCancel(t.Context())
		a.SetFaults(func(uint64, string) nebulatest.Fault {
			cancel()
			return nebulatest.Fault{Kind: nebulatest.LateAnswer}
		})
		if _, err := p.run(ctx, "YIELD 1 AS x", nil); !errors.Is(err, context.Canceled) {
			t.Fatal(err)
		}
		waitFor(t, "the end of the session", func() bool { return a.Sessions() == 0 })
	})
	t.Run("of_the_former_process", func(t *testing.T) {
		a, _, o := startTwoGraphds(t, nebulatest.Options{})
		former := dialForTest(t, o)
		for _, h := range former.hosts {
			s, err := former.openAt(h)
			must(t, err)
			defer s.close(false)
		}
		recorded, err := parseSessionList([]byte(former.sessionIDs().String()))
		must(t, err)
		must(t, dialForTest(t, o).killAbandoned(t.Context(), []sessionList{recorded}))
		waitFor(t, "the end of the sessions", func() bool { return a.Sessions() == 1 })
	})
}

func TestClosedConnectionIsExplained(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{})
	p := testSchema(t, o)
	s.FailNext(1, nebulatest.CloseBefore)
	_, err := p.runOnce(t.Context(), true, "YIELD 1 AS x", nil)
	if err == nil || !strings.Contains(err.Error(), s.Addr()+" closed the connection") || strings.Contains(err.Error(), io.EOF.Error()) {
		t.Errorf("got %v", err)
	}
}

func TestInitWaitsForStoragedToKnowSpace(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{})
	refused := 0
	s.SetFaults(func(_ uint64, text string) nebulatest.Fault {
		if refused == 3 || !strings.Contains(text, "INSERT") {
			return nebulatest.Fault{}
		}
		refused++
		return nebulatest.Fault{Kind: nebulatest.Refuse, Code: codeExecution, Message: "Storage Error: Invalid space vid len."}
	})
	must(t, ensureSchema(t.Context(), dialForTest(t, o)))
}

func TestLargeBatchIsSentAtOnceThroughAllGraphds(t *testing.T) {
	a, b, o := startTwoGraphds(t, nebulatest.Options{})
	p := openOn(t, a, o, modes["neither"], func(*Options) {})
	for _, h := range p.store.e.pool.hosts {
		for range 3 {
			s, err := p.store.e.pool.openAt(h)
			must(t, err)
			p.store.e.pool.put(s)
		}
	}

	// Each graphd holds back the first two texts with names or facts that it gets.
	var held [2]atomic.Int64
	var committed atomic.Bool
	for i, s := range []*nebulatest.Server{a, b} {
		s.SetFaults(func(_ uint64, text string) nebulatest.Fault {
			if strings.Contains(text, "INSERT EDGE internal_progress") {
				committed.Store(true)
			} else if isRows := strings.Contains(text, "INSERT EDGE") || strings.Contains(text, "internal_name"); isRows &&
				held[i].Add(1) <= 2 {
				return nebulatest.Fault{Kind: nebulatest.LateExecution}
			}
			return nebulatest.Fault{}
		})
	}
	const readers = 7000
	batch, state := plan.Batch{Region: "local", Mark: graph.Mark{Position: 1}}, plan.NewState()
	for _, d := range hubReaders(readers) {
		planned, err := plan.LoadAndPlan(t.Context(), p.store, state, &d)
		must(t, err)
		batch.Add(planned)
	}
	applied := make(chan error, 1)
	go func() { applied <- p.store.Apply(t.Context(), batch) }()
	waitFor(t, "two writes in flight at each graphd", func() bool { return held[0].Load() >= 2 && held[1].Load() >= 2 })
	short, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	if p.store.e.model.waitForTurn(short) {
		t.Error("the model does not wait for a large batch")
	}

	// The batch is not committed while any of its rows is missing.
	a.Release()
	facts := func() int { return len(a.Rows(o.Space, tables[factsTable].name)) }
	waitFor(t, "all other texts", func() bool { return len(p.store.e.pool.slots) == 2 })
	if committed.Load() {
		t.Error("the progress was sent before all rows were stored")
	}
	b.Release()
	must(t, <-applied)
	if n := facts(); n != readers {
		t.Errorf("%d facts are stored, want %d", n, readers)
	}
}
