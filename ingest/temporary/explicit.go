package temporary

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

// makeExplicit adds to a content what the region would derive from its SQL, and the inputs that its outputs leave to be understood.
func (x *splicing) makeExplicit(d *graph.Delta) {
	c := &d.Content
	x.Deriver.Covers(d.Subject, c)
	derived := x.derive(d)
	writes := slices.Clone(c.Writes)
	for i := range writes {
		l := *c.InputsOf(&writes[i])
		l.BySQL, writes[i].Lineage = false, &l
	}
	for _, w := range derived.Writes {
		i := slices.IndexFunc(writes, func(own graph.Dataset) bool { return own.Name.ID() == w.Name.ID() })
		if _, outside := c.Writable.Outside(&w); outside && len(c.Writable) > 0 {
			continue
		}
		if i < 0 {
			writes = append(writes, w)
			continue
		}
		own := &writes[i]
		own.Lineage = joined(own.Lineage, w.Lineage)
		if own.Lifecycle == "" {
			own.Lifecycle, own.RenamedFrom = w.Lifecycle, w.RenamedFrom
		}
		if len(own.Facts.Columns) == 0 {
			own.Facts.Columns = w.Facts.Columns
		}
	}
	c.Writes, c.Reads = writes, withDatasets(c.Reads, derived.Reads)
	c.Facts.Tags = slices.Concat(c.Facts.Tags, derived.Facts.Tags)
}

// derive returns what follows from the SQL of a delta. While the graph can't be read, that is less.
func (x *splicing) derive(d *graph.Delta) *graph.Content {
	if d.Content.SQL == "" {
		return &graph.Content{}
	}
	ctx := context.Background()
	v, err := x.Graph.View(ctx, view.At{})
	if err == nil {
		defer func() { _ = v.Close() }() // it was only read
	}
	tables := x.Rules.tablesOf(&d.Content)
	columns := func(n graph.Name) (paths []string, known bool) {
		if tables[n.ID()].treatment != keep || x.Rules.Match(n) {
			t := x.table(n)
			paths = t.columns(d.Time)
		} else if err == nil {
			paths, _, _ = view.ColumnPaths(ctx, v, n)
		}
		if len(paths) == 0 && x.Announced != nil {
			paths = x.Announced(x.state, n)
		}
		return paths, len(paths) > 0
	}
	find := func(table []string) (name graph.Name, ok bool) {
		if err == nil {
			name, ok, _ = x.FindTable(ctx, v, d.Subject, d.Content.Dialect, table)
		}
		return name, ok
	}
	if derived, _ := x.Deriver.Content(d.Subject, &d.Content, columns, find); derived != nil {
		return derived
	}
	return &graph.Content{}
}

// withDatasets returns a list with the datasets of another that it lacks.
func withDatasets(list, more []graph.Dataset) []graph.Dataset {
	has := map[graph.ID]bool{}
	var all []graph.Dataset
	for _, d := range slices.Concat(list, more) {
		if id := d.Name.ID(); !has[id] {
			all, has[id] = append(all, d), true
		}
	}
	return all
}
