package main

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"os"
	"runtime"
	"sync"
	"time"
)

// writers measures queries at a constant rate, first on an idle server and then while 5,000 tasks change each second.
// Queries take precedence over applying changes, so it also measures the backlog.
func (r *suite) writers(ctx context.Context) error {
	const perSecond, perBody, rounds = 5000, 100, 8
	seconds := max(5, r.Seconds)
	tasks := max(r.Tasks/4, perSecond*seconds)
	dir := r.path("writers")
	p := r.platform(tasks)
	p.Narrow, p.Changing = true, 1000
	defer func() { _ = os.RemoveAll(dir) }() // built again each time
	return r.withServer(ctx, dir, func(s *benchServer, c *client) error {
		if _, _, err := r.sendAll(ctx, s, c, bodies(p, 0, 500, nil), 4); err != nil {
			return err
		}
		var queries [][]byte
		for i := range 64 {
			body, err := requestBody(namesQuery, nodeVariables(tableID(p.Table(tasks/4+i*tasks/128))))
			if err != nil {
				return err
			}
			queries = append(queries, body)
		}
		var idle, busy, heaps, backlogs, took []float64
		before := uint64(0)
		applied := 0.0
		for n := range rounds + 1 {
			quiet, err := queryPaced(ctx, c, queries, 200, time.Duration(seconds)*time.Second)
			if err != nil {
				return err
			}
			if m, err := s.Store.Applied(ctx); err == nil {
				before = m.Revision
			}
			changes := bodies(p, n+1, perBody, nil)[:perSecond*seconds/perBody]
			runtime.GC()
			var wg sync.WaitGroup
			var writeErr error
			wg.Go(func() { writeErr = postPaced(ctx, c, changes, perSecond/perBody) })
			loaded, err := queryPaced(ctx, c, queries, 200, time.Duration(seconds)*time.Second)
			wg.Wait()
			if err != nil || writeErr != nil {
				return fmt.Errorf("query: %w, write: %w", err, writeErr)
			}
			backlog, written := s.Pending(), time.Now()
			for s.Pending() > 0 {
				time.Sleep(time.Millisecond)
			}
			drained := time.Since(written)
			m, err := s.Store.Applied(ctx)
			if err != nil {
				return err
			}
			changes = nil
			heap := settledHeap()
			if n == 0 {
				continue // warms up
			}
			applied += float64(m.Revision - before)
			idle, busy = append(idle, ms(percentile(quiet, 0.99))), append(busy, ms(percentile(loaded, 0.99)))
			heaps = append(heaps, heap)
			backlogs, took = append(backlogs, float64(backlog)), append(took, drained.Seconds())
		}
		r.report("%.0f changes in %d rounds of %d s, with 200 queries/s", applied, rounds, seconds)
		ratio := median(busy) / median(idle)
		r.check(ratio <= 3, "at most 3 times", "p99 with 5,000 changes/s: %s ms; idle: %s ms; ratio %.2f",
			spread(busy, "%.1f"), spread(idle, "%.1f"), ratio)
		r.report("backlog at the end of a round: %s changes, applied within %s s",
			spread(backlogs, "%.0f"), spread(took, "%.1f"))
		early, late := median(heaps[:rounds/2]), median(heaps[rounds/2:])
		r.check(late <= early*1.1, "no growth",
			"heap after each round: %s MiB; median of the first half %.0f MiB, of the second %.0f MiB",
			spread(heaps, "%.0f"), early, late)
		return nil
	})
}

// settledHeap returns the heap size in MiB after background work, such as flushes of the store, has ended.
func settledHeap() float64 {
	least := math.MaxFloat64
	for range 5 {
		time.Sleep(300 * time.Millisecond)
		runtime.GC()
		var mem runtime.MemStats
		runtime.ReadMemStats(&mem)
		least = min(least, float64(mem.HeapAlloc)/(1<<20))
	}
	return least
}

// postPaced posts bodies at a constant rate.
func postPaced(ctx context.Context, c *client, bodies [][]byte, perSecond int) error {
	var buf bytes.Buffer
	began := time.Now()
	for i, body := range bodies {
		time.Sleep(time.Until(began.Add(time.Duration(i) * time.Second / time.Duration(perSecond))))
		if err := c.post(ctx, "/api/v1/lineage/batch", body, &buf); err != nil {
			return err
		}
	}
	return nil
}

// queryPaced sends queries at a constant rate. It returns the time from when each query was due to its answer, so that
// queueing counts.
func queryPaced(ctx context.Context, c *client, bodies [][]byte, perSecond int, d time.Duration) (
	took []time.Duration, err error,
) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var mu sync.Mutex // guards took
	due := make(chan time.Time, perSecond*int(d.Seconds()+1))
	var wg sync.WaitGroup
	n := 0
	for range 8 {
		wg.Go(func() {
			var buf bytes.Buffer
			for at := range due {
				mu.Lock()
				n++
				body := bodies[n%len(bodies)]
				mu.Unlock()
				if err := c.post(ctx, "/graphql", body, &buf); err != nil {
					cancel(err)
					return
				}
				mu.Lock()
				took = append(took, time.Since(at))
				mu.Unlock()
			}
		})
	}
	began := time.Now()
	for i := 0; time.Since(began) < d && ctx.Err() == nil; i++ {
		at := began.Add(time.Duration(i) * time.Second / time.Duration(perSecond))
		time.Sleep(time.Until(at))
		due <- at
	}
	close(due)
	wg.Wait()
	return took, context.Cause(ctx)
}
