package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// resolveInsert resolves an INSERT, and returns the relation of its RETURNING. Rows is the common
// FROM clause of a multi-insert, or nil.
func (r *resolver) resolveInsert(x *syntax.Insert, outer *scope, rows *fromBuilder) *relation {
	s := r.resolveWith(x.With, outer)
	var rel *relation
	var source *scope // of the query, if ON DUPLICATE KEY UPDATE may use its tables
	if x.When != nil && rows != nil {
		// The condition of one INSERT does not apply to the next.
		node, deps := rows.node, slices.Clone(rows.acc.deps)
		rows.addFilter(x.When, inWhere)
		defer func() { rows.node, rows.acc.deps = node, append(rows.acc.deps[:0], deps...) }()
	}
	switch {
	case x.Query != nil && rows != nil && isValues(x.Query):
		// INSERT ALL … VALUES (a, b) refers to columns of the common source.
		rel = r.resolveQuery(x.Query, rows.scope)
		r.addInput(rel.node, rows.node)
		rel.deps = r.deps.store(normalize(append([]dep(nil), rows.acc.deps...)))
	case x.Query != nil:
		rel = r.resolveRecordValues(x, s)
		if rel != nil {
			break
		}
		r.sharedSource, r.captureScope = rows, len(x.Update) > 0
		rel = r.resolveQuery(x.Query, s)
		source = r.capturedScope
		r.sharedSource, r.captureScope, r.capturedScope = nil, false, nil
	case len(x.Set) > 0 && x.Target != nil:
		return r.resolveInsertSet(x, s)
	default:
		rel = r.emptyRelation(x)
	}
	w := tableWrite{mode: "INSERT", rel: rel, tree: x}
	switch {
	case x.Overwrite:
		w.mode = "OVERWRITE"
	case x.Replace:
		w.mode = "REPLACE"
	}
	if x.Target == nil {
		w.table = r.directoryTable(x.Directory)
		w.names = rel.names
		r.emitTarget(w)
		return rel
	}
	if r.rules.name == "tsql" {
		if target := r.changedCTE(x.Target, s); target != nil {
			return r.insertThrough(x, target, rel, s)
		}
	}
	w.table = r.resolveTable(x.Target)
	w.names = r.insertNames(x, w.table, rel)
	if len(x.Columns) > 0 || !x.ByName && r.loadSchema(w.table).known {
		rel = r.withWidth(rel, len(w.names))
		w.rel = rel
	}
	w.constants, w.bounds = r.partitionBounds(x.Partition)
	r.resolveUpsert(x, &w, s, source)
	var targets []*Target
	if c := r.infos[w.table].connected; c != nil {
		targets = r.writeConnected(c, x.Target, w)
	} else {
		targets = []*Target{r.emitTarget(w)}
	}
	for _, t := range targets {
		r.markUnnamed(t, x, &w)
		if values := len(rel.names) - rel.hiddenCols; values > 0 && !r.hasStar(rel) {
			t.Surplus = values - len(w.names)
		}
	}
	return r.resolveReturning(x.Returning, x.OutputInto, w, s)
}

// insertNames returns the target column for each column of the query.
func (r *resolver) insertNames(x *syntax.Insert, table int32, rel *relation) []string {
	r.allColumns(rel)
	shown := rel.names[:len(rel.names)-rel.hiddenCols]
	var dynamic []string
	partition := func(name string) bool {
		for _, p := range x.Partition {
			if strings.EqualFold(lastPart(p.Column), name) {
				return true
			}
		}
		return false
	}
	for _, p := range x.Partition {
		if p.Value == nil && r.rules.partitionColumns {
			dynamic = append(dynamic, lastPart(p.Column))
		}
	}
	if len(x.Columns) > 0 {
		names := make([]string, 0, len(x.Columns)+len(dynamic))
		for _, c := range x.Columns {
			names = append(names, lastPart(c))
		}
		if len(names) < len(shown) {
			names = append(names, dynamic...)
		}
		return names
	}
	if x.ByName {
		return shown
	}
	info := r.loadSchema(table)
	if info.known && len(info.names) > 0 {
		names := make([]string, 0, len(info.names))
		values := len(shown)
		if r.hasStar(rel) {
			values = 0
		}
		for _, n := range info.positional(info.topLevelNames(), values) {
			if !partition(n) {
				names = append(names, n)
			}
		}
		if names = append(names, dynamic...); r.hasStar(rel) { // only the values before the star have a known position
			before := min(len(names), r.firstStar(rel))
			return append(names[:before], shown[before:]...)
		}
		return names
	}
	if len(dynamic) == 0 || len(dynamic) > len(shown) || r.hasStar(rel) {
		return shown
	}
	names := append([]string(nil), shown...)
	copy(names[len(names)-len(dynamic):], dynamic)
	return names
}

// firstStar returns the index of the first column that represents an unknown number of them, or 0.
func (r *resolver) firstStar(rel *relation) int {
	return max(0, slices.IndexFunc(rel.cols, func(c int32) bool { return c >= 0 && r.columns[c].flags&isStar != 0 }))
}

// markUnnamed marks the outputs of an INSERT that have the names of the query for want of better ones, where these can't be the
// table's: an expression without an alias, or a name that the table's schema lacks.
func (r *resolver) markUnnamed(t *Target, x *syntax.Insert, w *tableWrite) {
	if len(x.Columns) > 0 || x.ByName {
		return
	}
	info := r.loadSchema(w.table)
	known := info.known && len(info.names) > 0
	if known && !r.hasStar(w.rel) {
		return
	}
	for i := range min(len(t.Outputs), len(w.names), len(w.rel.names)) {
		out := &t.Outputs[i]
		if known {
			lacks := !slices.ContainsFunc(info.names, func(n string) bool { return strings.EqualFold(n, out.Name) })
			out.Unnamed = i > r.firstStar(w.rel) && lacks
		} else if item, ok := out.Item.(*syntax.SelectItem); ok && item.Alias.Text == "" && len(item.Aliases) == 0 && !out.Star {
			name, own := r.impliedName(item.Expr, i)
			out.Unnamed = !own && (name == out.Name || r.rules.name == "hive" && strings.HasPrefix(out.Name, "_c"))
		}
	}
}

// isValues reports whether the body of a query is VALUES.
func isValues(q *syntax.Query) bool {
	switch b := q.Body.(type) {
	case *syntax.Values:
		return true
	case *syntax.Query:
		return isValues(b)
	}
	return false
}

// partitionBounds resolves PARTITION (…). Constants are the partition columns with a fixed value,
// and bounds describe what is written.
func (r *resolver) partitionBounds(items []syntax.PartitionItem) (constants []assignedColumn, bounds []Bound) {
	for _, p := range items {
		if p.Value == nil && !r.rules.partitionColumns {
			name := lastPart(p.Column)
			bounds = append(bounds, Bound{Op: "PARTITION", Values: []string{name}, Constant: true, Partition: true})
			continue
		}
		b := Bound{Column: lastPart(p.Column), Partition: true}
		if p.Value != nil {
			b.Op = "="
			b.Values = []string{oneLine(p.Value.Range().In(r.text), 200)}
			b.Constant, b.Variables = r.isConstant(p.Value)
			constants = append(constants, assignedColumn{b.Column, -1, p.Value})
		}
		bounds = append(bounds, b)
	}
	return constants, bounds
}

// directoryTable returns the ID of the path that INSERT OVERWRITE DIRECTORY names.
func (r *resolver) directoryTable(e syntax.Expr) int32 {
	path := "<directory>"
	if e != nil {
		path = oneLine(e.Range().In(r.text), 500)
		syntax.Inspect(e, func(n syntax.Node) bool {
			if l, ok := n.(*syntax.Literal); ok && l.Kind == "STRING" && strings.ContainsAny(l.Value, "/:") {
				path = l.Value
				return false
			}
			return true
		})
		if l, ok := e.(*syntax.Literal); ok {
			path = l.Value
		}
	}
	return r.internPath(path)
}

// resolveInsertSet resolves INSERT … SET a = …, b = ….
func (r *resolver) resolveInsertSet(x *syntax.Insert, s *scope) *relation {
	w := tableWrite{table: r.resolveTable(x.Target), mode: "INSERT", tree: x}
	inner := &scope{parent: s}
	f := r.newFromBuilder(inner)
	f.node = r.newNode(OpValues, "", x)
	for i := range x.Set {
		r.assign(&x.Set[i], inner, f, &w)
	}
	w.rel = &relation{table: -1, node: f.node, deps: f.finish()}
	r.resolveUpsert(x, &w, s, nil)
	r.emitTarget(w)
	return r.resolveReturning(x.Returning, x.OutputInto, w, s)
}

// resolveUpsert adds the assignments of ON CONFLICT and ON DUPLICATE KEY to w. In them, EXCLUDED.x,
// VALUES(x) and the alias of the new row refer to the columns being inserted. Source is the scope
// of the inserted query if its tables are visible, or nil.
func (r *resolver) resolveUpsert(x *syntax.Insert, w *tableWrite, s, source *scope) {
	if len(x.Update) == 0 && x.UpdateWhere == nil {
		return
	}
	target := r.targetRelation(w.table, x.Target)
	inserted := &relation{table: -1, node: w.rel.node, names: w.names}
	if len(w.rel.cols) > 0 {
		cols := r.allColumns(w.rel)
		inserted.cols = cols[:min(len(cols), len(w.names))]
		inserted.names = w.names[:len(inserted.cols)]
	} else {
		inserted.names = nil
		for _, a := range w.assigned {
			inserted.names, inserted.cols = append(inserted.names, a.name), append(inserted.cols, a.col)
		}
	}
	if !r.hasStar(w.rel) {
		r.addExcludedDefaults(x, w.table, inserted)
	}
	targetScope := &scope{parent: s}
	alias := x.Target.Alias.Name.Text
	targetScope.tables = []binding{{alias: alias, name: &x.Target.Name, rel: target}}
	rowScope := &scope{parent: targetScope, tables: []binding{
		{alias: "excluded", rel: inserted, qualifiedOnly: true},
		{alias: "values", rel: inserted, qualifiedOnly: true},
		{alias: "new", rel: inserted, qualifiedOnly: true},
	}}
	if source != nil {
		// MySQL makes the tables of the query visible, too.
		for _, b := range source.tables {
			b.qualifiedOnly = true
			rowScope.tables = append(rowScope.tables, b)
		}
	}
	f := r.newFromBuilder(rowScope)
	f.node = w.rel.node
	outer := r.insertedRow
	r.insertedRow = inserted
	for i := range x.Update {
		r.assign(&x.Update[i], rowScope, f, w)
	}
	if x.UpdateWhere != nil {
		r.walkExpr(x.UpdateWhere, rowScope, Filter, inWhere, f.acc)
	}
	r.insertedRow = outer
	w.deps = append(w.deps, f.finish()...)
}

// targetRelation returns the relation of the table that a statement writes, so that the statement
// can refer to its columns. That alone does not make the table an input.
func (r *resolver) targetRelation(id int32, at syntax.Node) *relation {
	info := r.loadSchema(id)
	rel := &relation{table: id, names: info.topLevelNames(), node: -1}
	rel.cols = make([]int32, len(rel.names))
	for i := range rel.cols {
		rel.cols[i] = -1
	}
	if !info.known {
		rel.openSources = [][]openSource{{{rel: rel}}}
	}
	return rel
}

// resolveReturning returns the relation of RETURNING, which can refer to the written columns and to
// others of the target.
//
// With T-SQL's OUTPUT … INTO, the rows are also written to a table.
func (r *resolver) resolveReturning(items []syntax.SelectItem, into *syntax.Table, w tableWrite, s *scope) *relation {
	if len(items) == 0 || w.table < 0 {
		return w.rel
	}
	rows, target := r.writtenRows(w)
	inner := &scope{parent: s}
	if len(w.scopeTables) == 0 {
		inner.tables = []binding{{alias: r.tables[w.table].Name, rel: rows}}
		if in, ok := w.tree.(*syntax.Insert); ok && in.Target.Alias.Name.Text != "" {
			alias := in.Target.Alias.Name.Text
			inner.tables = append(inner.tables, binding{alias: alias, rel: rows, qualifiedOnly: true})
		} else if ok {
			inner.tables[0] = binding{name: &in.Target.Name, rel: rows}
		}
	}
	inner.tables = append(inner.tables, w.scopeTables...)
	before, after := "old", "new" // the rows before and after the change
	if r.rules.name == "tsql" {
		before, after = "deleted", "inserted"
	}
	inner.tables = append([]binding{ // an alias of the statement takes precedence
		{alias: after, rel: rows, qualifiedOnly: true},
		{alias: before, rel: target, qualifiedOnly: true},
	}, inner.tables...)
	sel := r.newSelectList(&syntax.Select{Items: items}, inner)
	list := sel.resolveItems(r, r.acquireList())
	node := r.newNode(OpProject, "RETURNING", spanNode{items[0].Start, items[len(items)-1].End})
	r.addInput(node, w.rel.node)
	r.addInputs(node, sel.subqueries)
	for _, c := range sel.created {
		r.columns[c].node = node
	}
	rel := r.newRelation(list, node)
	rel.deps = w.rel.deps
	r.inheritOpenSources(rel, inner, items)
	r.releaseList(list)
	r.assignRows(r.current.Tree.Returned, rel, &items[0])
	if into != nil {
		id := r.resolveTable(into)
		names := rel.names
		if columns := into.Alias.Columns; len(columns) == len(names) {
			names = make([]string, len(columns))
			for i, c := range columns {
				names[i] = c.Text
			}
		} else if info := r.loadSchema(id); info.known {
			if columns := info.positional(info.names, len(names)); len(columns) == len(names) {
				names = columns
			}
		}
		r.emitTarget(tableWrite{table: id, mode: "INSERT", rel: rel, names: names, tree: into})
	}
	return rel
}

// resolveMultiInsert resolves several inserts from a common source.
func (r *resolver) resolveMultiInsert(x *syntax.MultiInsert, outer *scope) {
	s := r.resolveWith(x.With, outer)
	var rows *fromBuilder
	if len(x.From) > 0 {
		rows = r.newFromBuilder(&scope{parent: s})
		rows.bindAll(x.From)
	}
	for _, in := range x.Inserts {
		r.resolveInsert(in, s, rows)
	}
	if rows != nil {
		rows.finish()
	}
}
