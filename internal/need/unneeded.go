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
// keepFilled is set, it does not count that a job or a logged statement fills a column.
func (f *Finder) KeepUnneeded(ctx context.Context, columns map[graph.ID][]string, keepFilled bool) error {
	stores := slices.SortedFunc(maps.Keys(columns), graph.ID.Compare)
	drop := func(store graph.ID, isNeeded func(column string) bool) {
		columns[store] = slices.DeleteFunc(columns[store], isNeeded)
	}
	isUse := func(n Need) bool { return !n.OnlyDrop }
	err := f.EachStore(ctx, stores, func(n *view.Node) {
		drop(n.ID, func(column string) bool { return slices.ContainsFunc(Held(n, column), isUse) })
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
	fillers, isDefined := map[graph.ID][]graph.ID{}, map[graph.ID]bool{}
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
		if !isAll && !keepFilled && u.mayFill() {
			fillers[u.Store] = append(fillers[u.Store], u.Task)
		}
		counted := countedUses(keepFilled && !u.IsOperation())
		for _, s := range sources {
			isDefined[u.Store] = isDefined[u.Store] || s.Code != nil && s.Code.Rebuilds(u.Store)
			if u.counts(s) {
				drop(u.Store, func(column string) bool { return len(s.Needs(ctx, u.Store, column, counted)) > 0 })
			}
		}
	}
	needs, err := f.fromFlows(ctx, withoutSQL, "")
	if err != nil {
		return err
	}
	for _, n := range needs {
		drop(n.Store, n.has)
	}

	// A job without SQL that writes a table which a query defines is the scheduler's view of that query.
	for _, store := range stores {
		if isDefined[store] {
			continue
		}
		written, err := f.reportedWrites(ctx, fillers[store], store)
		if err != nil {
			return err
		}
		for _, reports := range written {
			drop(store, func(column string) bool { return needOfWrites(reports, column).Use != 0 })
		}
	}
	return f.dropLogged(ctx, columns, countedUses(keepFilled))
}

// countedUses returns all uses, or those that don't fill a column.
func countedUses(keepFilled bool) sql.Use {
	if keepFilled {
		return AnyUse &^ (sql.UseWrite | sql.UseCount)
	}
	return AnyUse
}

// dropLogged removes from some columns, by data store, those that a logged statement still uses in some ways.
func (f *Finder) dropLogged(ctx context.Context, columns map[graph.ID][]string, counted sql.Use) error {
	stores := slices.SortedFunc(maps.Keys(columns), graph.ID.Compare)
	stores = slices.DeleteFunc(stores, func(store graph.ID) bool { return len(columns[store]) == 0 })
	if err := f.LoadLogs(ctx, stores); err != nil {
		return err
	}
	for _, store := range stores {
		queries, err := f.Queries(ctx, store, columns[store], false)
		if err != nil {
			return err
		}
		columns[store] = slices.DeleteFunc(columns[store], func(column string) bool {
			return slices.ContainsFunc(queries, func(q Query) bool {
				return q.Activity == graph.Active && len(q.Needs(ctx, store, column, counted)) > 0
			})
		})
	}
	return nil
}

// has reports whether a need includes a column, or may.
func (n *Need) has(column string) bool {
	return slices.ContainsFunc(n.Columns, func(c Column) bool {
		return c.Name == "*" || strings.EqualFold(c.Name, column)
	})
}
