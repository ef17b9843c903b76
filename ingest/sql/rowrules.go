package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// Rows returns the rules that decide which rows t has, in the order of its plan.
func (d *Definer) Rows(t *Target) []RowRule {
	limited := slices.ContainsFunc(t.Plan, func(p PlanNode) bool { return p.Op == OpLimit })
	var rules []RowRule
	add := func(at syntax.Node, text string) {
		rule := RowRule{Text: text}
		if at != nil {
			rule.Span = at.Range()
		}
		rules = append(rules, rule)
	}
	for i := range t.Plan {
		p := &t.Plan[i]
		switch p.Op {
		case OpScan:
			if p.Table != nil {
				add(p.Tree, "from "+strings.TrimSuffix(d.name(p.Table, ""), "."))
			}
		case OpFilter:
			for _, c := range conjuncts(p.Tree) {
				add(c, "where "+d.condition(c))
			}
		case OpJoin:
			d.addJoin(p, add)
		case OpAggregate:
			if p.Label != "" {
				add(p.Tree, strings.ToLower(p.Label))
				continue
			}
			if keys := d.clauseColumns(p.ID); keys != "" {
				add(p.Tree, "group by "+keys)
			}
		case OpSetOp:
			add(p.Tree, strings.ToLower(p.Label))
		case OpLimit:
			add(p.Tree, "limit "+d.condition(p.Tree))
		case OpSort:
			if limited {
				add(p.Tree, "order by "+d.condition(p.Tree))
			}
		case OpUnnest, OpTableFunction, OpPivot, OpValues:
			add(p.Tree, strings.ToLower(string(p.Op))+" "+d.embedded(d.condition(p.Tree)))
		}
	}
	return rules
}

// condition returns a clause in normal form.
func (d *Definer) condition(at syntax.Node) string {
	if at == nil {
		return ""
	}
	return d.normal(at, d.reference)
}

// addJoin adds the kind of a join and each of its conditions.
func (d *Definer) addJoin(p *PlanNode, add func(syntax.Node, string)) {
	x, ok := p.Tree.(*syntax.Join)
	if !ok {
		return
	}
	kind := strings.ToLower(x.Kind)
	if kind != "" && kind != "inner" && kind != "cross" {
		add(x.Right, strings.TrimSuffix(kind+" join of "+d.scanned(p), " of "))
	}
	if x.On != nil {
		for _, c := range conjuncts(x.On) {
			add(c, "join on "+d.condition(c))
		}
	}
	if len(x.Using) > 0 || x.Natural {
		add(x, "join on "+d.clauseColumns(p.ID))
	}
}

// scanned returns the name of the stored table that the right side of a join scans, or "" if that has several or none.
func (d *Definer) scanned(join *PlanNode) string {
	nodes := d.a.r.nodes
	if len(nodes[join.ID].inputs) < 2 {
		return ""
	}
	const maxSteps = 100 // a recursive CTE is a cycle
	n := &nodes[nodes[join.ID].inputs[1]]
	for i := 0; i < maxSteps && len(n.inputs) == 1; i++ {
		n = &nodes[n.inputs[0]]
	}
	if n.op != OpScan || n.table < 0 {
		return ""
	}
	return strings.TrimSuffix(d.name(d.a.r.tables[n.table], ""), ".")
}

// clauseColumns returns the definitions of the columns that the clause of an operator refers to, sorted.
func (d *Definer) clauseColumns(node int) string {
	refs := d.a.r.nodes[node].clauseRefs
	if refs == nil {
		return ""
	}
	return d.list(", ", refs.columns).Text
}

// conjuncts returns the parts of a condition that AND connects.
func conjuncts(condition syntax.Node) (list []syntax.Expr) {
	e, ok := condition.(syntax.Expr)
	if !ok {
		return nil
	}
	e = unparenthesized(e)
	if op, ok := e.(*syntax.Op); ok && op.Op == "AND" && !op.Not {
		for _, arg := range op.Args {
			list = append(list, conjuncts(arg)...)
		}
		return list
	}
	return []syntax.Expr{e}
}
