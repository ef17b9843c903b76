package retract

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
)

// Facets and partitions, together called observations, are stored apart from the runs that reported them. A retraction
// therefore removes them in a step of its own, and only if no later report has replaced them.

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
func (rt *Retractor) observations(ctx context.Context, names []graph.ID, want func(plan.Observed) bool) (
	found []plan.Observed, err error) {
	if store, ok := rt.Store.(ObservationReader); ok {
		err = store.Observations(ctx, graph.SortedSet(names), func(o plan.Observed) error {
			if want(o) {
				found = append(found, o)
			}
			return nil
		})
	}
	return found, err
}

// PlanUnobserve returns the rows that an entry of tasks graph.Unobserve removes.
func (rt *Retractor) PlanUnobserve(ctx context.Context, tasks []graph.Delta) (x plan.Expired, err error) {
	var names []graph.ID
	gone := map[sighting]bool{}
	for i := range tasks {
		eachObserved(&tasks[i], func(_ graph.Name, o plan.Observed) {
			names, gone[sightingOf(o)] = append(names, o.Node), true
		})
	}
	x.Observed, err = rt.observations(ctx, names, func(o plan.Observed) bool { return gone[sightingOf(o)] })
	return x, err
}

// An ObservationReader is a store that lists its facets and partitions with their times.
type ObservationReader interface {
	Observations(ctx context.Context, names []graph.ID, emit func(plan.Observed) error) error
}
