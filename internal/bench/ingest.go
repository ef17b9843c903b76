package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"runtime"
	"sync"
	"time"

	"headwater/internal/synthetic"
)

// ingest sends batches of events with realistic sizes: most have few columns, some have many. A batch is acknowledged
// when it is durable.
func (r *suite) ingest(ctx context.Context) error {
	const perBody, senders = 500, 4
	events := r.Tasks
	var durable, created, unchanged, syncs, growths []float64
	var sizes []int
	for n := range r.Runs {
		p := r.platform(events)
		// Runs that are older than the retention would not be added to the history.
		p.Narrow, p.Seed, p.FirstDay = true, uint64(100+n), time.Now().AddDate(0, 0, -3)
		first, rerun := bodies(p, 0, perBody, &sizes), bodies(p, 1, perBody, nil)
		dir := r.path(fmt.Sprintf("ingest-%d", n))
		err := r.withServer(ctx, dir, func(s *benchServer, c *client) error {
			acked, applied, err := r.sendAll(ctx, s, c, first, senders)
			if err != nil {
				return err
			}
			r.log("new events: %.0f/s acknowledged, %.0f/s applied",
				float64(events)/acked.Seconds(), float64(events)/applied.Seconds())
			durable = append(durable, float64(events)/acked.Seconds())
			created = append(created, float64(events)/applied.Seconds())
			before, err := compactedState(ctx, s)
			if err != nil {
				return err
			}
			synced := s.Syncs()
			acked, applied, err = r.sendAll(ctx, s, c, rerun, senders)
			if err != nil {
				return err
			}
			r.log("unchanged events: %.0f/s acknowledged, %.0f/s applied",
				float64(events)/acked.Seconds(), float64(events)/applied.Seconds())
			unchanged = append(unchanged, float64(events)/applied.Seconds())
			syncs = append(syncs, float64(events)/float64(s.Syncs()-synced))
			after, err := compactedState(ctx, s)
			if err != nil {
				return err
			}
			if after.revision != before.revision {
				return fmt.Errorf("unchanged events changed the revision from %d to %d",
					before.revision, after.revision)
			}
			growths = append(growths, float64(after.bytes)/float64(before.bytes))
			return nil
		})
		if err != nil {
			return err
		}
		if err := os.RemoveAll(dir); err != nil {
			return err
		}
	}
	r.report("%d events per run in batches of %d from %d clients; event size p50 %d bytes, p99 %d bytes",
		events, perBody, senders, percentile(sizes, 0.5), percentile(sizes, 0.99))
	r.check(median(durable) >= 10_000, "at least 10,000", "new events acknowledged: %s/s", spread(durable, "%.0f"))
	r.check(median(created) >= 10_000, "at least 10,000", "new events applied: %s/s", spread(created, "%.0f"))
	r.check(median(unchanged) >= 20_000, "at least 20,000", "unchanged events applied: %s/s", spread(unchanged, "%.0f"))
	r.check(median(syncs) >= 50, "at least 50", "unchanged events per fsync: %s", spread(syncs, "%.0f"))
	r.check(median(growths) <= 1.15, "at most 1.15",
		"store size after unchanged events: %s times the size before", spread(growths, "%.2f"))
	return nil
}

// bodies returns the events of a run in batches. It appends the size of each event to sizes, unless nil.
func bodies(p *synthetic.Platform, run, perBody int, sizes *[]int) [][]byte {
	var all [][]byte
	for from := 0; from < p.Tasks; from += perBody {
		body := []byte{'['}
		for i := from; i < min(p.Tasks, from+perBody); i++ {
			if len(body) > 1 {
				body = append(body, ',')
			}
			begin := len(body)
			body = synthetic.AppendEvent(body, p.Task(i, run))
			if sizes != nil {
				*sizes = append(*sizes, len(body)-begin)
			}
		}
		all = append(all, append(body, ']'))
	}
	return all
}

// sendAll posts bodies. It returns how long it took until all were acknowledged, and until all were applied.
func (r *suite) sendAll(ctx context.Context, s *benchServer, c *client, bodies [][]byte, senders int) (
	acked, applied time.Duration, err error,
) {
	runtime.GC() // don't measure the garbage of the generator
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	next := make(chan []byte, len(bodies))
	for _, b := range bodies {
		next <- b
	}
	close(next)
	began := time.Now()
	var wg sync.WaitGroup
	for range senders {
		wg.Go(func() {
			var buf bytes.Buffer
			for body := range next {
				if err := c.post(ctx, "/api/v1/lineage/batch", body, &buf); err != nil {
					cancel(err)
					return
				}
				if !bytes.Contains(buf.Bytes(), []byte(`"status":"success"`)) {
					cancel(fmt.Errorf("not all events were accepted: %.300s", buf.Bytes()))
					return
				}
			}
		})
	}
	wg.Wait()
	acked = time.Since(began)
	if err := context.Cause(ctx); err != nil {
		return 0, 0, err
	}
	for s.Pending() > 0 {
		time.Sleep(time.Millisecond)
	}
	return acked, time.Since(began), nil
}

// A storeState is the size and revision of a store.
type storeState struct{ bytes, revision uint64 }

// compactedState compacts the store and returns its state.
func compactedState(ctx context.Context, s *benchServer) (storeState, error) {
	if err := s.Store.Compact(ctx); err != nil {
		return storeState{}, err
	}
	mark, err := s.Store.Applied(ctx)
	return storeState{s.Store.DiskBytes(), mark.Revision}, err
}
