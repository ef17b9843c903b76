package sql

import (
	"strconv"

	"headwater/ingest/sql/syntax"
)

// resolveQuery resolves a query. Outer has the CTEs that are visible and, for a correlated
// subquery, the enclosing tables.
func (r *resolver) resolveQuery(q *syntax.Query, outer *scope) *relation {
	if q == nil {
		return r.emptyRelation(nil)
	}
	if !r.enter(q) {
		return r.emptyRelation(q)
	}
	defer r.leave(q, r.resolvedBytes)
	capture := r.captureScope // the caller means the body, and not a common table expression
	r.captureScope = false
	s := r.resolveWith(q.With, outer)
	r.captureScope = capture
	var rel *relation
	var named []binding // the tables that pipes can refer to
	if sel, ok := q.Body.(*syntax.Select); ok {
		captured := len(q.Pipes) > 0 && isFromOnly(sel)
		r.captureScope = capture || captured
		rel = r.resolveSelect(sel, q, s)
		if captured {
			named = r.capturedScope.tables
		}
	} else {
		if t, ok := q.Body.(*syntax.TableQuery); ok {
			rel, named = r.resolveTableQuery(t, s)
		} else {
			rel = r.resolveSetExpr(q.Body, s)
		}
		if len(q.Order) > 0 {
			rel = r.sortRelation(rel, q.Order, s)
		}
	}
	if q.Limit != nil || q.Offset != nil || len(q.LimitBy) > 0 {
		rel = r.limitRelation(rel, q, s)
	}
	for i := range q.Pipes {
		if q.Pipes[i].With != nil {
			s = r.resolveWith(q.Pipes[i].With, s)
			continue
		}
		rel, named = r.resolvePipe(rel, &q.Pipes[i], named, s)
	}
	return rel
}

// emptyRelation returns a relation without columns. It is the result for missing or unknown syntax.
func (r *resolver) emptyRelation(at syntax.Node) *relation {
	return &relation{table: -1, node: r.newNode(OpValues, "", at)}
}

// resolveSetExpr resolves the body of a query.
func (r *resolver) resolveSetExpr(e syntax.SetExpr, s *scope) *relation {
	switch x := e.(type) {
	case *syntax.Select:
		return r.resolveSelect(x, nil, s)
	case *syntax.Query:
		return r.resolveQuery(x, s)
	case *syntax.SetOp:
		return r.resolveSetOp(x, s)
	case *syntax.Values:
		rel := r.resolveValues(x, s)
		rel.isUnread = len(x.Rows) == 0 // what the parser puts in place of a missing query
		return rel
	case *syntax.TableQuery:
		rel, _ := r.resolveTableQuery(x, s)
		return rel
	}
	return r.emptyRelation(e)
}

// resolveTableQuery resolves TABLE t. It also returns the binding of t.
func (r *resolver) resolveTableQuery(x *syntax.TableQuery, s *scope) (*relation, []binding) {
	inner := &scope{parent: s}
	f := r.newFromBuilder(inner)
	f.bindRef(x.Table)
	return r.selectStar(f, x), inner.tables
}

// selectStar returns the relation of SELECT * over the references that f has bound. It finishes f.
func (r *resolver) selectStar(f *fromBuilder, at syntax.Node) *relation {
	rel := r.scopeRelation(f.scope, f.node, at)
	rel.deps = f.finish()
	return rel
}

// hasStar reports whether the relation has an unknown number of columns.
func (r *resolver) hasStar(rel *relation) bool {
	if rel.table >= 0 {
		return len(rel.openSources) > 0
	}
	if len(rel.openSources) == 0 {
		return false
	}
	for _, c := range rel.cols {
		if c >= 0 && r.columns[c].flags&isStar != 0 {
			return true
		}
	}
	return false
}

// unknownColumns returns the column with which the analysis replaces those of a table with an unknown schema, or -1.
func (r *resolver) unknownColumns(rel *relation) int32 {
	for _, c := range rel.cols {
		if c >= 0 && r.columns[c].flags&isStar != 0 {
			return c
		}
	}
	return -1
}

// resolveValues resolves VALUES.
func (r *resolver) resolveValues(x *syntax.Values, s *scope) *relation {
	rel := &relation{table: -1, node: r.newNode(OpValues, "", x)}
	if len(x.Rows) == 0 {
		return rel
	}
	width := 0
	for _, row := range x.Rows {
		width = max(width, len(row))
	}
	rel.names = make([]string, width)
	rel.cols = make([]int32, width)
	acc := r.acquire()
	defer r.release(acc)
	for i := range width {
		rel.names[i] = valuesName(r.rules.name, i)
		acc.nextValue()
		var item syntax.Node
		for _, row := range x.Rows {
			if i < len(row) {
				if item == nil {
					item = row[i]
				}
				if _, ok := row[i].(*syntax.Literal); !ok {
					r.walkExpr(row[i], s, Identity, inItems, acc)
				}
			}
		}
		rel.cols[i] = r.computedColumn(acc, column{node: rel.node, item: item})
	}
	r.addInputs(rel.node, acc.subqueries)
	return rel
}

// valuesName returns the name of column i of VALUES in a dialect.
func valuesName(dialect string, i int) string {
	switch dialect {
	case "trino":
		return "_col" + strconv.Itoa(i)
	case "spark", "hive", "doris":
		return "col" + strconv.Itoa(i+1)
	case "mysql":
		return "column_" + strconv.Itoa(i)
	case "flink":
		return "EXPR$" + strconv.Itoa(i)
	}
	return "column" + strconv.Itoa(i+1)
}

// sortRelation returns rel with the ORDER BY of a set operation, which refers to its output
// columns.
func (r *resolver) sortRelation(rel *relation, order []syntax.OrderItem, s *scope) *relation {
	inner := &scope{parent: s, tables: []binding{{rel: rel}}}
	acc := r.acquire()
	defer r.release(acc)
	for i := range order {
		if c := r.ordinalColumn(order[i].Expr, rel); c >= 0 {
			r.addColumn(c, Sort, acc)
			continue
		}
		r.walkExpr(order[i].Expr, inner, Sort, inOrder, acc)
	}
	out := *rel
	out.node = r.newNode(OpSort, "", spanNode{order[0].Start, order[len(order)-1].End})
	r.addInput(out.node, rel.node)
	r.addInputs(out.node, acc.subqueries)
	r.addClauseColumns(out.node, acc.inputs)
	acc.deps = append(acc.deps, rel.deps...)
	out.deps = r.storeDeps(acc)
	return &out
}

// ordinalColumn returns the column that an expression such as the 2 of ORDER BY 2 refers to, or -1.
func (r *resolver) ordinalColumn(e syntax.Expr, rel *relation) int32 {
	if i := ordinalIndex(e); i >= 0 && i < len(rel.cols) {
		return r.columnAt(rel, i)
	}
	return -1
}

// ordinalIndex returns the index that a literal ordinal refers to, or -1 if e is none.
func ordinalIndex(e syntax.Expr) int {
	l, ok := e.(*syntax.Literal)
	if !ok || l.Kind != "NUMBER" || len(l.Value) == 0 || len(l.Value) > 4 {
		return -1
	}
	n := 0
	for i := 0; i < len(l.Value); i++ {
		c := l.Value[i]
		if c < '0' || c > '9' {
			return -1
		}
		n = n*10 + int(c-'0')
	}
	return n - 1
}

// limitRelation returns rel with the LIMIT and OFFSET of a query, whose expressions may contain
// subqueries.
func (r *resolver) limitRelation(rel *relation, q *syntax.Query, s *scope) *relation {
	out := *rel
	at := syntax.Node(q)
	if q.Limit != nil {
		at = q.Limit
	}
	out.node = r.newNode(OpLimit, "", at)
	r.addInput(out.node, rel.node)
	acc := r.acquire()
	defer r.release(acc)
	if q.Limit != nil {
		r.walkExpr(q.Limit, s, Filter, inItems, acc)
	}
	if q.Offset != nil {
		r.walkExpr(q.Offset, s, Filter, inItems, acc)
	}
	if len(q.LimitBy) > 0 {
		inner := &scope{parent: s, tables: []binding{{rel: rel}}}
		for _, e := range q.LimitBy {
			r.walkExpr(e, inner, Filter, inItems, acc)
		}
	}
	r.addInputs(out.node, acc.subqueries)
	r.addClauseColumns(out.node, acc.inputs)
	if len(acc.deps) > 0 {
		acc.deps = append(acc.deps, rel.deps...)
		out.deps = r.storeDeps(acc)
	}
	return &out
}
