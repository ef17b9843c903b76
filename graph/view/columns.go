package view

import (
	"context"

	"headwater/graph"
)

// ColumnPaths returns the columns of the data store that a name resolves to, in order, or none if its schema is
// unknown.
func ColumnPaths(ctx context.Context, v View, name graph.Name) (paths []string, gaps []Gap, err error) {
	return columnPaths(ctx, v, name, 0)
}

// KnownColumns is ColumnPaths for the analysis of SQL. If the schema is unknown, it returns the documented columns and a star.
func KnownColumns(ctx context.Context, v View, name graph.Name) (paths []string, gaps []Gap, err error) {
	return columnPaths(ctx, v, name, WantDocumented)
}

func columnPaths(ctx context.Context, v View, name graph.Name, want Want) (paths []string, gaps []Gap, err error) {
	node, err := v.Resolve(ctx, name.ID())
	if err != nil {
		return nil, nil, err
	}
	gaps, err = v.Nodes(ctx, []graph.ID{node}, want, func(n Node) error {
		for _, f := range n.Facts.Columns {
			paths = append(paths, f.Path)
		}
		return nil
	})
	return paths, gaps, err
}
