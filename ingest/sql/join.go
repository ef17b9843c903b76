package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// bindJoin binds both sides of a join and resolves its condition.
func (f *fromBuilder) bindJoin(x *syntax.Join) int32 {
	r := f.r
	start := len(f.scope.tables)
	left := int32(-1)
	if x.Left != nil {
		left = f.bindRef(x.Left)
	} else {
		left = f.node
		start = 0
	}
	f.node = left
	mid := len(f.scope.tables)
	firstRightNode := int32(len(r.nodes))
	f.inApply = strings.HasSuffix(x.Kind, "APPLY")
	right := f.bindRef(x.Right)
	f.inApply = false
	node := r.newNode(OpJoin, x.Kind, x)
	if x.Asof {
		r.nodes[node].label = "ASOF " + x.Kind
	}
	r.addInput(node, left)
	r.addInput(node, right)
	f.node = node
	if x.Comma || x.Kind == "CROSS" || x.Kind == "" || x.Kind == "INNER" && x.On == nil {
		f.whereJoins = true
	}
	if x.On != nil {
		lo, hi := predicateScans(x.Kind, firstRightNode)
		f.addCondition(x.On, Join, inFrom, node, lo, hi)
	}
	if x.Natural {
		f.mergeNatural(start, mid, x)
	} else if len(x.Using) > 0 {
		for _, u := range x.Using {
			f.mergeColumns(start, mid, u.Text, x)
		}
		// Snowflake takes the left side's column for a name that both have, unless its change 2256 refuses the query.
		for i := mid; i < len(f.scope.tables); i++ {
			f.scope.tables[i].yields = r.rules.name == "snowflake"
		}
	}
	switch x.Kind {
	case "SEMI", "ANTI", "LEFT SEMI", "LEFT ANTI":
		for i := mid; i < len(f.scope.tables); i++ {
			f.scope.tables[i].qualifiedOnly = true
		}
	case "RIGHT SEMI", "RIGHT ANTI":
		for i := start; i < mid; i++ {
			f.scope.tables[i].qualifiedOnly = true
		}
	}
	return node
}

// predicateScans returns the range [lo, hi) of IDs of the scans whose rows the condition of a join
// restricts. FirstRight is the first ID on the right side. An outer join keeps all rows of one
// side, whatever its condition says.
func predicateScans(kind string, firstRight int32) (lo, hi int32) {
	switch {
	case strings.HasPrefix(kind, "LEFT"):
		return firstRight, maxNode
	case strings.HasPrefix(kind, "RIGHT"):
		return 0, firstRight
	case strings.HasPrefix(kind, "FULL"), strings.HasPrefix(kind, "ANTI"), strings.HasPrefix(kind, "OUTER"):
		return 0, 0
	}
	return 0, maxNode
}

// mergeNatural merges the columns that both sides of a NATURAL join are known to have.
func (f *fromBuilder) mergeNatural(start, mid int, x *syntax.Join) {
	var common []string
	for i := start; i < mid; i++ {
		rel := f.scope.tables[i].rel
		for _, n := range rel.names {
			for k := mid; k < len(f.scope.tables); k++ {
				if lookupName(f.scope.tables[k].rel.names, &f.scope.tables[k].rel.index, n) >= 0 {
					common = append(common, n)
				}
			}
		}
	}
	for i := start; i < len(f.scope.tables); i++ {
		if b := &f.scope.tables[i]; len(b.rel.openSources) > 0 && b.rel.table >= 0 {
			t := f.r.tables[b.rel.table]
			reason := problem.CommonColumnsUnknown.New(t.String())
			f.r.addUnresolved(Unresolved{Span: x.Span, Name: "NATURAL JOIN", Table: t}.Because(reason))
		}
	}
	for _, n := range common {
		f.mergeColumns(start, mid, n, x)
	}
}

// mergeColumns merges the columns with a name on both sides of a join into one. The tables of the
// left side are f.scope.tables[start:mid], those of the right side follow.
func (f *fromBuilder) mergeColumns(start, mid int, name string, x *syntax.Join) {
	r := f.r
	r.steps += 5 * len(f.scope.merged)
	end := len(f.scope.tables)
	isOfJoin := func(m mergedColumn) bool { return m.from == start && m.to == end }
	isReplaced := func(m mergedColumn) bool { return m.from >= start && strings.EqualFold(m.name, name) }
	if slices.ContainsFunc(f.scope.merged, func(m mergedColumn) bool { return isOfJoin(m) && isReplaced(m) }) {
		return
	}
	buf := r.acquire()
	defer r.release(buf)
	f.addMergeSide(start, mid, name, x, buf)
	f.addMergeSide(mid, end, name, x, buf)
	if at := slices.IndexFunc(x.Using, func(id syntax.Ident) bool { return id.Text == name }); at >= 0 {
		for _, c := range buf.inputs {
			r.needNamed(x.Using[at].Span, x.Using[at:at+1], c, Join)
		}
		if r.listsNeeds && len(buf.inputs) < 2 { // one side has several tables that may have it
			r.addNeed(x.Using[at].Span, unknownTable, name, UseFilter)
		}
	}
	deps := normalize(buf.deps)
	f.acc.deps = appendDeps(f.acc.deps, deps, Join)
	r.addClauseColumns(f.node, buf.inputs)
	c := r.newColumn(column{deps: r.deps.store(deps), inputs: r.ints.store(buf.inputs), node: f.node, item: x})

	// The columns of this join come before those of the joins within it.
	merged := slices.DeleteFunc(f.scope.merged, isReplaced)
	at := slices.IndexFunc(merged, func(m mergedColumn) bool { return m.from >= start && !isOfJoin(m) })
	if at < 0 {
		at = len(merged)
	}
	hidesLeft := x.Kind == "RIGHT SEMI" || x.Kind == "RIGHT ANTI"
	inPlace := r.rules.mergesInPlace && !hidesLeft && r.anyHasColumn(f.scope.tables[start:mid], name)
	f.scope.merged = slices.Insert(merged, at, mergedColumn{name, c, start, end, inPlace})
}

// addMergeSide adds the column with a name from f.scope.tables[from:to].
func (f *fromBuilder) addMergeSide(from, to int, name string, x *syntax.Join, buf *accumulator) {
	r := f.r
	for _, m := range f.scope.merged {
		if m.from >= from && m.to <= to && strings.EqualFold(m.name, name) {
			r.addColumn(m.col, Identity, buf)
			return
		}
	}
	var open *relation
	openTables := 0
	for i := from; i < to; i++ {
		rel := f.scope.tables[i].rel
		if c := r.findColumn(rel, name); c >= 0 {
			r.addColumn(c, Identity, buf)
			return
		}
		if len(rel.openSources) > 0 && !rel.isGenerator() {
			open = rel
			openTables++
		}
	}
	if openTables == 1 {
		if c := r.openColumn(open, name, x); c >= 0 {
			r.addColumn(c, Identity, buf)
		}
	}
}
