package affected

import (
	"context"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
)

// partitionsOf returns the partitions of a table of PostgreSQL that are data stores, because some SQL names them. They
// have the rows and the columns of their table, so each becomes a further root.
func (s *search) partitionsOf(ctx context.Context, root *view.Node) (steps []*step, _ error) {
	isTable := root.ID.Kind() == graph.DataStoreKind && view.DefaultPlatform(root.Name.Namespace) == "postgres"
	if !isTable || s.Change == Rename && !root.ID.IsColumn() {
		return nil, nil
	}
	var ids []graph.ID
	gaps, err := s.view.Nodes(ctx, []graph.ID{root.ID.Base()}, view.WantPartitions, func(table view.Node) error {
		n := table.Name
		schema := n.Name[:strings.LastIndexByte(n.Name, '.')+1]
		for _, partition := range table.Partitions {
			n.Name = schema + partition.Name
			ids = append(ids, n.ID())
		}
		return nil
	})
	s.result.Gaps = append(s.result.Gaps, gaps...)
	if err != nil || ids == nil {
		return nil, err
	}
	err = s.eachNode(ctx, ids, func(n *view.Node) {
		if n.Deleted == 0 && s.result.nodes[n.ID] == nil {
			steps = append(steps, s.addRoot(n.ID).step)
		}
	})
	return steps, err
}
