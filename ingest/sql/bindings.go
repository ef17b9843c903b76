package sql

import (
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/sql/syntax"
)

// bindPlaceholders gives the placeholders in the statements of EXECUTE IMMEDIATE their values. Named ones become variables of the block.
func (r *resolver) bindPlaceholders(x *syntax.Block, outer *scope) {
	if len(x.Bindings) == 0 || len(x.Statements) == 0 {
		return
	}
	values := make([]value, len(x.Bindings))
	for i, b := range x.Bindings {
		values[i] = r.valueOf(b.Value, outer)
	}
	if x.Bindings[0].Name != "" {
		for i, b := range x.Bindings {
			r.declareVariable(b.Name, values[i])
		}
		return
	}

	if r.placeholders == nil {
		r.placeholders = map[*syntax.Variable]*variable{}
	}
	for _, s := range x.Statements { // several are the texts of different paths
		_, isBlock := s.Body.(*syntax.Block)
		positions, next := map[string]int{}, 0
		syntax.Inspect(s, func(n syntax.Node) bool {
			p, ok := n.(*syntax.Variable)
			if !ok || strings.Contains(p.Name, "{") {
				return true
			}
			// Oracle ignores the numbers of placeholders, and binds a repeated name once only in a block.
			at, isRepeated := positions[p.Name]
			if number, err := strconv.Atoi(strings.TrimPrefix(p.Name, "$")); err == nil && r.rules.name != "oracle" {
				at = number - 1
			} else if !isRepeated || !isBlock || p.Name == "?" {
				at, positions[p.Name] = next, next
				next++
			}
			if at >= 0 && at < len(values) {
				r.placeholders[p] = &variable{value: values[at]}
			}
			return true
		})
	}
}

// leaveBindings ends a block that began with n variables, and sets those that were bound as outputs.
func (r *resolver) leaveBindings(x *syntax.Block, n int) {
	results := make([]*value, len(x.Bindings))
	for i, b := range x.Bindings {
		if v := r.findVariable(b.Name); v != nil && b.Output {
			results[i] = new(v.value)
		}
	}
	r.leaveBlock(n)
	for i, b := range x.Bindings {
		if to, ok := b.Value.(*syntax.Variable); ok && results[i] != nil {
			r.setVariable(syntax.Name{Span: to.Span, Parts: []syntax.Ident{{Span: to.Span, Text: to.Name}}}, *results[i])
		}
	}
}

// valueOf returns the value of an expression of a script.
func (r *resolver) valueOf(e syntax.Expr, outer *scope) value {
	acc := r.acquire()
	defer r.release(acc)
	r.walkExpr(e, outer, Identity, inItems, acc)
	v := value{col: -1, nodes: slices.Clone(acc.subqueries[:min(len(acc.subqueries), maxValueNodes)])}
	switch {
	case len(acc.inputs) == 1 && isRef(e):
		v.col = acc.inputs[0]
	case len(acc.deps) > 0:
		v.col = r.computedColumn(acc, column{node: -1, item: e, masked: acc.masked})
	}
	return v
}
