package api

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"headwater/analysis/cause"
	"headwater/analysis/deadline"
	"headwater/analysis/health"
	"headwater/gateway/catalog"
	"headwater/gateway/internal/triage"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/problem"
	"headwater/internal/service/inventory"
)

const (
	// maxWatched is how many nodes are examined for problems, and maxTroubled how many of those with one for their causes.
	maxWatched  = 250_000
	maxTroubled = 10_000
	// maxUpstream is the default of the argument limit of rootCause and deadlines.
	maxUpstream = 20_000
)

// An incident is one with the deadlines that it puts at risk.
type incident struct {
	cause.Incident
	endangers []*deadline.Prediction
	triage    triage.Status
	// index is its position among all incidents.
	index int
}

func (in incident) key() string {
	return fmt.Sprint(in.Cause.Name.Namespace, " ", in.Cause.Name.Name, " ", in.Cause.Kind, " ", in.Cause.Since.UnixNano())
}

// priority returns the highest priority of the endangered deadlines, or one below all.
func (in incident) priority() int {
	priority := catalog.LowestPriority + 1
	for _, p := range in.endangers {
		priority = min(priority, p.Priority)
	}
	return priority
}

// Incidents implements the GraphQL field Query.incidents.
func (q *query) Incidents(
	ctx context.Context, at *string, first *int, after, since *string, filter *IncidentFilter,
) (*IncidentConnection, error) {
	p, err := newPage("incidents", first, after, 50)
	if err != nil {
		return nil, err
	}
	a, err := newRunAnalysis(ctx, at)
	if err != nil {
		return nil, err
	}
	from := a.at
	if since != nil {
		if from, err = parseTime("since", *since); err != nil {
			return nil, err
		} else if from.After(a.at) {
			return nil, badInput("since: must not be later than %s", formatTime(a.at))
		}
		if err := a.noteRemovedRuns(ctx, from); err != nil {
			return nil, err
		}
	}
	var all extent
	var b basis
	found, err := a.findIncidents(ctx, from, &all, &b)
	if err != nil {
		return nil, fmt.Errorf("incidents: %w", err)
	}
	list, shown, err := a.pageOfIncidents(ctx, p, found, filter)
	if err != nil {
		return nil, err
	}
	if err := a.loadIncidents(ctx, shown); err != nil {
		return nil, fmt.Errorf("incidents: %w", err)
	}
	for _, in := range shown {
		converted := &Incident{Cause: a.finding(&in.Cause.Problem), ConsequenceCount: len(in.Consequences)}
		for _, c := range in.Consequences[:min(maxConsequences, len(in.Consequences))] {
			converted.Consequences = append(converted.Consequences, a.finding(&c.Problem))
		}
		for _, endangered := range in.endangers {
			converted.Deadlines = append(converted.Deadlines, a.deadline(endangered))
		}
		in.addTriage(converted, a.at)
		list.Nodes = append(list.Nodes, converted)
	}
	b.own = append(b.own, a.doubtOfStaleActions()...)
	list.coverage, err = a.coverageOf(ctx, all, b)
	return list, err
}

// loadIncidents loads the nodes of some incidents.
func (a *runAnalysis) loadIncidents(ctx context.Context, incidents []incident) error {
	var ids []graph.ID
	loaded := map[*deadline.Prediction]bool{}
	for _, in := range incidents {
		ids = append(ids, in.Cause.Node)
		for _, c := range in.Consequences[:min(maxConsequences, len(in.Consequences))] {
			ids = append(ids, c.Node)
		}
		for _, p := range in.endangers {
			if !loaded[p] {
				ids, loaded[p] = append(append(ids, p.Node), p.Chain...), true
			}
		}
	}
	var paths [][]string
	for _, element := range [][]string{{"nodes"}, {"edges", "node"}} {
		for _, path := range append(deadlineNodePaths(), []string{"cause", "node"}, []string{"consequences", "node"}) {
			paths = append(paths, slices.Concat(element, path))
		}
	}
	return a.load(ctx, ids, paths...)
}

// findIncidents returns the open incidents, the most urgent first, and then those that have ended after a time, the
// latest first. It records in b what they rest on.
func (a *runAnalysis) findIncidents(ctx context.Context, from time.Time, all *extent, b *basis) ([]incident, error) {
	lineage, err := a.lineage(ctx)
	if err != nil {
		return nil, err
	}
	readCtx, cancel := a.readContext(ctx)
	defer cancel()
	declared, err := a.declaredDeadlines(readCtx, a.view)
	if err != nil {
		return nil, err
	}
	open, ended, err := a.troubledNodes(readCtx, from, all, declared, b)
	if err != nil || all.pending {
		return nil, err
	}
	sources, err := a.causeSources(readCtx, lineage, declared)
	if err != nil {
		return nil, err
	}
	predicted, err := a.predict(ctx, nil, maxUpstream)
	if err != nil {
		return nil, err
	}
	if a.gaps = append(a.gaps, predicted.Gaps...); predicted.Cut {
		b.cut = cmp.Or(b.cut, problem.UpstreamUnchecked.New())
	}
	incidents, err := a.openIncidents(ctx, sources, open, predicted.Predictions, b)
	if err != nil {
		return nil, err
	}

	// The past is examined apart, since a problem that outlasts its cause is an open incident of its own.
	if len(ended) > 0 {
		watch := cause.Watch{Roots: graph.SortedSet(slices.Concat(open, ended)), Upstream: true, From: from, Through: a.at, Limit: maxUpstream}
		past, err := cause.Incidents(readCtx, sources, watch)
		if err != nil {
			return nil, err
		}
		if a.gaps = append(a.gaps, past.Gaps...); past.Cut {
			b.cut = cmp.Or(b.cut, problem.UpstreamUnchecked.New())
		}
		for _, in := range past.Incidents {
			if isOver(&in.Cause.Problem, a.at) {
				incidents = append(incidents, incident{Incident: in})
			}
		}
	}
	for _, miss := range unexplainedMisses(predicted.Predictions, incidents) {
		if miss.Cause.During(from, a.at) {
			incidents = append(incidents, miss)
		}
	}

	slices.SortStableFunc(incidents, compareIncidents)
	for i := range incidents {
		incidents[i].index = i
	}
	if len(incidents) == 0 {
		return nil, nil
	}
	return incidents, a.addActions(readCtx, incidents)
}

// compareIncidents puts open incidents first, the most urgent first, and then those that have ended last.
func compareIncidents(x, y incident) int {
	if xEnd, yEnd := x.Cause.Until, y.Cause.Until; !xEnd.IsZero() || !yEnd.IsZero() {
		return cmp.Or(graph.CompareBools(!xEnd.IsZero(), !yEnd.IsZero()), yEnd.Compare(xEnd))
	}
	if order := cmp.Or(x.priority()-y.priority(), y.Cause.Since.Compare(x.Cause.Since)); order != 0 {
		return order
	}
	return cmp.Compare(x.key(), y.key())
}

// openIncidents returns the incidents of some nodes that have a problem, with the deadlines that they endanger.
func (a *runAnalysis) openIncidents(
	ctx context.Context, sources cause.Sources, troubled []graph.ID, predictions []*deadline.Prediction, b *basis,
) ([]incident, error) {
	if len(troubled) == 0 {
		return nil, nil
	}
	readCtx, cancel := a.readContext(ctx)
	defer cancel()
	report, err := cause.Incidents(readCtx, sources, cause.Watch{Roots: troubled, Upstream: true, From: a.at, Through: a.at, Limit: maxUpstream})
	if err != nil {
		return nil, err
	}
	if a.gaps = append(a.gaps, report.Gaps...); report.Cut {
		b.cut = cmp.Or(b.cut, problem.UpstreamUnchecked.New())
	}

	needs := map[graph.ID][]*deadline.Prediction{}
	for _, p := range predictions {
		if p.State == deadline.AtRisk || p.State == deadline.Missed {
			for _, id := range p.Chain {
				needs[id] = append(needs[id], p)
			}
		}
	}
	incidents := make([]incident, len(report.Incidents))
	for i, in := range report.Incidents {
		incidents[i].Incident = in
		// Wrong data hold nothing up.
		if kind := in.Cause.Kind; kind != health.FailedTest && kind != health.RowDrop {
			incidents[i].endangers = slices.Compact(needs[in.Cause.Node])
		}
	}
	return incidents, nil
}

// troubledNodes returns the data stores and processes that have a problem, and those that have had one after a time.
func (a *runAnalysis) troubledNodes(
	ctx context.Context, from time.Time, all *extent, declared health.Declarations, b *basis,
) (open, ended []graph.ID, _ error) {
	// The history of a node is kept under its names, so the nodes themselves need not be read.
	var watched []*view.Node
	for _, kind := range []graph.Kind{graph.ProcessKind, graph.DataStoreKind} {
		room := maxWatched - len(watched)
		nodes, err := a.listWithPlaceholders(ctx, all, inventory.Query{Kind: kind, Flat: true, Limit: room + 1})
		if err != nil || all.pending {
			*b = basis{}
			return nil, nil, err
		}
		if len(nodes) > room {
			nodes, b.cut = nodes[:room], problem.WatchedNodesCut.New(maxWatched)
		}
		for _, n := range nodes {
			watched = append(watched, &view.Node{ID: n.ID, Name: n.Name, Aliases: n.Aliases})
		}
		if kind == graph.ProcessKind && len(nodes) > 0 {
			b.runsOf = slices.DeleteFunc(listedIDs(nodes), a.view.restricted.IsPlaceholder)
		}
	}
	if err := a.addGlobalNames(ctx, watched); err != nil {
		return nil, nil, err
	}
	problems, gaps, err := a.untracked().Runs.OpenProblems(ctx, a.view, watched, declared, from, a.at)
	if err != nil {
		return nil, nil, err
	}
	a.gaps = append(a.gaps, gaps...)

	// The earliest problems come first, and are the likeliest causes. Of those that are over, the latest are kept.
	var over []health.Problem
	problems = slices.DeleteFunc(problems, func(p health.Problem) bool {
		if isOver(&p, a.at) {
			over = append(over, p)
		}
		return isOver(&p, a.at)
	})
	slices.Reverse(over)
	nodesOf := func(problems []health.Problem) ([]graph.ID, error) {
		if len(problems) > maxTroubled {
			problems, b.cut = problems[:maxTroubled], problem.IncidentsCut.New(maxTroubled, len(problems))
		}
		troubled := make([]graph.ID, len(problems))
		for i, p := range problems {
			if troubled[i], err = a.view.Resolve(ctx, p.Node); err != nil { // the inventory may be older than an alias
				return nil, err
			}
		}
		return graph.SortedSet(troubled), nil
	}
	if ended, err = nodesOf(over); err == nil {
		open, err = nodesOf(problems)
	}
	return open, ended, err
}

// addGlobalNames gives the members of global tables the names of these, under which a part of their history is kept.
func (a *runAnalysis) addGlobalNames(ctx context.Context, nodes []*view.Node) error {
	state := a.catalogState(ctx)
	if state == nil {
		return nil
	}
	members := map[graph.ID]*view.Node{}
	for _, n := range nodes {
		if _, isMember := state.TableOf(n.Name); isMember {
			members[n.ID] = n
		}
	}
	if len(members) == 0 {
		return nil
	}
	gaps, err := a.view.Nodes(ctx, graph.SortedSet(slices.Collect(maps.Keys(members))), 0, func(n view.Node) error {
		if member := members[n.ID]; member != nil {
			member.Global = n.Global
		}
		return nil
	})
	a.gaps = append(a.gaps, gaps...)
	return err
}
