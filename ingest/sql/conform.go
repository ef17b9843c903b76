package sql

import (
	"cmp"
	"slices"
	"strings"
)

// convert is conform for a cast or a write. If byName is set, and always in ClickHouse, fields are matched by name
// unless the two types have no name in common.
func (r *resolver) convert(v nested, to *shape, byName bool) nested {
	isClickHouse := r.rules.name == "clickhouse"
	r.convertsByName = byName || isClickHouse
	defer func() { r.convertsByName = false }()
	v = r.conform(v, to)

	// These engines drop the fields that the type lacks.
	if isClickHouse || r.rules.name == "duckdb" {
		if extra := r.extraFields("", v.shape, to); extra != nil {
			return evaluator{resolver: r}.without(v, extra).inArrays(v.shape.arrays)
		}
	}
	return v
}

// extraFields returns the paths of the fields that a type is sure to lack.
func (r *resolver) extraFields(prefix string, from, to *shape) (paths []string) {
	if !from.isStruct() || !to.isComplete() || to.is(isListed) && r.partial || !r.sharesName(from, to) {
		return nil
	}
	r.steps += len(from.fields)
	for _, f := range from.fields {
		if same := to.find(f.name); same == nil {
			paths = append(paths, prefix+f.name)
		} else {
			paths = append(paths, r.extraFields(prefix+f.name+".", f.shape, same.shape)...)
		}
	}
	return paths
}

// sharesName reports whether two structs have a field of the same name.
func (r *resolver) sharesName(from, to *shape) bool {
	r.checkDeadline()
	return slices.ContainsFunc(from.fields, func(f shapeField) bool {
		r.steps++
		return !f.unnamed && to.find(f.name) != nil
	})
}

// conform renames the fields of a struct to those of another type, where the engine matches them by position.
func (r *resolver) conform(v nested, to *shape) nested {
	if !r.needsRenaming(v.shape, to) {
		return v
	}
	b := r.newBuilder(structShape)
	for i, f := range v.shape.fields {
		target := r.counterpart(v.shape, to, i)
		b.add(shapeField{name: target.name, unnamed: target.unnamed}, r.conform(r.fieldAt(v, f.name), target.shape))
	}
	return b.finish().inArrays(v.shape.arrays)
}

// needsRenaming reports whether conform changes a name at any depth.
func (r *resolver) needsRenaming(from, to *shape) bool {
	if from == to || !from.isStruct() || !to.isStruct() || len(from.fields) != len(to.fields) {
		return false
	}
	r.steps += len(from.fields)
	for i, f := range from.fields {
		target := r.counterpart(from, to, i)
		if !strings.EqualFold(f.name, target.name) || r.needsRenaming(f.shape, target.shape) {
			return true
		}
	}
	return false
}

// counterpart returns the field that field i of a struct becomes in another type with as many fields.
func (r *resolver) counterpart(from, to *shape, i int) *shapeField {
	f := &from.fields[i]
	if !f.unnamed && (r.rules.fieldsByName || r.convertsByName && r.sharesName(from, to)) {
		return cmp.Or(to.find(f.name), f)
	}
	if same := to.find(f.name); same != nil && (from.is(isPartial) || to.is(isPartial)) {
		return same
	}
	return &to.fields[i]
}
