package change

import (
	"context"
	"maps"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// sinceCatalogued corrects the changes of the schemas that a database's catalog did not have at the earlier time: they are what has
// changed since it has had them. Other sources often know no columns, only some, or those of another version, so its first report is
// no change. nodes had facts at both times.
func sinceCatalogued(
	ctx context.Context, reader view.Reader, then, now view.View, changes []Change, nodes []*view.Node, since time.Time,
) ([]Change, []view.Gap, error) {
	var tables []graph.ID
	for _, n := range nodes {
		if n.ID.Kind() == graph.DataStoreKind {
			tables = append(tables, n.ID)
		}
	}
	after, gaps, err := catalogVersions(ctx, now, tables)
	if err != nil {
		return nil, nil, err
	}
	maps.DeleteFunc(after, func(_ graph.ID, v plan.Version) bool { return v.From <= since.UnixNano() })
	before, more, err := catalogVersions(ctx, then, slices.SortedFunc(maps.Keys(after), graph.ID.Compare))
	if err != nil {
		return nil, nil, err
	}
	gaps = append(gaps, more...)
	maps.DeleteFunc(after, func(id graph.ID, _ plan.Version) bool { return before[id].Content != nil })
	changes = slices.DeleteFunc(changes, func(c Change) bool { return c.Kind == Schema && after[c.Node].Content != nil })

	for _, n := range nodes {
		v := after[n.ID]
		first := slices.IndexFunc(v.Record.Runs, func(r plan.Run) bool { return r.Start > since.UnixNano() })
		if first < 0 || v.Record.Runs[first].Start >= v.From {
			continue // the catalog has reported nothing else since
		}
		later, more, err := Find(ctx, reader, now, []*view.Node{n}, time.Unix(0, v.Record.Runs[first].Start))
		if err != nil {
			return nil, nil, err
		}
		changes = append(changes, slices.DeleteFunc(later, func(c Change) bool { return c.Kind != Schema })...)
		gaps = append(gaps, more...)
	}
	return changes, gaps, nil
}

// catalogVersions returns the reports of the catalogs that have columns of some tables.
func catalogVersions(ctx context.Context, v view.View, tables []graph.ID) (map[graph.ID]plan.Version, []view.Gap, error) {
	if len(tables) == 0 {
		return nil, nil, nil
	}
	versions := map[graph.ID]plan.Version{}
	hasColumns := func(d graph.Dataset) bool { return len(d.Facts.Columns) > 0 }
	gaps, err := v.Contributions(ctx, tables, func(version plan.Version) error {
		if version.Content == nil || version.Authority() != graph.ByState || !slices.ContainsFunc(version.Content.Writes, hasColumns) {
			return nil
		}
		table, err := v.Resolve(ctx, version.Record.Subject.ID())
		versions[table] = version
		return err
	})
	return versions, gaps, err
}
