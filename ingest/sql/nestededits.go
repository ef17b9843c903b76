package sql

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/fieldpath"
)

// parsed returns JSON as a value of a type, which may be nil. A struct takes only the keys that it declares.
func (r *resolver) parsed(v nested, to *shape) nested {
	if !to.isStruct() || !slices.ContainsFunc(v.deps, func(d dep) bool { return d.at > 0 || !d.opaque }) {
		v.shape = to
		return v
	}
	v = v.asJSON(nil)
	b := r.newBuilder(structShape)
	for _, f := range to.fields {
		if f.name == "_corrupt_record" { // Spark puts the text there if it is malformed
			b.add(shapeField{name: f.name}, r.whole(v))
		} else {
			b.add(shapeField{name: f.name}, r.parsed(r.fieldAt(v, f.name), f.shape))
		}
	}
	return b.finish().inArrays(to.arrays)
}

// update returns the first argument of a call with the fields that the others set. If replaces is set, these lose the
// values that they had.
func (e evaluator) update(x *syntax.Call, replaces bool) nested {
	old := e.oneOf(Transformation, e.value(x.Args[0]))
	function := strings.ToUpper(x.Func)
	b := e.newBuilder(jsonShape)
	if function == "WITHFIELD" || strings.HasPrefix(function, "STRUCT") {
		b.shape.kind = unknownShape // it has no keys, and the order of its fields is not known
	}
	set := map[string]bool{}
	for i := 1; i < len(x.Args); i++ {
		name := argumentName(x, i)
		if path, isOnly := editedPath(x.Args[i]); name == "" && path != "" && i+1 < len(x.Args) {
			name, replaces = path, replaces && isOnly
			i++
		}
		if name == "" {
			b.addOthers(e.whole(e.value(x.Args[i])))
			continue
		}
		if replaces && old.shape.isComplete() {
			value := e.value(x.Args[i])
			old = e.withField(old, name, &value)
			continue
		}
		set[lower(name)] = replaces
		e.addItem(b, name, x.Args[i])
	}
	if len(set) == 0 && old.shape.isComplete() {
		b.shape.kind = structShape
	}
	e.addRemaining(b, old, set)
	if !replaces {
		b.shape.flags |= isDerived | isMixed
	}
	return b.finish()
}

// elementStep matches the subscript of an array in any kind of JSON path.
var elementStep = regexp.MustCompile(`\[\s*[^"'\s]|[{,/]\s*-?\d+\s*([,}/]|$)`)

// editedPath returns the dotted path that an argument names, or "" if it is computed. isOnly is false if the edit
// leaves other values at that path, such as the other elements of an array.
func editedPath(x syntax.Expr) (path string, isOnly bool) {
	text, _ := constantString(x)
	if keys := constantKeys(elementsOf(x)); keys != nil {
		text = "{" + strings.Join(keys, ",") + "}"
	}
	text, appends := strings.CutPrefix(text, "append ") // T-SQL's JSON_MODIFY
	keys, isExact := parsePath(text)
	if !isExact {
		return "", false
	}
	return strings.Join(keys, "."), !appends && !elementStep.MatchString(text)
}

// droppedPaths returns the fields that are gone once the parts at some JSON paths are removed.
func droppedPaths(args []syntax.Expr) (paths []string) {
	for _, x := range args {
		if path, isOnly := editedPath(x); path != "" && isOnly {
			paths = append(paths, path)
		}
	}
	return paths
}

// without returns a value without the fields at some dotted paths.
func (e evaluator) without(v nested, paths []string) nested {
	dropped := map[string]bool{}
	for _, path := range paths {
		if fieldpath.IsNested(path) && v.shape.isComplete() {
			v = e.withField(v, path, nil)
		} else {
			dropped[lower(path)] = true
		}
	}
	b := e.newBuilder(cmp.Or(v.shape, &shape{}).kind)
	e.addRemaining(b, v, dropped)
	return b.finish()
}

// pick returns an object with only some keys of v, which may be given as an array. A computed key can be any of them.
func (e evaluator) pick(v nested, keys []syntax.Expr) nested {
	if list := elementsOf(first(keys)); len(keys) == 1 && list != nil {
		keys = list
	}
	names := constantKeys(keys)
	if names == nil {
		return e.choose(v, keys...)
	}
	return e.pickNamed(v, names)
}

// pickNamed is pick for constant keys.
func (e evaluator) pickNamed(v nested, names []string) nested {
	b := e.newBuilder(jsonShape)
	for _, name := range names {
		b.add(shapeField{name: name}, e.fieldAt(v, name))
	}
	return b.finish()
}

// withField returns v with a value at a path, or without that field if the value is nil. A struct keeps its order.
func (e evaluator) withField(v nested, path string, value *nested) nested {
	name, rest, isDeeper := strings.Cut(path, ".")
	edited := v.shape.find(name)
	if !v.shape.isComplete() || edited == nil && isDeeper {
		b := e.newBuilder(jsonShape)
		if value != nil {
			b.add(shapeField{name: path}, *value)
		}
		e.addRemaining(b, v, map[string]bool{lower(path): true})
		return b.finish()
	}
	b := e.newBuilder(structShape)
	for i, f := range v.shape.fields {
		same := shapeField{name: f.name, unnamed: f.unnamed}
		switch {
		case edited != &v.shape.fields[i]:
			b.add(same, e.fieldAt(v, f.name))
		case isDeeper:
			b.add(same, e.withField(e.fieldAt(v, f.name), rest, value))
		case value != nil:
			b.add(same, *value)
		}
	}
	if edited == nil && value != nil {
		b.add(shapeField{name: name}, *value)
	}
	return b.finish().inArrays(v.shape.arrays)
}
