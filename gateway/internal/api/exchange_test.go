package api

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"headwater/gateway/cache"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

// A gatedReader has views of a graph that never changes, so that responses can be cached. Each read of flows waits
// until the gate is closed.
type gatedReader struct {
	view.Reader
	gate  chan struct{}
	reads atomic.Int32 // of flows
}

func (r *gatedReader) View(ctx context.Context, at view.At) (view.View, error) {
	v, err := r.Reader.View(ctx, at)
	return gatedView{v, r}, err
}

type gatedView struct {
	view.View
	reader *gatedReader
}

func (v gatedView) Track(reads *view.ReadSet) view.View {
	reads.Source = v.reader
	return v
}

func (v gatedView) StillValid(*view.ReadSet) bool { return true }

func (v gatedView) Flows(ctx context.Context, ids []graph.ID, ask view.FlowQuery,
	emit func([]view.Flow) error) ([]view.Gap, error) {
	v.reader.reads.Add(1)
	<-v.reader.gate
	return v.View.Flows(ctx, ids, ask, emit)
}

func cachingHandler(t *testing.T, reader view.Reader, concurrency int) (http.Handler, *cache.Cache) {
	t.Helper()
	responses, err := cache.New(1 << 20)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(responses.Close)
	h, err := New(Options{Reader: reader, Cache: responses, Concurrency: concurrency})
	if err != nil {
		t.Fatal(err)
	}
	return h, responses
}

func TestEqualRequestsWaitOnlyForCacheableResponse(t *testing.T) {
	const clients = 3
	lineage := fmt.Sprintf(`lineage(of: {id: %q}, direction: UPSTREAM, depth: 1`, sales.ID())
	for _, c := range []struct {
		name, fields string
		cached       bool
	}{
		{"cacheable", lineage + `) { complete }`, true},
		{"two fields", lineage + `) { complete } __typename`, true},
		{"an untracked field", lineage + `) { complete } regions { name }`, false},
		{"the past", lineage + `, asOf: "2026-03-03T00:00:00Z") { complete }`, false},
		{"a position", lineage + `, atLeast: "eu@1") { complete }`, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				store := graphtest.NewModel("eu")
				graphtest.Feed(t, store, samplePlatform()...)
				reader := &gatedReader{Reader: store, gate: make(chan struct{})}
				h, responses := cachingHandler(t, reader, clients)

				// All requests arrive while the first one reads.
				var requests sync.WaitGroup
				for range clients {
					requests.Go(func() {
						w := httptest.NewRecorder()
						h.ServeHTTP(w, graphqlRequest("{"+c.fields+"}"))
						if !strings.Contains(w.Body.String(), `"complete":true`) {
							t.Errorf("got %s", w.Body)
						}
					})
				}
				synctest.Wait()
				reading := reader.reads.Load()
				close(reader.gate)
				requests.Wait()

				wantReading, wantHits := int32(clients), uint64(0)
				if c.cached {
					wantReading, wantHits = 1, clients-1
				}
				if hits := responses.Hits.Load(); reading != wantReading || hits != wantHits {
					t.Errorf("%d requests read at once and %d were served from the cache, want %d and %d",
						reading, hits, wantReading, wantHits)
				}
			})
		})
	}
}

// A changingReader is a gatedReader whose graph has always changed since an answer was computed.
type changingReader struct{ gatedReader }

func (r *changingReader) View(ctx context.Context, at view.At) (view.View, error) {
	v, err := r.Reader.View(ctx, at)
	return changingView{gatedView{v, &r.gatedReader}}, err
}

type changingView struct{ gatedView }

func (v changingView) StillValid(*view.ReadSet) bool { return false }

func TestWaitersOfAnOutdatedResponseComputeItOneAtATime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const clients = maxWaits
		store := graphtest.NewModel("eu")
		graphtest.Feed(t, store, samplePlatform()...)
		reader := &changingReader{gatedReader{Reader: store, gate: make(chan struct{})}}
		h, _ := cachingHandler(t, reader, clients)
		var answered atomic.Int32
		query := fmt.Sprintf(`{ lineage(of: {id: %q}, direction: UPSTREAM, depth: 1) { complete } }`, sales.ID())
		for range clients {
			go func() {
				h.ServeHTTP(httptest.NewRecorder(), graphqlRequest(query))
				answered.Add(1)
			}()
			time.Sleep(time.Millisecond)
		}

		// Let one read pass at a time. No other may be waiting at the gate, and the first answer serves nobody else.
		for passed := int32(0); answered.Load() < clients; passed++ {
			if waiting := reader.reads.Load() - passed; waiting != 1 {
				t.Errorf("%d requests read at once", waiting)
			}
			before := answered.Load()
			reader.gate <- struct{}{}
			if synctest.Wait(); before == 0 && answered.Load() > 1 {
				t.Errorf("%d requests got an answer from before they arrived", answered.Load()-1)
			}
		}
	})
}
