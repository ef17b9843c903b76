package cause

import (
	"context"
	"slices"
	"time"

	"headwater/analysis/health"
	"headwater/analysis/upstream"
	"headwater/graph"
	"headwater/graph/view"
)

// A Watch selects the incidents of some nodes.
type Watch struct {
	// Roots are resolved data stores and processes. The problems of a process that writes a root count as those of the root.
	Roots []graph.ID
	// Upstream adds the incidents that have a problem upstream of a root only.
	Upstream bool
	// Problems that existed at some time from From through Through count.
	From, Through time.Time
	// Limit is the maximum number of nodes upstream. 0 is no limit.
	Limit int
}

// An Incident is a problem that no other explains, with those that it explains.
type Incident struct {
	Cause        *Finding
	Consequences []*Finding
	// Paths lead from the cause to each root that the incident concerns, the shortest first.
	Paths [][]graph.ID
}

// A Report has incidents, sorted by the beginning of their causes.
type Report struct {
	Incidents []Incident
	// Cut is set if the limit was reached.
	Cut  bool
	Gaps []view.Gap
}

// Incidents returns the incidents that concern some nodes. It reads no changes, and a test that only warns is none.
func Incidents(ctx context.Context, s Sources, w Watch) (r Report, err error) {
	if !w.Upstream {
		if w.Roots, r.Gaps, err = troubled(ctx, s, w); err != nil {
			return r, err
		}
	}
	g, err := upstream.Load(ctx, s.View, w.Roots, upstream.Options{Limit: w.Limit, Attempts: s.Attempts})
	if err != nil {
		return r, err
	}
	problems, gaps, err := s.Runs.OpenProblems(ctx, s.View, g.Existing(), s.Declared, w.From, w.Through)
	if err != nil {
		return r, err
	}
	e := newExplainer(g, slices.DeleteFunc(problems, func(p health.Problem) bool { return p.Warning }), w.Through)
	if err := e.load(ctx, s); err != nil {
		return r, err
	}
	var roots []int
	isRoot := map[int]bool{}
	for _, id := range w.Roots {
		i, _ := g.Index(id)
		roots, isRoot[i] = append(roots, i), true
	}
	groups, err := e.groups(ctx, roots)
	for _, group := range mergeByRun(groups) {
		incident := Incident{Cause: group.cause, Consequences: group.consequences}
		for node := range group.previous {
			if isRoot[node] && (w.Upstream || e.shows(group, node)) {
				incident.Paths = append(incident.Paths, e.path(group, node))
			}
		}
		// A run that has failed for its part is not downstream of that.
		for _, other := range group.merged {
			if node := other.cause.node; isRoot[node] && !has(group.previous, node) {
				incident.Paths = append(incident.Paths, []graph.ID{group.cause.Node, other.cause.Node})
			}
		}
		slices.SortFunc(incident.Paths, comparePaths)
		if len(incident.Paths) > 0 {
			r.Incidents = append(r.Incidents, incident)
		}
	}
	slices.SortFunc(r.Incidents, func(a, b Incident) int { return compareFindings(a.Cause, b.Cause) })
	r.Cut, r.Gaps = g.Cut, slices.Concat(r.Gaps, g.Gaps, gaps, e.gaps)
	return r, err
}

// mergeByRun joins what one run reports: the tests of a node that fail together, and the failure of a run with that of its part.
func mergeByRun(groups []*group) []*group {
	type tests struct {
		node int
		at   int64
	}
	byParent, byTests := map[string]*group{}, map[tests]*group{}
	for _, g := range groups {
		for _, f := range append([]*Finding{g.cause}, g.consequences...) {
			if have := byParent[f.ParentRun]; f.ParentRun != "" && (have == nil || compareFindings(g.cause, have.cause) < 0) {
				byParent[f.ParentRun] = g
			}
		}
	}
	into := map[*group]*group{}
	for _, g := range groups {
		var target *group
		switch key := (tests{g.cause.node, g.cause.Since.UnixNano()}); g.cause.Kind {
		case health.FailedRun:
			target = byParent[g.cause.Run]
		case health.FailedTest:
			if target = byTests[key]; target == nil {
				byTests[key] = g
			}
		}
		for into[target] != nil {
			target = into[target]
		}
		if target != nil && target != g {
			into[g], target.merged = target, append(append(target.merged, g), g.merged...)
			target.consequences = slices.Concat(target.consequences, []*Finding{g.cause}, g.consequences)
		}
	}
	return slices.DeleteFunc(groups, func(g *group) bool { return into[g] != nil })
}

func comparePaths(a, b []graph.ID) int {
	if len(a) != len(b) {
		return len(a) - len(b)
	}
	return slices.CompareFunc(a, b, graph.ID.Compare)
}

// troubled returns the roots that have a problem themselves.
func troubled(ctx context.Context, s Sources, w Watch) (roots []graph.ID, _ []view.Gap, _ error) {
	g, err := upstream.Load(ctx, s.View, w.Roots, upstream.Options{WritersOnly: true, Attempts: s.Attempts})
	if err != nil {
		return nil, nil, err
	}
	problems, gaps, err := s.Runs.OpenProblems(ctx, s.View, g.Existing(), s.Declared, w.From, w.Through)
	bad := map[graph.ID]bool{}
	for _, p := range problems {
		bad[p.Node] = true
	}
	for _, id := range w.Roots {
		i, _ := g.Index(id)
		if bad[id] || slices.ContainsFunc(g.Inputs[i], func(writer int) bool { return bad[g.IDs[writer]] }) {
			roots = append(roots, id)
		}
	}
	return roots, append(gaps, g.Gaps...), err
}

// isOwn reports whether a finding is one of a node, or of a process that writes it.
func (e *explainer) isOwn(f *Finding, node int) bool {
	return f.node == node || f.Node.Kind() == graph.ProcessKind && e.IDs[node].Kind() == graph.DataStoreKind && slices.Contains(e.Inputs[node], f.node)
}

// shows reports whether a group has a finding of a node itself.
func (e *explainer) shows(g *group, node int) bool {
	return e.isOwn(g.cause, node) || slices.ContainsFunc(g.consequences, func(f *Finding) bool { return e.isOwn(f, node) })
}
