package impact

import (
	"slices"
	"strings"

	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/columntype"
)

// typeOf returns the type of a declared column in normal form.
func (f *analyzed) typeOf(c sql.SchemaColumn) string {
	return syntax.Normal(c.Type, f.Script.Dialect, syntax.Span{End: int32(len(c.Type))}, func(int32) (string, int32) { return "", 0 })
}

// isSameType reports whether two types are only spelled differently in the dialect of a file.
func (r *revision) isSameType(path, a, b string) bool {
	platform := ""
	if i := slices.IndexFunc(r.files, func(f *analyzed) bool { return f.Path == path }); i >= 0 {
		platform = r.files[i].Script.Dialect.Name
	}
	return columntype.Canonical(platform, a) == columntype.Canonical(platform, b)
}

// apply applies a DDL operation.
func (r *revision) apply(f *analyzed, c *sql.Change) {
	name := f.nameOf(c.Table)
	switch c.Verb {
	case "CREATE", "ADD COLUMN":
		if len(c.Columns) == 0 {
			return
		}
		isNew := r.tables[r.resolve(name)] == nil
		t := r.table(name, f.Path, f.line(c.Span.Start))
		t.owners = append(t.owners, f.Owners...)
		t.open = t.open || isNew && c.Verb == "ADD COLUMN" // it has other columns, which no file declares
		for _, s := range c.Columns {
			added := t.addColumn(column{name: s.Name, path: f.Path, line: f.line(c.Span.Start)})
			added.typ, added.declared = f.typeOf(s), true
		}
		if c.Verb == "CREATE" {
			t.creator, t.declared = f.Path, true
		}
	case "LIKE":
		if like := r.tables[r.resolve(f.nameOf(c.To))]; like != nil {
			t := r.table(name, f.Path, f.line(c.Span.Start))
			t.creator, t.declared, t.open = f.Path, true, like.open
			for _, s := range like.columns {
				t.addColumn(column{name: s.name, typ: s.typ, declared: true, path: f.Path, line: t.line})
			}
		}
	case "COLUMN TYPE":
		if t := r.tables[r.resolve(name)]; t != nil && len(c.Columns) > 0 {
			if have := t.column(c.Columns[0].Name); have != nil {
				have.typ, have.path, have.line = f.typeOf(c.Columns[0]), f.Path, f.line(c.Span.Start)
			}
		}
	case "DROP COLUMN":
		if t := r.tables[r.resolve(name)]; t != nil {
			for _, s := range c.Columns {
				t.columns = slices.DeleteFunc(t.columns, func(have column) bool { return strings.EqualFold(s.Name, have.name) })
				t.dropped = append(t.dropped, column{name: s.Name, path: f.Path, line: f.line(c.Span.Start)})
			}
			t.reindex()
		}
	case "RENAME COLUMN", "CHANGE COLUMN":
		if t := r.tables[r.resolve(name)]; t != nil && len(c.Columns) > 0 {
			if have := t.column(c.From); have != nil {
				t.dropped = append(t.dropped, column{name: have.name, path: f.Path, line: f.line(c.Span.Start)})
				have.name, have.path, have.line = c.Columns[0].Name, f.Path, f.line(c.Span.Start)
				if c.Columns[0].Type != "" {
					have.typ = f.typeOf(c.Columns[0])
				}
				t.reindex()
			}
		}
	case "RENAME":
		if t := r.tables[r.resolve(name)]; t != nil {
			r.drop(t)
			t.name = f.nameOf(c.To)
			r.addName(t.name)
			if replaced := r.tables[r.resolve(t.name)]; replaced != nil {
				r.drop(replaced)
			}
			r.tables[r.resolve(t.name)] = t
			r.order = append(r.order, t)
		}
	case "DROP":
		if t := r.tables[r.resolve(name)]; t != nil && !r.survives(t, f, c) {
			r.drop(t)
		}
	}
}

func (r *revision) drop(t *table) {
	r.order = slices.DeleteFunc(r.order, func(x *table) bool { return x == t })
	delete(r.tables, r.resolve(t.name))
}

// reindex updates the index after a change of columns.
func (t *table) reindex() {
	clear(t.index)
	for i := range t.columns {
		t.index[columnKey(t.columns[i].name)] = i
	}
}
