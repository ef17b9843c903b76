package region

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/region/internal/reconcile"
)

// planUndo plans the tasks of a retraction.
func (n *Node) planUndo(ctx context.Context, s *plan.State, d *graph.Delta, planned func(plan.Planned)) (err error) {
	switch d.Task {
	case graph.Observe:
		planned(plan.Planned{Refresh: plan.Refresh{Key: d.Key(), Time: d.Time, Observed: d.Observed}})
	case graph.Retract:
		if err = n.planRetract(ctx, s, d, planned); reconcile.IsDamaged(err) {
			return deltaError{err}
		}
	}
	return err
}

// planRetract plans a task graph.Retract, and derives the lineage of the SQL again from its time on.
func (n *Node) planRetract(ctx context.Context, s *plan.State, d *graph.Delta, planned func(plan.Planned)) error {
	again := &graph.Delta{Task: graph.Rederive, Subject: d.Subject, Origin: d.Origin, Time: d.Time}
	retract := func(k graph.Key, r *graph.Retraction) error {
		p, err := plan.Retract(ctx, n.store, s, k, r)
		if err != nil || p.Change == nil {
			return err
		}
		planned(p)
		return n.trackSchemas(ctx, s, again, p.Change)
	}
	if err := retract(d.Key(), d.Retraction); err != nil {
		return err
	}
	source := s.Contribution(d.Key())
	isGone := source == nil || len(source.Record.Runs) == 0

	// Revising what was derived would leave its drops, its writes and its names behind, so it is removed first.
	key := graph.Key{Subject: d.Subject.ID(), Origin: graph.DerivedOrigin(d.Origin)}
	if err := plan.LoadContribution(ctx, n.store, s, key); err != nil {
		return err
	}
	if derived := s.Contribution(key); derived != nil {
		var stale graph.Retraction
		for _, run := range derived.Record.Runs {
			if isGone || !run.Retires() && max(run.Start, run.Since) >= d.Time {
				stale.Runs = append(stale.Runs, run.Key())
			}
		}
		if err := retract(key, &stale); err != nil {
			return err
		}
	}
	if isGone {
		n.waiting.set(reportKey{d.Subject, d.Origin}, nil)
		return nil
	}
	return n.rederive(ctx, s, again, planned)
}

// An observedKey identifies a facet or a partition.
type observedKey struct {
	node    graph.ID
	name    string
	isFacet bool
}

// A sighting is a facet or a partition as it was reported at a time.
type sighting struct {
	observedKey
	time int64
}

func sightingOf(o plan.Observed) sighting {
	return sighting{observedKey{o.Node, o.Name, o.Facet != nil}, o.Time}
}

// eachObserved calls f with the facets and partitions of a delta.
func eachObserved(d *graph.Delta, f func(graph.Name, plan.Observed)) {
	for _, seen := range d.Observed {
		id := seen.Name.ID()
		_ = graph.EachFacet(seen.Facets, func(name string, facet []byte) { // malformed ones were never stored
			f(seen.Name, plan.Observed{Node: id, Name: name, Time: d.Time, Facet: facet})
		})
		for _, partition := range seen.Partitions {
			f(seen.Name, plan.Observed{Node: id, Name: partition, Time: d.Time})
		}
	}
}

// observations returns the stored facets and partitions of some names that want selects.
func (n *Node) observations(ctx context.Context, names []graph.ID, want func(plan.Observed) bool) (
	found []plan.Observed, err error) {
	if store, ok := n.store.(observationReader); ok {
		err = store.Observations(ctx, graph.SortedSet(names), func(o plan.Observed) error {
			if want(o) {
				found = append(found, o)
			}
			return nil
		})
	}
	return found, err
}

// planUnobserve returns the rows that an entry of tasks graph.Unobserve removes.
func (n *Node) planUnobserve(ctx context.Context, tasks []graph.Delta) (x plan.Expired, err error) {
	var names []graph.ID
	gone := map[sighting]bool{}
	for i := range tasks {
		eachObserved(&tasks[i], func(_ graph.Name, o plan.Observed) {
			names, gone[sightingOf(o)] = append(names, o.Node), true
		})
	}
	x.Observed, err = n.observations(ctx, names, func(o plan.Observed) bool { return gone[sightingOf(o)] })
	return x, err
}
