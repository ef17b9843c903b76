package graphtest

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// Dump returns everything that a view has about nodes, as text: facts, contributions, and flows of all layers.
func Dump(ctx context.Context, v view.View, ids []graph.ID) (string, error) {
	var lines []string
	if _, err := v.Nodes(ctx, ids, view.WantColumns|view.WantPartitions|view.WantObserved, func(n view.Node) error {
		column := n.Column
		n.Column = nil
		lines = append(lines, fmt.Sprintf("%+v column %+v", n, column))
		return nil
	}); err != nil {
		return "", err
	}
	if _, err := v.Contributions(ctx, ids, func(s plan.Version) error {
		content := []byte{}
		if s.Content != nil {
			content = graph.AppendContent(nil, s.Content)
		}
		variation := s.Record.Variation
		s.Record.Variation = nil // it would be printed as its address
		lines = append(lines, fmt.Sprintf("%+v %+v %x %v %d", s.Record, variation, content, s.Provisional, s.From))
		return nil
	}); err != nil {
		return "", err
	}
	for layer := graph.TableLayer; layer <= graph.ControlLayer; layer++ {
		for _, dir := range []graph.Direction{graph.Upstream, graph.Downstream} {
			ask := view.FlowQuery{Layer: layer, Dir: dir, IncludeColumns: layer == graph.ColumnLayer,
				FromDeleted: true}
			if _, err := v.Flows(ctx, ids, ask, func(fs []view.Flow) error {
				for _, f := range fs {
					lines = append(lines, fmt.Sprintf("%d %d %s %s %s %v %v", layer, dir, f.From, f.To, f.Kinds,
						f.Coarse, f.Contribution))
				}
				return nil
			}); err != nil {
				return "", err
			}
		}
	}
	slices.Sort(lines)
	return strings.Join(slices.Compact(lines), "\n"), nil
}
