package gateway

import (
	"cmp"
	"context"
	"slices"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/internal/shared"
)

// addRivals sets Schema.Rivals in the schemas of all regions, which have all names of their nodes.
//
// A region merges a name into the one table that its symlinks lead to. Only if it learns of the tables that other
// regions' symlinks lead to can it keep them apart, as one server would.
func (s *sharer) addRivals(ctx context.Context, index *border.Index, schemas map[string][]shared.Schema) error {
	names := map[string][]graph.ID{}
	for region, list := range schemas {
		for _, schema := range list {
			names[region] = append(names[region], schema.Name)
		}
	}
	answers, err := callEach(ctx, s.g, shared.AliasTargets, names)
	if err != nil {
		return err
	}
	own, all := map[graph.ID][]graph.Name{}, map[graph.ID][]graph.Name{}
	for _, a := range answers {
		for name, targets := range a.value {
			own[name], all[index.Node(name)] = targets, append(all[index.Node(name)], targets...)
		}
	}

	// Different names may be one table.
	var contested []graph.ID
	for _, targets := range all {
		slices.SortFunc(targets, graph.Name.Compare)
		for i := 0; i < len(targets) && len(targets) > 1; i++ {
			contested = append(contested, targets[i].ID())
		}
	}
	if len(contested) == 0 {
		return nil
	}
	nodes, err := s.read(ctx, graph.SortedSet(contested))
	if err != nil {
		return err
	}
	nodeOf := func(n graph.Name) graph.ID { return cmp.Or(nodes[n.ID()].ID, index.Node(n.ID())) }

	for region, list := range schemas {
		for i := range list {
			name := list[i].Name
			known := slices.Clone(own[name])
			for _, target := range all[index.Node(name)] {
				isKnown := slices.ContainsFunc(known, func(n graph.Name) bool { return nodeOf(n) == nodeOf(target) })
				if len(known) > 0 && !isKnown && target.Region != region && nodeOf(target) != index.Node(name) {
					known, list[i].Rivals = append(known, target), append(list[i].Rivals, target)
				}
			}
		}
	}
	return nil
}
