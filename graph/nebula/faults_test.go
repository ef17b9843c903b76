package nebula

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/nebulatest"
)

// immediateFaults end a statement at once. lateFaults let the client wait, and may take effect later.
var (
	immediateFaults = []nebulatest.FaultKind{nebulatest.Refuse, nebulatest.CloseBefore, nebulatest.CloseAfter,
		nebulatest.PartialWrite}
	lateFaults = []nebulatest.FaultKind{nebulatest.LateAnswer, nebulatest.LateExecution, nebulatest.DividedWrite}
)

// Every k-th statement fails, in changing ways. Most succeed when they are retried. If the retries fail too, the batch
// fails, and a different one is applied next, sometimes after a crash. Until a batch is applied, older views and new
// ones must give the same answers as before.
func TestBatchesAreAtomicUnderFaults(t *testing.T) {
	for k := 2; k <= longtest.Sizes(20, 20, 4); k++ {
		t.Run(fmt.Sprintf("immediate/every_%d", k), func(t *testing.T) {
			t.Parallel()
			testFaults(t, immediateFaults, k, 12, func(o *Options) { o.Tries = 2 })
		})
		t.Run(fmt.Sprintf("late/every_%d", k), func(t *testing.T) {
			t.Parallel()
			testFaults(t, lateFaults, k, 6, func(o *Options) { o.Tries, o.settleTime = 2, time.Hour })
		})
	}
}

// faultTimeout is the timeout of statements while some are delayed.
const faultTimeout = 200 * time.Millisecond

func testFaults(t *testing.T, faults []nebulatest.FaultKind, k, rounds int, change func(*Options)) {
	if raceEnabled {
		rounds = (rounds + 1) / 2
	}
	names := []string{"topology", "cache", "neither"}
	p := openOnFakeServer(t, modes[names[k%len(names)]], change)
	t.Cleanup(func() { p.server.SetFaults(nil); p.server.Release() })
	h := graphtest.NewHistory(uint64(k))
	h.Extend(t, 5)
	if err := h.CatchUp(t.Context(), p.store); err != nil {
		t.Fatal(err)
	}
	failed, crashes := 0, 0
	for round := range rounds {
		seed := uint64(k)<<32 | uint64(round)<<16
		before := answersFor(t, seed, p.store)
		held, err := p.store.View(t.Context(), view.At{})
		if err != nil {
			t.Fatal(err)
		}
		h.Extend(t, 1+h.IntN(3))
		fault := faults[(round+k)%len(faults)]
		for attempt := 0; ; attempt++ {
			// Two consecutive faults, since each statement is tried twice; fewer with each attempt, so that the loop
			// ends.
			every := uint64(k + attempt)
			p.server.SetFaults(func(n uint64, _ string) nebulatest.Fault {
				if n%(every+1) <= uint64((attempt+1)%2) {
					return nebulatest.Fault{Kind: fault}
				}
				return nebulatest.Fault{}
			})
			mark, err := p.store.Applied(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			normalTimeout := p.opts.Timeout
			if fault == nebulatest.LateAnswer || fault == nebulatest.LateExecution || fault == nebulatest.DividedWrite {
				p.store.e.opts.Timeout = faultTimeout
			}
			err = h.CatchUp(t.Context(), p.store)
			p.server.SetFaults(nil)
			p.store.e.opts.Timeout = normalTimeout
			if h.IntN(2) == 0 {
				p.server.Release()
			}
			if err == nil {
				break
			}
			failed++
			if !errors.Is(err, graph.ErrUnavailable) {
				t.Fatalf("round %d: %v", round, err)
			}
			if now, _ := p.store.Applied(t.Context()); attempt == 0 && now == mark && !h.Complete(now) {
				if got := answersFor(t, seed, p.store); got != before {
					t.Fatalf("round %d: after %v:\n%s\nbefore:\n%s", round, err, got, before)
				}
			}
			if h.IntN(4) == 0 {
				crashes++
				if err := held.Close(); err != nil {
					t.Fatal(err)
				}
				p.Crash(t, h.Rand)
				if held, err = p.store.View(t.Context(), view.At{}); err != nil {
					t.Fatal(err)
				}
				before = answersFor(t, seed, p.store)
			}
		}
		if got := answersFor(t, seed, viewReader{held}); got != before {
			t.Fatalf("round %d: older view after the batch:\n%s\nbefore:\n%s", round, got, before)
		}
		if err := held.Close(); err != nil {
			t.Fatal(err)
		}
		for range 4 {
			if err := h.Compare(t.Context(), p.store); err != nil {
				t.Fatalf("round %d: %v", round, err)
			}
		}
	}
	p.server.Release()
	p.Reopen(t, 2)
	if err := graphtest.CompareFlows(t.Context(), p.store, h.Model); err != nil {
		t.Fatal(err)
	}
	t.Logf("%d failed batches, %d crashes", failed, crashes)
}

// A viewReader is a Reader with a single view.
type viewReader struct{ v view.View }

func (h viewReader) View(context.Context, view.At) (view.View, error) {
	return unclosableView{h.v}, nil
}

// An unclosableView ignores Close.
type unclosableView struct{ view.View }

func (unclosableView) Close() error { return nil }

func (v unclosableView) Handles() view.HandleGraph {
	return v.View.(interface{ Handles() view.HandleGraph }).Handles()
}

// answersFor returns the results of random queries that depend on seed only, on the current graph.
func answersFor(t *testing.T, seed uint64, r view.Reader) string {
	t.Helper()
	text, err := answersOf(t.Context(), seed, r)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func answersOf(ctx context.Context, seed uint64, r view.Reader) (string, error) {
	text := ""
	for i := range uint64(4) {
		q, a, err := graphtest.RandomQuery(ctx, graphtest.NewRandom(seed+i), currentReader{r})
		if err != nil {
			return "", fmt.Errorf("%s: %w", q, err)
		}
		text += q + "\n" + a[0] + "\n"
	}
	return text, nil
}

// A currentReader ignores the time that a query asks for.
type currentReader struct{ view.Reader }

func (r currentReader) View(ctx context.Context, _ view.At) (view.View, error) {
	return r.Reader.View(ctx, view.At{})
}
