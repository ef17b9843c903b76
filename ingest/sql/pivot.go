package sql

import (
	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// bindSource binds what PIVOT, UNPIVOT or MATCH_RECOGNIZE reads, in a scope of its own.
func (f *fromBuilder) bindSource(ref syntax.TableRef) (*fromBuilder, *scope) {
	inner := &scope{parent: f.scope.parent}
	g := f.r.newFromBuilder(inner)
	if f.pipeInput != nil {
		g.bindRelation(f.pipeInput, syntax.Alias{}, nil)
	} else if ref != nil {
		g.node = g.bindRef(ref)
	}
	return g, inner
}

// bindPivot binds a PIVOT. Its output has the columns that it does not use, as grouping keys, and
// one column for each combination of a value of the IN list and an aggregate.
func (f *fromBuilder) bindPivot(x *syntax.Pivot) int32 {
	r := f.r
	g, inner := f.bindSource(x.Source)
	node := r.newNode(OpPivot, "PIVOT", x)
	r.addInput(node, g.node)
	used := make(map[int32]bool)
	names := r.acquire()
	for _, e := range x.For {
		r.walkExpr(e, inner, Filter, inFrom, names)
	}
	markColumns(used, names)
	if x.InQuery != nil {
		in := syntax.Subquery{Span: x.InQuery.Span, Kind: "IN", Query: x.InQuery}
		r.walkExpr(&in, inner, Filter, inFrom, names)
		r.addInputs(node, names.subqueries)
	}
	r.addClauseColumns(node, names.inputs)
	var valueColumns []outputColumn
	values := make([]int32, len(x.Aggregates))
	for i := range x.Aggregates {
		acc := r.acquire()
		r.walkExpr(x.Aggregates[i].Expr, inner, Identity, inFrom, acc)
		markColumns(used, acc)
		acc.deps = append(acc.deps, names.deps...)
		values[i] = r.computedColumn(acc, column{node: node, item: &x.Aggregates[i], flags: hasAggregate})
		r.release(acc)
	}
	r.release(names)
	for i := range x.In {
		for k := range x.Aggregates {
			name := r.pivotName(&x.In[i], &x.Aggregates[k], len(x.Aggregates))
			id, refs := r.newColumn(r.columns[values[k]]), r.ensureClauseRefs(node)
			valueColumns, refs.pivoted = append(valueColumns, outputColumn{name, id, false}), append(refs.pivoted, id)
		}
	}
	list := r.acquireList()
	if x.GroupBy != nil {
		for i, e := range x.GroupBy.Keys {
			acc := r.acquire()
			r.walkExpr(e, inner, Identity, inFrom, acc)
			name, _ := r.impliedName(e, i)
			list = append(list, outputColumn{name, r.computedColumn(acc, column{node: node}), false})
			r.release(acc)
		}
	} else {
		for _, o := range r.expandStar(&syntax.Star{Span: x.Span}, inner, r.acquireList()) {
			if !used[o.col] {
				list = append(list, o)
				g.acc.deps = appendDeps(g.acc.deps, r.columns[o.col].deps, GroupBy)
			}
		}
	}
	if x.Any || len(x.In) == 0 {
		r.addUnresolved(Unresolved{Span: x.Span, Name: "*"}.Because(problem.PivotColumns.New()))
		for _, v := range values {
			star := r.columns[v]
			star.flags |= isStar
			valueColumns = append(valueColumns, outputColumn{"*", r.newColumn(star), false})
		}
	}
	list = append(list, valueColumns...)
	rel := r.newRelation(list, node)
	r.inheritOpenSources(rel, inner, nil)
	if (x.Any || len(x.In) == 0) && len(values) > 0 {
		rel.openSources = [][]openSource{{{generator: values[0] + 1}}}
	}
	r.releaseList(list)
	rel.deps = g.finish()
	return f.bindRelation(rel, x.Alias, nil)
}

// markColumns adds the columns that an expression refers to.
func markColumns(used map[int32]bool, a *accumulator) {
	for _, c := range a.inputs {
		used[c] = true
	}
}

// pivotName returns the name of an output column of PIVOT.
func (r *resolver) pivotName(value, aggregate *syntax.SelectItem, aggregates int) string {
	name := value.Alias.Text
	if name == "" {
		switch e := value.Expr.(type) {
		case *syntax.Literal:
			name = e.Value
			if e.Kind == "STRING" && (r.rules.name == "snowflake" || r.rules.name == "oracle") {
				name = "'" + name + "'" // the quotes are part of the name
			}
		case *syntax.Ref:
			name = lastPart(e.Name)
		case nil:
		default:
			name = oneLine(e.Range().In(r.text), 100)
		}
	}
	if aggregate.Alias.Text != "" {
		if r.rules.name == "bigquery" {
			return aggregate.Alias.Text + "_" + name
		}
		return name + "_" + aggregate.Alias.Text
	}
	if aggregates > 1 && aggregate.Expr != nil {
		return name + "_" + oneLine(aggregate.Expr.Range().In(r.text), 100)
	}
	return name
}

// bindUnpivot binds an UNPIVOT. The listed columns become rows, with their values in one column and
// their names in another.
func (f *fromBuilder) bindUnpivot(x *syntax.Unpivot) int32 {
	r := f.r
	g, inner := f.bindSource(x.Source)
	node := r.newNode(OpPivot, "UNPIVOT", x)
	r.addInput(node, g.node)
	used := make(map[int32]bool)
	all := r.acquire()
	values := make([]*accumulator, max(len(x.Values), 1))
	for i := range values {
		values[i] = r.acquire()
	}
	for _, group := range x.In {
		for i, e := range group {
			a := values[min(i, len(values)-1)]
			r.walkExpr(e, inner, Identity, inFrom, a)
		}
	}
	for _, a := range values {
		markColumns(used, a)
		all.deps = appendDeps(all.deps, a.deps, Conditional)
		all.inputs = append(all.inputs, a.inputs...)
	}
	list := r.acquireList()
	for _, o := range r.expandStar(&syntax.Star{Span: x.Span}, inner, r.acquireList()) {
		if !used[o.col] {
			o.col = r.withoutNames(o.col) // a star no longer has the columns that became rows
			list = append(list, o)
		}
	}
	label := r.computedColumn(all, column{node: node, item: x})
	for _, n := range x.Names {
		list = append(list, outputColumn{n.Text, label, false})
	}
	for i, n := range x.Values {
		a := values[i]
		c := r.computedColumn(a, column{node: node, item: n})
		list = append(list, outputColumn{n.Text, c, false})
	}
	for _, a := range values {
		r.release(a)
	}
	r.release(all)
	rel := r.newRelation(list, node)
	r.inheritOpenSources(rel, inner, nil)
	r.releaseList(list)
	rel.deps = g.finish()
	return f.bindRelation(rel, x.Alias, nil)
}

// bindMatchRecognize binds a MATCH_RECOGNIZE. Its pattern variables refer to rows of the source.
func (f *fromBuilder) bindMatchRecognize(x *syntax.MatchRecognize) int32 {
	r := f.r
	g, inner := f.bindSource(x.Source)
	node := r.newNode(OpTableFunction, "MATCH_RECOGNIZE", x)
	r.addInput(node, g.node)
	var rel *relation
	if len(inner.tables) == 1 {
		rel = inner.tables[0].rel
	} else {
		rel = r.scopeRelation(inner, g.node, x)
	}
	rows := &scope{parent: f.scope.parent, tables: []binding{{rel: rel}}}
	variables := &scope{parent: rows}
	for _, v := range x.Variables {
		variables.tables = append(variables.tables, binding{alias: v.Text, rel: rel, qualifiedOnly: true})
	}
	list := r.acquireList()
	for i, e := range x.Partition {
		r.walkExpr(e, rows, GroupBy, inFrom, g.acc)
		acc := r.acquire()
		r.walkExpr(e, rows, Identity, inFrom, acc)
		name, _ := r.impliedName(e, i)
		list = append(list, outputColumn{name, r.computedColumn(acc, column{node: node, item: e}), false})
		r.release(acc)
	}
	for i := range x.Order {
		r.walkExpr(x.Order[i].Expr, rows, Sort, inFrom, g.acc)
	}
	for i := range x.Define {
		r.walkExpr(x.Define[i].Expr, variables, Filter, inFrom, g.acc)
	}
	r.addClauseColumns(node, g.acc.inputs)
	if x.AllRows {
		list = r.expandStar(&syntax.Star{Span: x.Span}, rows, list[:0])
	}
	outer := r.inMeasures
	r.inMeasures = true
	for i := range x.Measures {
		m := &x.Measures[i]
		acc := r.acquire()
		r.walkExpr(m.Expr, variables, Identity, inFrom, acc)
		name := m.Alias.Text
		if name == "" {
			name, _ = r.impliedName(m.Expr, i)
		}
		list = append(list, outputColumn{name, r.computedColumn(acc, column{node: node, item: m}), false})
		r.release(acc)
	}
	r.inMeasures = outer
	out := r.newRelation(list, node)
	if x.AllRows {
		r.inheritOpenSources(out, rows, nil)
	}
	r.releaseList(list)
	out.deps = g.finish()
	return f.bindRelation(out, x.Alias, nil)
}
