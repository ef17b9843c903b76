package main

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"strings"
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
	return r.withPlatform(ctx, func(p *process) error {
		var answers []any
		roots, nodes, edges, err := r.rootsOfTypicalSize(64, func(id graph.ID) (nodes, edges int, err error) {
			var a struct {
				Lineage struct {
					Nodes, Edges []any
					Complete     bool
				}
			}
			if err := p.ask(ctx, shapeQuery, nodeVariables(id), &a); err != nil || !a.Lineage.Complete {
				return 0, 0, err
			}
			answers = append(answers, a.Lineage.Nodes, a.Lineage.Edges)
			return len(a.Lineage.Nodes), len(a.Lineage.Edges), nil
		})
		if err != nil {
			return err
		}
		r.report("%d queries with %d nodes and %d edges on average", len(roots), nodes, edges)
		r.reportAnswers("three hops", answers)
		return errors.Join(
			r.queryRate(ctx, p, "IDs, names and kinds", namesQuery, roots),
			r.queryRate(ctx, p, "all fields", allQuery, roots),
			r.queryRate(ctx, p, "all fields and certain", strings.Replace(allQuery, "complete", "complete certain", 1), roots))
	})
}

// shapeQuery asks for the parts of an answer that are the same on every server with the platform.
const shapeQuery = `query ($of: NodeRef!) { lineage(of: $of, granularity: COLUMN, depth: 3) {
	nodes { distance node { id name description } } edges { from to kinds coarse } complete } }`

// queryRate measures one query for each of the roots in turn.
func (r *suite) queryRate(ctx context.Context, p *process, name, query string, roots []graph.ID) error {
	const clients = 8
	var bodies [][]byte
	for _, root := range roots {
		body, err := requestBody(query, nodeVariables(root))
		if err != nil {
			return err
		}
		bodies = append(bodies, body)
	}
	duration := time.Duration(r.Seconds) * time.Second
	_, size, err := p.measure(ctx, bodies, clients, duration) // this warms up the node caches
	if err == nil {
		_, err = settle(ctx, p)
	}
	if err != nil {
		return err
	}
	var rates, p50, p99 []float64
	answered := 0
	used, err := r.usageOf(ctx, name, func() error {
		for range r.Runs {
			took, _, err := p.measure(ctx, bodies, clients, duration)
			if err != nil {
				return err
			}
			rates, answered = append(rates, float64(len(took))/duration.Seconds()), answered+len(took)
			p50, p99 = append(p50, ms(percentile(took, 0.5))), append(p99, ms(percentile(took, 0.99)))
		}
		return nil
	}, p)
	if err != nil {
		return err
	}
	r.report("%s: %s queries/s; p50 %.2f ms, p99 %.2f ms; %d KB per answer",
		name, spread(rates, "%.0f"), median(p50), median(p99), size>>10)
	r.reportUsage(name, used, answered)
	heap, err := r.liveHeap(ctx, name, p)
	r.report("%s, live heap: %.0f MiB", name, heap)
	return err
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
	return r.rootsOfTypicalSize(want, func(id graph.ID) (int, int, error) {
		a, err := walk.Lineage(ctx, v, threeHops(id))
		if err != nil || !a.Complete() {
			return 0, 0, err
		}
		return len(a.Nodes), len(a.Edges), nil
	})
}

// rootsOfTypicalSize is like typicalRoots, but calls size for the size of a node's lineage.
func (r *suite) rootsOfTypicalSize(want int, size func(graph.ID) (nodes, edges int, err error)) (
	roots []graph.ID, nodes, edges int, err error,
) {
	p := r.platform(r.Tasks)
	for i := 0; i < r.Tasks && len(roots) < want; i++ {
		id := tableID(p.Table((i * 7919) % r.Tasks))
		n, e, err := size(id)
		if err != nil {
			return nil, 0, 0, err
		}
		if n >= 160 && n <= 260 && e >= 240 && e <= 380 {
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
