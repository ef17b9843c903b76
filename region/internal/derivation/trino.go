package derivation

import (
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// shownByTrino returns those of the columns of a table that SQL sees under one of its names. Trino hides the columns
// whose types it lacks, so for its name of a table in another system, these are the ones that its own scan has listed.
func (x *Engine) shownByTrino(ctx context.Context, name graph.Name, id graph.ID, columns []string) ([]string, error) {
	own := x.ids.ID(name)
	if own == id || !strings.HasPrefix(name.Namespace, "trino://") {
		return columns, nil
	}
	contributions, err := view.StoredExtents(ctx, x.view, own, plan.NewestRuns)
	if err != nil {
		return nil, err
	}
	listed := map[string]bool{}
	for _, stored := range contributions {
		current, err := stored.At(plan.Forever)
		if err != nil {
			return nil, err
		}
		for i := 0; current.Content != nil && i < len(current.Content.Writes); i++ {
			for _, c := range current.Content.Writes[i].Facts.Schema() {
				listed[strings.ToLower(c.Path)] = true
			}
		}
	}
	if len(listed) == 0 {
		return columns, nil
	}
	return slices.DeleteFunc(slices.Clone(columns), func(path string) bool {
		return path != "*" && !listed[strings.ToLower(path)] && !listed[strings.ToLower(graph.OutermostColumn(path))]
	}), nil
}
