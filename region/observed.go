package region

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/region/internal/retract"
)

// observations are stored facets and partitions, by node. Each list is sorted by compareObserved.
type observations map[graph.ID][]plan.Observed

// compareObserved orders the partitions of a node before its facets, and both by name.
func compareObserved(a, b plan.Observed) int {
	return cmp.Or(graph.CompareBools(a.Facet != nil, b.Facet != nil), cmp.Compare(a.Name, b.Name))
}

// find returns the stored facet or partition that has the node and the name of o.
func (all observations) find(o plan.Observed) (plan.Observed, bool) {
	list := all[o.Node]
	if i, ok := slices.BinarySearchFunc(list, o, compareObserved); ok {
		return list[i], true
	}
	return plan.Observed{}, false
}

// loadObserved returns the stored facets and partitions of some names, or none if the store can't list them.
// It modifies names.
func (n *Node) loadObserved(ctx context.Context, names []graph.ID) (observations, error) {
	store, ok := n.store.(retract.ObservationReader)
	if !ok {
		return nil, nil
	}
	all := observations{}
	err := store.Observations(ctx, graph.SortedSet(names), func(o plan.Observed) error {
		all[o.Node] = append(all[o.Node], o)
		return nil
	})
	for _, list := range all {
		slices.SortFunc(list, compareObserved)
	}
	return all, err
}

// removeNewlyObserved removes from a set the deltas with a facet or a partition that the store lacks.
func (n *Node) removeNewlyObserved(ctx context.Context, deltas map[*graph.Delta]bool) error {
	var names []graph.ID
	for d := range deltas {
		for i := range d.Observed {
			names = append(names, d.Observed[i].Name.ID())
		}
	}
	stored, err := n.loadObserved(ctx, names)
	if err != nil {
		return err
	}

	for d := range deltas {
		for _, seen := range d.Observed {
			id := seen.Name.ID()
			isNew := slices.ContainsFunc(seen.Partitions, func(partition string) bool {
				have, ok := stored.find(plan.Observed{Node: id, Name: partition})
				return !ok || d.Time < have.Time
			})
			malformed := graph.EachFacet(seen.Facets, func(name string, facet []byte) {
				have, _ := stored.find(plan.Observed{Node: id, Name: name, Facet: facet})
				isNew = isNew || have.Time <= d.Time && !bytes.Equal(have.Facet, facet)
			})
			if isNew || malformed != nil {
				delete(deltas, d)
			}
		}
	}
	return nil
}
