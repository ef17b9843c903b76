package sql

import (
	"slices"

	"headwater/ingest/sql/syntax"
)

// An influenceFinder finds the operators that can change the values of some columns, or remove their rows. In doubt an
// operator counts.
type influenceFinder struct {
	r       *resolver
	outline *outline
	// columns are those that matter, with the items and the operators that compute them.
	columns, computing map[int32]bool
	items              map[syntax.Node]bool
	// found is the result, and whole has the operators of which all inputs are in it.
	found, whole map[int32]bool
}

// influences returns these operators for the columns of a clip, and the columns that these need.
func (a *Analysis) influences(c Clip, write int32, o *outline) (operators, columns map[int32]bool) {
	f := influenceFinder{
		r: a.r, outline: o, columns: map[int32]bool{}, computing: map[int32]bool{}, items: map[syntax.Node]bool{},
	}
	for _, i := range c.outputs() {
		f.need(c.Target.columns[i])
	}

	// A clause needs further columns, and these may come from a join that was passed over.
	for known := -1; known < len(f.columns); {
		known, f.found, f.whole = len(f.columns), map[int32]bool{}, map[int32]bool{}
		f.visit(write, known == 0)
	}
	return f.found, f.columns
}

func (f *influenceFinder) need(id int32) {
	if id < 0 || f.columns[id] {
		return
	}
	col := &f.r.columns[id]
	f.columns[id], f.computing[col.node] = true, true
	if item, ok := col.item.(*syntax.SelectItem); ok {
		f.items[item] = true
	}
	for _, in := range col.inputs {
		f.need(in)
	}
}

// visit adds an operator and those of its inputs that matter, or with whole all of them.
func (f *influenceFinder) visit(id int32, whole bool) {
	if f.whole[id] || f.found[id] && !whole {
		return
	}
	n := &f.r.nodes[id]
	whole = whole || f.dependsOnAllRows(id)
	f.found[id], f.whole[id] = true, whole
	if optional := slices.Index([]string{"RIGHT", "LEFT"}, n.label); n.op == OpJoin && optional >= 0 && !whole &&
		len(n.inputs) >= 2 && !f.supplies(n.inputs[optional], map[int32]bool{}) {
		f.visit(n.inputs[1-optional], false)
		return
	}
	if n.clauseRefs != nil {
		for _, c := range n.columns {
			f.need(c)
		}
	}
	for _, in := range n.inputs {
		if item := f.itemWith(n, in); item == nil || whole || f.items[item] {
			f.visit(in, whole || item != nil)
		}
	}
}

// dependsOnAllRows reports whether an operator depends on how often a join repeats a row, or on other columns.
func (f *influenceFinder) dependsOnAllRows(id int32) bool {
	combines := func(id int32) bool {
		n := &f.r.nodes[id]
		return n.op == OpWindow || n.op == OpAggregate && n.label != "DISTINCT"
	}
	switch n := &f.r.nodes[id]; n.op {
	case OpLimit, OpPivot, OpTableFunction:
		return true
	case OpSetOp:
		x, ok := n.tree.(*syntax.SetOp)
		return !ok || x.Op != "UNION"
	case OpFilter: // HAVING or QUALIFY
		return slices.ContainsFunc(n.inputs, combines)
	}
	return combines(id) && f.computing[id]
}

// itemsOf returns the select list that an operator computes, or nil.
func (f *influenceFinder) itemsOf(n *planNode) []syntax.SelectItem {
	if n.op == OpProject && n.tree != nil {
		if x := f.outline.lists[n.tree.Range()]; x != nil {
			return x.Items
		}
	}
	return nil
}

// itemWith returns the item of an operator that has an input as its subquery, or nil.
func (f *influenceFinder) itemWith(n *planNode, input int32) *syntax.SelectItem {
	items, tree := f.itemsOf(n), f.r.nodes[input].tree
	for i := range items {
		if tree != nil && encloses(items[i].Span, tree.Range()) {
			return &items[i]
		}
	}
	return nil
}

// supplies reports whether the rows of an operator may have a column that matters.
func (f *influenceFinder) supplies(id int32, seen map[int32]bool) bool {
	if seen[id] {
		return false
	}
	seen[id] = true
	if f.computing[id] || f.computing[-1] { // a name that was not resolved may be of any table
		return true
	}
	n := &f.r.nodes[id]
	items := f.itemsOf(n)
	for i := range items {
		if f.items[&items[i]] {
			return true
		}
	}
	passesColumns := items == nil || slices.ContainsFunc(items, isStarItem)
	return passesColumns && slices.ContainsFunc(n.inputs, func(in int32) bool { return f.supplies(in, seen) })
}
