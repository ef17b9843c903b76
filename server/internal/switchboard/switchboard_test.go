package switchboard

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"
)

// named answers with its name after a delay, unless the request is canceled.
func named(name string, delay time.Duration) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		select {
		case <-time.After(delay):
			_, _ = io.WriteString(w, name)
		case <-r.Context().Done():
			_, _ = io.WriteString(w, "canceled")
		}
	})
}

// expect begins a request, and checks at the end of the test who has answered it, and when.
func expect(t *testing.T, b *Board, path, want string, after time.Duration) {
	w, began, took := httptest.NewRecorder(), time.Now(), make(chan time.Duration, 1)
	go func() {
		b.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
		took <- time.Since(began).Truncate(time.Second)
	}()
	synctest.Wait()
	t.Cleanup(func() {
		if took := <-took; took != after || w.Body.String() != want {
			t.Errorf("%s: %q after %s, want %q after %s", path, w.Body, took, want, after)
		}
	})
}

func TestBoard(t *testing.T) {
	for name, story := range map[string]func(*testing.T, *Board){
		"clients_wait_for_an_open_role": func(t *testing.T, b *Board) {
			b.Hold(time.Minute)
			expect(t, b, "/client", "primary", time.Second)
			expect(t, b, "/local", "idle", 0)
			role := b.Begin(named("primary", 0))
			time.Sleep(time.Second)
			role.Open()
		},
		"holding_ends": func(t *testing.T, b *Board) {
			b.Hold(time.Minute)
			expect(t, b, "/client", "idle", time.Minute)
		},
		"handover": func(t *testing.T, b *Board) {
			role := b.Begin(named("old", 2*time.Second))
			role.Open()
			expect(t, b, "/client", "old", 2*time.Second)
			time.Sleep(time.Second)
			expect(t, b, "/stream", "canceled", time.Second)
			b.Hold(time.Minute)
			if err := role.Drain(t.Context()); err != nil || !b.Holding() {
				t.Errorf("drained with %v, holding: %t", err, b.Holding())
			}
			expect(t, b, "/client", "new", time.Second)
			role.Relay(func() http.Handler { return named("new", time.Second) })
			ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
			defer cancel()
			if role.Retire(ctx) == nil {
				t.Error("retiring has not waited for the stream")
			}
			expect(t, b, "/local", "idle", 0)
		},
		"stopping_ends_only_streams": func(t *testing.T, b *Board) {
			b.Begin(nil).Relay(func() http.Handler { return named("primary", time.Hour) })
			expect(t, b, "/client", "primary", time.Hour)
			expect(t, b, "/stream", "canceled", 0)
			b.Stop()
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				kinds := map[string]Kind{"/client": Client, "/stream": Stream}
				story(t, New(func(r *http.Request) Kind { return kinds[r.URL.Path] }, named("idle", 0)))
			})
		})
	}
}
