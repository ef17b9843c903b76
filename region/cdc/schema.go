package cdc

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/columntype"
	"headwater/region/bus"
)

// schemaChanges returns the edits that change the schema of a node. The first schema of a data store is no change, and
// neither is a writer that catches up with what another has reported. That is why the nodes are compared, and not the
// reports.
func schemaChanges(ctx context.Context, r view.Reader, edits []plan.EditedSchema) (changes []SchemaChange, _ error) {
	// The outputs of a job change at one time, and a view of the past derives all of them at once.
	var times []int64
	nodes, seen := map[int64][]graph.ID{}, map[plan.EditedSchema]bool{}
	for _, edit := range edits {
		if nodes[edit.From] == nil {
			times = append(times, edit.From)
		}
		if !seen[edit] { // the lineage that is derived from a job's SQL repeats its outputs
			nodes[edit.From], seen[edit] = append(nodes[edit.From], edit.Node), true
		}
	}

	for _, at := range times {
		before, err := nodesAt(ctx, r, nodes[at], at-1)
		if err != nil {
			return nil, err
		}
		described := slices.DeleteFunc(nodes[at], func(id graph.ID) bool { return len(before[id].Facts.Columns) == 0 })
		after, err := nodesAt(ctx, r, described, at)
		if err != nil {
			return nil, err
		}
		for _, id := range described {
			c := compareSchemas(view.DefaultPlatform(after[id].Name.Namespace), before[id].Facts.Columns, after[id].Facts.Columns)
			if len(c.Added)+len(c.Removed)+len(c.Retyped) > 0 {
				c.Node, c.From = id, at
				changes = append(changes, c)
			}
		}
	}
	return changes, nil
}

// nodesAt returns the nodes that some names meant at a time.
func nodesAt(ctx context.Context, r view.Reader, names []graph.ID, at int64) (map[graph.ID]view.Node, error) {
	if len(names) == 0 {
		return nil, nil
	}
	v, err := r.View(ctx, view.At{AsOf: time.Unix(0, at)})
	if err != nil {
		return nil, err
	}
	nodes := map[graph.ID]view.Node{}
	for i := 0; i < len(names) && err == nil; i++ {
		_, err = v.Nodes(ctx, names[i:i+1], 0, func(n view.Node) error {
			nodes[names[i]] = n
			return nil
		})
	}
	return nodes, errors.Join(err, v.Close())
}

// ReadEdits is Source.Read for a caller that does not need Entry.Schemas. Finding these reads the history of each job
// that has changed, which can take far longer than all else.
func ReadEdits(ctx context.Context, s Source, after bus.Cursor, wait time.Duration) (*Batch, error) {
	switch s := s.(type) {
	case Region:
		return s.read(ctx, after, wait, false)
	case *cachingRegion:
		return s.read(ctx, after, wait, false)
	case *Client:
		return s.one(ctx, request{Method: "read", After: after, Wait: wait, NoSchemas: true})
	}
	return s.Read(ctx, after, wait)
}

// compareSchemas returns the difference between two schemas. The case of names and the spelling of types are ignored.
func compareSchemas(platform string, before, after []graph.Field) (c SchemaChange) {
	types := make(map[string]string, len(before))
	for _, f := range before {
		types[strings.ToLower(f.Path)] = f.Type
	}
	kept := make(map[string]bool, len(after))
	for _, f := range after {
		path := strings.ToLower(f.Path)
		kept[path] = true
		if old, ok := types[path]; !ok {
			c.Added = append(c.Added, f)
		} else if columntype.Differ(platform, old, f.Type) {
			c.Retyped = append(c.Retyped, RetypedColumn{f.Path, f.Type, old})
		}
	}
	for _, f := range before {
		if !kept[strings.ToLower(f.Path)] {
			c.Removed = append(c.Removed, f)
		}
	}
	return c
}
