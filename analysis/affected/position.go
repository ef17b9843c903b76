package affected

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/fieldpath"
	"headwater/internal/need"
	"headwater/internal/phrase"
)

// inspectStars adds to a finding what dropped columns do to a script that depends on all columns of their tables.
func (c *catalog) inspectStars(ctx context.Context, f *finding, source *need.Source) {
	for _, a := range c.altered {
		store := a.step.node.ID
		if picked := source.Needs(ctx, store, a.column, sql.UsePosition); len(picked) > 0 {
			*f = fails(a, ColumnCount, phrase.New("BY_POSITION", "takes the columns of {0} by position", input),
				phrase.New("OTHER_POSITIONS",
					"the job may still run, but would read different columns at these positions")).quoting(c.Code, picked[0].At)
			return
		}
		isCompared := len(source.Needs(ctx, store, a.column, sql.UseCompare)) > 0
		for i, write := range c.Code.Flows {
			if c.has(write.Dependencies, store, a.column) && c.joinsOnlyBy(write, store, a.column) {
				*f = fails(a, NamesColumn, phrase.New("NATURAL_JOIN",
					"uses a natural join with {0} whose only shared column is {1}", input, a.column),
					phrase.New("CROSS_JOIN", "some databases fall back to a cross join instead of failing"))
				return
			}
			if written := c.Code.Written[i]; isCompared && !written.IsZero() && len(c.Code.Scans(write, store)) > 0 {
				if f.changed = append(f.changed, written); f.step.prev == nil {
					f.step.prev = a.step
				}
			}
		}
	}
}

// joinsOnlyBy reports whether a write has a natural join, and a column is the only one of a data store by which it joins.
func (c *catalog) joinsOnlyBy(write *sql.Target, store graph.ID, column string) bool {
	var keys []string
	for _, x := range write.Dependencies {
		if x.Kinds&sql.Join != 0 && c.Code.Covers(c.Code.Node(x.Table), store) {
			keys = append(keys, x.Column)
		}
	}
	isNatural := func(p sql.PlanNode) bool {
		join, ok := p.Tree.(*syntax.Join)
		return ok && join.Natural
	}
	hasNatural := func(t *sql.Target) bool { return slices.ContainsFunc(t.Plan, isNatural) }
	return len(keys) == 1 && fieldpath.Within(keys[0], column) && slices.ContainsFunc(c.Code.Targets, hasNatural)
}
