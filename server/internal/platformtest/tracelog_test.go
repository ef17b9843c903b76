package platformtest

import (
	"bytes"
	"context"
	"net/http"
	"net/http/httptest"
	"testing"

	"headwater/tracelog"
)

func TestTraceLogsOfTwoServicesMeet(t *testing.T) {
	g, eu, us, _, west := twoRegions(t)
	handle := func(at *site, service string, handler func(context.Context)) {
		var line bytes.Buffer
		mux := http.NewServeMux()
		mux.HandleFunc("GET /"+service+"/{id}", func(_ http.ResponseWriter, r *http.Request) { handler(r.Context()) })
		call := httptest.NewRequest(http.MethodGet, "https://"+service+".example.com/"+service+"/7", nil)
		tracelog.New(&line, "ferry", service).Handler(mux).ServeHTTP(httptest.NewRecorder(), call)
		at.send(request{http.MethodPost, "/api/v1/lineage?wait=settled", line.String()})
	}
	byURL := func(ctx context.Context) { tracelog.Call(ctx, "GET https://fares.example.com/fares/7") }
	handle(us, "fares", func(ctx context.Context) {
		tracelog.SQL(ctx, west.namespace+"/ferry", "select net from mart.fares")
	})
	handle(us, "near", byURL)
	handle(eu, "far", byURL)
	handle(eu, "named", func(ctx context.Context) { tracelog.CallService(ctx, "fares", "GET /fares/{id}") })
	for _, caller := range []string{"near", "far", "named"} {
		g.expectAt(g.url, "GET /"+caller+"/",
			`{ lineage(of: {name: "ferry.mart.fares"}, direction: DOWNSTREAM, depth: 9) { nodes { node { name } } } }`)
	}
}
