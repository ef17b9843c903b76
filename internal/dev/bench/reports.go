package main

import (
	"context"
	"errors"
	"os"
	"runtime"
	"runtime/metrics"
	"time"

	"golang.org/x/sync/errgroup"
)

const reportQuery = `query ($name: String!) { report(name: $name) { ready totalCount
	rows { kind node { id owners } name reason path { name } cells { text number } } } }`

// reports measures all reports, one after the other, while one client sends small queries. Each task has run for five nights,
// and a tag has reached 10,000 columns.
func (r *suite) reports(ctx context.Context) error {
	dir, err := r.copyPlatform(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	return r.withServer(ctx, dir, func(s *benchServer, c *client) error {
		const nights = 5
		names := r.taskNames(r.Tasks)
		for ago := nights; ago > 0; ago-- {
			if err := recordNight(ctx, s.Log, names, time.Now().AddDate(0, 0, -ago), 0); err != nil {
				return err
			}
		}
		if err := r.spreadTag(ctx, s, c); err != nil {
			return err
		}
		bodies, err := r.smallQueries(ctx, s)
		if err != nil {
			return err
		}
		idle, err := r.measureWarm(ctx, c, bodies)
		if err != nil {
			return err
		}

		runtime.GC()
		before, peak, began := liveHeap(), uint64(0), time.Now()
		var took time.Duration
		var busy []time.Duration
		var g errgroup.Group
		running, stop := context.WithCancel(ctx)
		g.Go(func() error {
			defer func() { took = time.Since(began); stop() }()
			return r.awaitReports(ctx, c)
		})
		for running.Err() == nil && err == nil {
			var more []time.Duration
			more, _, err = c.measure(ctx, bodies, 1, 200*time.Millisecond)
			busy, peak = append(busy, more...), max(peak, liveHeap())
		}
		if failed := g.Wait(); failed != nil || err != nil {
			return errors.Join(failed, err)
		}
		runtime.GC()
		millions, mib := float64(r.Tasks)/1e6, func(n uint64) float64 { return (float64(n) - float64(before)) / (1 << 20) }
		r.report("%d tasks: all reports in %.1f s", r.Tasks, took.Seconds())
		r.check(mib(peak) <= 1024*millions, "1 GiB for a million", "the live heap grows by up to %.0f MiB, of which %.0f stay", mib(peak), mib(liveHeap()))
		quiet, loaded := percentile(idle, 0.99), percentile(busy, 0.99)
		r.check(loaded <= 2*quiet, "at most twice", "p99 of small queries: %.2f ms meanwhile, %.2f ms before", ms(loaded), ms(quiet))
		return nil
	})
}

// smallQueries returns the bodies of lineage queries with about 200 nodes each.
func (r *suite) smallQueries(ctx context.Context, s *benchServer) ([][]byte, error) {
	roots, _, _, err := r.typicalRoots(ctx, s, 64)
	bodies := make([][]byte, len(roots))
	for i := 0; i < len(roots) && err == nil; i++ {
		bodies[i], err = requestBody(namesQuery, nodeVariables(roots[i]))
	}
	return bodies, err
}

// measureWarm returns how long queries of one client take once the node caches are warm.
func (r *suite) measureWarm(ctx context.Context, c *client, bodies [][]byte) (took []time.Duration, err error) {
	for i := 0; i < 2 && err == nil; i++ {
		took, _, err = c.measure(ctx, bodies, 1, time.Duration(r.Seconds)*time.Second)
	}
	return took, err
}

// liveHeap returns the bytes that the last garbage collection found in use.
func liveHeap() uint64 {
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

// awaitReports asks for each report until it is ready.
func (r *suite) awaitReports(ctx context.Context, c *client) error {
	var answer struct{ Reports []struct{ Name string } }
	if err := c.ask(ctx, `{ reports { name } }`, nil, &answer); err != nil {
		return err
	}
	for _, info := range answer.Reports {
		began := time.Now()
		rows, err := awaitReport(ctx, c, info.Name)
		if err != nil {
			return err
		}
		r.report("%s: %d rows in %.1f s", info.Name, rows, time.Since(began).Seconds())
	}
	return nil
}

// awaitReport asks for a report until it is ready, and returns the number of its rows.
func awaitReport(ctx context.Context, c *client, name string) (rows int, err error) {
	var answer struct {
		Report struct {
			Ready      bool
			TotalCount int
		}
	}
	for err == nil && !answer.Report.Ready {
		err = c.ask(ctx, reportQuery, map[string]any{"name": name}, &answer)
	}
	return answer.Report.TotalCount, err
}
