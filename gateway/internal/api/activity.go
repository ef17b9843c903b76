package api

import (
	"context"
	"fmt"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/jobs/jobstate"
)

// activityOf converts an activity to its GraphQL type.
func activityOf(a graph.Activity) Activity { return Activity(a.String()) }

func (w *jsonWriter) activity(a Activity) { w.string(string(a)) }

// Activity implements the GraphQL field Process.activity.
func (p process) Activity() Activity {
	if p.Node.Deleted != 0 {
		return ActivityEnded
	}
	return activityOf(p.list.jobs.Job(p.Node.ID).Activity)
}

// A variant implements the GraphQL type Variant.
type variant struct {
	Reads, Writes       []*dataStore
	FirstSeen, LastSeen Time
	IntervalSeconds     *float64
	Activity            Activity
}

// Variants implements the GraphQL field Process.variants.
func (p process) Variants(ctx context.Context) ([]*variant, error) {
	all, list := p.list.jobs.Job(p.Node.ID).Variants, []*variant{}
	if len(all) == 0 {
		return list, nil
	}
	var ids []graph.ID
	for _, v := range all {
		ids = append(append(ids, v.Reads...), v.Writes...)
	}
	sel := p.list.selection.at("variants")
	nodes, err := p.list.session.loadNodes(ctx, p.list.view, sel.at("reads").union(sel.at("writes")),
		graph.SortedSet(ids), nil)
	if err != nil {
		return nil, fmt.Errorf("variants of %s: %w", p.Node.Name, err)
	}
	stores := func(ids []graph.ID) []*dataStore {
		stores := make([]*dataStore, len(ids))
		for i, id := range ids {
			stores[i] = &dataStore{nodes.get(id, nil)}
		}
		return stores
	}
	for _, v := range all {
		list = append(list, &variant{
			Reads: stores(v.Reads), Writes: stores(v.Writes), FirstSeen: Time(v.First), LastSeen: Time(v.LastRun),
			IntervalSeconds: optional(time.Duration(v.Interval).Seconds()), Activity: activityOf(v.Activity),
		})
	}
	return list, nil
}

// loadJobs loads the jobs that make the edges, if their activity is selected.
func (e *edgeList) loadJobs(ctx context.Context) ([]view.Gap, error) {
	if !e.selection.has("activity", "lastRunAt") {
		return nil, nil
	}
	var ids []graph.ID
	for i := range e.edges {
		ids = append(ids, e.edges[i].From, e.edges[i].To)
		for _, s := range e.edges[i].Sources {
			ids = append(ids, s.Contribution.Subject)
		}
	}
	e.jobs = jobstate.NewIndex(e.view)
	err := e.jobs.LoadIrregular(ctx, ids)
	if err == nil && e.selection.has("lastRunAt") {
		e.session.dependOnInactiveJobs(ctx, e.view, e.jobs, ids)
	}
	return e.jobs.Gaps, err
}

// state returns that of the edge. One between processes needs both of them, and any other only one of its sources.
func (e *lineageEdge) state() jobstate.State {
	from, to := e.Edge.From, e.Edge.To
	if from.Kind() == graph.ProcessKind || to.Kind() == graph.ProcessKind || len(e.Edge.Sources) == 0 {
		if state := e.jobs.Job(from).Flow(from, to); !state.IsActive() {
			return state
		}
		return e.jobs.Job(to).Flow(from, to)
	}
	state := jobstate.None
	for _, s := range e.Edge.Sources {
		state = state.Or(e.jobs.Job(s.Contribution.Subject).Flow(from, to))
	}
	return state
}

// Activity implements the GraphQL field LineageEdge.activity.
func (e *lineageEdge) Activity() Activity { return activityOf(e.state().Activity) }

// LastRunAt implements the GraphQL field LineageEdge.lastRunAt. That of an active flow changes with each run, which
// would keep answers out of the cache.
func (e *lineageEdge) LastRunAt() Time {
	if state := e.state(); !state.IsActive() {
		return Time(state.LastRun)
	}
	return 0
}

// Activity implements the GraphQL field Affected.activity.
func (n *affectedNode) Activity() Activity { return activityOf(n.Entry.Activity) }

// LastRunAt implements the GraphQL field Affected.lastRunAt.
func (n *affectedNode) LastRunAt() Time { return Time(n.Entry.LastRun) }

// Environment implements the GraphQL fields DataStore.environment and Process.environment.
func (n listedNode) Environment() *string { return optional(n.Node.Environment) }

// Successor implements the GraphQL field Process.successor.
func (p process) Successor(ctx context.Context) (*process, error) {
	successors, err := nodesIn[process](ctx, p.listedNode, p.successor)
	if err != nil || len(successors) == 0 {
		return nil, err
	}
	return successors[0], nil
}

func (p process) successor(ctx context.Context) (*relatedNodes, error) {
	l := p.list
	r, err := l.loadRelated(ctx, "successor", func(readCtx context.Context, idsOf relatedIDs) ([]view.Gap, error) {
		var gaps []view.Gap
		for _, id := range l.ids {
			job := l.get(id, nil).Node
			if id.Kind() != graph.ProcessKind || job.Deleted == 0 {
				continue
			}
			then, err := l.session.view(ctx, jobstate.LastMoment(job))
			if err != nil {
				return nil, err
			}
			next, more, err := jobstate.Successor(readCtx, then, l.view, id)
			gaps = append(gaps, more...)
			if err != nil {
				return nil, err
			}
			if !next.IsZero() {
				idsOf[id] = []graph.ID{next}
			}
		}
		return gaps, nil
	})
	if err != nil {
		return nil, fmt.Errorf("successor of %s: %w", p.Node.Name, err)
	}
	return r, nil
}

// dropOutlivedColumns takes the columns that only history refers to out of the data stores among some nodes.
func (l *nodeList) dropOutlivedColumns(ctx context.Context, nodes []view.Node) ([]view.Gap, error) {
	outlived, gaps, err := view.OutlivedColumns(ctx, l.view, nodes)
	if len(outlived) == 0 {
		return gaps, err
	}
	l.session.preventCaching(missUntracked) // a run brings them back without a new revision
	for i := range nodes {
		n := &nodes[i]
		isOutlived := func(f graph.Field) bool { return f.Type == "" && outlived[n.ID.Column(f.Path)] }
		if slices.ContainsFunc(n.Facts.Columns, isOutlived) {
			n.Facts.Columns = slices.DeleteFunc(slices.Clone(n.Facts.Columns), isOutlived)
		}
	}
	return gaps, nil
}
