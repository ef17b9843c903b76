package sql

import (
	"iter"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A FieldSelection is an expression that fails if a field of a stored struct is missing. The same syntax may look up a
// key of a map or of JSON, which does not fail. Functions that only read JSON are no selections.
type FieldSelection struct {
	syntax.Span
	// Table is nil if it is not known which has the field. Path begins with its column.
	Table *Table
	Path  string
	// Subscript is set for v['f'], which is more usual for keys than for fields.
	Subscript bool
}

// A selection is a FieldSelection for all sources of a value.
type selection struct {
	at        syntax.Span
	of        depSet
	name      string
	subscript bool
}

// subscriptsStructs has the dialects in which v['f'] can be the field of a struct.
var subscriptsStructs = wordSet(`spark duckdb flink`)

// fieldFunctions return the field of a struct that their second argument names.
var fieldFunctions = wordSet(`STRUCT_EXTRACT STRUCT_ELEMENT TUPLEELEMENT`)

// noteSelection records that an expression names a field of a value, unless that is known to have keys.
func (r *resolver) noteSelection(v nested, name string, at syntax.Node, subscript bool) {
	if at != nil && !r.rules.runtimePaths && !v.shape.hasKeys() {
		r.selections = append(r.selections, selection{at.Range(), v.deps, name, subscript})
	}
}

// hasKeys reports whether a value is known to be a map or JSON.
func (s *shape) hasKeys() bool { return s != nil && s.kind >= jsonShape }

// FieldSelections yields the selections of the fields with a name.
func (a *Analysis) FieldSelections(name string) iter.Seq[FieldSelection] {
	return func(yield func(FieldSelection) bool) {
		for _, s := range a.r.selections {
			// A star or a generator selects fields without naming them.
			if !strings.EqualFold(s.name, name) || !strings.Contains(lower(s.at.In(a.Text)), lower(name)) {
				continue
			}
			for _, d := range s.of {
				b := a.r.baseColumns[d.base]
				found := FieldSelection{s.at, a.r.tables[b.table], b.fieldPrefix() + name, s.subscript}
				if d.keepsFields() && !yield(found) {
					return
				}
			}
		}
	}
}

// WritesKeys reports whether a write puts a map or JSON at a path, rather than a struct. known is false if the script
// does not show that.
func (a *Analysis) WritesKeys(t *Target, path string) (hasKeys, known bool) {
	names := strings.Split(path, ".")
	for i, out := range t.Outputs {
		if !strings.EqualFold(out.Name, names[0]) || i >= len(t.columns) || t.columns[i] < 0 {
			continue
		}
		s := a.r.columns[t.columns[i]].shape
		for _, name := range names[1:] {
			if s != nil && s.kind == jsonShape {
				break
			}
			f := s.find(name)
			if f == nil {
				return false, false
			}
			s = f.shape
		}
		return s.hasKeys(), s != nil && s.kind != unknownShape
	}
	return false, false
}
