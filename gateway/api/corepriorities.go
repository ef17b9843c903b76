package api

import (
	"context"
	"encoding/json"
	"strconv"
	"strings"

	"headwater/analysis/affected"
	"headwater/graph"
	"headwater/graph/view"
)

// namedPriorities are those of DolphinScheduler.
var namedPriorities = map[string]int{"HIGHEST": 0, "HIGH": 1}

// corePriorities returns the priorities of the core nodes in a result; 0 is the highest. A task is core if its definition has a
// priority from P0 to P9, HIGHEST or HIGH. Plain numbers do not count: schedulers disagree on which way they go.
func corePriorities(ctx context.Context, v view.View, r *affected.Result) (map[graph.ID]int, []view.Gap, error) {
	var tasks []graph.ID
	for _, f := range r.Flows {
		if f.Task.Kind() == graph.ProcessKind {
			tasks = append(tasks, f.Task)
		}
	}
	core := map[graph.ID]int{}
	gaps, err := v.Nodes(ctx, sortedSet(tasks), view.WantObserved, func(n view.Node) error {
		var settings struct{ Priority string }
		if facet := n.Observed["task"]; facet == nil || json.Unmarshal(facet, &settings) != nil {
			return nil
		}
		name := strings.ToUpper(settings.Priority)
		if p, ok := namedPriorities[name]; ok {
			core[n.ID] = p
		} else if p, err := strconv.Atoi(strings.TrimPrefix(name, "P")); err == nil && len(name) == 2 && name[0] == 'P' {
			core[n.ID] = p
		}
		return nil
	})
	return core, gaps, err
}
