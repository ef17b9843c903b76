package bus_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"headwater/graph"
	"headwater/internal/testkit/bustest"
	"headwater/internal/testkit/graphtest"
	"headwater/region/bus"
	"headwater/region/bus/embedded"
)

// A faultyStream is a region's stream that fails, or hangs, while it is down.
type faultyStream struct {
	bus.Stream
	err       error // nil: it hangs
	down      atomic.Bool
	followers atomic.Int32
}

func newFaultyStream(r *bustest.Region, err error) *faultyStream {
	return &faultyStream{Stream: embedded.New(embedded.Options{Store: r.Store(), Head: r.Head}), err: err}
}

func (s *faultyStream) Follow(ctx context.Context, c bus.Cursor, f bus.Filter, emit func([]bus.Entry) error) error {
	s.followers.Add(1)
	defer s.followers.Add(-1)
	return s.Stream.Follow(ctx, c, f, func(entries []bus.Entry) error {
		for ; s.down.Load() && ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
			if s.err != nil {
				return s.err
			}
		}
		return emit(entries)
	})
}

func modelStore() bustest.Store { return graphtest.NewModel("eu") }

func TestFallbackIsAStream(t *testing.T) {
	bustest.Run(t, bustest.Harness{
		MaxHistories: 10,
		Store:        func(testing.TB) bustest.Store { return modelStore() },
		Serve: func(_ testing.TB, r *bustest.Region) bus.Stream {
			return &bus.Fallback{Preferred: newFaultyStream(r, nil), Direct: newFaultyStream(r, nil)}
		},
	})
}

func TestFallbackBridgesOutages(t *testing.T) {
	for name, fault := range map[string]error{"hangs": nil, "fails": errors.New("refused"), "expires": bus.ErrExpired} {
		t.Run(name, func(t *testing.T) { synctest.Test(t, func(t *testing.T) { testOutages(t, fault) }) })
	}
}

func testOutages(t *testing.T, fault error) {
	r := bustest.NewRegion(t, modelStore)
	unreachable := errors.New("unreachable")
	preferred, direct := newFaultyStream(r, fault), newFaultyStream(r, unreachable)
	var log strings.Builder
	s := &bus.Fallback{Preferred: preferred, Direct: direct, Log: slog.New(slog.NewTextHandler(&log, nil))}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	var cursor bus.Cursor
	done, heard := make(chan error, 1), time.Now()
	go func() {
		done <- s.Follow(ctx, cursor, bus.Filter{All: true}, func(entries []bus.Entry) error {
			for _, e := range entries {
				if v := bus.Check(cursor, &e, true); v != bus.Next && (v != bus.Heartbeat || e.Sequence != cursor.Sequence) {
					t.Errorf("%s after %s: %s", e.Cursor(), cursor, v)
				}
				if time.Since(heard) >= time.Second {
					t.Errorf("no heartbeat for %s", time.Since(heard))
				}
				if cursor = e.Cursor(); e.Heartbeat {
					heard = time.Now()
				}
			}
			return nil
		})
	}()
	for i, phase := range []struct{ preferredDown, directDown bool }{{false, true}, {true, false}, {false, false}} {
		preferred.down.Store(phase.preferredDown)
		direct.down.Store(phase.directDown)
		for j := range 10 {
			r.Apply([]graph.Name{{Kind: graph.DataStoreKind, Region: "eu", Namespace: "db", Name: fmt.Sprint("t", i, j)}})
			time.Sleep(time.Second)
		}
		if followed := direct.followers.Load() > 0; followed != phase.preferredDown {
			t.Errorf("%+v: the region is followed directly: %t", phase, followed)
		}
	}
	direct.down.Store(true)
	preferred.down.Store(true)
	if err := <-done; fault != nil && (!errors.Is(err, unreachable) || errors.Is(err, bus.ErrExpired)) {
		t.Errorf("with both streams down: %v", err)
	}
	if head, _ := r.Head(); cursor != head.Cursor {
		t.Errorf("the follower is at %s, the region at %s", cursor, head.Cursor)
	}
	if strings.Count(log.String(), "directly") != 1 || strings.Count(log.String(), "again") != 1 {
		t.Errorf("want one message for the outage and one for its end:\n%s", &log)
	}
}
