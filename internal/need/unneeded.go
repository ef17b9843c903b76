package need

import (
	"context"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/sql"
)

// KeepUnneeded removes from some top-level columns, by data store, those that anything needs or may need. If
// keepFilled is set, it does not count that a job fills a column.
func (f *Finder) KeepUnneeded(ctx context.Context, columns map[graph.ID][]string, keepFilled bool) error {
	stores := slices.SortedFunc(maps.Keys(columns), graph.ID.Compare)
	drop := func(store graph.ID, isNeeded func(column string) bool) {
		columns[store] = slices.DeleteFunc(columns[store], isNeeded)
	}
	err := f.EachStore(ctx, stores, func(n *view.Node) {
		drop(n.ID, func(column string) bool { return len(Held(n, column)) > 0 })
	})
	if err != nil {
		return err
	}
	uses, err := f.Users(ctx, stores)
	if err != nil {
		return err
	}
	if err := f.Load(ctx, unitsOf(uses)); err != nil {
		return err
	}

	// Of the jobs and endpoints, those with SQL come first, and the flows of the others tell the rest.
	var withoutSQL []Use
	for _, u := range uses {
		if len(columns[u.Store]) == 0 {
			continue
		}
		sources, isAll, err := f.Sources(ctx, u.Unit, u.Store)
		if err != nil {
			return err
		}
		isConcealed := func(column string) bool { return mayBeConcealed(sources, u.Store, column) }
		if !isAll || slices.ContainsFunc(columns[u.Store], isConcealed) {
			withoutSQL = append(withoutSQL, u)
		}
		counted := AnyUse
		if keepFilled && !u.IsOperation() {
			counted &^= sql.UseWrite | sql.UseCount
		}
		for _, s := range sources {
			if u.counts(s) {
				drop(u.Store, func(column string) bool { return len(s.Needs(ctx, u.Store, column, counted)) > 0 })
			}
		}
	}
	needs, err := f.fromFlows(ctx, withoutSQL, "")
	for _, n := range needs {
		drop(n.Store, n.has)
	}
	return err
}

// has reports whether a need includes a column, or may.
func (n *Need) has(column string) bool {
	return slices.ContainsFunc(n.Columns, func(c Column) bool {
		return c.Name == "*" || strings.EqualFold(c.Name, column)
	})
}
