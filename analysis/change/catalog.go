package change

import (
	"context"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// sinceCatalogued replaces the changes of schemas that a database's catalog did not have at the earlier time, by what has changed
// since it has had them. Other sources often know only some columns, or those of another version, so its first report is no change.
func sinceCatalogued(
	ctx context.Context, reader view.Reader, then, now view.View, changes []Change, nodes map[graph.ID]*view.Node, since time.Time,
) (kept []Change, gaps []view.Gap, err error) {
	var tables []graph.ID
	for _, c := range changes {
		if c.Kind == Schema {
			tables = append(tables, c.Node)
		}
	}
	if len(tables) == 0 {
		return changes, nil, nil
	}
	before, gaps, err := catalogRecords(ctx, then, tables)
	if err != nil {
		return nil, nil, err
	}
	after, more, err := catalogRecords(ctx, now, tables)
	if err != nil {
		return nil, nil, err
	}
	gaps = append(gaps, more...)

	for _, c := range changes {
		record := after[c.Node]
		if c.Kind != Schema || record == nil || before[c.Node] != nil {
			kept = append(kept, c)
			continue
		}
		first := slices.IndexFunc(record.Runs, func(r plan.Run) bool { return r.Start > since.UnixNano() })
		if first < 0 {
			continue
		}
		later, more, err := Find(ctx, reader, now, []*view.Node{nodes[c.Node]}, time.Unix(0, record.Runs[first].Start))
		if err != nil {
			return nil, nil, err
		}
		kept = append(kept, slices.DeleteFunc(later, func(c Change) bool { return c.Kind != Schema })...)
		gaps = append(gaps, more...)
	}
	return kept, gaps, nil
}

// catalogRecords returns the records of the catalogs that have columns of some tables.
func catalogRecords(ctx context.Context, v view.View, tables []graph.ID) (map[graph.ID]*plan.Record, []view.Gap, error) {
	records := map[graph.ID]*plan.Record{}
	hasColumns := func(d graph.Dataset) bool { return len(d.Facts.Columns) > 0 }
	gaps, err := v.Contributions(ctx, tables, func(version plan.Version) error {
		if version.Content == nil || version.Authority() != graph.ByState || !slices.ContainsFunc(version.Content.Writes, hasColumns) {
			return nil
		}
		table, err := v.Resolve(ctx, version.Record.Subject.ID())
		records[table] = &version.Record
		return err
	})
	return records, gaps, err
}
