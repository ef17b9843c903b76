package main

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"runtime"
	"sync"
	"time"

	"go.opentelemetry.io/collector/pdata/ptrace"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/trace"
)

const (
	spanServices   = 1000
	spanOperations = 3 * spanServices
	spanEdges      = 5000
	spanMessages   = 400 // of about 1,000 spans; replayed with new trace IDs
	// spanRate is how many spans arrive in a second of simulated time, while memory is observed for an hour of it.
	spanRate = 5000
)

// spans measures how many spans are received from OTLP protobuf up to the flows, with simulated time.
func (r *suite) spans(ctx context.Context) error {
	messages, perReplay := spanTraffic(rand.New(rand.NewPCG(1, 1)))
	sink := new(countingSink)
	empty, err := openStore(r.path("spans"), region)
	if err != nil {
		return err
	}
	defer func() { _ = empty.Close() }() // nothing has been written
	receiver := trace.NewReceiver(trace.Options{Region: region, Sink: sink, Reader: empty})
	now := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	replays := 0
	// replay sends all messages on both cores, and lets time pass as if spans arrived at the given rate.
	replay := func(rate float64) error {
		var wg sync.WaitGroup
		errs := make([]error, runtime.GOMAXPROCS(0))
		for core := range errs {
			wg.Go(func() {
				for i := core; i < len(messages); i += len(errs) {
					at := now.Add(time.Duration(float64(i) / float64(len(messages)) * float64(perReplay) / rate * float64(time.Second)))
					traces, err := new(ptrace.ProtoUnmarshaler).UnmarshalTraces(messages[i].withTraceIDs(uint32(replays)))
					if err != nil {
						errs[core] = err
						return
					}
					receiver.Add(traces, at)
					if core == 0 {
						if err := receiver.Tick(ctx, at); err != nil {
							errs[core] = err
							return
						}
					}
				}
			})
		}
		wg.Wait()
		replays++
		now = now.Add(time.Duration(float64(perReplay) / rate * float64(time.Second)))
		for _, err := range errs {
			if err != nil {
				return err
			}
		}
		return ctx.Err()
	}
	var rates []float64
	for run := range r.Runs + 1 { // the first warms up
		began, n := time.Now(), 0
		for time.Since(began) < time.Duration(r.Seconds)*time.Second {
			if err := replay(150_000); err != nil {
				return err
			}
			n += perReplay
		}
		if run > 0 {
			rates = append(rates, float64(n)/time.Since(began).Seconds())
		}
	}
	r.report("%s spans per second, from protobuf to flows", spread(rates, "%.0f"))
	if limited := receiver.Stats.Limited.Load(); limited > 0 {
		r.report("%d uses were dropped", limited)
	}

	// An hour with new trace IDs.
	heap := func() float64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return float64(m.HeapAlloc) / (1 << 20)
	}
	end := now.Add(time.Hour)
	var sizes []float64
	next := now.Add(10 * time.Minute)
	before := sink.events
	for now.Before(end) {
		if err := replay(spanRate); err != nil {
			return err
		}
		if now.After(next) {
			next = next.Add(10 * time.Minute)
			sizes = append(sizes, heap())
		}
	}
	first, last := sizes[0], sizes[len(sizes)-1]
	r.check(last <= first*1.1, "at most 10% more", "heap after 10 minutes of simulated time %.0f MiB, after an hour %.0f MiB", first, last)
	r.report("%d events written for %d operations before that hour, %d in it", before, spanOperations, sink.events-before)
	return nil
}

// A countingSink counts events.
type countingSink struct{ events int }

func (s *countingSink) Append(_ context.Context, events [][]graph.Delta) (ingest.Receipt, error) {
	s.events += len(events)
	return ingest.Receipt{}, nil
}

func (s *countingSink) WaitApplied(context.Context, ingest.Receipt) error { return nil }

// A spanMessage is an encoded OTLP message, and the offsets at which trace IDs end.
type spanMessage struct {
	body []byte
	ids  []int
}

// withTraceIDs returns the message with the last four bytes of its trace IDs replaced. It is valid until the next call.
func (m *spanMessage) withTraceIDs(n uint32) []byte {
	for _, at := range m.ids {
		binary.BigEndian.PutUint32(m.body[at-4:], n)
	}
	return m.body
}

// spanTraffic returns messages as a collector sends them: batches with spans of many services, where the spans of a trace
// are in several batches.
func spanTraffic(r *rand.Rand) (messages []spanMessage, spans int) {
	type edge struct{ callee, table int }
	calls := make([][]edge, spanOperations)
	for range spanEdges {
		from := r.IntN(spanOperations - 1)
		e := edge{callee: from + 1 + r.IntN(spanOperations-from-1)}
		if r.IntN(3) == 0 {
			e.table = 1 + r.IntN(2000)
		}
		calls[from] = append(calls[from], e)
	}
	marker := []byte("bench-traces")
	batches := make([]ptrace.Traces, spanMessages)
	resources := make([]map[int]ptrace.SpanSlice, spanMessages)
	for i := range batches {
		batches[i], resources[i] = ptrace.NewTraces(), map[int]ptrace.SpanSlice{}
	}
	id := uint64(0)
	for traces := 0; spans < spanMessages*1000; traces++ {
		batch := traces * 17 % spanMessages
		left := 40
		span := func(service int, parent uint64, kind ptrace.SpanKind, name string) (ptrace.Span, uint64) {
			b := (batch + service%3) % spanMessages
			list, ok := resources[b][service]
			if !ok {
				rs := batches[b].ResourceSpans().AppendEmpty()
				a := rs.Resource().Attributes()
				a.PutStr("service.name", fmt.Sprintf("service-%d", service))
				a.PutStr("service.namespace", "bench")
				a.PutStr("telemetry.sdk.language", "java")
				list = rs.ScopeSpans().AppendEmpty().Spans()
				resources[b][service] = list
			}
			s := list.AppendEmpty()
			id++
			spans++
			left--
			var trace [16]byte
			copy(trace[:], marker)
			binary.BigEndian.PutUint32(trace[8:], uint32(traces))
			copy(trace[:8], marker)
			s.SetTraceID(trace)
			s.SetSpanID(spanIDOf(id))
			s.SetParentSpanID(spanIDOf(parent))
			s.SetKind(kind)
			s.SetName(name)
			s.SetStartTimestamp(1_700_000_000_000_000_000)
			s.SetEndTimestamp(1_700_000_000_005_000_000)
			return s, id
		}
		var handle func(operation int, parent uint64)
		handle = func(operation int, parent uint64) {
			service := operation % spanServices
			route := fmt.Sprintf("/v1/things-%d/{id}", operation)
			s, server := span(service, parent, ptrace.SpanKindServer, "GET "+route)
			a := s.Attributes()
			a.PutStr("http.request.method", "GET")
			a.PutStr("http.route", route)
			a.PutStr("url.path", fmt.Sprintf("/v1/things-%d/%d", operation, r.IntN(1e6)))
			a.PutStr("url.scheme", "http")
			a.PutStr("server.address", fmt.Sprintf("service-%d", service))
			a.PutInt("http.response.status_code", 200)
			a.PutStr("user_agent.original", "bench/1.0")
			_, inner := span(service, server, ptrace.SpanKindInternal, "Controller.handle")
			for _, e := range calls[operation] {
				if left < 3 {
					return
				}
				s, client := span(service, inner, ptrace.SpanKindClient, "GET")
				a := s.Attributes()
				if e.table > 0 {
					a.PutStr("db.system.name", "postgresql")
					a.PutStr("db.namespace", "bench")
					a.PutStr("db.query.text", fmt.Sprintf("SELECT a.id, a.name, a.total FROM table_%d a WHERE a.id = $1 AND a.state IN ($2, $3)", e.table))
					a.PutStr("server.address", "db")
					continue
				}
				a.PutStr("http.request.method", "GET")
				a.PutStr("url.full", fmt.Sprintf("http://service-%d/v1/things-%d/%d", e.callee%spanServices, e.callee, r.IntN(1e6)))
				a.PutStr("server.address", fmt.Sprintf("service-%d", e.callee%spanServices))
				a.PutInt("http.response.status_code", 200)
				handle(e.callee, client)
			}
		}
		handle(traces%spanOperations, 0)
	}
	for _, b := range batches {
		body, err := new(ptrace.ProtoMarshaler).MarshalTraces(b)
		if err != nil {
			panic(err) // there is nothing in it that cannot be encoded
		}
		m := spanMessage{body: body}
		for at := 0; ; {
			i := bytes.Index(body[at:], marker[:8])
			if i < 0 {
				break
			}
			at += i + 16
			m.ids = append(m.ids, at)
		}
		messages = append(messages, m)
	}
	return messages, spans
}

func spanIDOf(n uint64) (id [8]byte) {
	binary.BigEndian.PutUint64(id[:], n)
	return id
}
