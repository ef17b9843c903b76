package impact

import (
	"slices"

	"headwater/ingest/sql"
)

// findUnfilled finds the columns that edited models of an ORM no longer have, although the migrations still require a
// value for them. Such a model cannot insert a row.
func (c *comparison) findUnfilled(edited []editedFile) {
	var schema *replay // most changes don't need it
	for _, f := range edited {
		at := slices.IndexFunc(f.was, func(was *analyzed) bool { return was.Table == f.Table && len(was.Targets) > 0 })
		if !f.Inserts || at < 0 || len(f.inputs) == 0 {
			continue
		}
		for _, o := range f.was[at].Targets[0].Outputs {
			if slices.ContainsFunc(f.Targets, func(t *sql.Target) bool { return write{f.analyzed, t}.fills(o.Name) }) {
				continue
			}
			if schema == nil {
				schema = c.new.replayMigrations()
			}
			if t := schema.tables[f.inputs[0]]; t != nil && t.requires(o.Name) && !c.isRequired(t.name, o.Name) {
				change := Change{Kind: ColumnOmitted, Level: Breaking, Table: t.name, Column: o.Name}
				change.Path, change.Line = f.Path, f.line(0)
				c.add(change)
			}
		}
	}
}

// replayMigrations returns the tables that all migrations of the revision leave.
func (r *revision) replayMigrations() *replay {
	p := newReplay(r)
	for _, f := range r.sequence {
		if f.isMigration && !f.isRollback() {
			for _, o := range f.operations(false) {
				p.apply(o)
			}
		}
	}
	return p
}

// requires reports whether the table has a column for which an INSERT must give a value.
func (t *replayedTable) requires(column string) bool {
	c := t.find(column)
	return c != nil && c.notNull && !c.hasDefault
}

// isRequired reports whether a change says that a column begins to require a value, and lists what leaves it out.
func (c *comparison) isRequired(table, column string) bool {
	return slices.ContainsFunc(c.changes, func(x Change) bool {
		return x.Kind == ColumnRequired && key(x.Table, x.Column) == key(table, column)
	})
}
