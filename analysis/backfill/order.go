package backfill

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

// A digraph has the successors of its vertices.
type digraph map[graph.ID][]graph.ID

func (g digraph) add(from, to graph.ID) {
	if from != to {
		g[from] = append(g[from], to)
	}
}

// sorted returns what can be reached from roots, these included, in reverse postorder: a topological order, except for the
// edges that close cycles.
func (g digraph) sorted(roots []graph.ID) (order []graph.ID) {
	visited := map[graph.ID]bool{}
	var visit func(graph.ID)
	visit = func(id graph.ID) {
		if visited[id] {
			return
		}
		visited[id] = true
		for _, next := range g[id] {
			visit(next)
		}
		order = append(order, id)
	}
	for _, root := range roots {
		visit(root)
	}
	slices.Reverse(order)
	return order
}

func (g digraph) reversed() digraph {
	r := digraph{}
	for from, list := range g {
		for _, to := range list {
			r.add(to, from)
		}
	}
	return r
}

// order sorts the steps into the waves of a plan, or skips them.
func (p *planner) order(ctx context.Context, plan *Plan) error {
	// The vertices are data stores, and the tasks between them. What a task reads of its own outputs does not order it.
	g := digraph{}
	read := func(store graph.ID, step *Step) {
		if !slices.Contains(step.Outputs, store) {
			g.add(store, step.Task)
		}
	}
	for _, f := range p.result.Flows {
		if p.runs(f) && f.Task != f.To {
			read(f.From, p.steps[f.Task])
			g.add(f.Task, f.To)
		} else if _, counts := p.transfers[f]; counts {
			g.add(f.From, f.To)
		}
	}
	for _, pair := range p.before {
		g.add(pair[0], pair[1])
	}
	tasks := slices.SortedFunc(maps.Keys(p.steps), graph.ID.Compare)
	skipped, err := p.skip(ctx, g, tasks)
	if err != nil {
		return err
	}
	for task := range p.inactive {
		delete(g, task) // it holds nothing up, and closes no cycle
	}
	// A task also waits for one that rewrites columns which it does not use: the table is incomplete meanwhile.
	processes := slices.DeleteFunc(slices.Clone(tasks), func(id graph.ID) bool { return id.Kind() != graph.ProcessKind })
	inputs, gaps, err := view.Uses(ctx, p.view, processes, graph.Upstream)
	if p.gaps = append(p.gaps, gaps...); err != nil {
		return err
	}
	for _, task := range processes {
		for _, store := range inputs[task] {
			if step := p.steps[task]; p.inactive[task] == "" && p.jobs.Job(task).Needs(store, step.Outputs) {
				read(store, step)
			}
		}
	}
	var roots []graph.ID
	for _, root := range p.Roots {
		roots = append(roots, root.ID.Base())
	}
	waves, done := map[graph.ID]int{}, map[graph.ID]bool{}
	for _, id := range g.sorted(append(roots, tasks...)) {
		done[id] = true
		step := p.steps[id]
		if step != nil && skipped[id] != "" {
			step.Reason, plan.Skipped = skipped[id], append(plan.Skipped, step)
		} else if step != nil {
			waves[id]++
			step.Wave, plan.Steps = waves[id], append(plan.Steps, step)
		}
		for _, next := range g[id] {
			if !done[next] {
				waves[next] = max(waves[next], waves[id])
			} else if closing := cmp.Or(p.steps[next], step); closing != nil {
				closing.Sequential = true
				closing.doubt("this job is part of a cycle whose jobs must run together, one day at a time")
			}
		}
	}
	return nil
}

// skip names the steps, and returns the reasons for those that are inactive or that the options leave out.
func (p *planner) skip(ctx context.Context, g digraph, tasks []graph.ID) (map[graph.ID]string, error) {
	skipped := maps.Clone(p.inactive)
	gaps, err := p.view.Nodes(ctx, tasks, 0, func(n view.Node) error {
		if step := p.steps[n.ID]; step != nil {
			if step.Name = n.Name; p.Keep != nil && !p.Keep(&n) {
				skipped[n.ID] = "does not match the filter"
			}
		}
		return nil
	})
	if p.gaps = append(p.gaps, gaps...); err != nil {
		return nil, err
	}
	for _, end := range []struct {
		argument, reason string
		nodes            []view.Node
		graph            digraph
	}{{"first", "is not downstream of the start of the plan", p.First, g}, {"last", "is not upstream of the end of the plan", p.Last, g.reversed()}} {
		var from []graph.ID
		for _, n := range end.nodes {
			id := n.ID.Base()
			if _, changes := p.changes[id]; !changes && p.steps[id] == nil && p.result.Cut == "" && len(p.result.Gaps) == 0 {
				return nil, &graph.BadInputError{What: fmt.Sprintf("%s: the change does not affect any data store or job at %s", end.argument, n.Name.Name)}
			}
			from = append(from, id)
			for _, task := range tasks {
				if slices.Contains(p.steps[task].Outputs, id) {
					from = append(from, task)
				}
			}
		}
		within := map[graph.ID]bool{}
		for _, id := range end.graph.sorted(from) {
			within[id] = true
		}
		for _, task := range tasks {
			if len(end.nodes) > 0 && !within[task] {
				skipped[task] = end.reason
			}
		}
	}
	return skipped, nil
}
