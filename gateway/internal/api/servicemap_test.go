package api

import (
	"context"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/ingest/trace"
	"headwater/internal/testkit/graphtest"
)

// A feedSink applies deltas to a store at once.
type feedSink struct {
	t     *testing.T
	store view.Store
}

func (s feedSink) Append(_ context.Context, events [][]graph.Delta) (ingest.Receipt, error) {
	for _, e := range events {
		graphtest.Feed(s.t, s.store, e...)
	}
	return ingest.Receipt{}, nil
}

func (s feedSink) WaitApplied(context.Context, ingest.Receipt) error { return nil }

func TestServiceMap(t *testing.T) {
	store := graphtest.NewModel("eu")
	r := trace.NewReceiver(trace.Options{Region: "eu", Sink: feedSink{t, store}, Reader: store})
	log := func(day int, lines string) {
		t.Helper()
		if a := r.AddLog([]byte(lines), time.Date(2026, 3, day, 12, 0, 0, 0, time.UTC)); a.Rejected > 0 {
			t.Fatal(a.Errors)
		}
	}
	log(1, `{"application": "shop", "service": "orders", "request": "GET /orders/{id}", "milliseconds": 10, "count": 90, "uses": [{"sql": "select total from orders", "database": "postgres://db/shop"}]}`)
	log(2, `{"application": "shop", "service": "orders", "request": "GET /orders/{id}", "milliseconds": 40, "count": 10, "failed": true}
		{"application": "shop", "service": "storefront", "request": "GET /", "milliseconds": 50, "uses": [{"call": "GET /orders/{id}", "service": "orders", "milliseconds": 40}, {"write": "kafka://kafka:9092 visits"}]}
		{"application": "office", "service": "reports", "task": "report", "uses": [{"call": "GET /orders/{id}", "service": "shop/orders"}]}`)
	if err := r.Tick(t.Context(), time.Date(2026, 3, 2, 13, 0, 0, 0, time.UTC)); err != nil {
		t.Fatal(err)
	}
	s := serve(t, Options{Reader: store})
	const query = `query($application: String, $from: DateTime, $to: DateTime) { serviceMap(application: $application, from: $from, to: $to) {
		complete services { service { name } handled { calls callsPerDay errorRate p50 firstSeen } } dataStores { name } edges { use traffic { calls p50 } } } }`
	all := s.ask(query, "from", "2026-03-01T00:00:00Z", "to", "2026-03-02T00:00:00Z")
	all.want(`[
		{"service":{"name":"reports"},"handled":{"calls":1,"callsPerDay":1,"errorRate":0,"p50":0.011,"firstSeen":"2026-03-02T12:00:00Z"}},
		{"service":{"name":"orders"},"handled":{"calls":100,"callsPerDay":50,"errorRate":0.1,"p50":9.1,"firstSeen":"2026-03-01T12:00:00Z"}},
		{"service":{"name":"storefront"},"handled":{"calls":1,"callsPerDay":1,"errorRate":0,"p50":46,"firstSeen":"2026-03-02T12:00:00Z"}}]`, "serviceMap", "services")
	all.want(`[{"name":"visits"},{"name":"shop.public.orders"}]`, "serviceMap", "dataStores")
	if n := len(all.each("use", "serviceMap", "edges")); n == 0 {
		t.Error("there are no edges")
	}
	second := s.ask(query, "application", "shop", "from", "2026-03-02T00:00:00Z", "to", "2026-03-02T00:00:00Z")
	second.want(`[{"service":{"name":"orders"},"handled":{"calls":10,"callsPerDay":10,"errorRate":1,"p50":36,"firstSeen":"2026-03-01T12:00:00Z"}},
		{"service":{"name":"storefront"},"handled":{"calls":1,"callsPerDay":1,"errorRate":0,"p50":46,"firstSeen":"2026-03-02T12:00:00Z"}}]`, "serviceMap", "services")
	wantText(t, second.each("use", "serviceMap", "edges"), "WRITES CALLS")
}
