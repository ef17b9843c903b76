package rpc

import (
	"bytes"
	"context"
	"io"
	"math"
	"net/http"
	"slices"
	"syscall"
	"testing"

	"github.com/klauspost/compress/s2"
	"google.golang.org/protobuf/proto"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/synthetic"
	"headwater/internal/testkit/graphtest"
	pb "headwater/region/rpc/internal/regionpb"
)

// platform returns a store with a generated platform of 3,000 tasks.
func platform(b *testing.B) (*pebble.Store, *synthetic.Platform) {
	b.Helper()
	s, err := pebble.Open(b.TempDir(), pebble.Options{Region: "eu"})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		if err := s.Close(); err != nil {
			b.Error(err)
		}
	})
	p := &synthetic.Platform{Tasks: 3000, Seed: 1, Region: "eu"}
	deltas := make([]graph.Delta, p.Tasks)
	for i := range deltas {
		deltas[i] = p.Delta(i, 0)
	}
	for part := range slices.Chunk(deltas, 500) {
		graphtest.Feed(b, s, part...)
	}
	return s, p
}

// processor reports the processor time of an iteration, of client and region together. Unlike the elapsed time it
// hardly depends on what else the machine does.
func processor(b *testing.B) func() {
	now := func() int64 {
		var u syscall.Rusage
		if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
			b.Fatal(err)
		}
		return u.Utime.Nano() + u.Stime.Nano()
	}
	began := now()
	return func() { b.ReportMetric(float64(now()-began)/float64(b.N)/1000, "cpu-µs/op") }
}

func hopsOf(l *walk.PartialWalk) (n int) {
	for i := range l.Lists {
		n += len(l.Lists[i].Hops)
	}
	return n
}

// partialWalkOf returns the request whose partial walk has the number of hops closest to hops, and that partial walk.
func partialWalkOf(
	b *testing.B, s view.Reader, p *synthetic.Platform, granularity graph.Granularity, hops int,
) (best walk.PartialRequest, w *walk.PartialWalk) {
	b.Helper()
	v, err := s.View(b.Context(), view.At{})
	if err != nil {
		b.Fatal(err)
	}
	nearest := math.MaxInt
	for i := 0; i < p.Tasks; i += 20 {
		for depth := 1; depth <= 8; depth++ {
			t := p.Table(i)
			q := walk.PartialRequest{Granularity: granularity, Depth: depth, Direction: graph.Both}
			q.Root = graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: t.Namespace, Name: t.Name}.ID()
			l, err := walk.Partial(b.Context(), v, q, walk.PartialReceiver{})
			if err != nil {
				b.Fatal(err)
			}
			n := hopsOf(l)
			if far := max(n, hops) - min(n, hops); far < nearest {
				nearest, best, w = far, q, l
			}
			if n > hops {
				break
			}
		}
	}
	if err := v.Close(); err != nil {
		b.Fatal(err)
	}
	return best, w
}

var granularities = map[string]graph.Granularity{"tables": graph.DataStores, "columns": graph.Columns}

// BenchmarkFlowsMessage encodes and decodes the flows of partial walks with about 10,000 hops.
func BenchmarkFlowsMessage(b *testing.B) {
	s, p := platform(b)
	for name, granularity := range granularities {
		_, w := partialWalkOf(b, s, p, granularity, 10_000)
		hops := float64(hopsOf(w))
		message, err := proto.Marshal(flowsMessage(w))
		if err != nil {
			b.Fatal(err)
		}
		for step, do := range map[string]func(){
			"encode": func() {
				if message, err = proto.Marshal(flowsMessage(w)); err != nil {
					b.Fatal(err)
				}
			},
			"decode": func() {
				var m pb.WalkedFlows
				if err := proto.Unmarshal(message, &m); err != nil {
					b.Fatal(err)
				}
				if w, err := parseFlows(&m); err != nil || hopsOf(w) != int(hops) {
					b.Fatalf("%v, %v hops", err, hops)
				}
			},
		} {
			b.Run(name+"/"+step, func(b *testing.B) {
				defer processor(b)()
				for b.Loop() {
					do()
				}
				b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/hops, "ns/hop")
				b.ReportMetric(float64(len(message))/hops, "bytes/hop")
				//lint:ignore SA1019 the protocol uses S2
				b.ReportMetric(float64(len(s2.Encode(nil, message)))/hops, "sent-bytes/hop")
				b.ReportMetric(hops/float64(len(w.IDs)), "hops/node")
			})
		}
	}
}

// BenchmarkLoopback measures requests over the loopback: a small one, next to an HTTP request that does nothing, and
// partial walks of about 10,000 hops, which the region either runs each time or has ready.
func BenchmarkLoopback(b *testing.B) {
	s, p := platform(b)
	c, _ := startRegion(b, HandlerOptions{Reader: s})
	id := graph.ID{1}
	b.Run("resolve", func(b *testing.B) {
		v := open(b, c)
		defer processor(b)()
		for b.Loop() {
			if _, err := v.Resolve(b.Context(), id); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("net/http alone", func(b *testing.B) {
		copyBody := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = io.Copy(w, r.Body) })
		echo := newClient(b, ClientOptions{}, listen(b, copyBody, nil))
		defer processor(b)()
		for b.Loop() {
			r, err := http.NewRequest(http.MethodPost, "http://"+echo.o.Addresses[0], bytes.NewReader(make([]byte, 80)))
			if err != nil {
				b.Fatal(err)
			}
			res, err := echo.transport.http.RoundTrip(r)
			if err != nil {
				b.Fatal(err)
			}
			if _, err := io.Copy(io.Discard, res.Body); err != nil {
				b.Fatal(err)
			}
			if err := res.Body.Close(); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("view, resolve, close", func(b *testing.B) {
		defer processor(b)()
		for b.Loop() {
			v, err := c.View(b.Context(), view.At{})
			if err != nil {
				b.Fatal(err)
			}
			if _, err := v.Resolve(b.Context(), id); err != nil {
				b.Fatal(err)
			}
			if err := v.Close(); err != nil {
				b.Fatal(err)
			}
		}
	})
	for name, granularity := range granularities {
		q, w := partialWalkOf(b, s, p, granularity, 10_000)
		fake := &fakeView{partialWalk: func(context.Context, walk.PartialRequest) (*walk.PartialWalk, error) {
			return w, nil
		}}
		ready, _ := startRegion(b, HandlerOptions{Reader: readerOf(fake)})
		near, err := s.View(b.Context(), view.At{})
		if err != nil {
			b.Fatal(err)
		}
		for way, v := range map[string]func(b *testing.B) walk.PartialWalker{
			"walked here":           func(*testing.B) walk.PartialWalker { return walker{near} },
			"walked there and sent": func(b *testing.B) walk.PartialWalker { return open(b, c) },
			"sent":                  func(b *testing.B) walk.PartialWalker { return open(b, ready) },
		} {
			b.Run("partial walk of "+name+"/"+way, func(b *testing.B) {
				v := v(b)
				defer processor(b)()
				for b.Loop() {
					l, err := v.PartialWalk(b.Context(), q, walk.PartialReceiver{})
					if err != nil {
						b.Fatal(err)
					}
					if n := hopsOf(l); n != hopsOf(w) {
						b.Fatalf("%d hops", n)
					}
				}
				b.ReportMetric(float64(hopsOf(w)), "hops")
			})
		}
		if err := near.Close(); err != nil {
			b.Fatal(err)
		}
	}
}
