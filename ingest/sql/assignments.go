package sql

import (
	"headwater/ingest/sql/syntax"
)

// assignRows sets variables to the columns of a query, or a single one to its row.
func (r *resolver) assignRows(to []syntax.Name, rel *relation, at syntax.Node) {
	if len(to) == 0 {
		return
	}
	x := value{col: -1, rows: rel.deps, nodes: []int32{rel.node}}
	cols := r.allColumns(rel)
	if len(to) == 1 {
		x.col = r.rowColumn(rel, at)
	}
	for i, name := range to {
		if len(to) > 1 && len(cols) > 0 {
			x.col = cols[min(i, len(cols)-1)]
		}
		r.setVariable(name, x)
	}
}

// resolveSet resolves assignments, calls of procedures, and FETCH.
func (r *resolver) resolveSet(x *syntax.Set, outer *scope) {
	for i := range x.Assignments {
		a := x.Assignments[i]
		if x.Name == "FETCH" {
			a.Value = r.fetchedCursor(a.Value)
		}
		if rel := r.resolveScriptQuery(a.Value, outer); rel != nil {
			r.assignRows(a.Targets, rel, a.Value)
			if x.Name == "RETURN" {
				r.addReturned(value{col: r.rowColumn(rel, a.Value)}, a.Value)
			}
			continue
		}
		if ref, ok := a.Value.(*syntax.Ref); ok && len(a.Targets) > 1 && len(ref.Parts) == 1 {
			if v := r.findVariable(ref.Parts[0].Text); v != nil && r.assignFields(a.Targets, v.value) {
				continue
			}
		}
		v := r.valueOf(a.Value, outer)
		r.recordCall(a.Value, v.col)
		if x.Name == "RETURN" {
			r.addReturned(v, a.Value)
		}
		for _, name := range a.Targets {
			r.needAssignedField(name)
			r.setVariable(name, v)
		}
	}
}

// isRef reports whether an expression is a name.
func isRef(e syntax.Expr) bool {
	_, ok := e.(*syntax.Ref)
	return ok
}

// assignFields sets variables to the fields of a row, such as that of a cursor. It returns false if x is no row.
func (r *resolver) assignFields(to []syntax.Name, x value) bool {
	if x.col < 0 {
		return false
	}
	row := r.rowIn(x.col)
	if row == nil {
		return false
	}
	cols := r.allColumns(row)
	for i, name := range to {
		if len(cols) > 0 {
			x.col = cols[min(i, len(cols)-1)]
		}
		r.setVariable(name, x)
	}
	return true
}

// resolveScriptQuery resolves an expression of a script that reads tables, such as SET x = (SELECT …) or IF EXISTS
// (SELECT …), as a query of its own. It returns nil if there is no subquery.
func (r *resolver) resolveScriptQuery(e syntax.Expr, outer *scope) *relation {
	if e == nil {
		return nil
	}
	reads := false
	syntax.Inspect(e, func(n syntax.Node) bool {
		_, query := n.(*syntax.Query)
		reads = reads || query
		return !reads
	})
	if !reads {
		return nil
	}
	var rel *relation
	if sub, ok := e.(*syntax.Subquery); ok && sub.Kind == "SCALAR" {
		rel = r.resolveQuery(sub.Query, outer)
	} else {
		at := e.Range()
		items := []syntax.SelectItem{{Span: at, Expr: e}}
		rel = r.resolveQuery(&syntax.Query{Span: at, Body: &syntax.Select{Span: at, Items: items}}, outer)
	}
	r.emitQuery(rel, e)
	return rel
}

// assignItems sets the variables that a select list assigns: SELECT @a = x, @b := y.
func (r *resolver) assignItems(q *syntax.Query, rel *relation) {
	r.eachAssignedItem(q, func(i int, to syntax.Name) {
		s := q.Body.(*syntax.Select)
		if v := r.findVariable(to.Parts[0].Text); v != nil && v.col >= 0 && r.mayFindNoRow(s) {
			// It then keeps its value.
			r.branches++
			defer func() { r.branches-- }()
		}
		if len(s.Items) == len(rel.cols) {
			r.setVariable(to, value{col: rel.cols[i], rows: rel.deps, nodes: []int32{rel.node}})
		}
	})
}

// eachAssignedItem calls f with the index and the variable of each item that sets one.
func (r *resolver) eachAssignedItem(q *syntax.Query, f func(int, syntax.Name)) {
	if q == nil {
		return
	}
	sel, ok := q.Body.(*syntax.Select)
	if !ok {
		return
	}
	for i := range sel.Items {
		op, ok := sel.Items[i].Expr.(*syntax.Op)
		if !ok || len(op.Args) != 2 ||
			op.Op != ":=" && (op.Op != "=" && op.Op != "+=" && op.Op != "-=" || r.rules.name != "tsql") {
			continue
		}
		if v, ok := op.Args[0].(*syntax.Variable); ok {
			f(i, syntax.Name{Span: v.Span, Parts: []syntax.Ident{{Span: v.Span, Text: v.Name}}})
		}
	}
}
