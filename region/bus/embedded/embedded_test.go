package embedded

import (
	"context"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/internal/testkit/bustest"
	"headwater/internal/testkit/graphtest"
	"headwater/region/bus"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var quiet = slog.New(slog.DiscardHandler)

func model(testing.TB) bustest.Store { return graphtest.NewModel("eu") }

func inProcess(_ testing.TB, r *bustest.Region) bus.Stream {
	return New(Options{Store: r.Store(), Head: r.Head})
}

func overHTTP(t testing.TB, r *bustest.Region) bus.Stream {
	s := httptest.NewServer(Handler(inProcess(t, r), quiet))
	t.Cleanup(func() {
		s.CloseClientConnections()
		s.Close()
	})
	return &Client{URL: s.URL, HTTP: s.Client()}
}

func TestStreamInProcess(t *testing.T) {
	bustest.Run(t, bustest.Harness{Store: model, Serve: inProcess})
}

func TestStreamOverHTTP(t *testing.T) {
	bustest.Run(t, bustest.Harness{Store: model, Serve: overHTTP})
}

func TestStreamFromPebble(t *testing.T) {
	bustest.Run(t, bustest.Harness{MaxHistories: 8, Serve: inProcess, Store: func(t testing.TB) bustest.Store {
		s, err := pebble.Open(t.TempDir(), pebble.Options{Region: "eu", CacheBytes: 1 << 20, MemTableBytes: 4 << 20,
			FactsBytes: 1 << 20, Log: quiet})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := s.Close(); err != nil {
				t.Error(err)
			}
		})
		return s
	}})
}

// Gateways need heartbeats to know that they are up to date, also while much changes.
func TestHeartbeatsUnderLoad(t *testing.T) {
	r := bustest.NewRegion(t, func() bustest.Store { return model(t) })
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	var applying sync.WaitGroup
	defer applying.Wait()
	applying.Go(func() {
		for i := 0; ctx.Err() == nil; i++ {
			r.Apply([]graph.Name{{Kind: graph.DataStoreKind, Region: "eu", Namespace: "pg", Name: fmt.Sprint(i)}})
			time.Sleep(100 * time.Microsecond)
		}
	})
	heartbeats := 0
	s := New(Options{Store: r.Store(), Head: r.Head, IdleInterval: 20 * time.Millisecond, MarkInterval: time.Hour})
	err := s.Follow(ctx, bus.Cursor{}, bus.Filter{All: true}, func(entries []bus.Entry) error {
		for _, e := range entries {
			if e.Heartbeat {
				heartbeats++
			}
		}
		if heartbeats == 3 {
			cancel()
		}
		return nil
	})
	if heartbeats < 3 {
		t.Errorf("%d heartbeats, want 3: %v", heartbeats, err)
	}
}
