package main

import (
	"context"
	"fmt"
	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/graph/walk"
	"time"
)

// hub measures queries about a data store with very many readers: for its first neighbours, and for everything
// downstream.
func (r *suite) hub(ctx context.Context) error {
	table := func(name string) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Region: region, Namespace: "hive://metastore:9083", Name: name}
	}
	hub := table("dim.date")
	began := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	dir, err := r.buildStore(ctx, fmt.Sprintf("hub-%d", r.Hub), r.Hub, func(i int) graph.Delta {
		job := graph.Name{Kind: graph.ProcessKind, Region: region, Namespace: "scheduler"}
		job.Name = fmt.Sprintf("report_%d", i)
		d := graph.Delta{
			Subject: job, Origin: "openlineage", Run: fmt.Sprintf("%08x-0000-4000-8000-000000000000", i),
			State: graph.Completed, Time: began.Add(time.Duration(i)).UnixNano(),
		}
		d.Content.Reads = []graph.Dataset{{Name: hub}}
		d.Content.Writes = []graph.Dataset{{Name: table(fmt.Sprintf("mart.report_%d", i))}}
		return d
	})
	if err != nil {
		return err
	}
	return withStore(ctx, dir, func(s *pebble.Store, v view.View) error {
		first := walk.LineageQuery{Root: hub.ID(), Direction: graph.Downstream, Depth: 1, Limit: 1000}
		var times, pages []float64
		for range r.Runs + 1 {
			began := time.Now()
			a, err := walk.Lineage(ctx, v, first)
			if err != nil {
				return err
			}
			if len(a.Nodes) != 1000 || len(a.Edges) != 999 || a.Truncated == nil {
				return fmt.Errorf("the first page of the hub has %d nodes and %d edges", len(a.Nodes), len(a.Edges))
			}
			times = append(times, ms(time.Since(began)))
			next := first
			next.After = a.Truncated.After
			began = time.Now()
			if a, err = walk.Lineage(ctx, v, next); err != nil {
				return err
			}
			if len(a.Nodes) != 1000 || len(a.Edges) != 1000 {
				return fmt.Errorf("the second page of the hub has %d nodes and %d edges", len(a.Nodes), len(a.Edges))
			}
			pages = append(pages, ms(time.Since(began)))
		}
		r.report("first 1,000 of %d neighbours: %s ms; next page: %s ms",
			r.Hub, spread(times[1:], "%.2f"), spread(pages[1:], "%.2f"))
		late, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		began := time.Now()
		sum, err := walk.Walk(late, v, []walk.Seed{{ID: hub.ID()}}, walk.WalkOptions{Depth: walk.Unlimited}, discard)
		if err != nil {
			return err
		}
		r.check(!sum.TimedOut && sum.Nodes == r.Hub+1, "complete within 10 s",
			"everything downstream: %d nodes in %.0f ms", sum.Nodes, ms(time.Since(began)))
		began = time.Now()
		short, cancel := context.WithTimeout(ctx, 20*time.Millisecond)
		defer cancel()
		a, err := walk.Lineage(short, v, walk.LineageQuery{Root: hub.ID(), Direction: graph.Both, Depth: walk.Unlimited})
		if err != nil {
			return err
		}
		truncated := a.Truncated != nil && a.Truncated.Reason == walk.CutDeadline
		r.check(truncated && time.Since(began) < 200*time.Millisecond, "truncated and marked as such",
			"lineage with a deadline of 20 ms: %d nodes after %.0f ms, complete: %v",
			len(a.Nodes), ms(time.Since(began)), a.Complete())
		return nil
	})
}
