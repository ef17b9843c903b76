package main

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// The queries that are measured.
var (
	//go:embed queries/lineage_names.graphql
	namesQuery string
	//go:embed queries/lineage_all.graphql
	allQuery string
	//go:embed queries/lineage_ids.graphql
	idsQuery string
)

// queries measures lineage queries over 3 hops by column with about 200 nodes and 300 edges, over HTTP with 8 clients
// and without an answer cache.
func (r *suite) queries(ctx context.Context) error {
	dir, err := r.buildPlatform(ctx, r.Tasks)
	if err != nil {
		return err
	}
	// Without its log, the server has all the work of its first start on the folder of an earlier release.
	if err := os.RemoveAll(filepath.Join(dir, "log")); err != nil {
		return err
	}
	return r.withServer(ctx, dir, func(s *benchServer, c *client) error {
		roots, nodes, edges, err := r.typicalRoots(ctx, s, 64)
		if err != nil {
			return err
		}
		r.report("%d queries with %d nodes and %d edges on average", len(roots), nodes, edges)
		for _, q := range []struct {
			name, text string
			bound      float64
		}{{"IDs, names and kinds", namesQuery, 1500}, {"all fields", allQuery, 500}} {
			var bodies [][]byte
			for _, root := range roots {
				body, err := requestBody(q.text, nodeVariables(root))
				if err != nil {
					return err
				}
				bodies = append(bodies, body)
			}
			if q.text == namesQuery { // the first
				const seconds = 10
				took, _, err := c.measure(ctx, bodies, 8, seconds*time.Second)
				if err != nil {
					return err
				}
				r.report("%s%s: %d queries/s", afterStart, q.name, len(took)/seconds)
			}
			var rates, p50, p99 []float64
			size := 0
			for range r.Runs + 1 { // the first run warms up the node caches
				took, n, err := c.measure(ctx, bodies, 8, time.Duration(r.Seconds)*time.Second)
				if err != nil {
					return err
				}
				rates, size = append(rates, float64(len(took))/float64(r.Seconds)), n
				p50, p99 = append(p50, ms(percentile(took, 0.5))), append(p99, ms(percentile(took, 0.99)))
			}
			r.check(median(rates[1:]) >= q.bound, "at least "+formatNumber(q.bound),
				"%s: %s queries/s; p50 %.2f ms, p99 %.2f ms; %d KB per answer",
				q.name, spread(rates[1:], "%.0f"), median(p50[1:]), median(p99[1:]), size>>10)
		}
		return nil
	})
}

// nodeVariables returns the variables of a query for a node.
func nodeVariables(root graph.ID) any {
	return map[string]any{"of": map[string]string{"id": root.String()}}
}

// tableVariables returns the variables of a query for a table, in whatever region it is.
func tableVariables(namespace, name string) any {
	return map[string]any{"of": map[string]string{"namespace": namespace, "name": name, "kind": "DATASTORE"}}
}

// threeHops returns a query by column for three hops in both directions.
func threeHops(root graph.ID) walk.LineageQuery {
	return walk.LineageQuery{Root: root, Direction: graph.Both, Granularity: graph.Columns, Depth: 3, Limit: 1000}
}

func ms(d time.Duration) float64 { return float64(d.Nanoseconds()) / 1e6 }

// typicalRoots returns nodes whose lineage has about 200 nodes and 300 edges, and the average numbers.
func (r *suite) typicalRoots(ctx context.Context, s *benchServer, want int) (
	roots []graph.ID, nodes, edges int, err error,
) {
	v, err := s.Store.View(ctx, view.At{})
	if err != nil {
		return nil, 0, 0, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	p := r.platform(r.Tasks)
	for i := 0; i < r.Tasks && len(roots) < want; i++ {
		id := tableID(p.Table((i * 7919) % r.Tasks))
		a, err := walk.Lineage(ctx, v, threeHops(id))
		if err != nil {
			return nil, 0, 0, err
		}
		if n, e := len(a.Nodes), len(a.Edges); a.Complete() && n >= 160 && n <= 260 && e >= 240 && e <= 380 {
			roots = append(roots, id)
			nodes, edges = nodes+n, edges+e
		}
	}
	if len(roots) == 0 {
		return nil, 0, 0, fmt.Errorf(
			"a platform of %d tasks is too small: no answer has about 200 nodes and 300 edges", r.Tasks)
	}
	return roots, nodes / len(roots), edges / len(roots), nil
}
