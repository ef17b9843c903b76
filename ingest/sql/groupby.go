package sql

import "headwater/ingest/sql/syntax"

// addGroupBy adds the aggregation of a SELECT with the keys of GROUP BY or DISTINCT ON.
func (f *fromBuilder) addGroupBy(sel *selectList) {
	r, x := f.r, sel.tree
	tree := syntax.Node(x)
	if x.GroupBy != nil {
		tree = spanNode(x.GroupBy.Span)
	}
	node := r.newNode(OpAggregate, "", tree)
	if f.node >= 0 {
		r.addInput(node, f.node)
	}
	f.node = node
	subqueries, inputs := len(f.acc.subqueries), len(f.acc.inputs)
	if x.GroupBy != nil {
		for _, k := range x.GroupBy.Keys {
			f.addKey(k, sel, GroupBy, inGroup)
		}
		// Spark prefers a column of that name to the keyword ALL.
		if x.GroupBy.All && r.rules.name == "spark" && r.anyHasColumn(sel.scope.tables, "all") {
			name := syntax.Name{Span: x.GroupBy.Span, Parts: []syntax.Ident{{Span: x.GroupBy.Span, Text: "all"}}}
			f.addKey(&syntax.Ref{Name: name}, sel, GroupBy, inGroup)
		} else if x.GroupBy.All {
			for i := range x.Items {
				if c := sel.itemColumn(r, i); c >= 0 && r.columns[c].flags&hasAggregate == 0 {
					r.addColumn(c, GroupBy, f.acc)
				}
			}
		}
	}
	for _, k := range x.DistinctOn {
		f.addKey(k, sel, GroupBy, inOrder)
	}
	r.addInputs(node, f.acc.subqueries[subqueries:])
	r.addClauseColumns(node, f.acc.inputs[inputs:])
}

// addKey adds a key of GROUP BY or ORDER BY: the ordinal of an item, or an expression.
func (f *fromBuilder) addKey(e syntax.Expr, sel *selectList, role Kind, in selectClause) {
	r := f.r
	if i := ordinalIndex(e); i >= 0 {
		if i < len(sel.tree.Items) {
			if c := sel.itemColumn(r, i); c >= 0 {
				r.addColumn(c, role, f.acc)
			}
		}
		return
	}
	if l, ok := e.(*syntax.List); ok {
		for i := range l.Items {
			f.addKey(l.Items[i].Expr, sel, role, in)
		}
		return
	}
	r.walkExpr(e, sel.scope, role, in, f.acc)
}

// addSort adds the operator for ORDER BY, SORT BY, CLUSTER BY and DISTRIBUTE BY.
func (f *fromBuilder) addSort(sel *selectList, order []syntax.OrderItem, list []outputColumn) {
	r, x := f.r, sel.tree
	if len(order) == 0 && len(x.Sort) == 0 && len(x.Cluster) == 0 {
		return
	}
	var at syntax.Node = x
	switch {
	case len(order) > 0:
		at = spanNode{order[0].Start, order[len(order)-1].End}
	case len(x.Sort) > 0:
		at = spanNode{x.Sort[0].Start, x.Sort[len(x.Sort)-1].End}
	}
	node := r.newNode(OpSort, "", at)
	r.addInput(node, f.node)
	f.node = node
	sel.sorted = list
	defer func(of *selectList) { of.sorted = nil }(sel)
	if x.Transform != nil {
		// Refer to the output columns of the script, not to its inputs.
		rel := r.newRelation(list, f.node)
		sel = &selectList{tree: x, scope: &scope{parent: sel.scope, tables: []binding{{rel: rel}}}}
	}
	subqueries, inputs := len(f.acc.subqueries), len(f.acc.inputs)
	for _, items := range [2][]syntax.OrderItem{order, x.Sort} {
		for i := range items {
			e := items[i].Expr
			if p := ordinalIndex(e); p >= 0 {
				if p < len(list) {
					r.addColumn(list[p].col, Sort, f.acc)
				}
				continue
			}
			f.addKey(e, sel, Sort, inOrder)
		}
	}
	for _, e := range x.Cluster {
		f.addKey(e, sel, Sort, inOrder)
	}
	r.addInputs(node, f.acc.subqueries[subqueries:])
	r.addClauseColumns(node, f.acc.inputs[inputs:])
}
