package sql

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// operation returns the value of an operator that keeps fields apart in a role. It returns false for any other.
func (e evaluator) operation(x *syntax.Op, role Kind) (nested, bool) {
	switch {
	case x.Op == "||" && role == Identity:
		args := operandsOf(x)
		values := e.values(args)
		if e.rules.name == "postgres" {
			e.overrideKeys(args, values)
		}
		return e.concatenation(values), true
	case x.Op == "FOR" && len(x.Args) > 1 && !isLambda(x.Args[1]): // [f(x) FOR x IN list IF g(x)]
		list := x.Args[1]
		if len(x.Args) > 2 {
			list = &syntax.Call{Span: x.Span, Func: "LIST_FILTER", Args: x.Args[1:]}
		}
		return e.mapElements([]syntax.Expr{x.Args[0], list}), true
	case len(x.Args) != 2 || e.rules.name != "postgres":
		return nested{}, false
	}
	if keys := removedKeys(x); (keys != nil || x.Op == "#-") && role&Direct != 0 {
		return e.choose(e.without(e.value(x.Args[0]), keys), x.Args[1]), true
	}
	if x.Op != "@>" {
		return nested{}, false
	}
	keys := literalKeys(x.Args[1])
	if keys == nil {
		return nested{}, false
	}
	return e.whole(e.pickNamed(e.value(x.Args[0]), keys)), true
}

// literalKeys returns the keys of a string that is a JSON object, or nil.
func literalKeys(x syntax.Expr) []string {
	var object map[string]json.RawMessage
	if text, _ := constantString(x); !strings.HasPrefix(text, "{") || json.Unmarshal([]byte(text), &object) != nil {
		return nil
	}
	keys := slices.Sorted(maps.Keys(object))
	if slices.ContainsFunc(keys, func(key string) bool { return !isKey(key) }) {
		return nil
	}
	return keys
}

// concatenation returns the value of a || b or concat(a, b). It has fields if the operands are evidently no strings.
func (e evaluator) concatenation(values []nested) nested {
	v := e.oneOf(Transformation, values...)
	isJSON := e.rules.name == "postgres" && v.shape != nil
	hasConstant := slices.ContainsFunc(values, func(v nested) bool { return v.shape == nil && len(v.deps) == 0 })
	if hasConstant || !isJSON && !v.shape.isArray() {
		return e.whole(v)
	}
	return v
}

// overrideKeys removes from the values of the operands of a merge, such as jsonb's ||, the keys that a later one is
// sure to have. The last operand comes first.
func (e evaluator) overrideKeys(args []syntax.Expr, values []nested) {
	if slices.ContainsFunc(values, func(v nested) bool { return v.shape.isArray() }) {
		return
	}
	var keys []string
	for i := range values {
		v := &values[i]
		for _, key := range keys {
			e.steps++
			e.checkDeadline()
			v.deps = e.depsWithout(v.deps, key)
		}
		if own := literalKeys(args[i]); own != nil {
			keys, v.shape = append(keys, own...), &shape{kind: jsonShape}
		}
		if v.shape.hasFields() && v.shape.kind >= jsonShape && !v.shape.is(isDerived) {
			for _, f := range v.shape.fields {
				keys = append(keys, f.name)
			}
		}
	}
}

// removedKeys returns the paths that PostgreSQL's j - 'a', j - ARRAY['a', 'b'] or j #- '{a,b}' removes. It returns nil
// for any other operation.
func removedKeys(x *syntax.Op) []string {
	if x.Op != "-" && x.Op != "#-" {
		return nil
	}
	if x.Op == "#-" {
		return droppedPaths(x.Args[1:])
	}
	if text, _ := constantString(x.Args[1]); strings.HasPrefix(text, "{") { // '{a,b}'::text[]
		keys, _ := parsePath(text)
		return keys
	}
	keys := elementsOf(x.Args[1])
	if keys == nil {
		keys = x.Args[1:]
	}
	for _, k := range keys {
		// A string can also be a number, a time or an interval.
		cast, isCast := k.(*syntax.Cast)
		key, ok := constantKey(k)
		if !ok || key[0] <= '9' || isCast && (cast.Type == nil || !textTypes[cast.Type.Name]) {
			return nil
		}
	}
	return constantKeys(keys)
}
