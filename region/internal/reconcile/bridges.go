package reconcile

import (
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// An editor's alias gets a rival when the region renames the same name, by a rule or by grouping dates. The name then
// leads to two nodes, and so to neither. A bridge is a further alias that joins the region's name with the editor's.

// bridgeOrigin is that of bridges. Their subject is the name at which the region's renamings end.
const bridgeOrigin = graph.RuleOrigin + "/bridges"

// bridgeDeltas returns the deltas that add or remove bridges among the names that pending ones are renamed to.
func (g *jobGraph) bridgeDeltas(items ...item) (deltas []graph.Delta) {
	var due []graph.ID
	for _, it := range items {
		names := g.renamings(it.id)
		if slices.ContainsFunc(names, func(name graph.ID) bool {
			return len(g.reportedAliases(name, bridgeOrigin, graph.AliasOrigin)) > 0
		}) {
			due = append(due, names...)
		}
	}

	for _, id := range graph.SortedSet(due) {
		name := g.storedNames(id)[id]
		stored, wanted := g.reportedAliases(id, bridgeOrigin), g.bridges(name)
		isNew := func(a graph.Alias) bool { return !slices.Contains(stored, a) }
		if len(wanted) == len(stored) && !slices.ContainsFunc(wanted, isNew) {
			continue
		}
		d := graph.Delta{Subject: name, Origin: bridgeOrigin, State: graph.Deleting, Time: time.Now().UnixNano()}
		if len(wanted) > 0 {
			d.State, d.Content.Reads = graph.Declared, []graph.Dataset{{Name: name, Aliases: wanted}}
		}
		deltas = append(deltas, d)
	}
	return deltas
}

// renamings returns a name, followed by all that rules and series make of it.
func (g *jobGraph) renamings(name graph.ID) []graph.ID {
	names := []graph.ID{name}
	for i := 0; i < len(names); i++ {
		for _, a := range g.reportedAliases(names[i], graph.SeriesOrigin, graph.RuleOrigin) {
			if !slices.Contains(names, a.To.ID()) {
				names = append(names, a.To.ID())
			}
		}
	}
	return names
}

// bridges returns the aliases that a name needs. It takes the name of the first rival, and the others follow it.
func (g *jobGraph) bridges(end graph.Name) (aliases []graph.Alias) {
	stored, err := view.StoredAliases(g.view)
	g.fail(err)
	if err != nil || len(g.renamings(end.ID())) > 1 {
		return nil
	}

	// Collect the editors' targets of all names that are renamed to it.
	isRenamed := func(name graph.ID) bool { return slices.Contains(g.renamings(name), end.ID()) }
	var rivals []graph.Name
	seen := map[graph.ID]bool{end.ID(): true}
	for queue := []graph.ID{end.ID()}; len(queue) > 0; queue = queue[1:] {
		sources, err := stored.AliasSources(queue[0])
		g.fail(err)
		for _, source := range sources {
			if seen[source] || !isRenamed(source) {
				continue
			}
			seen[source], queue = true, append(queue, source)
			for _, a := range g.reportedAliases(source, graph.AliasOrigin) {
				if !isRenamed(a.To.ID()) {
					rivals = append(rivals, a.To)
				}
			}
		}
	}

	slices.SortFunc(rivals, graph.Name.Compare)
	for i, rival := range slices.Compact(rivals) {
		if i == 0 {
			aliases = append(aliases, graph.Alias{From: end, To: rival})
		} else {
			aliases = append(aliases, graph.Alias{From: rival, To: end})
		}
	}
	return aliases
}

// reportedAliases returns the aliases that some origins now report about a subject, if that is an alias itself.
func (g *jobGraph) reportedAliases(subject graph.ID, origins ...string) (aliases []graph.Alias) {
	if len(g.aliasTargets(subject)) == 0 {
		return nil
	}
	for _, c := range g.Contributions(subject) {
		if !slices.Contains(origins, c.Record.Origin) {
			continue
		}
		if v, err := c.At(plan.Forever); err == nil && v.Content != nil {
			for _, d := range slices.Concat(v.Content.Reads, v.Content.Writes) {
				aliases = append(aliases, d.Aliases...)
			}
		}
	}
	return aliases
}
