package api

import (
	"context"
	"slices"
	"strings"

	"headwater/analysis/cause"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/identity/dated"
	"headwater/internal/identity/reported"
)

// pageOfIncidents returns a page of the incidents that match a filter. Cursors refer to the list of all incidents, so
// that acting on those of one page does not move the next.
func (a *runAnalysis) pageOfIncidents(
	ctx context.Context, p page, all []incident, f *IncidentFilter,
) (*IncidentConnection, []incident, error) {
	start, _ := pageBounds(p, all, incident.key)
	matching, err := a.filterIncidents(ctx, all, f)
	from, _ := slices.BinarySearchFunc(matching, start, func(in incident, index int) int { return in.index - index })
	shown := matching[from:min(from+p.first, len(matching))]
	return &IncidentConnection{
		Nodes: make([]*Incident, 0, len(shown)), TotalCount: new(len(matching)),
		cursor:      func(i int) string { return p.cursor(shown[i].index, shown[i].key()) },
		hasPrevious: from > 0, hasNext: from+len(shown) < len(matching),
	}, shown, err
}

// filterIncidents returns the incidents that match all parts of a filter, which may be nil.
func (a *runAnalysis) filterIncidents(ctx context.Context, all []incident, f *IncidentFilter) ([]incident, error) {
	if f == nil {
		return all, nil
	}
	keep := func(matches func(incident) bool) {
		all = slices.DeleteFunc(all, func(in incident) bool { return !matches(in) })
	}
	if len(f.States) > 0 {
		keep(func(in incident) bool {
			return slices.ContainsFunc(f.States, func(s IncidentState) bool { return in.isIn(s, a.at) })
		})
	}
	if len(f.Kinds) > 0 {
		keep(func(in incident) bool { return slices.Contains(f.Kinds, FindingKind(in.Cause.Kind)) })
	}
	if f.Assignee != nil {
		// A restricted reader must not be able to test a text that would be withheld.
		keep(func(in incident) bool {
			return strings.EqualFold(a.view.restricted.Text(in.triage.Assignee()), *f.Assignee)
		})
	}
	if f.Of != nil {
		isAbout, err := a.incidentsOf(ctx, *f.Of)
		if err != nil {
			return nil, err
		}
		keep(isAbout)
	}
	if f.Name == nil && f.Owner == nil {
		return all, nil
	}

	// The name and the owner may be those of different nodes of an incident.
	named, owned, err := a.matchNodes(ctx, all, deref(f.Name), deref(f.Owner))
	if f.Name != nil {
		keep(func(in incident) bool { return in.concerns(named) })
	}
	if f.Owner != nil {
		keep(func(in incident) bool { return in.concerns(owned) })
	}
	return all, err
}

// incidentsOf returns a test for the incidents of a node. Those of a data store include the failures of its writers.
func (a *runAnalysis) incidentsOf(ctx context.Context, ref NodeRef) (func(incident) bool, error) {
	n, err := a.find(ctx, "filter.of", ref)
	if err != nil {
		return nil, err
	}
	id := n.ID.Base()
	nodes := map[graph.ID]bool{id: true}
	if id.Kind() == graph.DataStoreKind {
		ctx, cancel := a.readContext(ctx)
		defer cancel()
		writers, gaps, err := view.Uses(ctx, a.view, []graph.ID{id}, graph.Upstream)
		if err != nil {
			return nil, err
		}
		a.gaps = append(a.gaps, gaps...)
		for _, writer := range writers[id] {
			nodes[writer] = true
		}
	}
	return func(in incident) bool { return in.concerns(nodes) }, nil
}

// concerns reports whether the cause or a consequence of an incident is on one of some nodes.
func (in incident) concerns(nodes map[graph.ID]bool) bool {
	isOnNode := func(c *cause.Finding) bool { return nodes[c.Node] }
	return isOnNode(in.Cause) || slices.ContainsFunc(in.Consequences, isOnNode)
}

// matchNodes returns the nodes of some incidents that have a text in any of their names, and those that have an owner.
// The owner of a job answers for the data stores that it writes, too.
func (a *runAnalysis) matchNodes(
	ctx context.Context, incidents []incident, text, owner string,
) (named, owned map[graph.ID]bool, _ error) {
	var ids []graph.ID
	for _, in := range incidents {
		ids = append(ids, in.Cause.Node)
		for _, c := range in.Consequences {
			ids = append(ids, c.Node)
		}
	}
	ctx, cancel := a.readContext(ctx)
	defer cancel()
	var writers map[graph.ID][]graph.ID
	if owner != "" {
		isJob := func(id graph.ID) bool { return id.Kind() == graph.ProcessKind }
		stores := slices.DeleteFunc(slices.Clone(ids), isJob)
		found, gaps, err := view.Uses(ctx, a.view, graph.SortedSet(stores), graph.Upstream)
		if err != nil {
			return nil, nil, err
		}
		writers, a.gaps = found, append(a.gaps, gaps...)
		for _, jobs := range writers {
			ids = append(ids, jobs...)
		}
	}

	named, owned = map[graph.ID]bool{}, map[graph.ID]bool{}
	gaps, err := a.view.Nodes(ctx, graph.SortedSet(ids), 0, func(n view.Node) error {
		for name := range reported.Names(&n) {
			named[n.ID] = named[n.ID] || nameContains(name, text)
		}
		owned[n.ID] = slices.ContainsFunc(n.Facts.Owners, func(o string) bool { return strings.EqualFold(o, owner) })
		return nil
	})
	a.gaps = append(a.gaps, gaps...)
	for store, jobs := range writers {
		owned[store] = owned[store] || slices.ContainsFunc(jobs, func(job graph.ID) bool { return owned[job] })
	}
	return named, owned, err
}

// nameContains reports whether a name contains a text in any case, as it is or with the dates that it omits.
func nameContains(name graph.Name, text string) bool {
	own, job, text := strings.ToLower(name.Name), strings.ToLower(dated.OfJob(text)), strings.ToLower(text)
	switch {
	case strings.Contains(own, text):
		return true
	case !dated.OmitsDates(own) || strings.Contains(text, "*"):
		return false
	}
	return strings.Contains(own, job) || dated.MatchWildcard("*"+text+"*", own)
}
