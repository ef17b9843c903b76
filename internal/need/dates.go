package need

import (
	"context"
	"strings"

	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/internal/identity/dated"
)

// NeedsDate reports whether a unit that has been loaded certainly needs one partition of a dated series, or a top-level
// column of it unless that is empty. A statement must name that date, and nothing may show that the unit moves on.
func (f *Finder) NeedsDate(ctx context.Context, u Unit, series graph.ID, column, partition string) (bool, error) {
	sources, _, err := f.Sources(ctx, u, series)
	isNeeded := false
	for _, s := range sources {
		if !s.resolve(ctx) || !u.IsOperation() && s.isOfOneRun() {
			continue
		}
		hasDate, hasLater := false, false
		for _, n := range s.resolved.analysis.Needs {
			if n.Table == nil || !s.Code.Covers(s.resolved.stores[n.Table], series) {
				continue
			}
			_, date, _ := dated.Replace(n.Table.String())
			isColumn := column == "" || n.Column == "*" || strings.EqualFold(n.Column, column)
			hasDate, hasLater = hasDate || date.Partition == partition, hasLater || date.Partition > partition
			isNeeded = isNeeded || date.Partition == partition && isColumn
		}
		if hasLater && !hasDate { // traces keep the statements of earlier days
			return false, err
		}
	}
	return isNeeded, err
}

// isOfOneRun reports whether the next run of a job may have other dates in its SQL. A view keeps those that it has.
func (s *Source) isOfOneRun() bool {
	for _, t := range s.Code.Flows {
		if t.Table.Kind != sql.QueryTable && !strings.HasSuffix(t.Mode, "VIEW") {
			return s.Code.IsOfRun()
		}
	}
	return s.Code.IsOfRun() && len(s.Code.Views) == 0
}
