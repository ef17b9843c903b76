package main

import (
	"context"
	"time"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// walk compares walks of unlimited depth over a view with a plain search over the same flows, alternating between both.
func (r *suite) walk(ctx context.Context) error {
	dir, err := r.buildPlatform(ctx, r.Tasks)
	if err != nil {
		return err
	}
	p := r.platform(r.Tasks)
	return withStore(ctx, dir, func(s *pebble.Store, v view.View) error {
		for _, g := range []struct {
			name        string
			granularity graph.Granularity
			make        adjacencyBuilder
			bound       float64
		}{{"DATASTORE", graph.DataStores, tableAdjacency, 3.5}, {"COLUMN", graph.Columns, columnAdjacency, 6}} {
			c, err := g.make(ctx, v, s.Names(ctx))
			if err != nil {
				return err
			}
			var roots []graph.ID
			for i := range 40 {
				if id := tableID(p.Table(i * r.Tasks / 800)); c.has(id) {
					roots = append(roots, id)
				}
			}
			options := walk.WalkOptions{Granularity: g.granularity, Depth: walk.Unlimited}
			seen, queue := make([]bool, len(c.ids)), make([]uint32, 0, len(c.ids))
			var times []float64
			var nodes, plainNodes int
			var plain, walked time.Duration
			for range r.Runs + 1 { // the first warms up
				plain, walked, nodes, plainNodes = 0, 0, 0, 0
				for _, root := range roots {
					began := time.Now()
					plainNodes += c.search(c.index[root], walk.Unlimited, seen, queue)
					plain += time.Since(began)
					began = time.Now()
					sum, err := walk.Walk(ctx, v, []walk.Seed{{ID: root}}, options, discard)
					if err != nil {
						return err
					}
					walked += time.Since(began)
					nodes += sum.Nodes
				}
				times = append(times, float64(walked)/float64(plain))
			}
			r.report("%s: %d nodes, %d flows; %d nodes visited in %s, by the plain search %d in %s", g.name, len(c.ids),
				len(c.targets), nodes, walked.Round(time.Microsecond), plainNodes, plain.Round(time.Microsecond))
			r.check(median(times[1:]) <= g.bound, "at most "+formatNumber(g.bound),
				"%s: %s times as long as the plain search", g.name, spread(times[1:], "%.2f"))
		}
		return nil
	})
}

// discard ignores the nodes that a walk reaches.
func discard(walk.Level) error { return nil }

// memory measures the memory for flows and nodes.
func (r *suite) memory(ctx context.Context) error {
	dir, err := r.buildPlatform(ctx, r.Tasks)
	if err != nil {
		return err
	}
	return withStore(ctx, dir, func(s *pebble.Store, _ view.View) error {
		st, _ := s.FlowStats()
		nodes := st.DataStores + st.Columns + st.Processes + st.Hubs
		perFlow, perNode := float64(st.FlowBytes)/float64(st.Flows), float64(st.NodeBytes)/float64(nodes)
		r.check(perFlow <= 40, "at most 40", "%.1f bytes per flow (%d flows)", perFlow, st.Flows)
		r.check(perNode <= 64, "at most 64", "%.1f bytes per node (%d nodes)", perNode, nodes)
		return nil
	})
}
