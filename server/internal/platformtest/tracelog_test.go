package platformtest

import (
	"bytes"
	"context"
	"encoding/json"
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
		request := httptest.NewRequest(http.MethodGet, "https://"+service+".example.com/"+service+"/7", nil)
		tracelog.New(&line, "ferry", service).Handler(mux).ServeHTTP(httptest.NewRecorder(), request)
		at.send(batch(json.RawMessage(line.Bytes())))
		if err := at.region.Traces.Flush(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	byURL := func(ctx context.Context) { tracelog.Call(ctx, "GET https://fares.example.com/fares/7") }
	handle(us, "fares", func(ctx context.Context) {
		tracelog.SQL(ctx, west.namespace+"/ferry", "select net from mart.fares")
	})
	handle(us, "near", byURL)
	handle(eu, "far", byURL)
	handle(eu, "named", func(ctx context.Context) { tracelog.CallService(ctx, "fares", "GET /fares/{id}") })
	for _, caller := range []string{"near", "far", "named"} {
		awaitAnswer(t, g.url, "GET /"+caller+"/",
			`{ lineage(of: {name: "ferry.mart.fares"}, direction: DOWNSTREAM, depth: 9) { nodes { node { name } } } }`)
	}
}
