package powerquery

import (
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/ingest/metadata"
	"headwater/internal/problem"
)

// A table is the result of a step. It implements bi.Relation.
type table struct {
	column func(name string) bi.Value
	cache  map[string]bi.Value
	// names are all its columns, or nil if they are not known. It lacks those in removed in any case.
	names, removed []string
	// seen are some of its columns: those that steps have given a type or a value.
	seen         []string
	rows, tables bi.Value
	// nested has the columns whose values are tables.
	nested map[string]*table
	// isOfDatabase is set if it may have columns that Power Query adds for foreign keys.
	isOfDatabase bool
	// folder is the data store of which each row is a file, if there is one.
	folder metadata.Ref
}

func (t *table) Column(name string) bi.Value {
	v, ok := t.cache[name]
	if !ok {
		if t.cache == nil {
			t.cache = map[string]bi.Value{}
		}
		v = t.column(name)
		t.cache[name] = v
	}
	return v
}

func (t *table) Rows() bi.Value   { return t.rows }
func (t *table) Tables() bi.Value { return t.tables }

func (t *table) mayHave(name string) bool {
	return !slices.Contains(t.removed, name) && (t.names == nil || slices.Contains(t.names, name))
}

func ofRelation(r bi.Relation) *table {
	t := &table{column: r.Column, rows: r.Rows(), tables: r.Tables()}
	if slices.ContainsFunc(t.tables.Sources, func(s bi.Source) bool { return strings.Contains(s.Namespace+s.Name, unknownPart) }) {
		return opaque(&table{}, problem.DynamicSourceName.New())
	}
	for _, s := range t.tables.Sources {
		if m := openParameter.FindStringSubmatch(s.Namespace + s.Name); m != nil {
			open := bi.Unknown(problem.ParameterUnset.New(m[1]))
			t.rows, t.tables = sum(graph.Identity, t.rows, open), sum(graph.Identity, t.tables, open)
			t.column = func(name string) bi.Value { return sum(graph.Identity, r.Column(name), open) }
		}
	}
	return t
}

// opaque returns a table of which each column may come from all of another.
func opaque(from *table, why problem.Value) *table {
	t := &table{rows: from.rows}
	t.tables.Add(from.tables, graph.Transformation)
	t.tables.Doubt(why)
	t.column = func(string) bi.Value { return t.tables }
	return t
}

func sum(how graph.Kinds, values ...bi.Value) (v bi.Value) {
	for _, other := range values {
		v.Add(other, how)
	}
	return v
}

// of returns the sources of some columns together.
func (t *table) of(names []string, how graph.Kinds) (v bi.Value) {
	for _, name := range names {
		v.Add(t.Column(name), how)
	}
	return v
}

// with returns the table without some columns, and then with some new or changed ones.
func (t *table) with(gone []string, columns map[string]bi.Value) *table {
	next := &table{rows: t.rows, tables: t.tables, nested: maps.Clone(t.nested), isOfDatabase: t.isOfDatabase, folder: t.folder}
	isNew := func(name string) bool { _, ok := columns[name]; return ok }
	next.removed = slices.DeleteFunc(slices.Concat(t.removed, gone), isNew)
	changed := func(names []string) []string {
		kept := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return isNew(name) || slices.Contains(gone, name) })
		return append(kept, slices.Sorted(maps.Keys(columns))...)
	}
	next.seen = changed(t.seen)
	if t.names != nil {
		next.names = changed(t.names)
	}
	if next.nested == nil {
		next.nested = map[string]*table{}
	}
	next.column = func(name string) bi.Value {
		if isNew(name) {
			return columns[name]
		}
		return t.Column(name)
	}
	return next
}

// filtered returns the table with further conditions on its rows.
func (t *table) filtered(by bi.Value, how graph.Kinds) *table {
	next := t.with(nil, nil)
	next.rows = sum(graph.Identity, t.rows, sum(how, by))
	return next
}

// ofFile returns a table, and those within it, with a file in the place of its folder.
func (t *table) ofFile(folder metadata.Ref, file string) *table {
	move := func(v bi.Value) bi.Value {
		v.Sources = slices.Clone(v.Sources)
		for i := range v.Sources {
			if v.Sources[i].Ref == folder {
				v.Sources[i].Name += "/" + file
			}
		}
		return v
	}
	next := t.with(nil, nil)
	next.folder, next.rows, next.tables = metadata.Ref{}, move(t.rows), move(t.tables)
	next.column = func(name string) bi.Value { return move(t.Column(name)) }
	for name, nested := range t.nested {
		next.nested[name] = nested.ofFile(folder, file)
	}
	return next
}

// combined returns a table with the rows of several, whose columns are matched by name.
func combined(all ...*table) *table {
	t := &table{names: []string{}, column: func(name string) (v bi.Value) {
		for _, part := range all {
			if part.mayHave(name) {
				v.Add(part.Column(name), graph.Identity)
			}
		}
		return v
	}}
	for _, part := range all {
		t.rows.Add(part.rows, graph.Identity)
		t.tables.Add(part.tables, graph.Identity)
		if t.names != nil && part.names != nil {
			t.names = slices.Compact(slices.Sorted(slices.Values(append(t.names, part.names...))))
		} else {
			t.names = nil
		}
	}
	return t
}

// beside returns a table with the columns of two. If both may have one, it is not known whose it is.
func beside(left, right *table) *table {
	t := combined(left, right)
	either := t.column
	t.nested, t.column = left.nested, func(name string) bi.Value {
		switch {
		case slices.Contains(left.names, name):
			return left.Column(name)
		case slices.Contains(right.names, name):
			return right.Column(name)
		}
		v := either(name)
		if left.mayHave(name) && right.mayHave(name) {
			v.Doubt(problem.JoinedColumnAmbiguous.New(name))
		}
		return v
	}
	return t
}
