package sql

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A builder puts a nested value together from its fields.
type builder struct {
	r     *resolver
	acc   *accumulator
	shape *shape
}

func (r *resolver) newBuilder(kind shapeKind) builder {
	return builder{r, r.acquire(), &shape{kind: kind}}
}

// add adds a field. One without a name gets the name that the engine has for its position.
func (b builder) add(f shapeField, v nested) {
	if f.name == "" {
		f.name, f.unnamed = b.r.positionalName(len(b.shape.fields)), true
	}
	f.shape, f.masked, f.isAssigned = v.shape, v.masked, true
	b.r.addField(b.shape, f)

	// Paths have one spelling, so a key with dots is like nested keys.
	segments := strings.Split(f.name, ".")
	for _, d := range b.r.copyable(v.deps) {
		b.r.steps += len(segments)
		b.r.checkDeadline()
		for _, name := range slices.Backward(segments) {
			d = b.r.intoField(d, name, f.unnamed)
		}
		b.acc.deps = append(b.acc.deps, d)
	}
	b.acc.masked = cmp.Or(b.acc.masked, v.masked)
}

// addOthers adds the fields of a value without knowing their names.
func (b builder) addOthers(v nested) {
	b.acc.deps = append(b.acc.deps, b.r.copyable(v.deps)...)
	b.acc.masked = cmp.Or(b.acc.masked, v.masked)
	b.shape.flags |= hasOthers
}

// addColumn adds a column of a query as a field.
func (b builder) addColumn(name string, c int32) {
	if b.r.columns[c].flags&isStar != 0 {
		// The fields of a star stay together, so their names are not needed.
		v := b.r.nestedIn(c)
		v.deps = slices.Clone(b.r.copyable(v.deps))
		for i := range v.deps {
			v.deps[i].undivided = v.deps[i].undivided && v.deps[i].opaque
		}
		b.addOthers(v)
	} else {
		b.add(shapeField{name: name}, b.r.nestedIn(c))
	}
}

// finish returns the value. The builder must not be used afterwards.
func (b builder) finish() nested {
	b.acc.shape = b.shape
	v := b.r.collect(b.acc, nil)
	if !b.r.allowNesting(b.shape.depth, b.shape.size) {
		return b.r.whole(v)
	}
	return v
}

// positionalName returns the name of field i of a row, until that is cast or written to a type that names it.
func (r *resolver) positionalName(i int) string {
	switch r.rules.name {
	case "flink":
		return "EXPR$" + strconv.Itoa(i)
	case "postgres":
		return "f" + strconv.Itoa(i+1)
	}
	return "col" + strconv.Itoa(i+1)
}

// rowOfColumns returns a row of a relation as a struct.
func (r *resolver) rowOfColumns(rel *relation) nested {
	b := r.newBuilder(structShape)
	for i, c := range r.allColumns(rel)[:len(rel.cols)-rel.hiddenCols] {
		b.addColumn(rel.names[i], c)
	}
	if rel.table >= 0 && isOpen(rel) {
		b.addOthers(nested{deps: r.identityDep(r.internColumn(rel.table, "*"))})
	}
	return b.finish()
}

// An evaluator computes the values of the operands of one expression.
type evaluator struct {
	*resolver
	scope *scope
	in    selectClause
	to    *accumulator // gets all but the values
}

func (e evaluator) value(x syntax.Expr) nested { return e.evaluate(x, e.scope, e.in, e.to) }

// values returns the value of each expression.
func (e evaluator) values(list []syntax.Expr) []nested {
	values := make([]nested, len(list))
	for i, x := range list {
		values[i] = e.value(x)
	}
	return values
}

// addItem adds an expression as a field, or the columns of a star as several.
func (e evaluator) addItem(b builder, name string, x syntax.Expr) {
	if star, ok := x.(*syntax.Star); ok && e.scope != nil {
		for _, o := range e.expandStar(star, e.scope, nil) {
			b.addColumn(o.name, o.col)
			e.to.inputs = append(e.to.inputs, o.col)
		}
		return
	}
	start := len(e.to.inputs)
	v := e.value(x)
	if field, ok := x.(*syntax.Field); ok && field.Star {
		e.addRemaining(b, v, nil)
		return
	}
	f := shapeField{name: name}
	if e.references != nil {
		f.item, f.inputs = x, e.ints.store(e.to.inputs[start:])
	}
	b.add(f, v)
}

// addRemaining adds the fields of a value, except for those at some lower-case paths.
func (e evaluator) addRemaining(b builder, v nested, except map[string]bool) {
	if !v.shape.isComplete() {
		for _, path := range slices.Sorted(maps.Keys(except)) {
			if except[path] {
				v.deps = e.depsWithout(v.deps, path)
			}
		}
		b.addOthers(v)
		return
	}
	for _, f := range v.shape.fields {
		if !except[lower(f.name)] {
			b.add(shapeField{name: f.name, unnamed: f.unnamed}, e.fieldAt(v, f.name))
		}
	}
}

// addPairs adds keys that are each followed by their value. Any field may be the one with a computed key.
func (e evaluator) addPairs(b builder, args []syntax.Expr) {
	for pair := range slices.Chunk(args, 2) {
		if key, ok := constantKey(pair[0]); ok && len(pair) == 2 {
			e.addItem(b, key, pair[1])
			continue
		}
		for _, x := range pair {
			if isStarExpr(x) || isBareStar(x) {
				e.addItem(b, "", x)
			} else {
				b.addOthers(e.whole(e.value(x)))
			}
		}
	}
}

func isBareStar(x syntax.Expr) bool {
	_, ok := x.(*syntax.Star)
	return ok
}

// fieldName returns the name that a struct gives to an expression without an alias, or "".
func fieldName(x syntax.Expr) string {
	switch x := x.(type) {
	case *syntax.Ref:
		return lastPart(x.Name)
	case *syntax.Field:
		return x.Name.Text
	}
	return ""
}

// list returns the value of (a, b), ROW(a, b), STRUCT(a AS x), {'x': a}, [a, b] and MAP['x', a].
func (e evaluator) list(x *syntax.List) nested {
	if x.Kind == "ARRAY" {
		return e.oneOf(Transformation, e.values(elementsOf(x))...).inArrays(1)
	}
	hasBraces := strings.HasSuffix(x.In(e.text), "}")
	b := e.newBuilder(structShape)
	if x.Kind == "MAP" {
		b.shape.kind = mapShape
	} else if hasBraces && e.rules.name != "duckdb" {
		b.shape.kind = jsonShape
	}
	for i := 0; i < len(x.Items); i++ {
		it := &x.Items[i]
		switch {
		case it.Alias.Text != "" && x.Kind == "MAP" && !strings.HasPrefix(it.In(e.text), "'"):
			b.addOthers(e.whole(e.value(it.Expr))) // a number, which is read like an index
		case it.Alias.Text != "":
			e.addItem(b, it.Alias.Text, it.Expr)
		case (hasBraces || x.Kind == "MAP") && i+1 < len(x.Items):
			i++
			e.addPairs(b, []syntax.Expr{it.Expr, x.Items[i].Expr})
		case x.Kind == "ROW" && e.rules.name != "spark", e.rules.name == "hive":
			e.addItem(b, "", it.Expr)
		default:
			e.addItem(b, fieldName(it.Expr), it.Expr)
		}
	}
	return b.finish()
}

// elementsOf returns the elements of an array that is written out, and nil for any other expression.
func elementsOf(x syntax.Expr) (list []syntax.Expr) {
	switch x := x.(type) {
	case *syntax.Call:
		switch strings.ToUpper(x.Func) {
		case "ARRAY", "ARRAY_CONSTRUCT", "LIST_VALUE":
			return x.Args
		}
	case *syntax.List:
		for i := 0; x.Kind == "ARRAY" && i < len(x.Items); i++ {
			list = append(list, x.Items[i].Expr)
		}
	}
	return list
}

// argumentName returns the name of argument i of a call, or "".
func argumentName(x *syntax.Call, i int) string {
	if i < len(x.Names) {
		return x.Names[i]
	}
	return ""
}

// pack returns a struct with a field for each argument. A zip returns an array of structs of their elements.
func (e evaluator) pack(x *syntax.Call, name string) nested {
	b := e.newBuilder(structShape)
	isZip := strings.HasSuffix(name, "ZIP")
	for i, a := range x.Args {
		field := argumentName(x, i)
		if strings.HasPrefix(name, "STRUCT") && e.rules.name != "hive" ||
			name == "ARRAYS_ZIP" && e.rules.name != "snowflake" {
			field = cmp.Or(field, fieldName(a))
		}
		if name == "TUPLE" { // an alias names only the expression
			field = ""
		}
		if isZip {
			b.add(shapeField{name: field}, e.oneOf(Transformation, e.value(a)).inArrays(-1))
		} else {
			e.addItem(b, field, a)
		}
	}
	if isZip {
		return b.finish().inArrays(1)
	}
	return b.finish()
}

// pairs returns the value of a call whose arguments are keys and values in turn, an array of each, or one of pairs.
func (e evaluator) pairs(x *syntax.Call, kind shapeKind) nested {
	args := x.Args
	if keys := elementsOf(first(args)); len(args) == 2 && len(keys) > 0 && len(keys) == len(elementsOf(args[1])) {
		args = nil
		for i, value := range elementsOf(x.Args[1]) {
			args = append(args, keys[i], value)
		}
	}
	if entries := elementsOf(first(args)); len(args) == 1 && entries != nil && kind == mapShape {
		args = pairsOf(entries)
	}
	if x.Star {
		args = []syntax.Expr{&syntax.Star{Span: x.Span}}
	}
	b := e.newBuilder(kind)
	e.addPairs(b, args)
	return b.finish()
}

// pairsOf returns the keys and values of some rows in turn. An entry that is not written out counts as a computed key.
func pairsOf(entries []syntax.Expr) (args []syntax.Expr) {
	for _, x := range entries {
		if row, ok := x.(*syntax.List); ok && len(row.Items) == 2 {
			args = append(args, row.Items[0].Expr, row.Items[1].Expr)
		} else {
			args = append(args, x, nil)
		}
	}
	return args
}

// cast returns the value of a cast to a type with a shape, which is nil for text.
func (e evaluator) cast(x *syntax.Cast, to *shape) nested {
	v := e.value(x.X)
	if !to.isStruct() {
		return e.oneOf(Transformation, v).asJSON(to)
	}
	if call, ok := x.X.(*syntax.Call); ok && nestings[strings.ToUpper(call.Func)] == readsPath {
		v = v.asJSON(&shape{kind: jsonShape})
	}
	switch {
	case x.RenamesFields:
		b := e.newBuilder(structShape)
		for i, f := range to.fields {
			b.add(shapeField{name: f.name}, e.fieldByPosition(v, strconv.Itoa(i+1)))
		}
		v = b.finish()
	case v.shape.isStruct() && (len(v.shape.fields) == len(to.fields) || e.sharesName(v.shape, to)):
		v = e.convert(v, to, false)
		if _, isRow := x.X.(*syntax.List); isRow && !e.rules.fieldsByName {
			return v // the cast only names the fields
		}
	case !e.rules.fieldsByName && (v.shape == nil || v.shape.kind < jsonShape):
		v = e.whole(v) // fields are matched by position, which is not known
	case v.shape != nil && v.shape.kind == jsonShape:
		return e.oneOf(Transformation, e.parsed(v, to))
	}
	v.shape = to
	return e.oneOf(Transformation, v)
}

// asJSON returns the value as one whose fields have no positions. If nothing is known of it, it gets another shape.
func (v nested) asJSON(other *shape) nested {
	v.shape = cmp.Or(v.shape.unordered(), other)
	return v
}

// unordered returns the shape with JSON in place of an outermost struct.
func (s *shape) unordered() *shape {
	if s == nil || s.kind != structShape {
		return s
	}
	c := *s
	c.kind = jsonShape
	return &c
}
