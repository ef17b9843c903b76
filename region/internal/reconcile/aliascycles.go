package reconcile

import (
	"cmp"
	"context"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// Names whose aliases form a cycle are one node. Views know only IDs, which depend on the region, so this stage marks
// the name that comes first in the alphabet as that of the node. All regions then agree on it.

// dirtyAliases implements stage.dirty.
func dirtyAliases(changes []plan.Change, _ []plan.Refresh, mark func(graph.ID, reason)) {
	for i := range changes {
		for _, e := range changes[i].Aliases {
			if e.From.Kind() == graph.DataStoreKind {
				mark(e.From, 0)
				mark(e.To, 0)
			}
		}
	}
}

// examineCycles implements stage.examine.
func (r *Reconciler) examineCycles(ctx context.Context, b *batch) error {
	var deltas []graph.Delta
	err := r.read(ctx, func(v view.View) error {
		g := r.newJobGraph(ctx, v)
		deltas = append(g.cycleMarks(b.items...), g.bridgeDeltas(b.items...)...)
		return g.err
	})
	if err != nil {
		return err
	}
	return b.conclude(ctx, b.withoutRepeats(deltas), nil)
}

// cycleMatters implements stage.matters.
func (r *Reconciler) cycleMatters(ctx context.Context, v view.View, it item) (bool, error) {
	g := r.newJobGraph(ctx, v)
	matters := len(g.cycleMarks(it))+len(g.bridgeDeltas(it)) > 0
	return matters, g.err
}

// cycleMarks returns the deltas that add or remove marks among the names that the aliases of pending ones lead to.
func (g *jobGraph) cycleMarks(items ...item) (deltas []graph.Delta) {
	var names []graph.ID
	for _, it := range items {
		reached, _ := g.followAliases(it.id)
		names = append(names, reached...)
	}
	for _, id := range graph.SortedSet(names) {
		isFirst := g.firstInCycle(g.resolve(id)) == id
		if isFirst == slices.Contains(g.aliasTargets(id), id) {
			continue
		}
		name := g.storedNames(id)[id]
		d := graph.Delta{Subject: name, Origin: graph.CycleOrigin, State: graph.Deleting, Time: time.Now().UnixNano()}
		if isFirst {
			mark := graph.Dataset{Name: name, Aliases: []graph.Alias{{From: name, To: name}}}
			d.State, d.Content.Reads = graph.Declared, []graph.Dataset{mark}
		}
		deltas = append(deltas, d)
	}
	return deltas
}

// followAliases returns a name and all that its aliases lead to, and whether one of them leads no further.
func (g *jobGraph) followAliases(from graph.ID) (reached []graph.ID, ends bool) {
	reached = []graph.ID{from}
	for i := 0; i < len(reached); i++ {
		leads := false
		for _, to := range g.aliasTargets(reached[i]) {
			leads = leads || to != reached[i]
			if !slices.Contains(reached, to) {
				reached = append(reached, to)
			}
		}
		ends = ends || !leads
	}
	return reached, ends
}

// firstInCycle returns the name that a node should have if its aliases lead back to it, and otherwise zero.
func (g *jobGraph) firstInCycle(node graph.ID) graph.ID {
	cycle, ends := g.followAliases(node)
	if ends || slices.ContainsFunc(cycle, func(id graph.ID) bool { return g.resolve(id) != node }) {
		return graph.ID{}
	}
	names := g.storedNames(cycle...)
	return slices.MinFunc(cycle, func(a, b graph.ID) int {
		return cmp.Or(cmp.Compare(names[a].Namespace, names[b].Namespace), cmp.Compare(names[a].Name, names[b].Name))
	})
}

func (g *jobGraph) aliasTargets(name graph.ID) []graph.ID {
	aliases, err := view.StoredAliases(g.view)
	var targets []graph.ID
	if err == nil {
		targets, err = aliases.AliasTargets(name)
	}
	g.fail(err)
	return targets
}

func (g *jobGraph) storedNames(ids ...graph.ID) map[graph.ID]graph.Name {
	names, err := view.StoredNames(g.ctx, g.view, ids)
	g.fail(err)
	return names
}
