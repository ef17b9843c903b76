package api

import (
	"context"
	"slices"
	"strings"

	"headwater/analysis/cause"
	"headwater/graph"
	"headwater/graph/view"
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
		keep(func(in incident) bool { return slices.Contains(f.States, in.state(a.at)) })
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
	if f.Name != nil {
		part := strings.ToLower(*f.Name)
		keep(func(in incident) bool {
			return in.concerns(func(c *cause.Finding) bool {
				return strings.Contains(strings.ToLower(c.Name.Name),
					part)
			})
		})
	}
	if f.Of != nil {
		n, err := a.find(ctx, "filter.of", *f.Of)
		if err != nil {
			return nil, err
		}
		keep(func(in incident) bool {
			return in.concerns(func(c *cause.Finding) bool { return c.Node == n.ID.Base() })
		})
	}
	if f.Owner != nil {
		owned, err := a.ownedNodes(ctx, all, *f.Owner)
		if err != nil {
			return nil, err
		}
		keep(func(in incident) bool { return in.concerns(func(c *cause.Finding) bool { return owned[c.Node] }) })
	}
	return all, nil
}

// concerns reports whether the cause or a consequence of an incident matches.
func (in incident) concerns(matches func(*cause.Finding) bool) bool {
	return matches(in.Cause) || slices.ContainsFunc(in.Consequences, matches)
}

// ownedNodes returns the nodes of some incidents that have an owner.
func (a *runAnalysis) ownedNodes(ctx context.Context, incidents []incident, owner string) (map[graph.ID]bool, error) {
	var ids []graph.ID
	for _, in := range incidents {
		ids = append(ids, in.Cause.Node)
		for _, c := range in.Consequences {
			ids = append(ids, c.Node)
		}
	}
	ctx, cancel := a.readContext(ctx)
	defer cancel()
	owned := map[graph.ID]bool{}
	gaps, err := a.view.Nodes(ctx, graph.SortedSet(ids), 0, func(n view.Node) error {
		owned[n.ID] = slices.ContainsFunc(n.Facts.Owners, func(o string) bool { return strings.EqualFold(o, owner) })
		return nil
	})
	a.gaps = append(a.gaps, gaps...)
	return owned, err
}
