package sql

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/budget"
	"headwater/internal/columntype"
)

// A shape is what is known of the type of a nested value. Once built it is immutable. Its methods accept nil.
type shape struct {
	kind   shapeKind
	flags  shapeFlags
	arrays int // the levels of arrays around the fields
	fields []shapeField
	index  map[string]int // of fields, by lower-case name
	// The number of fields at all levels, and of the levels.
	size, depth int
}

// A shapeKind is the kind of value within the arrays of a shape.
type shapeKind uint8

const (
	unknownShape shapeKind = iota
	structShape            // fields are in order
	jsonShape              // fields are matched by name, and there may be others
	mapShape               // like JSON, but generators return keys and values
)

// shapeFlags say how far a shape describes its value.
type shapeFlags uint8

const (
	isDerived  shapeFlags = 1 << iota // more than the items of the fields computes them
	isMixed                           // the value may also come from elsewhere than its constructor
	isListed                          // it is from a Catalog, which does not show arrays
	isStored                          // the value is read from a table
	isUnnested                        // DuckDB's unnest makes a column of each field
	isEntry                           // a generator has taken the value from a map
	hasOthers                         // a struct has fields that are not known
	isPartial                         // a Catalog may list only some fields, and in any order
)

// A shapeField is a field of a shape.
type shapeField struct {
	name    string
	unnamed bool // see place
	shape   *shape
	// isAssigned is set if a constructor gives the field its value. The others are then like those of a column.
	isAssigned bool
	masked     string
	item       syntax.Node
	inputs     []int32
}

func (s *shape) is(flags shapeFlags) bool { return s != nil && s.flags&flags != 0 }
func (s *shape) isArray() bool            { return s != nil && s.arrays > 0 }
func (s *shape) hasFields() bool          { return s != nil && len(s.fields) > 0 }
func (s *shape) isMap() bool              { return s != nil && s.kind == mapShape && s.arrays == 0 }

// isStruct reports whether all fields are known by position. There may be arrays around them.
func (s *shape) isStruct() bool { return s.hasFields() && s.kind == structShape && !s.is(hasOthers) }

// isComplete reports whether the value is a struct with just these fields, in this order.
func (s *shape) isComplete() bool { return s.isStruct() && !s.is(isPartial) }

// isObject reports whether the value is known to have keys or fields, and not elements.
func (s *shape) isObject() bool { return s.isMap() || s.hasFields() && !s.isArray() && !s.is(isListed) }

// with returns the shape with more flags.
func (s *shape) with(flags shapeFlags) *shape {
	if s == nil || s.flags&flags == flags {
		return s
	}
	c := *s
	c.flags |= flags
	return &c
}

// find returns the field with a name, or nil.
func (s *shape) find(name string) *shapeField {
	if s != nil {
		if i, ok := s.index[lower(name)]; ok {
			return &s.fields[i]
		}
	}
	return nil
}

// addField adds a field to a shape that is being built, or merges it with that of the same name.
func (r *resolver) addField(s *shape, f shapeField) {
	if old := s.find(f.name); old != nil {
		if old.shape != nil {
			s.size -= old.shape.size
		}
		f.shape = r.mergeShapes(old.shape, f.shape).with(isDerived | isMixed)
		old.shape, old.masked, old.item = f.shape, cmp.Or(old.masked, f.masked), nil
	} else {
		if s.index == nil {
			s.index = map[string]int{}
		}
		s.index[lower(f.name)], s.fields = len(s.fields), append(s.fields, f)
		s.size, s.depth = s.size+1, max(s.depth, 1)
	}
	if f.shape != nil {
		s.size, s.depth = s.size+f.shape.size, max(s.depth, f.shape.depth+1)
	}
}

// mergeShapes returns the shape of a value that is one of two others.
func (r *resolver) mergeShapes(a, b *shape) *shape {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	r.steps += len(a.fields)
	sameName := func(f, g shapeField) bool { return f.name == g.name }
	areStoredAlike := a.is(isStored) && a.flags == b.flags && a.size == b.size
	if a == b || areStoredAlike && slices.EqualFunc(a.fields, b.fields, sameName) {
		return a.with(isDerived)
	}
	if !r.allowNesting(0, len(a.fields)+len(b.fields)) {
		return nil
	}
	s := &shape{kind: max(a.kind, b.kind), arrays: max(a.arrays, b.arrays)}
	s.flags = a.flags | b.flags | isDerived | isMixed
	for _, f := range slices.Concat(a.fields, b.fields) {
		r.addField(s, f)
	}
	return s
}

// jsonTypes have values of any structure, and textTypes can hold these as text.
var (
	jsonTypes = wordSet(`JSON JSONB VARIANT OBJECT SUPER`)
	textTypes = wordSet(`STRING TEXT VARCHAR NVARCHAR VARCHAR2 CHAR CLOB BINARY VARBINARY BYTES`)
)

// shapeOfType returns the shape of a type, or nil if that is not nested.
func (r *resolver) shapeOfType(t *syntax.Type) *shape {
	switch {
	case t == nil:
	case len(t.Fields) > 0:
		s := &shape{kind: structShape}
		if t.Name == "NESTED" {
			s.arrays = 1
		}
		for _, f := range t.Fields {
			r.addField(s, shapeField{name: lastPart(f.Name), shape: r.shapeOfType(f.Type)})
		}
		return s
	case t.Name == "ARRAY" || t.Name == "LIST":
		var element nested
		if len(t.Args) == 1 {
			element.shape = r.shapeOfType(t.Args[0])
		}
		return element.inArrays(1).shape
	case t.Name == "MAP" || t.Name == "HSTORE":
		return &shape{kind: mapShape}
	case jsonTypes[t.Name]:
		return &shape{kind: jsonShape}
	}
	return nil
}

// shapeOfSchema returns the shape that a string describes, such as Spark's 'id INT, name STRING', or nil.
func (r *resolver) shapeOfSchema(e syntax.Expr) *shape {
	text, ok := constantString(e)
	if !ok {
		return nil
	}
	for _, t := range [...]string{text, "STRUCT<" + text + ">"} {
		script := syntax.Parse("CREATE TABLE t (c "+t+")", syntax.Lookup("spark"))
		if len(script.Statements) != 1 || len(script.Statements[0].Warnings) > 0 {
			continue
		}
		if table, ok := script.Statements[0].Body.(*syntax.CreateTable); ok && len(table.Columns) == 1 {
			if s := r.shapeOfType(table.Columns[0].Type); s != nil && s.kind != jsonShape {
				return s
			}
		}
	}
	return nil
}

// declareShape records the shape of a column that the script creates or changes.
func (r *resolver) declareShape(table int32, column string, s *shape) {
	info := &r.infos[table]
	if s == nil {
		delete(info.shapes, lower(column))
		return
	}
	if info.shapes == nil {
		info.shapes = map[string]*shape{}
	}
	info.shapes[lower(column)] = s.with(isDerived | isMixed | isStored)
}

// listShapes records the shapes of the columns whose fields a Catalog lists as dotted paths.
func (r *resolver) listShapes(table int32, paths []string) {
	flags := isListed
	if r.infos[table].isTopic || len(paths) > 0 && paths[len(paths)-1] == "*" {
		flags |= isPartial
	}
	var root shape
	for _, path := range paths {
		if n := strings.Count(path, "."); n == 0 || n > budget.SQLFieldDepth.Max() {
			continue
		}
		f := &shapeField{shape: &root}
		for name := range strings.SplitSeq(columntype.Path(path), ".") {
			if f.shape == nil {
				f.shape = &shape{kind: structShape, flags: flags}
			}
			if f.shape.find(name) == nil {
				r.addField(f.shape, shapeField{name: name})
			}
			f = f.shape.find(name)
		}
	}
	for _, f := range root.fields {
		r.declareShape(table, f.name, f.shape)
	}
}

// withoutFields returns the columns of a Catalog without the paths into other columns.
func withoutFields(paths []string) []string {
	var index map[string]int32
	return slices.DeleteFunc(slices.Clone(paths), func(path string) bool {
		column, _, isDotted := strings.Cut(path, ".")
		return isDotted && lookupName(paths, &index, column) >= 0
	})
}

// storedShape returns the shape of a column of a table, or nil.
func (r *resolver) storedShape(table int32, column string) *shape {
	if shapes := r.infos[table].shapes; shapes != nil {
		return shapes[lower(column)]
	}
	return nil
}
