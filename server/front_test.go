package server

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"
)

func TestHandoverWaitsForAllButStreams(t *testing.T) {
	const urql = "application/graphql-response+json, application/graphql+json, application/json, " +
		"text/event-stream, multipart/mixed"
	for accept, want := range map[string]bool{
		"": true, urql: true, "text/event-stream": false, "Text/Event-Stream, application/json": false,
	} {
		synctest.Test(t, func(t *testing.T) {
			f, finish := newFront(), make(chan struct{})
			defer close(finish)
			role := f.Begin(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { <-finish }))
			role.Open()
			r := httptest.NewRequest(http.MethodPost, "/graphql", nil)
			r.Header.Set("Accept", accept)
			go f.ServeHTTP(httptest.NewRecorder(), r)
			synctest.Wait()

			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			if waits := role.Drain(ctx) != nil; waits != want {
				t.Errorf("Accept: %s: the handover waits: %t", accept, waits)
			}
		})
	}
}
