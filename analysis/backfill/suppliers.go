package backfill

import (
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

// addSuppliers adds the tasks that hand data to a step through no data store of the graph, as those that fill its temporary
// tables do. They run for the same days.
func (p *planner) addSuppliers(ctx context.Context) error {
	frontier := slices.SortedFunc(maps.Keys(p.steps), graph.ID.Compare)
	frontier = slices.DeleteFunc(frontier, func(id graph.ID) bool {
		return id.Kind() != graph.ProcessKind || p.inactive[id] != ""
	})
	for len(frontier) > 0 {
		var pairs [][2]graph.ID
		gaps, err := p.view.Flows(ctx, frontier, view.FlowQuery{Layer: graph.ControlLayer, Dir: graph.Upstream}, func(flows []view.Flow) error {
			for _, f := range flows {
				if f.Kinds&graph.Identity != 0 && p.steps[f.From] != nil { // others only wait for each other
					pairs = append(pairs, [2]graph.ID{f.To, f.From})
				}
			}
			return nil
		})
		if p.gaps = append(p.gaps, gaps...); err != nil {
			return err
		}
		slices.SortFunc(pairs, func(a, b [2]graph.ID) int { return slices.CompareFunc(a[:], b[:], graph.ID.Compare) })
		frontier = nil
		for _, pair := range pairs {
			supplier, next := pair[0], p.steps[pair[1]]
			step := p.steps[supplier]
			if step == nil {
				step = &Step{Task: supplier, Partitions: next.Partitions, Runs: next.Runs, Once: next.Once, UnknownWindow: next.UnknownWindow}
				step.Path, step.Reason = next.Path, "fills a temporary table that a later step reads"
				p.steps[supplier], frontier = step, append(frontier, supplier)
			}
			step.Runs, step.Once = step.Runs.union(next.Runs), step.Once && next.Once
			p.before = append(p.before, pair)
		}
	}
	return nil
}
