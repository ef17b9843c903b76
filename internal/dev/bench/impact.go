package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"headwater/internal/synthetic"
)

// impactLimit is the most nodes that an answer of the benchmark has.
const impactLimit = 10_000

// Both queries return each node with its name, owners and distance, and how the nodes are connected. impactQuery adds the verdicts.
const (
	impactQuery = `query ($of: NodeRef!, $change: ImpactChange!, $limit: Int!) { answer: impact(of: $of, change: $change, limit: $limit) {
		nodes: affected { node { id namespace name } owners distance inputs effect reason doubt } complete truncated { reason } } }`
	reachQuery = `query ($of: NodeRef!, $granularity: Granularity!, $limit: Int!) {
		answer: lineage(of: $of, direction: DOWNSTREAM, granularity: $granularity, depth: 100000, limit: $limit) {
		nodes { node { id namespace name owners } distance } edges { from to } complete truncated { reason } } }`
)

// impact measures Query.impact against Query.lineage over HTTP, without the cache of answers, for roots all over a platform.
func (r *suite) impact(ctx context.Context) error {
	dir, err := r.buildPlatform(ctx, r.Tasks)
	if err != nil {
		return err
	}
	const roots = 40
	p := r.platform(r.Tasks)
	return r.withServerCache(dir, false, func(_ *benchServer, c *client) error {
		for _, change := range []impactCase{
			{"the rows of a table change", "DATA", false}, {"a table is retired", "DROP", false},
			{"the values of a column change", "DATA", true}, {"a column is dropped", "DROP", true},
		} {
			var impact, lineage time.Duration
			nodes := 0
			for i := range roots {
				// The first are sources, which reach the farthest.
				a, b, n, err := r.compareImpact(ctx, c, p.Table(-r.Tasks/4+i*r.Tasks/roots), change)
				if err != nil {
					return err
				}
				impact, lineage, nodes = impact+a, lineage+b, nodes+n
			}
			ratio := impact.Seconds() / lineage.Seconds()
			r.check(ratio <= 3, "3 times", "%d tasks, %s, %d data stores on average: impact %.2f ms, lineage %.2f ms: %.1f times",
				r.Tasks, change.title, nodes/roots, 1000*impact.Seconds()/roots, 1000*lineage.Seconds()/roots, ratio)
		}
		return nil
	})
}

type impactCase struct {
	title, change string
	column        bool
}

// root returns the node of a table that changes, as a NodeRef.
func (c impactCase) root(t synthetic.Table) map[string]any {
	root := map[string]any{"namespace": t.Namespace, "name": t.Name}
	if c.column {
		root["column"] = t.Columns[len(t.Columns)/2]
	}
	return root
}

// compareImpact returns the median times of both queries for a root, and how many data stores the change reaches.
func (r *suite) compareImpact(ctx context.Context, c *client, t synthetic.Table, change impactCase) (
	impact, lineage time.Duration, nodes int, err error,
) {
	of := map[string]any{"namespace": t.Namespace, "name": t.Name}
	measure := func(query string, variables map[string]any) (time.Duration, int, error) {
		body, err := requestBody(query, variables)
		var raw bytes.Buffer
		var times []time.Duration
		for i := 0; i <= r.Runs && err == nil; i++ { // the first reads from disk, and does not count
			raw.Reset()
			began := time.Now()
			err = c.post(ctx, "/graphql", body, &raw)
			times = append(times, time.Since(began))
		}
		if err == nil && bytes.Contains(raw.Bytes(), []byte(`"NOT_FOUND"`)) { // no task reads the source or its column
			return 0, 0, nil
		}
		// The farthest roots reach the limit of nodes in both queries.
		if end := raw.Bytes()[max(0, raw.Len()-100):]; err == nil && !bytes.Contains(end, []byte(`"LIMIT"`)) {
			err = checkAnswer(raw.Bytes())
		}
		var answer struct {
			Data struct{ Answer struct{ Nodes []struct{} } }
		}
		if err = errors.Join(err, json.Unmarshal(raw.Bytes(), &answer)); err != nil {
			return 0, 0, fmt.Errorf("%s: %w", t.Name, err)
		}
		return median(times[1:]), len(answer.Data.Answer.Nodes), nil
	}
	root := change.root(t)
	if impact, nodes, err = measure(impactQuery, map[string]any{"of": root, "change": change.change, "limit": impactLimit}); err != nil {
		return 0, 0, 0, err
	}
	// What a dropped column breaks is reached by table, so that lineage is limited to as many tables.
	reach := map[string]any{"of": of, "granularity": "DATASTORE", "limit": min(nodes+1, impactLimit)}
	if change.column && change.change == "DATA" {
		reach = map[string]any{"of": root, "granularity": "COLUMN", "limit": impactLimit}
	}
	lineage, _, err = measure(reachQuery, reach)
	return impact, lineage, nodes, err
}
