package main

import (
	"context"
	"fmt"
	"time"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// locality measures queries for three hops in platforms of several sizes, with answers of equal size: the number of flows
// and rows read must not grow, and the time only a little.
func (r *suite) locality(ctx context.Context) error {
	type taken struct {
		tasks        int
		µs           float64
		hops, reads  float64
		nodes, asked int
	}
	for _, g := range []struct {
		name        string
		granularity graph.Granularity
		lo, hi      int
	}{{"DATASTORE", graph.DataStores, 8, 12}, {"COLUMN", graph.Columns, 90, 110}} {
		var all []taken
		for _, tasks := range r.Sizes {
			dir, err := r.buildPlatform(ctx, tasks)
			if err != nil {
				return err
			}
			p := r.platform(tasks)
			t := taken{tasks: tasks}
			err = withStore(ctx, dir, func(s *pebble.Store, v view.View) error {
				var queries []walk.LineageQuery
				for i := 0; i < tasks && len(queries) < 200; i++ {
					root := tableID(p.Table((tasks/2 + i*7919) % tasks))
					q := walk.LineageQuery{Root: root, Direction: graph.Both, Granularity: g.granularity, Depth: 3,
						Limit: 1000}
					a, err := walk.Lineage(ctx, v, q)
					if err != nil {
						return err
					}
					if n := len(a.Nodes); n >= g.lo && n <= g.hi {
						queries = append(queries, q)
					}
				}
				if len(queries) == 0 {
					return fmt.Errorf("a platform of %d tasks has no answer with %d to %d nodes", tasks, g.lo, g.hi)
				}
				counted := newCountingView(v)
				before := s.Reads()
				t.asked = len(queries)
				for _, q := range queries {
					a, err := walk.Lineage(ctx, counted, q)
					if err != nil {
						return err
					}
					t.nodes += len(a.Nodes)
				}
				t.hops, t.reads = float64(counted.hops)/float64(t.nodes), float64(s.Reads()-before)/float64(t.nodes)
				var times []float64
				for range r.Runs + 1 {
					began := time.Now()
					for _, q := range queries {
						if _, err := walk.Lineage(ctx, v, q); err != nil {
							return err
						}
					}
					times = append(times, float64(time.Since(began).Nanoseconds())/1e3/float64(len(queries)))
				}
				t.µs = median(times[1:])
				return nil
			})
			if err != nil {
				return err
			}
			r.report("%s, 3 hops, %d tasks: %.1f µs for %.1f nodes; %.2f flows and %.2f reads from disk per node",
				g.name, tasks, t.µs, float64(t.nodes)/float64(t.asked), t.hops, t.reads)
			all = append(all, t)
		}
		first, last := all[0], all[len(all)-1]
		perNode := func(t taken) float64 { return t.µs / (float64(t.nodes) / float64(t.asked)) }
		grown := perNode(last) / perNode(first)
		r.check(grown <= 4, "at most 4", "%s: %.2f times as long per node with %d tasks as with %d",
			g.name, grown, last.tasks, first.tasks)
		more := last.hops / first.hops
		r.check(more <= 1.1 && last.reads <= first.reads, "no growth",
			"%s: %.2f times as many flows per node, %+.2f reads from disk per node",
			g.name, more, last.reads-first.reads)
	}
	return nil
}

// A countingView counts the flows that are read from a view.
type countingView struct {
	view.View
	handles view.HandleGraph
	hops    int
}

func newCountingView(v view.View) *countingView {
	c := &countingView{View: v}
	if n, ok := v.(interface{ Handles() view.HandleGraph }); ok {
		c.handles = n.Handles()
	}
	return c
}

// Handles implements view.HandleView.
func (c *countingView) Handles() view.HandleGraph {
	if c.handles == nil {
		return nil
	}
	return countingHandles{c.handles, c}
}

type countingHandles struct {
	view.HandleGraph
	view *countingView
}

func (n countingHandles) Hops(
	ctx context.Context, frontier []view.Handle, f *view.FlowQuery, b *view.Bound, emit view.Emit,
) ([]view.Gap, error) {
	return n.HandleGraph.Hops(ctx, frontier, f, b, view.Emit{Hops: func(hops []view.Hop) error {
		n.view.hops += len(hops)
		return emit.Hops(hops)
	}})
}
