package sql

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A RowClause is a filter, the condition of a PIVOT, or a GROUP BY.
type RowClause struct {
	Groups bool
	// Text is on one line and has no comments. Query is the CTE or the subquery that it is in, or empty.
	Text, Query string
	// Block is the offset of its SELECT in the script.
	Block, Line int
	// OnPath is false if it can neither change the values of the column nor remove its rows.
	OnPath bool
}

// RowClauses returns those of the statement that writes the columns of a clip, in the order of the text.
func (a *Analysis) RowClauses(c Clip) (clauses []RowClause) {
	if c.Target == nil || len(c.Target.Plan) == 0 {
		return nil
	}
	o := outlineOf(c.Target.Statement.Tree)
	write := int32(c.Target.Plan[len(c.Target.Plan)-1].ID)
	onPath, needed := a.influences(c, write, o)
	byStart := map[int32]RowClause{}
	for _, id := range a.r.nodesBelow(write) {
		n := &a.r.nodes[id]
		if x, ok := n.tree.(*syntax.Pivot); ok && len(x.For) > 0 {
			at := x.For[0].Range()
			clause := RowClause{Text: a.pivotCondition(n, x, needed), Line: a.Line(at.Start)}
			clause.OnPath = onPath[id] || byStart[at.Start].OnPath
			clause.Query, clause.Block = o.locate(at)
			byStart[at.Start] = clause
		}
		if n.tree == nil || n.op != OpFilter && n.op != OpAggregate {
			continue
		}
		at := n.tree.Range()
		clause := RowClause{Groups: n.op == OpAggregate, Line: a.Line(at.Start)}
		clause.OnPath = onPath[id] || byStart[at.Start].OnPath
		var names map[int32]string
		if clause.Groups {
			x := o.groupings[at]
			if x == nil { // DISTINCT, or an aggregation of all rows
				continue
			}
			names = a.positionNames(x)
		}
		clause.Query, clause.Block = o.locate(at)
		clause.Text = syntax.Flat(a.Text, a.Script.Dialect, at, names)
		byStart[at.Start] = clause
	}
	for _, start := range slices.Sorted(maps.Keys(byStart)) {
		clauses = append(clauses, byStart[start])
	}
	return clauses
}

// pivotCondition returns the part of a PIVOT that selects the rows for the needed columns, or for all of its columns
// if only grouping keys are needed.
func (a *Analysis) pivotCondition(n *planNode, x *syntax.Pivot, needed map[int32]bool) string {
	var keys, values []string
	for _, e := range x.For {
		keys = append(keys, syntax.Flat(a.Text, a.Script.Dialect, e.Range(), nil))
	}
	var pivoted []int32
	if n.clauseRefs != nil {
		pivoted = n.pivoted
	}
	isNeeded := func(column int32) bool { return needed[column] }
	all, each := !slices.ContainsFunc(pivoted, isNeeded), len(x.Aggregates)
	for i := range x.In {
		if all || slices.ContainsFunc(pivoted[i*each:(i+1)*each], isNeeded) {
			values = append(values, syntax.Flat(a.Text, a.Script.Dialect, x.In[i].Span, nil))
		}
	}
	text := "PIVOT FOR " + strings.Join(keys, ", ")
	if len(values) > 0 { // otherwise the values come from the data
		text += " IN (" + strings.Join(values, ", ") + ")"
	}
	return text
}

// positionNames returns the names of the items that a GROUP BY has by position, by the offsets of these numbers.
func (a *Analysis) positionNames(x *syntax.Select) map[int32]string {
	names := map[int32]string{}
	for _, key := range x.GroupBy.Keys {
		i := ordinalIndex(key)
		if i < 0 || i >= len(x.Items) || slices.ContainsFunc(x.Items[:i+1], isStarItem) {
			continue
		}
		item := &x.Items[i]
		names[key.Range().Start] = cmp.Or(item.Alias.Text, syntax.Flat(a.Text, a.Script.Dialect, item.Span, nil))
	}
	return names
}

func isStarItem(item syntax.SelectItem) bool {
	_, isStar := item.Expr.(*syntax.Star)
	field, isField := item.Expr.(*syntax.Field)
	return isStar || isField && field.Star
}

// An outline has the queries of a statement.
type outline struct {
	// parts has the statement with its SELECTs, CTEs and subqueries, each before those within it.
	parts []syntax.Node
	// lists and groupings have the SELECTs by the spans of their items and of their GROUP BY.
	lists, groupings map[syntax.Span]*syntax.Select
}

func outlineOf(s *syntax.Statement) *outline {
	o := &outline{[]syntax.Node{s}, map[syntax.Span]*syntax.Select{}, map[syntax.Span]*syntax.Select{}}
	syntax.Inspect(s, func(n syntax.Node) bool {
		switch x := n.(type) {
		case *syntax.Select:
			o.parts, o.lists[itemsSpan(x).Range()] = append(o.parts, x), x
			if x.GroupBy != nil {
				o.groupings[x.GroupBy.Span] = x
			}
		case *syntax.CTE, *syntax.Derived, *syntax.Subquery:
			o.parts = append(o.parts, x)
		}
		return true
	})
	return o
}

// locate returns RowClause.Query and RowClause.Block for a span.
func (o *outline) locate(at syntax.Span) (query string, block int) {
	const unnamed = "(subquery)"
	for _, part := range o.parts {
		if !encloses(part.Range(), at) {
			continue
		}
		block = int(part.Range().Start)
		switch x := part.(type) {
		case *syntax.CTE:
			query = x.Name.Text
		case *syntax.Derived:
			query = cmp.Or(x.Alias.Name.Text, query, unnamed)
		case *syntax.Subquery:
			query = cmp.Or(query, unnamed)
		}
	}
	return query, block
}

func encloses(outer, inner syntax.Span) bool {
	return outer.Start <= inner.Start && inner.End <= outer.End
}
