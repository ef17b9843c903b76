package sql

import (
	"strings"

	"headwater/ingest/sql/syntax"
)

// windowTables are functions that assign the rows of a table to time windows.
var windowTables = wordSet(`TUMBLE HOP CUMULATE SESSION TUMBLE_TABLE HOP_TABLE`)

// bindWindowTable binds TABLE(TUMBLE(TABLE t, DESCRIPTOR(ts), …)): the columns of the table, and
// the bounds of the window. It returns false if the call is something else.
func (f *fromBuilder) bindWindowTable(x *syntax.TableFunc) (int32, bool) {
	call := inTable(x.Call)
	if !windowTables[strings.ToUpper(call.Func)] {
		return 0, false
	}
	r := f.r
	inner := &scope{parent: f.scope.parent}
	g := r.newFromBuilder(inner)
	switch {
	case tableArg(call) != nil:
		g.bindRef(tableArg(call))
	case queryArg(call) != nil:
		rel := r.resolveQuery(queryArg(call), f.scope.parent)
		g.bindRelation(rel, syntax.Alias{}, nil)
	case len(call.Args) > 0:
		// RisingWave and Materialize: TUMBLE(t, ts, …).
		ref, ok := call.Args[0].(*syntax.Ref)
		if !ok {
			r.release(g.acc)
			return 0, false
		}
		g.bindRef(&syntax.Table{Span: ref.Span, Name: ref.Name})
	default:
		r.release(g.acc)
		return 0, false
	}
	node := r.newNode(OpWindow, call.Func, x)
	r.addInput(node, g.node)
	list := r.expandStar(&syntax.Star{Span: call.Span}, inner, r.acquireList())
	acc := r.acquire()
	for _, a := range call.Args {
		f.addTimeColumn(a, inner, acc)
	}
	deps := normalize(acc.deps)
	for i := range deps {
		deps[i] = deps[i].whole()
	}
	bound := r.newColumn(column{deps: r.deps.store(deps), inputs: r.ints.store(acc.inputs), node: node, item: call})
	r.release(acc)
	for _, n := range [...]string{"window_start", "window_end", "window_time"} {
		list = append(list, outputColumn{n, bound, false})
	}
	rel := r.newRelation(list, node)
	r.inheritOpenSources(rel, inner, nil)
	r.releaseList(list)
	rel.deps = g.finish()
	return f.bindRelation(rel, x.Alias, nil), true
}

// inTable returns the call within TABLE(…), or call itself.
func inTable(call *syntax.Call) *syntax.Call {
	for strings.EqualFold(call.Func, "TABLE") && len(call.Args) == 1 {
		inner, ok := call.Args[0].(*syntax.Call)
		if !ok {
			break
		}
		call = inner
	}
	return call
}

// tableArg returns the table that a call takes as an argument, or nil.
func tableArg(call *syntax.Call) *syntax.Table {
	if call.Table != nil {
		return call.Table
	}
	for _, a := range call.Args {
		if c, ok := a.(*syntax.Call); ok && c.Table != nil {
			return c.Table
		}
	}
	return nil
}

// queryArg returns the query that a call takes as an argument, or nil.
func queryArg(call *syntax.Call) *syntax.Query {
	if call.Query != nil {
		return call.Query
	}
	for _, a := range call.Args {
		if c, ok := a.(*syntax.Call); ok && c.Query != nil {
			return c.Query
		}
		if s, ok := a.(*syntax.Subquery); ok && s.Kind == "SCALAR" {
			return s.Query
		}
	}
	return nil
}

// addTimeColumn adds the time column of a window: DESCRIPTOR(ts), TIMECOL => DESCRIPTOR(ts), or the
// column itself.
func (f *fromBuilder) addTimeColumn(e syntax.Expr, s *scope, acc *accumulator) {
	switch x := e.(type) {
	case *syntax.Call:
		if strings.EqualFold(x.Func, "DESCRIPTOR") && len(acc.deps) == 0 {
			for _, a := range x.Args {
				f.r.walkExpr(a, s, Identity, inFrom, acc)
			}
		}
	case *syntax.Ref:
		if len(acc.deps) > 0 || len(x.Parts) != 1 || len(s.tables) != 1 || s.tables[0].name == nil {
			return
		}
		if !f.r.matchesName(&s.tables[0], x.Parts) {
			f.r.walkExpr(x, s, Identity, inFrom, acc)
		}
	}
}

// bindTableArgument binds a function that takes a table. Its output has the columns of the table.
func (f *fromBuilder) bindTableArgument(call *syntax.Call, alias syntax.Alias) int32 {
	r := f.r
	inner := &scope{parent: f.scope.parent}
	g := r.newFromBuilder(inner)
	if call.Table != nil {
		g.bindRef(call.Table)
	} else {
		g.bindDerived(&syntax.Derived{Span: call.Query.Span, Query: call.Query})
	}
	node := r.newNode(OpTableFunction, call.Func, call)
	r.addInput(node, g.node)
	rel := r.scopeRelation(inner, node, call)
	rel.deps = g.finish()
	return f.bindRelation(rel, alias, nil)
}

// bindVectorSearch binds BigQuery's VECTOR_SEARCH(TABLE t, 'column', query, …). Each row has a row of the query, a row of the
// table, and their distance.
func (f *fromBuilder) bindVectorSearch(call *syntax.Call, alias syntax.Alias) int32 {
	r := f.r
	inner := &scope{parent: f.scope.parent}
	g := r.newFromBuilder(inner)
	g.bindDerived(&syntax.Derived{Span: call.Span, Query: queryArg(call)})
	g.bindRef(call.Table)
	rel := &relation{table: -1, node: r.newNode(OpTableFunction, call.Func, call)}
	acc := r.acquire()
	for i, name := range []string{"query", "base"} {
		row := inner.tables[i].rel
		r.addInput(rel.node, row.node)
		c := r.rowColumn(row, call)
		r.addColumn(c, Transformation, acc)
		rel.names, rel.cols = append(rel.names, name), append(rel.cols, c)
	}
	distance := r.computedColumn(acc, column{node: rel.node, item: call})
	r.release(acc)
	rel.names, rel.cols = append(rel.names, "distance"), append(rel.cols, distance)
	rel.deps = g.finish()
	return f.bindRelation(rel, alias, nil)
}
