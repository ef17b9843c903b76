package namer

import (
	"context"
	"slices"

	"headwater/graph/view"
	"headwater/internal/identity/dated"
)

// Annotate implements view.Annotator. It sets the environment, and removes the dropped partitions of a series.
func (n *Namer) Annotate(ctx context.Context, rows view.RowReader, node view.Node) (view.Node, error) {
	node.Environment = n.EnvironmentOf(node.Name)
	if len(node.Partitions) == 0 {
		return node, nil
	}
	for _, name := range append(slices.Clip(node.Aliases), node.Name) {
		if !dated.IsPattern(name) {
			continue
		}
		exists, err := rows.Observed(ctx, dated.Existence(name).ID())
		if err != nil {
			return node, err
		}
		isDropped := func(p view.Partition) bool { return string(exists[p.Name]) == "false" }
		node.Partitions = slices.DeleteFunc(node.Partitions, isDropped)
	}
	return node, nil
}
