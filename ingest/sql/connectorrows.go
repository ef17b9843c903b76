package sql

import (
	"slices"

	"headwater/ingest/sql/syntax"
)

// rowFields returns the fields that a write gives to the columns of the type ROW. Readers refer to these, and not to the whole
// column. It leaves out the columns that keepsName rejects.
func (r *resolver) rowFields(c *connected, w tableWrite, keepsName func(column string) bool) (fields []assignedColumn) {
	columns := r.allColumns(w.rel)
	for _, d := range c.columns {
		name := lastPart(d.Name)
		if at := slices.Index(w.names, name); at >= 0 && at < len(columns) && keepsName(name) {
			to := r.shapeOfType(d.Type)
			r.declareShape(w.table, name, to)
			fields = r.appendFields(fields, assignedColumn{name: name, col: r.conformColumn(columns[at], to), tree: w.tree}, d.Type)
		}
	}
	return fields
}

// appendFields appends the fields of a value at any depth, if its type is ROW.
func (r *resolver) appendFields(fields []assignedColumn, of assignedColumn, t *syntax.Type) []assignedColumn {
	if t == nil || t.Name != "ROW" {
		return fields
	}
	for _, d := range t.Fields {
		name := lastPart(d.Name)
		field := assignedColumn{name: of.name + "." + name, col: r.fieldColumn(of.col, name, of.tree), tree: of.tree}
		fields = r.appendFields(append(fields, field), field, d.Type)
	}
	return fields
}
