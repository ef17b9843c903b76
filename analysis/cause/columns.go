package cause

import (
	"context"
	"errors"
	"math"
	"slices"

	"headwater/analysis/change"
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

// maxSchemaChanges is how many changes markUnused examines. Each needs a view of its own.
const maxSchemaChanges = 50

// markUnused marks the changes of schemas that do not concern a root which is a data store. A column that is gone has no lineage any
// more, so it is followed as it was before the change.
func (r *ranker) markUnused(ctx context.Context, reader view.Reader) error {
	if r.columns != nil || r.IDs[0].Kind() != graph.DataStoreKind {
		return nil
	}
	var changes []*Finding
	for node, findings := range r.findings {
		for _, f := range findings {
			if node != 0 && f.change != nil && f.change.Kind == change.Schema {
				changes = append(changes, f)
			}
		}
	}
	slices.SortFunc(changes, compareFindings)
	for _, f := range changes[max(0, len(changes)-maxSchemaChanges):] {
		before, err := reader.View(ctx, view.At{AsOf: f.Since.Add(-1)})
		if err != nil {
			return err
		}
		used, err := mayLeadTo(ctx, before, f.Node, f.columns(), r.IDs[0])
		if err = errors.Join(err, before.Close()); err != nil {
			return err
		}
		f.unused = !used
	}
	return nil
}

// mayLeadTo reports whether one of some columns of a data store leads to another, or whether that cannot be ruled out.
func mayLeadTo(ctx context.Context, v view.View, store graph.ID, columns []string, to graph.ID) (bool, error) {
	for _, column := range columns {
		lineage, err := walk.Lineage(ctx, v, walk.LineageQuery{
			Root: store.Column(column), Granularity: graph.Columns, Depth: math.MaxInt32, Limit: maxTestedSources, NodesOnly: true,
		})
		if err != nil || !lineage.Complete() || slices.ContainsFunc(lineage.Nodes, func(n walk.AnswerNode) bool { return n.ID.Base() == to }) {
			return true, err
		}
	}
	return false, nil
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
