package cause

import (
	"context"
	"math"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// A columnSet has a column and those that it depends on. It has a data store if any of its columns may count. The nil set has
// everything.
type columnSet map[graph.ID]bool

// loadColumns returns what a column depends on, or nil if that is more than limit or partly in a gap.
func loadColumns(ctx context.Context, v view.View, column graph.ID, limit int) (columnSet, error) {
	lineage, err := walk.Lineage(ctx, v, walk.LineageQuery{
		Root: column, Direction: graph.Upstream, Granularity: graph.Columns, Depth: math.MaxInt32, Limit: limit,
	})
	if err != nil || !lineage.Complete() {
		return nil, err
	}
	// Filters and joins lead to a data store as a whole, which does not make its other columns count.
	set := columnSet{lineage.Root: true}
	for _, e := range lineage.Edges {
		set[e.From] = true
	}
	return set, nil
}

// stores returns a function that reports whether the set has a data store or one of its columns. It is nil for the nil set.
func (s columnSet) stores() func(graph.ID) bool {
	if s == nil {
		return nil
	}
	stores := map[graph.ID]bool{}
	for id := range s {
		stores[id.Base()] = true
	}
	return func(id graph.ID) bool { return stores[id] }
}

// columns returns the columns that a finding is about, or nil if it concerns whole rows.
func (f *Finding) columns() []string {
	switch {
	case f.change != nil && !f.change.Rows:
		return f.change.Columns
	case f.Column != "":
		return []string{f.Column}
	}
	return nil
}

// concerns reports whether a set may have one of the columns that a finding is about. Those of a process are in what it writes.
func (e *explainer) concerns(s columnSet, f *Finding) bool {
	columns, stores := f.columns(), []int{f.node}
	if s == nil || columns == nil {
		return true
	}
	if f.Node.Kind() == graph.ProcessKind {
		stores = e.Outputs[f.node]
	}
	return slices.ContainsFunc(stores, func(i int) bool {
		store := e.IDs[i]
		return s[store] || slices.ContainsFunc(columns, func(c string) bool { return s[store.Column(c)] })
	})
}

// The lineage of at most maxTested columns is read, each with up to maxTestedSources others.
const maxTested, maxTestedSources = 200, 2000

// loadTested loads what the columns of failed tests depend on, if another finding about a column could explain them.
func (e *explainer) loadTested(ctx context.Context, v view.View) (err error) {
	var tested []*Finding
	others := 0
	for _, findings := range e.findings {
		for _, f := range findings {
			if f.columns() != nil {
				others++
			}
			if f.Column != "" && f.Node.Kind() == graph.DataStoreKind {
				tested = append(tested, f)
			}
		}
	}
	slices.SortFunc(tested, compareFindings)
	for i := 0; i < min(len(tested), maxTested) && others > 1 && err == nil; i++ {
		f := tested[len(tested)-1-i]
		f.sources, err = loadColumns(ctx, v, f.Node.Column(f.Column), maxTestedSources)
	}
	return err
}
