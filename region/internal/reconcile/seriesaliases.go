package reconcile

import (
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/dated"
)

// An editor's alias from a dated name gets a rival when the dates are grouped: the name then leads to the editor's
// target and to its series, and so to neither. Further aliases between the series and such targets make them one node.

// bridgeOrigin is that of these aliases. Their subject is the series.
const bridgeOrigin = graph.SeriesOrigin + "/aliases"

// seriesAliases returns the deltas that bring the series of pending names in line with the aliases of their dates.
func (g *jobGraph) seriesAliases(items ...item) (deltas []graph.Delta) {
	done := map[graph.ID]bool{}
	for _, it := range items {
		if len(g.aliasTargets(it.id)) == 0 {
			continue
		}
		for _, link := range g.reportedAliases(it.id, graph.SeriesOrigin) {
			series, id := link.To, link.To.ID()
			stored := g.reportedAliases(id, bridgeOrigin)
			if done[id] || len(stored)+len(g.reportedAliases(it.id, graph.AliasOrigin)) == 0 {
				continue
			}
			done[id] = true
			wanted := g.bridges(series)
			isNew := func(a graph.Alias) bool { return !slices.Contains(stored, a) }
			if len(wanted) == len(stored) && !slices.ContainsFunc(wanted, isNew) {
				continue
			}
			d := graph.Delta{Subject: series, Origin: bridgeOrigin, State: graph.Deleting, Time: time.Now().UnixNano()}
			if len(wanted) > 0 {
				d.State, d.Content.Reads = graph.Declared, []graph.Dataset{{Name: series, Aliases: wanted}}
			}
			deltas = append(deltas, d)
		}
	}
	return deltas
}

// bridges returns the aliases that a series needs. It takes the name of the first target, and the others follow it.
func (g *jobGraph) bridges(series graph.Name) (aliases []graph.Alias) {
	stored, err := view.StoredAliases(g.view)
	var dates []graph.ID
	if err == nil {
		dates, err = stored.AliasSources(series.ID())
	}
	g.fail(err)

	var targets []graph.Name
	for _, date := range dates {
		if len(g.aliasTargets(date)) < 2 {
			continue
		}
		for _, a := range g.reportedAliases(date, graph.AliasOrigin) {
			target, _, _ := dated.Split(a.To)
			if dated.Matches(series.Name, a.From.Name) && target.ID() != series.ID() {
				targets = append(targets, a.To)
			}
		}
	}
	slices.SortFunc(targets, graph.Name.Compare)
	for i, target := range slices.Compact(targets) {
		if i == 0 {
			aliases = append(aliases, graph.Alias{From: series, To: target})
		} else {
			aliases = append(aliases, graph.Alias{From: target, To: series})
		}
	}
	return aliases
}

// reportedAliases returns the aliases that an origin reports about a subject now.
func (g *jobGraph) reportedAliases(subject graph.ID, origin string) (aliases []graph.Alias) {
	for _, c := range g.Contributions(subject) {
		if c.Record.Origin != origin {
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
