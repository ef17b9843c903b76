package pull

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/identity/dated"
)

// keepSeries removes from some vanished names those of a data store with many dates, unless nothing reads or writes it,
// and none of its dates is described any more.
func keepSeries(ctx context.Context, v view.View, vanished map[graph.ID]bool) error {
	ids := make([]graph.ID, 0, len(vanished))
	for id := range vanished {
		ids = append(ids, id)
	}
	series := map[graph.ID][]graph.ID{}
	if _, err := v.Nodes(ctx, ids, 0, func(n view.Node) error {
		if dated.IsPattern(n.Name) {
			series[n.ID] = []graph.ID{n.ID}
			for _, alias := range n.Aliases {
				series[n.ID] = append(series[n.ID], alias.ID())
			}
		}
		return nil
	}); err != nil {
		return err
	}

	for node, names := range series {
		exists := false
		if _, err := v.Contributions(ctx, names, func(c plan.Version) error {
			origin := c.Record.Origin
			exists = exists || c.Content != nil && origin != vanishedOrigin && graph.System(origin) != graph.RuleOrigin
			return nil
		}); err != nil {
			return err
		}
		for _, dir := range [...]graph.Direction{graph.Upstream, graph.Downstream} {
			users, _, err := view.Uses(ctx, v, []graph.ID{node}, dir)
			if err != nil {
				return err
			}
			exists = exists || len(users[node]) > 0
		}
		for i := 0; i < len(names) && exists; i++ {
			delete(vanished, names[i])
		}
	}
	return nil
}
