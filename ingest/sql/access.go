package sql

import (
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/sql/syntax"
)

// accessed returns the x of x.f, x[i] and x -> 'k', and nil for any other expression.
func accessed(e syntax.Expr) syntax.Expr {
	switch x := e.(type) {
	case *syntax.Field:
		return x.X
	case *syntax.Index:
		return x.X
	case *syntax.Op:
		if len(x.Args) == 2 && (strings.HasPrefix(x.Op, "->") || strings.HasPrefix(x.Op, "#>")) {
			return x.Args[0]
		}
	}
	return nil
}

// walkAccess adds a chain of fields, subscripts and JSON operators: (x).f, v:a.b, a[0]['k'], j -> 'a' ->> 'b'.
func (r *resolver) walkAccess(x syntax.Expr, s *scope, role Kind, in selectClause, to *accumulator) {
	var steps []syntax.Expr
	var names []string
	of := x
	for ; accessed(of) != nil; of = accessed(of) {
		if f, ok := of.(*syntax.Field); ok {
			if f.Star {
				continue
			}
			names = append(names, f.Name.Text)
		}
		steps = append(steps, of)
	}
	slices.Reverse(steps)
	slices.Reverse(names)
	if of == x {
		return
	}
	if call, ok := of.(*syntax.Call); ok && len(call.Name.Parts) == 1 && r.isVariable(lastPart(call.Name)) {
		name := strings.Join(append([]string{lastPart(call.Name)}, names...), ".") // rows(i).f
		r.walkVariable(&syntax.Variable{Span: x.Range(), Name: name}, role, to)
		return
	}

	// (column).f is like column.f.
	if ref, ok := of.(*syntax.Ref); ok && len(names) == len(steps) && !r.rules.runtimePaths {
		if m := r.resolveRef(ref, s, in); m.ok && m.col >= 0 {
			c := m.col
			for _, name := range append(textsOf(ref.Parts[m.parts:]), names...) {
				c = r.fieldColumn(c, name, x)
			}
			r.recordReference(ref, x.Range().End, c, s)
			r.needNamed(ref.Span, ref.Parts, m.col, role)
			if len(names) > 0 { // m.col may be a whole row
				r.needNamed(x.Range(), []syntax.Ident{{Text: names[0]}}, c, role)
			}
			r.addColumn(c, role, to)
		}
		return
	}

	e := evaluator{r, s, in, to}
	v := e.value(of)
	kind := Transformation
	if r.isFromTopic(v) { // in a message, a map is an object like any other
		kind = Identity
	}
	for i, step := range steps {
		r.checkDeadline()
		switch step := step.(type) {
		case *syntax.Field:
			r.noteSelection(v, step.Name.Text, step, false)
			v = r.member(v, step.Name.Text)
		case *syntax.Index:
			if key, isKey := constantKey(step.At); !isKey {
				kind = Transformation
			} else if subscriptsStructs[r.rules.name] {
				r.noteSelection(v, key, step, true)
			}
			if step.At == nil || step.To != nil {
				v = e.choose(v, step.At, step.To)
			} else if r.mayBeElement(v, step.At, steps[i+1:]) {
				v = e.choose(e.whole(r.undivided(v)), step.At)
			} else {
				v = e.subscript(v, step.At)
			}
		case *syntax.Op:
			if strings.HasPrefix(step.Op, "->") && r.rules.name == "postgres" {
				v = e.subscript(v, step.Args[1])
			} else {
				v = e.path(v, step.Args[1])
			}
		}
	}
	r.addKept(v, role, kind, to)
}

// member returns v.name. A number is a position in a tuple.
func (r *resolver) member(v nested, name string) nested {
	if isInteger(name) && v.shape.find(name) == nil && r.rules.name == "clickhouse" {
		return r.fieldByPosition(v, name)
	}
	return r.fieldAt(v, name)
}

// fieldByPosition returns the field of a struct with a number, which counts from 1.
func (r *resolver) fieldByPosition(v nested, number string) nested {
	if n, _ := strconv.Atoi(number); v.shape.isStruct() && n >= 1 && n <= len(v.shape.fields) {
		return r.fieldAt(v, v.shape.fields[n-1].name)
	}
	v.deps = slices.Clone(r.copyable(v.deps))
	for i := range v.deps {
		v.deps[i].undivided = v.deps[i].undivided || v.deps[i].keepsFields()
	}
	return r.whole(v)
}

// subscript returns v[at], which is a field, an element, or the value of a computed key.
func (e evaluator) subscript(v nested, at syntax.Expr) nested {
	if key, ok := constantKey(at); ok {
		return e.fieldAt(v, key)
	}
	if number, ok := at.(*syntax.Literal); ok && v.shape.isObject() && v.shape.isStruct() {
		return e.fieldByPosition(v, number.Value)
	}
	// A Catalog lists no keys of maps, and a struct takes no computed subscript.
	isArray := v.shape.isArray() || v.shape.is(isListed) && v.shape.isComplete()
	if isArray || isNumeric(at) && !v.shape.isMap() {
		return e.choose(v.inArrays(-1), at)
	}
	return e.choose(e.whole(v), at)
}

// mayBeElement reports whether the next steps take a field of v[at], where v may be an array of structs or a map.
// Only in the first case would the result not depend on all of v.
func (r *resolver) mayBeElement(v nested, at syntax.Expr, next []syntax.Expr) bool {
	_, isKey := constantKey(at)
	_, takesField := first(next).(*syntax.Field)
	isComputed := !isKey && !isNumeric(at)
	isUnknown := v.shape == nil && !r.rules.runtimePaths
	return isComputed && isUnknown && takesField
}

// subscripts returns the part of v at a list of keys, among which may be indexes and options.
func (e evaluator) subscripts(v nested, keys []syntax.Expr) nested {
	for _, key := range keys {
		text, _ := constantString(key)
		if l, ok := key.(*syntax.Literal); !isInteger(text) && (!ok || l.Kind != "BOOL" && !isInteger(l.Value)) {
			v = e.subscript(v, key)
		}
	}
	return v
}

// choose returns a value of which every field also depends on some expressions, which may be nil.
func (e evaluator) choose(v nested, by ...syntax.Expr) nested {
	acc := e.acquire()
	e.addNested(v, Identity, acc)
	e.walkAll(by, e.scope, Transformation, e.in, acc)
	return e.collect(acc, e.to)
}

// path returns the part of v that a JSON path selects. A list has keys in PostgreSQL, and paths in DuckDB.
func (e evaluator) path(v nested, path syntax.Expr) nested {
	if keys := elementsOf(path); keys != nil && e.rules.name == "postgres" {
		return e.subscripts(v, keys)
	} else if len(keys) > 0 && e.rules.name == "duckdb" {
		return e.paths(v, keys).inArrays(1)
	}
	if _, ok := constantString(path); !ok {
		return e.subscript(v, path)
	}
	keys, isExact := pathKeys(path)
	return e.follow(v, keys, isExact)
}

// paths returns the parts of v that several JSON paths select, as one value.
func (e evaluator) paths(v nested, paths []syntax.Expr) nested {
	acc := e.acquire()
	for _, path := range paths {
		e.addNested(e.path(v, path), Identity, acc)
	}
	return e.collect(acc, nil)
}

// follow returns the part of v at the result of parsePath.
func (r *resolver) follow(v nested, keys []string, isExact bool) nested {
	for _, key := range keys {
		r.checkDeadline()
		v = r.fieldAt(v, key)
	}
	if !isExact {
		return r.whole(v)
	}
	if v.shape.isArray() { // the path may have selected an element
		v.shape = nil
	}
	return v.asJSON(nil)
}

// indexFunctions return a position in an array.
var indexFunctions = wordSet(`
OFFSET SAFE_OFFSET ORDINAL SAFE_ORDINAL SIZE CARDINALITY LEN LENGTH ARRAY_LENGTH ARRAY_SIZE ARRAY_POSITION INDEXOF
`)

// isNumeric reports whether an expression is evidently a number.
func isNumeric(e syntax.Expr) bool {
	switch x := e.(type) {
	case *syntax.Literal:
		return x.Kind == "NUMBER"
	case *syntax.Op:
		return (x.Op == "-" || x.Op == "+" || x.Op == "%") && len(x.Args) > 0 && isNumeric(x.Args[len(x.Args)-1])
	case *syntax.Call:
		return indexFunctions[strings.ToUpper(x.Func)]
	}
	return false
}

// fieldColumn returns the ID of a new column for a field of column c.
func (r *resolver) fieldColumn(c int32, name string, at syntax.Node) int32 {
	if row := r.rowIn(c); row != nil {
		if f := r.columnOf(row, name, at); f >= 0 {
			v := r.nestedIn(f)
			return r.newColumn(column{
				deps: v.deps, shape: v.shape, masked: v.masked, inputs: r.ints.store([]int32{f}),
				node: row.node, item: at, flags: r.columns[f].flags & isStar,
			})
		}
		// A variable that is set to the only column of a query may be that column, whose fields are not known.
		if row.table >= 0 || len(row.cols) > 1 {
			return r.missingField(row, name, at)
		}
		if len(row.cols) == 1 {
			c = row.cols[0]
		}
	}
	v := r.nestedIn(c)
	r.noteSelection(v, name, at, false)
	id := r.withValue(c, r.member(v, name))
	col := &r.columns[id]
	col.item = at

	// The definition of a constructed field does not include its siblings.
	if f := v.shape.find(name); f != nil && f.item != nil && !v.shape.is(isDerived) {
		col.item, col.inputs = f.item, append(slices.Clip(f.inputs), c)
	} else if r.fields != nil {
		r.fields[id] = name
	}
	return id
}

// rowIn returns the relation of which column c is a whole row, or nil.
func (r *resolver) rowIn(c int32) *relation {
	for i := 0; r.rows != nil && i < maxCopies; i++ {
		col := &r.columns[c]
		if r.rows[c] != nil || len(col.inputs) != 1 || col.flags&isCopy == 0 {
			return r.rows[c]
		}
		c = col.inputs[0]
	}
	return nil
}

// rowColumn adds a column that represents a whole row of rel. A row of one column is the value of that column.
func (r *resolver) rowColumn(rel *relation, at syntax.Node) int32 {
	if len(rel.cols) == 1 && rel.table < 0 {
		// Once it is mixed with other values, a field may be that column or one in it.
		deps := slices.Clone(r.columns[rel.cols[0]].deps)
		for i, d := range deps {
			deps[i] = d.inRoles(d.kinds)
		}
		return r.recordRow(rel, nested{deps: normalize(deps)}, at)
	}
	return r.recordRow(rel, r.rowOfColumns(rel), at)
}

// aliasedRow adds the column for the alias of a table in an expression.
func (r *resolver) aliasedRow(rel *relation, at syntax.Node) int32 {
	if len(rel.cols) == 1 && rel.node >= 0 {
		if op := r.nodes[rel.node].op; op == OpUnnest || op == OpTableFunction {
			return r.columnAt(rel, 0)
		}
	}
	return r.recordRow(rel, r.rowOfColumns(rel), at)
}

// recordRow adds a column for the value of a row of rel.
func (r *resolver) recordRow(rel *relation, v nested, at syntax.Node) int32 {
	c := r.newColumn(column{deps: v.deps, shape: v.shape, inputs: rel.cols, node: rel.node, item: at})
	if r.rows == nil {
		r.rows = map[int32]*relation{}
	}
	r.rows[c] = rel
	return c
}
