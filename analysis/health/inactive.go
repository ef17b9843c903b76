package health

import (
	"context"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/jobs/jobstate"
)

// OpenProblems is Problems without the lasting problems of what no longer runs. Those of a job end when it becomes
// dormant or a one-off, and those of a data store when all its writers have. A deadline that somebody has set on the
// node, or on what it writes, keeps them open.
func (s Source) OpenProblems(
	ctx context.Context, v view.View, nodes []*view.Node, declared Declarations, from, through time.Time,
) ([]Problem, []view.Gap, error) {
	problems, gaps, err := s.Problems(ctx, nodes, declared, from, through)
	if err != nil || len(problems) == 0 {
		return nil, gaps, err
	}

	// Read the jobs that have problems, and the writers of the data stores that have problems or deadlines.
	var jobs, stores []graph.ID
	for _, p := range problems {
		jobs, stores = append(jobs, p.Node), append(stores, p.Node)
	}
	for id := range declared {
		stores = append(stores, id)
	}
	stores = slices.DeleteFunc(stores, func(id graph.ID) bool { return id.Kind() != graph.DataStoreKind })
	writers, more, err := view.Uses(ctx, v, graph.SortedSet(stores), graph.Upstream)
	if err != nil {
		return nil, nil, err
	}
	for _, list := range writers {
		jobs = append(jobs, list...)
	}
	index := jobstate.NewIndex(v)
	if err := index.Load(ctx, jobs); err != nil {
		return nil, nil, err
	}
	stateOf := func(node graph.ID) jobstate.State {
		if len(writers[node]) == 0 {
			return index.Job(node).State
		}
		state := jobstate.None
		for _, job := range writers[node] {
			state = state.Or(index.Job(job).Flow(job, node))
		}
		return state
	}

	// A deadline waits for the inactive writers of its table only if there are no others.
	awaited := map[graph.ID]bool{}
	for id := range declared {
		awaited[id] = true
		for _, job := range writers[id] {
			awaited[job] = awaited[job] || !stateOf(id).IsActive()
		}
	}

	// A test of a table is a matter of whoever runs it, and not of the table's writers.
	for i := range problems {
		p, state := &problems[i], stateOf(problems[i].Node)
		isTested := p.Kind == FailedTest && p.Node.Kind() == graph.DataStoreKind
		end := Later(timeOf(state.Since), p.Since)
		if !state.IsActive() && !awaited[p.Node] && !isTested && p.Until.IsZero() && !end.After(through) {
			p.Until = end
		}
	}
	problems = slices.DeleteFunc(problems, func(p Problem) bool { return !p.During(from, through) })
	return problems, slices.Concat(gaps, more, index.Gaps), nil
}
