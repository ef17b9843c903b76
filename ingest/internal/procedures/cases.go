package procedures

import (
	"maps"
	"strings"

	"headwater/ingest/sql/syntax"
)

// alternatives returns the values of an expression, one for each combination of the branches of its CASE expressions. It returns
// one value, with holes for these, if there would be more than limit or if they are only values in the statement.
func (f *folder) alternatives(e syntax.Expr, w world, limit int) []value {
	plain := f.evaluate(e, w)
	if e == nil || plain.isKnown() {
		return []value{plain}
	}

	// Those with the same conditions take the same branch.
	combinations := []map[string]int{{}}
	syntax.Inspect(e, func(n syntax.Node) bool {
		f.budget.Step(1)
		x, ok := n.(*syntax.Case)
		if !ok || len(combinations) > limit {
			return len(combinations) <= limit
		}
		key := f.conditionsOf(x)
		if _, seen := combinations[0][key]; seen {
			return true
		}
		var next []map[string]int
		for _, c := range combinations {
			for branch := range len(x.Whens) + 1 {
				f.budget.Step(1 + len(c))
				c[key] = branch
				next = append(next, maps.Clone(c))
			}
		}
		combinations = next
		return true
	})
	if len(combinations) == 1 || len(combinations) > limit || f.hasOnlyValueHoles(plain.text) {
		return []value{plain}
	}

	defer func() { f.branches = nil }()
	values := make([]value, len(combinations))
	for i, c := range combinations {
		f.branches = c
		values[i] = f.evaluate(e, w)
	}
	return values
}

// conditionsOf returns the text that decides the branch of a CASE.
func (f *folder) conditionsOf(x *syntax.Case) string {
	var all strings.Builder
	if x.Operand != nil {
		all.WriteString(x.Operand.Range().In(f.text))
	}
	for _, when := range x.Whens {
		all.WriteByte(0)
		if when.Cond != nil {
			all.WriteString(when.Cond.Range().In(f.text))
		}
	}
	f.budget.Step(len(x.Whens))
	return all.String()
}

// evaluateCase returns the value of the branch that is being evaluated. Without one it is unknown.
func (f *folder) evaluateCase(x *syntax.Case, w world) value {
	switch branch, ok := f.branches[f.conditionsOf(x)]; {
	case !ok:
		return unknown
	case branch < len(x.Whens):
		return f.evaluate(x.Whens[branch].Then, w)
	case x.Else == nil:
		return value{}
	}
	return f.evaluate(x.Else, w)
}

// assignBranches is assign with a path for each value of the expression. It takes ownership of the worlds.
func (f *folder) assignBranches(name string, e syntax.Expr, worlds []world) (after []world) {
	if !f.needed[name] {
		return worlds
	}
	for _, w := range worlds {
		for i, v := range f.alternatives(e, w, maxPaths/len(worlds)) {
			if i > 0 {
				w = f.clone([]world{w})[0]
			}
			w[name], after = v, append(after, w)
		}
	}
	if len(after) > len(worlds) {
		return f.merge(after)
	}
	return after
}
