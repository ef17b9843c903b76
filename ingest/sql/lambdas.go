package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// mapElements returns the array of the results of a lambda, whose parameters are the elements of the other arguments.
func (e evaluator) mapElements(args []syntax.Expr) nested {
	at := slices.IndexFunc(args, isLambda)
	lambda := args[at].(*syntax.Lambda)
	inner := &scope{parent: e.scope}
	for _, p := range lambda.Params {
		inner.params = append(inner.params, param{p.Text, -1}) // one without an array is the index
	}
	var elements []int32
	for i, a := range slices.Concat(args[:at], args[at+1:]) {
		start := len(e.to.inputs)
		v := e.value(a).inArrays(-1)
		elements = append(elements, e.newColumn(column{
			deps: v.deps, shape: v.shape, masked: v.masked, inputs: e.ints.store(e.to.inputs[start:]), node: -1,
		}))
		if i < len(inner.params) {
			inner.params[i].col = elements[i]
		}
	}

	// An array of which the lambda uses nothing still decides the length.
	acc := e.acquire()
	e.walkExpr(lambda.Body, inner, Identity, e.in, acc)
	for _, c := range elements {
		if !slices.ContainsFunc(acc.inputs, func(in int32) bool { return e.isPartOf(in, c) }) {
			e.addColumn(c, Transformation, acc)
		}
	}
	return e.collect(acc, e.to).inArrays(1)
}

// isPartOf reports whether a column is another one or a field of that.
func (r *resolver) isPartOf(part, of int32) bool {
	for part > of && len(r.columns[part].inputs) > 0 {
		r.checkDeadline()
		inputs := r.columns[part].inputs
		part = min(inputs[len(inputs)-1], part-1)
	}
	return part == of
}

// foldElements returns the one value that a function computes from the results of a lambda.
func (e evaluator) foldElements(args []syntax.Expr) nested {
	if at := slices.IndexFunc(args, isLambda); at == 2 { // reduce(array, start, (sum, x) -> …, finish)
		return e.choose(e.whole(e.mapElements([]syntax.Expr{args[1], args[0], args[2]})), args[3:]...)
	}
	return e.whole(e.mapElements(args))
}

// filterEntries returns the entries of a map that a lambda accepts.
func (e evaluator) filterEntries(args []syntax.Expr) nested {
	at := slices.IndexFunc(args, isLambda)
	lambda := args[at].(*syntax.Lambda)
	v := e.oneOf(Identity, e.values(slices.Concat(args[:at], args[at+1:]))...)
	keys, areKept := comparedKeys(lambda)
	switch {
	case keys == nil:
		acc := e.acquire()
		e.addNested(v, Identity, acc)
		e.addNested(v, Conditional, acc)
		e.walkExpr(lambda, e.scope, Conditional, e.in, acc)
		return e.whole(e.collect(acc, e.to))
	case areKept:
		v = e.pickNamed(v, keys)
	default:
		v = e.without(v, keys)
	}
	v.shape = &shape{kind: mapShape}
	return v
}

// comparedKeys returns the constants of a lambda such as (k, v) -> k NOT IN ('a', 'b'), or nil for any other.
func comparedKeys(l *syntax.Lambda) (keys []string, areKept bool) {
	op, ok := l.Body.(*syntax.Op)
	isNegated := ok && op.Op == "NOT" && len(op.Args) == 1
	if isNegated {
		op, ok = op.Args[0].(*syntax.Op)
	}
	if !ok || len(op.Args) < 2 || len(l.Params) == 0 {
		return nil, false
	}
	ref, ok := op.Args[0].(*syntax.Ref)
	if !ok || len(ref.Parts) != 1 || !strings.EqualFold(ref.Parts[0].Text, l.Params[0].Text) {
		return nil, false
	}
	switch op.Op {
	case "=", "IN":
		return constantKeys(op.Args[1:]), op.Not == isNegated
	case "<>", "!=":
		return constantKeys(op.Args[1:]), isNegated
	}
	return nil, false
}
