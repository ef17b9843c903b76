package main

import (
	"context"
	"fmt"
	"time"

	"headwater/graph"
)

// browse measures browsing at a single server that has just started.
func (r *suite) browse(ctx context.Context) error {
	return r.withPlatform(ctx, func(p *process) error { return r.measureBrowse(ctx, p.client, p) })
}

// measureBrowse measures the first complete list of namespaces, and then opens the first folder at each level.
func (r *suite) measureBrowse(ctx context.Context, c *client, servers ...*process) error {
	const query = `query ($path: [String!]!) {
		browse(path: $path) { complete totalCount nodes { name count node { id } } } }`
	var pages []any
	path := []string{}
	open := func() error {
		var answer struct {
			Browse struct {
				Complete   bool
				TotalCount int
				Nodes      []map[string]any
			}
		}
		if err := c.ask(ctx, query, map[string]any{"path": path}, &answer); err != nil {
			return err
		}
		if !answer.Browse.Complete {
			return fmt.Errorf("%w: the names are still being read", graph.ErrUnavailable)
		}
		pages = append(pages, fmt.Sprint(answer)) // as text, because the order counts
		if entries := answer.Browse.Nodes; len(entries) > 0 && entries[0]["node"] == nil {
			path = append(path, fmt.Sprint(entries[0]["name"]))
		}
		return nil
	}
	for _, label := range []string{"the first browse", "browsing a namespace", "browsing a schema"} {
		err := r.timed(ctx, label, servers, func() error { return untilAvailable(10*time.Millisecond, open) })
		if err != nil {
			return err
		}
	}
	r.reportAnswers("browse", pages)
	return nil
}
