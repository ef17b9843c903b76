package affected

import (
	"cmp"
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/need"
	"headwater/internal/phrase"
)

// A Test is a test of data, such as one of dbt, that can no longer run.
type Test struct {
	Name string
	// Store is the data store that is gone, or that has lost a column which the test needs.
	Store graph.ID
	// Doubt is why it may still run, or empty.
	Reason, Doubt phrase.Phrase
}

// BrokenTests returns the tests that need a dropped or renamed data store or column, also where stars have passed the
// column on. Those of what breaks are left out: they run again once that is repaired. v is the view of the analysis.
func (r *Result) BrokenTests(ctx context.Context, v view.View) (tests []Test, _ []view.Gap, _ error) {
	var stores []graph.ID
	for id := range r.gone {
		stores = append(stores, id)
	}
	if len(stores) == 0 {
		return nil, nil, nil
	}
	gaps, err := v.Nodes(ctx, graph.SortedSet(stores), view.WantObserved, func(n view.Node) error {
		tests = append(tests, brokenTestsOf(&n, r.gone[n.ID])...)
		return nil
	})
	slices.SortFunc(tests, func(a, b Test) int {
		return cmp.Or(cmp.Compare(a.Doubt, b.Doubt), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Reason, b.Reason))
	})
	return slices.Compact(tests), gaps, err
}

// brokenTestsOf returns the tests that need some columns of a data store. An empty column is the data store itself.
func brokenTestsOf(store *view.Node, gone []alteration) (tests []Test) {
	for _, a := range gone {
		table, column := phrase.Name(store.Name.Name), phrase.Column(store.Name.Name, a.column)
		for _, n := range need.Held(store, a.column) {
			if n.Kind == need.Test {
				tests = append(tests, Test{n.Name, store.ID, heldReason(n, table, column, a), n.Doubt})
			}
		}
	}
	return tests
}
