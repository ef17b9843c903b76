package backfill

import (
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/jobs/jobstate"
)

// doubtSideEffects marks the steps whose runs are unsafe for an output that the change does not reach.
func (p *planner) doubtSideEffects(ctx context.Context) error {
	// Find these outputs.
	tasks := slices.SortedFunc(maps.Keys(p.steps), graph.ID.Compare)
	outputs, gaps, err := view.Uses(ctx, p.view, tasks, graph.Downstream)
	p.gaps = append(p.gaps, gaps...)
	if err != nil {
		return err
	}
	var stores []graph.ID
	for _, task := range tasks {
		isOther := func(store graph.ID) bool { return !p.isSideOutput(task, store) }
		outputs[task] = slices.DeleteFunc(outputs[task], isOther)
		stores = append(stores, outputs[task]...)
	}
	if len(stores) == 0 {
		return nil
	}

	// Load their names and all their writers.
	stores = graph.SortedSet(stores)
	writers, err := p.writersOf(ctx, stores)
	if err != nil {
		return err
	}
	names := map[graph.ID]string{}
	gaps, err = p.view.Nodes(ctx, stores, view.WantBrief, func(n view.Node) error {
		names[n.ID] = n.Name.Name
		return nil
	})
	p.gaps = append(p.gaps, gaps...)

	// A rerun adds its rows a second time, or replaces those of the others.
	for _, store := range stores {
		for _, w := range writers[store] {
			if !slices.Contains(outputs[w.task], store) {
				continue
			}
			step := p.steps[w.task]
			if w.role == appends {
				step.doubt(appendsAgain(names[store]))
			}
			for _, other := range writers[store] {
				if other != w && w.role <= replaces && !apart(w, other, store) {
					step.doubt(mayOverwrite(other, names[store]))
				}
			}
		}
	}
	return err
}

// isSideOutput reports whether the runs of a step also write an output of its task that does not change.
func (p *planner) isSideOutput(task, store graph.ID) bool {
	changing, variants := p.steps[task].Outputs, p.jobs.Job(task).Variants
	if slices.Contains(changing, store) || p.inactive[task] != "" {
		return false
	}
	changes := func(id graph.ID) bool { return slices.Contains(changing, id) }
	return len(variants) == 0 || slices.ContainsFunc(variants, func(v jobstate.Variant) bool {
		return slices.Contains(v.Writes, store) && slices.ContainsFunc(v.Writes, changes)
	})
}
