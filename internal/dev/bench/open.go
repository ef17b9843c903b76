package main

import (
	"context"
	"os"
	"path/filepath"
	"time"

	"headwater/graph/view"
)

// open measures how long it takes to open stores of several sizes, with and without the checkpoint of the flows that a
// store keeps in memory. Without it, opening reads them from the rows.
func (r *suite) open(ctx context.Context) error {
	for _, tasks := range r.Sizes {
		dir, err := r.buildPlatform(ctx, tasks)
		if err != nil {
			return err
		}
		open := func() (took time.Duration, flows int, err error) {
			began := time.Now()
			s, err := openStore(filepath.Join(dir, "graph"), region)
			if err != nil {
				return 0, 0, err
			}
			v, err := s.View(ctx, view.At{})
			if err != nil {
				return 0, 0, err
			}
			took = time.Since(began)
			if err := v.Close(); err != nil {
				return 0, 0, err
			}
			stats, _ := s.FlowStats()
			return took, stats.Flows, s.Close()
		}
		var times []float64
		flows := 0
		for range r.Runs {
			took, n, err := open()
			if err != nil {
				return err
			}
			times, flows = append(times, took.Seconds()), n
		}
		if err := os.Remove(filepath.Join(dir, "graph", "topology")); err != nil {
			return err
		}
		withoutCheckpoint, _, err := open()
		if err != nil {
			return err
		}
		r.report("%d tasks, %d flows: %s s; without checkpoint %.2f s", tasks, flows, spread(times, "%.2f"), withoutCheckpoint.Seconds())
	}
	return nil
}
