package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// userFunctions are the SQL functions and macros that the script defines, by the last part of their
// name in lower case. A call of one is resolved as its body.
type userFunctions struct {
	defined       map[string]*syntax.CreateFunction
	resolvedBytes int // total size of the bodies resolved for calls
	// results has what the functions of several statements return, apart from their arguments. open is that of the function whose
	// statements are being resolved, or nil.
	results map[string]*variable
	open    *functionResult
}

// A functionResult collects what the result of a function depends on.
type functionResult struct {
	returned variable
	// queries are all that it runs. Each may decide which value it returns.
	queries []*relation
}

// addReturned adds a value that the open function may return.
func (r *resolver) addReturned(x value, at syntax.Node) {
	if f := r.functions.open; f != nil {
		r.addValue(&f.returned, at, x)
	}
}

// defineResult records the result of a function of several statements, so that later calls depend on it. Overloads count as one.
func (r *resolver) defineResult(x *syntax.Block, f *functionResult) {
	if len(f.queries) == 0 && f.returned.col < 0 {
		return
	}
	acc := r.acquire()
	defer r.release(acc)
	result := value{nodes: slices.Clone(f.returned.nodes)}
	if f.returned.col >= 0 {
		r.addColumn(f.returned.col, Identity, acc)
	}
	for _, rel := range f.queries {
		for _, c := range r.allColumns(rel) {
			r.addColumn(c, Conditional, acc)
		}
		result.nodes = append(result.nodes, rel.node)
	}
	result.col = r.computedColumn(acc, column{node: -1, item: x, masked: acc.masked})
	acc.deps = acc.deps[:0]
	for _, rel := range f.queries {
		acc.deps = append(acc.deps, rel.deps...)
	}
	result.rows = r.storeDeps(acc)

	name := lower(lastPart(x.Name))
	if r.functions.results == nil {
		r.functions.results = map[string]*variable{}
	}
	if r.functions.results[name] == nil {
		r.functions.results[name] = &variable{value: noValue}
	}
	r.addValue(r.functions.results[name], x, result)
}

// walkResult adds what a function of several statements contributes to a call of it, if the script defines one.
func (r *resolver) walkResult(x *syntax.Call, role Kind, to *accumulator) {
	if len(r.functions.results) == 0 {
		return
	}
	if v := r.functions.results[lower(lastPartOr(x.Name, x.Func))]; v != nil {
		r.useVariable(v, role, to)
		r.addColumn(v.col, transformedRole(role), to)
	}
}

// defineFunction records a function, so that later calls resolve its body.
func (r *resolver) defineFunction(x *syntax.CreateFunction) {
	name := lower(lastPart(x.Name))
	if name == "" {
		return
	}
	if x.Body == nil && x.Query == nil {
		delete(r.functions.defined, name) // the new body is not SQL
		return
	}
	if r.functions.defined == nil {
		r.functions.defined = make(map[string]*syntax.CreateFunction)
	}
	r.functions.defined[name] = x
}

// calledFunction returns the user function that a call invokes. It returns nil if the body is not
// known, if the call is recursive, or if the bodies resolved so far are several times as long as
// the script.
func (r *resolver) calledFunction(x *syntax.Call) *syntax.CreateFunction {
	if len(r.functions.defined) == 0 || x.Over != nil {
		return nil
	}
	def := r.functions.defined[lower(lastPartOr(x.Name, x.Func))]
	if def == nil || len(x.Args) > len(def.Params) {
		return nil
	}
	for _, d := range r.activeFunctions {
		if d == def {
			return nil
		}
	}
	r.functions.resolvedBytes += int(def.End-def.Start) + 16
	if r.functions.resolvedBytes > 1<<16+4*len(r.text) {
		return nil
	}
	return def
}

// functionScope returns the scope for the body of a function, where its parameters are bound to the
// arguments of a call.
func (r *resolver) functionScope(
	def *syntax.CreateFunction, x *syntax.Call, s *scope, in selectClause, to *accumulator,
) *scope {
	inner := &scope{isFunction: true}
	for i, p := range def.Params {
		inner.params = append(inner.params, param{p.Text, -1})
		arg := argumentOf(x, p.Text, i)
		if arg == nil {
			continue
		}
		acc := r.acquire()
		r.walkExpr(arg, s, Identity, in, acc)
		to.subqueries = append(to.subqueries, acc.subqueries...)
		to.flags |= acc.flags & (hasAggregate | hasWindow)
		c := r.computedColumn(acc, column{
			node: -1, item: arg, masked: acc.masked,
		})
		r.release(acc)
		inner.params[i].col = c
	}
	return inner
}

// argumentOf returns the argument for a parameter, by name or by position, or nil.
func argumentOf(x *syntax.Call, name string, place int) syntax.Expr {
	for i, n := range x.Names {
		if n != "" && strings.EqualFold(n, name) && i < len(x.Args) {
			return x.Args[i]
		}
	}
	if place < len(x.Args) && (place >= len(x.Names) || x.Names[place] == "") {
		return x.Args[place]
	}
	return nil
}

// walkFunctionBody adds what the body of a function depends on, in place of its call.
func (r *resolver) walkFunctionBody(
	def *syntax.CreateFunction, x *syntax.Call, s *scope, role Kind, in selectClause, to *accumulator,
) {
	inner := r.functionScope(def, x, s, in, to)
	r.activeFunctions = append(r.activeFunctions, def)
	noting := r.recordRefs
	r.recordRefs = false
	defer func() {
		r.recordRefs = noting
		r.activeFunctions = r.activeFunctions[:len(r.activeFunctions)-1]
	}()
	if def.Body != nil {
		r.walkExpr(def.Body, inner, role, inItems, to)
		return
	}
	rel := r.resolveQuery(def.Query, inner)
	to.subqueries = append(to.subqueries, rel.node)
	to.deps = appendRowDeps(to.deps, rel.deps, subqueryRowRole(role))
	for _, c := range r.allColumns(rel) {
		r.addColumn(c, role, to)
	}
}

// bindFunctionTable binds the result of a function whose body is a query. It returns false if the
// call invokes no such function.
func (f *fromBuilder) bindFunctionTable(x *syntax.Call, alias syntax.Alias) (int32, bool) {
	r := f.r
	def := r.calledFunction(x)
	if def == nil || def.Query == nil {
		return 0, false
	}
	inner := r.functionScope(def, x, f.scope, inFrom, f.acc)
	r.activeFunctions = append(r.activeFunctions, def)
	rel := r.resolveQuery(def.Query, inner)
	r.activeFunctions = r.activeFunctions[:len(r.activeFunctions)-1]
	if alias.Name.Text == "" {
		alias.Name.Text = lastPartOr(x.Name, x.Func)
	}
	left := f.node
	node := f.bindRelation(rel, alias, nil)
	if left >= 0 {
		r.addInput(node, left)
	}
	return node, true
}
