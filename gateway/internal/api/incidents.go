package api

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"headwater/analysis/cause"
	"headwater/analysis/deadline"
	"headwater/analysis/health"
	"headwater/gateway/catalog"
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
func (q *query) Incidents(ctx context.Context, at *string, first *int, after *string) (*IncidentConnection, error) {
	p, err := newPage("incidents", first, after, 50)
	if err != nil {
		return nil, err
	}
	a, err := newRunAnalysis(ctx, at)
	if err != nil {
		return nil, err
	}
	var all extent
	var b basis
	found, err := a.findIncidents(ctx, &all, &b)
	if err != nil {
		return nil, fmt.Errorf("incidents: %w", err)
	}

	list, shown := newConnection[*Incident](p, found, incident.key)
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
		list.Nodes = append(list.Nodes, converted)
	}
	list.TotalCount = new(len(found))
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

// findIncidents returns all incidents, the most urgent first. It records in b what they rest on.
func (a *runAnalysis) findIncidents(ctx context.Context, all *extent, b *basis) ([]incident, error) {
	readCtx, cancel := a.readContext(ctx)
	defer cancel()
	declared, err := a.declaredDeadlines(readCtx, a.view)
	if err != nil {
		return nil, err
	}
	troubled, err := a.troubledNodes(readCtx, all, declared, b)
	if err != nil || len(troubled) == 0 {
		return nil, err
	}
	sources, err := a.causeSources(readCtx, declared)
	if err != nil {
		return nil, err
	}
	report, err := cause.Incidents(readCtx, sources, cause.Watch{Roots: troubled, Upstream: true, From: a.at, Through: a.at, Limit: maxUpstream})
	if err != nil {
		return nil, err
	}
	predicted, err := a.predict(ctx, nil, maxUpstream)
	if err != nil {
		return nil, err
	}
	a.gaps = slices.Concat(a.gaps, report.Gaps, predicted.Gaps)
	if report.Cut || predicted.Cut {
		b.cut = cmp.Or(b.cut, problem.UpstreamUnchecked.New())
	}

	needs := map[graph.ID][]*deadline.Prediction{}
	for _, p := range predicted.Predictions {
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
	slices.SortFunc(incidents, func(x, y incident) int {
		if order := cmp.Or(x.priority()-y.priority(), y.Cause.Since.Compare(x.Cause.Since)); order != 0 {
			return order
		}
		return cmp.Compare(x.key(), y.key())
	})
	return incidents, nil
}

// troubledNodes returns the data stores and processes that have a problem.
func (a *runAnalysis) troubledNodes(ctx context.Context, all *extent, declared health.Declarations, b *basis) ([]graph.ID, error) {
	// The history of a node is kept under its names, so the nodes themselves need not be read.
	var watched []*view.Node
	for _, kind := range []graph.Kind{graph.ProcessKind, graph.DataStoreKind} {
		room := maxWatched - len(watched)
		listed, err := a.listNodes(ctx, all, inventory.Query{Kind: kind, Flat: true, Limit: room + 1})
		if err != nil || all.pending {
			*b = basis{}
			return nil, err
		}
		nodes := listed.Nodes
		if len(nodes) > room {
			nodes, b.cut = nodes[:room], problem.WatchedNodesCut.New(maxWatched)
		}
		for _, n := range nodes {
			watched = append(watched, &view.Node{ID: n.ID, Name: n.Name, Aliases: n.Aliases})
		}
		if kind == graph.ProcessKind && len(nodes) > 0 {
			b.runsOf = listedIDs(nodes)
		}
	}
	if err := a.addGlobalNames(ctx, watched); err != nil {
		return nil, err
	}
	problems, gaps, err := a.untracked().Runs.OpenProblems(ctx, a.view, watched, declared, a.at, a.at)
	if err != nil {
		return nil, err
	}
	a.gaps = append(a.gaps, gaps...)

	// The earliest problems come first, and are the likeliest causes.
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
