package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// An OutputField is a part of a nested value. The sources of the fields around it and in it are not repeated.
type OutputField struct {
	// Path is dotted and relative to the column. It is "" for the sources of the value as a whole.
	Path    string
	Sources []Source // empty for a constant
	// MaskedBy is the name of a function that hides the values, or "".
	MaskedBy string
}

// outputFields returns Output.Fields for a value.
func (r *resolver) outputFields(v nested) []OutputField {
	isConstructed := v.shape.hasFields() && v.shape.fields[0].isAssigned && !v.shape.is(isMixed)
	if !isConstructed && !slices.ContainsFunc(v.deps, func(d dep) bool { return d.at > 0 }) {
		return nil
	}
	l := fieldList{r: r, index: map[string]int{}}
	l.addAssigned("", v.shape)
	for _, d := range v.deps {
		// A field without a name counts for its parent, since readers know it by another.
		var path []string
		for ; d.at > 0 && !r.places[d.at-1].unnamed; d.at = r.places[d.at-1].rest {
			path = append(path, r.places[d.at-1].name)
		}
		i := l.find(strings.Join(path, "."))
		if i < 0 {
			return nil
		}
		l.sets[i] = append(l.sets[i], d)
	}
	if len(l.fields) == 1 && l.fields[0].Path == "" {
		return nil
	}
	for i, set := range l.sets {
		l.fields[i].Sources = r.sourcesOf(normalize(set))
	}
	return l.fields
}

// A fieldList collects the fields of an output.
type fieldList struct {
	r      *resolver
	fields []OutputField
	sets   [][]dep        // parallel to fields
	index  map[string]int // by lower-case path
}

// find returns the position of a field, which it adds if it is new. It returns -1 beyond the limit on fields.
func (l *fieldList) find(path string) int {
	if !l.r.allowNesting(0, 1+len(path)/bytesPerField) {
		return -1
	}
	i, ok := l.index[lower(path)]
	if !ok {
		i = len(l.fields)
		l.index[lower(path)] = i
		l.fields, l.sets = append(l.fields, OutputField{Path: path}), append(l.sets, nil)
	}
	return i
}

// addAssigned adds the innermost fields that constructors name, in their order. It returns false if there is none.
func (l *fieldList) addAssigned(prefix string, s *shape) (added bool) {
	if !s.hasFields() || s.is(isStored) || !l.r.allowNesting(0, 0) {
		return false
	}
	for _, f := range s.fields {
		if !f.isAssigned || f.unnamed {
			continue
		}
		added = true
		if l.addAssigned(prefix+f.name+".", f.shape) {
			continue
		}
		if i := l.find(prefix + f.name); i >= 0 {
			l.fields[i].MaskedBy = f.masked
		}
	}
	return added
}

// asStored returns column c with the names that its fields get in a column of the table that a statement writes.
func (r *resolver) asStored(t *Target, name string, c int32) int32 {
	if r.columns[c].shape == nil || definesTypes(t) {
		return c
	}
	r.loadSchema(t.Table.id)
	v := r.convert(r.nestedIn(c), r.storedShape(t.Table.id, name), r.writesByName(t))
	if v.shape != r.columns[c].shape {
		return r.withValue(c, v)
	}
	return c
}

// definesTypes reports whether the columns of a target get the types of the values.
func definesTypes(t *Target) bool {
	return t.Mode == "CREATE" || t.Mode == "QUERY" || strings.HasSuffix(t.Mode, "VIEW")
}

// writesByName reports whether a statement matches the fields of structs with those of its table by name. A list of
// columns does not make Spark do so.
func (r *resolver) writesByName(t *Target) bool {
	if r.rules.name != "spark" {
		return r.rules.fieldsByName
	}
	if insert, ok := t.Statement.Tree.Body.(*syntax.Insert); ok {
		return insert.ByName
	}
	return t.Mode == "MERGE" || t.Mode == "UPDATE"
}

// positionalStructs returns Output.Positional for a value that is written to a column.
func (r *resolver) positionalStructs(t *Target, column string, s *shape) (paths []string) {
	if definesTypes(t) || t.Table.Kind != BaseTable || r.writesByName(t) || r.storedShape(t.Table.id, column) != nil {
		return nil
	}
	isNamed := func(f shapeField) bool { return f.isAssigned && !f.unnamed }
	var visit func(path string, s *shape)
	visit = func(path string, s *shape) {
		if !s.isStruct() || !slices.ContainsFunc(s.fields, isNamed) {
			return
		}
		paths = append(paths, path)
		for _, f := range s.fields {
			visit(path+"."+f.name, f.shape)
		}
	}
	visit(column, s)
	return paths
}

// conformColumn is conform for a column.
func (r *resolver) conformColumn(c int32, to *shape) int32 {
	if r.needsRenaming(r.columns[c].shape, to) {
		return r.withValue(c, r.conform(r.nestedIn(c), to))
	}
	return c
}

// assignedPath returns the target of an assignment without its table, or nil if the dialect cannot set a field.
func (r *resolver) assignedPath(target syntax.Name, s *scope) []syntax.Ident {
	if r.rules.name != "spark" && r.rules.name != "bigquery" && r.rules.name != "postgres" {
		return nil
	}
	for ; s != nil; s = s.parent {
		for k := len(target.Parts) - 1; k > 0; k-- {
			if s.findTable(r, target.Parts[:k]) != nil {
				return target.Parts[k:]
			}
		}
	}
	return target.Parts
}

// assignField turns the assignment of SET s.a = x into one of column s, of which it sets only that field.
func (r *resolver) assignField(a *assignedColumn, path []syntax.Ident) {
	b := r.newBuilder(jsonShape)
	b.addColumn(strings.Join(textsOf(path[1:]), "."), a.col)
	a.name, a.col = path[0].Text, r.withValue(a.col, b.finish())
}
