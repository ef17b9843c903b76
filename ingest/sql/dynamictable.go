package sql

import (
	"strings"

	"headwater/ingest/sql/syntax"
)

// resolveRefresh resolves the statement that fills a dynamic table of Snowflake.
func (r *resolver) resolveRefresh(x *syntax.CreateView, id int32, outer *scope) {
	if names := declaredNames(x.Columns); len(names) > 0 {
		r.declareColumns(id, names, true)
	}
	r.refreshed = x.Name
	r.resolveBody(x.Refresh, outer)
	r.refreshed = nil
}

// resolveBackfill copies the first rows of a dynamic table from another, whose columns have the same names.
func (r *resolver) resolveBackfill(x *syntax.CreateView, id int32) {
	if x.Backfill == nil {
		return
	}
	from := r.scanTable(x.Backfill)
	var list []outputColumn
	for _, name := range r.infos[id].names {
		if c := r.columnOf(from, name, x.Backfill); c >= 0 {
			list = append(list, outputColumn{name: name, col: c})
		}
	}
	rel := r.newRelation(list, from.node)
	r.emitTarget(tableWrite{table: id, mode: "INSERT", rel: rel, names: rel.names, tree: x})
}

// isSelf reports whether a name is that by which a refresh statement refers to its dynamic table.
func (r *resolver) isSelf(t *syntax.Table) bool {
	parts := t.Name.Parts
	return r.refreshed != nil && len(parts) == 1 && !parts[0].Quoted && strings.EqualFold(parts[0].Text, "self")
}
