package view

import (
	"context"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
)

// OutlivedColumns returns the columns of some data stores, read with [WantColumns], that only history refers to: the
// catalog of their database lacks them, and all their flows come from runs and logged statements that are older than
// its report. Such a column remains a node, since its flows explain where data came from.
func OutlivedColumns(ctx context.Context, v View, stores []Node) (map[graph.ID]bool, []Gap, error) {
	missingSince, gaps, err := missingFromCatalogs(ctx, v, stores)
	if err != nil || len(missingSince) == 0 {
		return nil, gaps, err
	}

	// Find the jobs that refer to the columns.
	columns, columnsOf := slices.SortedFunc(maps.Keys(missingSince), graph.ID.Compare), map[graph.ID][]graph.ID{}
	outlived, needed := map[graph.ID]bool{}, map[graph.ID]bool{}
	for _, dir := range []graph.Direction{graph.Upstream, graph.Downstream} {
		more, err := v.Flows(ctx, columns, FlowQuery{Layer: graph.ColumnLayer, Dir: dir}, func(flows []Flow) error {
			for _, f := range flows {
				job, by := f.Contribution.Subject, graph.AuthorityOf(f.Contribution.Origin, "")
				if job.Kind() != graph.ProcessKind || by != graph.ByRun && by != graph.ByObservation {
					needed[f.From] = true
				} else {
					columnsOf[job] = append(columnsOf[job], f.From)
				}
			}
			return nil
		})
		gaps = append(gaps, more...)
		if err != nil {
			return nil, nil, err
		}
	}

	// A later run shows that the column exists, and that it is the catalog which is behind.
	jobs := slices.SortedFunc(maps.Keys(columnsOf), graph.ID.Compare)
	more, err := v.Contributions(ctx, jobs, func(c plan.Version) error {
		if run := c.Record.LastRun(); run != nil && c.Content != nil && c.Record.HasOwnRuns() {
			for _, column := range columnsOf[c.Record.Subject.ID()] {
				outlived[column] = true
				needed[column] = needed[column] || run.Streaming || run.End >= missingSince[column]
			}
		}
		return nil
	})
	if gaps = append(gaps, more...); err != nil || len(gaps) > 0 {
		return nil, gaps, err
	}
	maps.DeleteFunc(outlived, func(column graph.ID, _ bool) bool { return needed[column] })
	return outlived, nil, nil
}

// missingFromCatalogs returns the columns that only flows refer to, with the time of the catalog's report that lacks
// them. It reads nothing for a data store whose columns all have types, or none. Catalogs list no nested fields.
func missingFromCatalogs(ctx context.Context, v View, stores []Node) (map[graph.ID]int64, []Gap, error) {
	untyped, nodeOf := map[graph.ID][]string{}, map[graph.ID]graph.ID{}
	for at := range stores {
		n, columns := &stores[at], stores[at].Facts.Columns
		for i := len(columns) - 1; i > 0 && columns[0].Type != "" && columns[i].Type == ""; i-- {
			if !strings.ContainsAny(columns[i].Path, ".[*") {
				untyped[n.ID], nodeOf[n.ID] = append(untyped[n.ID], columns[i].Path), n.ID
			}
		}
		for i := 0; i < len(n.Aliases) && untyped[n.ID] != nil; i++ {
			nodeOf[n.Aliases[i].ID()] = n.ID
		}
	}
	if len(untyped) == 0 {
		return nil, nil, nil
	}
	since, ids := map[graph.ID]int64{}, slices.SortedFunc(maps.Keys(untyped), graph.ID.Compare)
	gaps, err := v.Contributions(ctx, ids, func(c plan.Version) error {
		if c.Content == nil || len(c.Content.Writes) != 1 || graph.AuthorityOf(c.Record.Origin, "") != graph.ByState {
			return nil
		}
		store, listed := nodeOf[c.Record.Subject.ID()], c.Content.Writes[0].Facts.Columns
		for _, path := range untyped[store] {
			isIt := func(f graph.Field) bool { return strings.EqualFold(f.Path, path) }
			if len(listed) > 0 && !slices.ContainsFunc(listed, isIt) {
				column := store.Column(path)
				since[column] = max(since[column], c.From)
			}
		}
		return nil
	})
	return since, gaps, err
}
