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
)

// schemaChanges returns the edits that change the schema of a node. The first schema of a data store is no change, and
// neither is a writer that catches up with what another has reported. That is why the nodes are compared, and not the
// reports.
func schemaChanges(ctx context.Context, r view.Reader, edits []plan.EditedSchema) (changes []SchemaChange, _ error) {
	for i, edit := range edits {
		if slices.Contains(edits[:i], edit) {
			continue // the lineage that is derived from a job's SQL repeats its outputs
		}
		before, _, err := schemaAt(ctx, r, edit.Node, edit.From-1)
		if err != nil {
			return nil, err
		}
		if len(before) == 0 {
			continue
		}
		after, platform, err := schemaAt(ctx, r, edit.Node, edit.From)
		if err != nil {
			return nil, err
		}
		if c := compareSchemas(platform, before, after); len(c.Added)+len(c.Removed)+len(c.Retyped) > 0 {
			c.Node, c.From = edit.Node, edit.From
			changes = append(changes, c)
		}
	}
	return changes, nil
}

// schemaAt returns the schema of a data store at a time, and its platform.
func schemaAt(ctx context.Context, r view.Reader, node graph.ID, at int64) (columns []graph.Field, platform string, _ error) {
	v, err := r.View(ctx, view.At{AsOf: time.Unix(0, at)})
	if err != nil {
		return nil, "", err
	}
	_, err = v.Nodes(ctx, []graph.ID{node}, 0, func(n view.Node) error {
		columns, platform = n.Facts.Columns, view.DefaultPlatform(n.Name.Namespace)
		return nil
	})
	return columns, platform, errors.Join(err, v.Close())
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
