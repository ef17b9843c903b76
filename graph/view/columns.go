package view

import (
	"context"

	"headwater/graph"
	"headwater/internal/columntype"
)

// ColumnPaths returns the columns of the data store that a name resolves to, in order, or none if its schema is
// unknown.
func ColumnPaths(ctx context.Context, v View, name graph.Name) (paths []string, gaps []Gap, err error) {
	columns, gaps, err := columnsOf(ctx, v, name, 0)
	for _, c := range columns {
		paths = append(paths, c.Path)
	}
	return paths, gaps, err
}

// KnownColumns is ColumnPaths for the analysis of SQL, with the fields that types declare.
// If the schema is unknown, it returns the documented columns and a star.
func KnownColumns(ctx context.Context, v View, name graph.Name) (paths []string, gaps []Gap, err error) {
	columns, gaps, err := columnsOf(ctx, v, name, WantDocumented)
	return columntype.Paths(columns), gaps, err
}

func columnsOf(ctx context.Context, v View, name graph.Name, want Want) (columns []graph.Field, gaps []Gap, err error) {
	node, err := v.Resolve(ctx, name.ID())
	if err != nil {
		return nil, nil, err
	}
	gaps, err = v.Nodes(ctx, []graph.ID{node}, want, func(n Node) error {
		columns = n.Facts.Columns
		return nil
	})
	return columns, gaps, err
}
