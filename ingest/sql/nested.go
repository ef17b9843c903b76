package sql

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/budget"
	"headwater/internal/problem"
)

// A nested is a value that may have fields: a struct, a map, JSON, or an array of these.
//
//  1. The lineage of all fields is in deps. Each dep has the place in the value that its base column reaches, and
//     whether the fields of the base column keep their paths below that place.
//  2. Arrays are transparent: an array and its elements have the same places.
//  3. Only the role Identity and addKept preserve places. Any other use makes all of the result depend on all of the
//     value, so that an unknown function loses precision, but no source.
//  4. The shape only adds the names and the order of fields. It is nil if they are not known.
type nested struct {
	deps   depSet
	shape  *shape
	masked string // see column.masked
}

// A place is a path within a value. Its ID is its index in resolver.places + 1, and 0 is the value as a whole.
type place struct {
	name    string // the first segment
	unnamed bool   // the engine chose the name, and the type of a target can replace it
	rest    int32  // the ID of the other segments
	depth   int
}

// nestedIn returns the value of column c.
func (r *resolver) nestedIn(c int32) nested {
	col := &r.columns[c]
	return nested{col.deps, col.shape, col.masked}
}

// withValue returns a new column that is computed from column c, and has another value.
func (r *resolver) withValue(c int32, v nested) int32 {
	col := r.columns[c]
	col.deps, col.shape, col.masked = v.deps, v.shape, v.masked
	col.inputs, col.flags = r.ints.store([]int32{c}), col.flags&^isCopy
	return r.newColumn(col)
}

// evaluate returns the value of an expression. It adds all else to the accumulator, such as the inputs.
func (r *resolver) evaluate(e syntax.Expr, s *scope, in selectClause, to *accumulator) nested {
	acc := r.acquire()
	r.walkExpr(e, s, Identity, in, acc)
	return r.collect(acc, to)
}

// collect releases an accumulator and returns its value. It adds all else to another accumulator, unless that is nil.
func (r *resolver) collect(acc, to *accumulator) nested {
	if to != nil {
		to.inputs = append(to.inputs, acc.inputs...)
		to.subqueries = append(to.subqueries, acc.subqueries...)
		to.flags |= acc.flags &^ isStar
	}
	v := nested{r.storeDeps(acc), acc.shape, acc.masked}
	r.release(acc)
	return v
}

// addNested adds a value that is used in a role. Several values with the role Identity are alternatives.
func (r *resolver) addNested(v nested, role Kind, to *accumulator) {
	if role == Identity {
		r.addKept(v, role, Identity, to)
		return
	}
	to.deps = appendDeps(to.deps, r.copyable(v.deps), role)
	to.compact()
	if role&Direct != 0 {
		to.masked = cmp.Or(to.masked, v.masked)
	}
}

// addKept adds a value whose fields survive a step of a direct kind. The result of the step is used in a role.
func (r *resolver) addKept(v nested, role, step Kind, to *accumulator) {
	if role != Identity {
		r.addNested(v, compose(role, step), to)
		return
	}
	if step != Identity {
		v.shape = v.shape.with(isDerived)
	}
	if to.shape != nil && !to.byName {
		v = r.conform(v, to.shape)
	}
	for _, d := range r.copyable(v.deps) {
		d.kinds = compose(step, d.kinds)
		to.deps = append(to.deps, d)
		to.unshaped = to.unshaped || v.shape == nil && d.kinds&Direct != 0
	}
	to.compact()
	to.masked = cmp.Or(to.masked, v.masked)
	to.shape = r.mergeShapes(to.shape, v.shape)
	if to.unshaped {
		to.shape = to.shape.with(isDerived | isMixed)
	}
}

// walkKept is addKept for expressions.
func (r *resolver) walkKept(s *scope, role, step Kind, in selectClause, to *accumulator, list ...syntax.Expr) {
	for _, e := range list {
		if _, isConstant := e.(*syntax.Literal); isConstant || role != Identity {
			r.walkExpr(e, s, compose(role, step), in, to)
		} else {
			r.addKept(r.evaluate(e, s, in, to), role, step, to)
		}
	}
}

// oneOf returns the value that a step of a direct kind picks from some others.
func (r *resolver) oneOf(step Kind, values ...nested) nested {
	acc := r.acquire()
	for _, v := range values {
		r.addKept(v, Identity, step, acc)
	}
	return r.collect(acc, nil)
}

// whole returns a value of which every part depends on all of v.
func (r *resolver) whole(v nested) nested {
	acc := r.acquire()
	r.addNested(v, Transformation, acc)
	return r.collect(acc, nil)
}

// fieldAt returns the field of a value at a dotted path.
func (r *resolver) fieldAt(v nested, path string) nested {
	for name := range strings.SplitSeq(path, ".") {
		v = r.field(v, name)
	}
	return v
}

// field returns a field of a value.
func (r *resolver) field(v nested, name string) nested {
	f := v.shape.find(name)
	if f != nil {
		name, v.deps = f.name, r.depsNear(v.deps, f.name)
	}
	r.steps += len(v.deps)
	isAssigned := f != nil && f.isAssigned && !v.shape.is(isMixed)
	isKnown := f != nil || slices.ContainsFunc(v.deps, func(d dep) bool {
		return d.at > 0 && strings.EqualFold(r.places[d.at-1].name, name)
	})
	acc := r.acquire()
	for _, d := range v.deps {
		switch {
		case d.at > 0 && strings.EqualFold(r.places[d.at-1].name, name):
			d.at = r.places[d.at-1].rest
		case d.at > 0 && !isKnown && (r.places[d.at-1].unnamed || v.shape.isStruct()):
			// The query would fail unless the engine has given this name to one of the fields.
			d = d.whole()
		case d.at > 0, !d.opaque && isAssigned:
			continue
		case !d.opaque:
			d = r.intoBase(d, name)
			if r.isRemoved(d) {
				continue
			}
		}
		acc.deps = append(acc.deps, d)
	}

	acc.masked = v.masked
	if f != nil {
		acc.shape = f.shape.with(v.shape.flags & (isDerived | isMixed | isStored))
		if f.isAssigned && v.masked != "" {
			acc.masked = f.masked
		}
	}
	return r.collect(acc, nil)
}

// depsNear returns a part of a set with all that matters to one field. It keeps the index of the latest large set, so
// that reading all fields of a wide struct takes linear time.
func (r *resolver) depsNear(s depSet, name string) []dep {
	const large = 64
	if len(s) < large {
		return s
	}
	if len(r.indexedSet) != len(s) || &r.indexedSet[0] != &s[0] {
		r.indexedSet, r.depsByField = s, map[string][]dep{}
		r.steps += 10 * len(s) // an entry takes as long as several steps
		for _, d := range s {
			key := ""
			if d.at > 0 {
				key = lower(r.places[d.at-1].name)
			}
			r.depsByField[key] = append(r.depsByField[key], d)
		}
	}
	return slices.Concat(r.depsByField[""], r.depsByField[lower(name)])
}

// intoBase returns the dependency on a field of the base column of d.
func (r *resolver) intoBase(d dep, name string) dep {
	b := r.baseColumns[d.base]
	if !r.allowNesting(strings.Count(b.path, ".")+1, 1+(len(b.path)+len(name))/bytesPerField) {
		return d.whole()
	}
	d.base, d.undivided = r.internColumn(b.table, b.fieldPrefix()+name), false
	return d
}

// fieldPrefix returns what the paths of the fields of b begin with. The fields of a whole row are columns.
func (b baseColumn) fieldPrefix() string {
	if b.path == "*" || b.path == "" {
		return ""
	}
	return b.path + "."
}

// intoField returns d as a dependency of a value that has the value of d in a field.
func (r *resolver) intoField(d dep, name string, unnamed bool) dep {
	p := place{name: name, unnamed: unnamed, rest: d.at, depth: 1}
	if d.at > 0 {
		p.depth += r.places[d.at-1].depth
	}
	id, ok := r.placeIDs[p]
	if !ok {
		if !r.allowNesting(p.depth, 1) {
			return d.whole()
		}
		if r.placeIDs == nil {
			r.placeIDs = map[place]int32{}
		}
		r.places = append(r.places, p)
		id = int32(len(r.places))
		r.placeIDs[p] = id
	}
	d.at = id
	return d
}

// intoPlace is intoField for all segments of a place.
func (r *resolver) intoPlace(d dep, at int32) dep {
	if at == 0 {
		return d
	}
	p := r.places[at-1]
	return r.intoField(r.intoPlace(d, p.rest), p.name, p.unnamed)
}

// inArrays returns the value within n more levels of arrays. For n = -1 that is its element.
func (v nested) inArrays(n int) nested {
	if n == 0 || v.shape == nil && n < 0 {
		return v
	}
	s := *cmp.Or(v.shape, &shape{})
	s.arrays = max(s.arrays+n, 0)
	v.shape = &s
	return v
}

// bytesPerField is the length of a path from which it counts as several fields.
const bytesPerField = 128

// allowNesting reports whether n more fields may be followed at a depth. If not, the caller uses the value as a whole.
func (r *resolver) allowNesting(depth, n int) bool {
	r.nestedFields += n
	err := cmp.Or(budget.SQLFieldDepth.Check(depth), budget.SQLFields.Check(r.nestedFields))
	if err != nil {
		r.reportLimit(nil, problem.FieldsOverLimit.New(err))
	}
	return err == nil
}
