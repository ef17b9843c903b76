package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// recordIn returns the variable if an expression is a record or an element of a collection, and otherwise nil.
func (r *resolver) recordIn(e syntax.Expr) *variable {
	var name syntax.Name
	switch x := e.(type) {
	case *syntax.Ref:
		name = x.Name
	case *syntax.Call:
		name = x.Name
	}
	if len(name.Parts) != 1 {
		return nil
	}
	return r.findVariable(name.Parts[0].Text)
}

// resolveRecordValues resolves VALUES with a whole row: PL/SQL's VALUES rec and VALUES list(i), and PL/pgSQL's VALUES (rec.*).
// It returns nil if the INSERT has something else.
func (r *resolver) resolveRecordValues(x *syntax.Insert, s *scope) *relation {
	values, ok := x.Query.Body.(*syntax.Values)
	if !ok || len(values.Rows) != 1 || len(values.Rows[0]) == 0 || x.Target == nil {
		return nil
	}
	row := values.Rows[0]
	if slices.ContainsFunc(row, isStarExpr) {
		sel := &syntax.Select{Span: values.Span}
		for _, e := range row {
			sel.Items = append(sel.Items, syntax.SelectItem{Span: e.Range(), Expr: e})
		}
		return r.resolveQuery(&syntax.Query{Span: values.Span, Body: sel}, s)
	}

	// A record has no parentheses around it.
	if len(row) != 1 || len(x.Columns) > 0 || row[0].Range().End != values.End {
		return nil
	}
	if r.rules.name != "oracle" && r.recordIn(row[0]) == nil {
		return nil
	}
	return r.recordRelation(row[0], r.resolveTable(x.Target), s)
}

// isStarExpr reports whether an expression is t.* or (e).*.
func isStarExpr(e syntax.Expr) bool {
	field, isField := e.(*syntax.Field)
	star, isStar := e.(*syntax.Star)
	return isStar && len(star.Qualifier) > 0 || isField && field.Star
}

// recordRelation returns a row with the fields of a record, in the order of the table that it is written to. If the fields are not
// known, the row has one column for all of them, and that is reported.
func (r *resolver) recordRelation(e syntax.Expr, table int32, s *scope) *relation {
	node := r.newNode(OpValues, "", e)
	v := r.recordIn(e)
	acc := r.acquire()
	defer r.release(acc)

	// The value as a whole has the columns of a query.
	var list []outputColumn
	whole := noValue
	if v != nil {
		if whole = v.value; len(v.fields) > 0 {
			whole = v.row
		}
	}
	add := func(name string, x value) outputColumn {
		acc.nextValue()
		c := column{node: node, item: e}
		if x.col >= 0 {
			r.useVariable(&variable{value: x}, Identity, acc)
			r.addColumn(x.col, Identity, acc)
			c.flags, c.masked = r.columns[x.col].flags&isStar, r.columns[x.col].masked
		}
		r.addInputs(node, acc.subqueries)
		acc.subqueries = acc.subqueries[:0]
		return outputColumn{name: name, col: r.computedColumn(acc, c)}
	}
	isKnown := v != nil && whole.col < 0
	if whole.col >= 0 {
		if row := r.rowIn(whole.col); row != nil {
			isKnown = true
			for _, o := range r.expandTable(&binding{rel: row}, &syntax.Star{Span: e.Range()}, nil) {
				list = append(list, add(o.name, value{col: o.col, rows: whole.rows, nodes: whole.nodes}))
			}
		}
	}
	if !isKnown {
		r.addUnresolved(Unresolved{Span: e.Range(), Name: "*"}.Because(problem.RecordFieldsUnknown.New()))
		r.walkExpr(e, s, Identity, inItems, acc)
		r.addInputs(node, acc.subqueries)
		return r.newRelation([]outputColumn{{name: "*", col: r.computedColumn(acc, column{node: node, item: e, flags: isStar})}}, node)
	}

	// Fields that were set one by one have the names of the table's columns.
	if info := r.loadSchema(table); info.known && !slices.ContainsFunc(list, func(o outputColumn) bool { return o.name == "*" }) {
		for i, name := range info.names {
			if i < len(list) {
				list[i].name = name
			} else if whole.col < 0 {
				list = append(list, add(name, noValue))
			}
		}
	}
	for _, f := range v.fields {
		o := add(f.name, f.value)
		if i := slices.IndexFunc(list, func(o outputColumn) bool { return strings.EqualFold(o.name, f.name) }); i >= 0 {
			list[i] = o
		} else {
			list = append(list, o)
		}
	}
	return r.newRelation(list, node)
}

// assignRecord adds the assignments of PL/SQL's UPDATE … SET ROW = rec to w. It returns false for another assignment.
func (r *resolver) assignRecord(a *syntax.Assignment, table int32, f *fromBuilder, w *tableWrite) bool {
	if r.rules.name != "oracle" || table < 0 || a.Value == nil || len(a.Targets) != 1 || !strings.EqualFold(a.Targets[0].In(r.text), "ROW") {
		return false
	}
	rel := r.recordRelation(a.Value, table, f.scope)
	r.addInput(f.node, rel.node)
	for i, name := range rel.names {
		w.assigned = append(w.assigned, assignedColumn{name, rel.cols[i], a})
	}
	return true
}
