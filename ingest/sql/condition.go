package sql

import (
	"math"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// maxNode is greater than any node ID.
const maxNode = math.MaxInt32

// A conjunct is a part of a condition that refers to the columns of a single scan.
type conjunct struct {
	expr syntax.Expr
	scan int32 // node ID
	refs []conjunctRef
}

// A conjunctRef is a reference to a column within a conjunct.
type conjunctRef struct {
	span syntax.Span
	col  int32
}

// addCondition adds the dependencies of a condition to those of the rows. It splits the condition
// at AND, and records the conjuncts that refer to a single scan with lo <= node ID < hi, for
// Read.Predicates.
func (f *fromBuilder) addCondition(e syntax.Expr, role Kind, in selectClause, node, lo, hi int32) {
	r := f.r
	acc := r.acquire()
	defer r.release(acc)
	outer := r.conjunctRefs
	stack := []syntax.Expr{e}
	for len(stack) > 0 {
		e := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		if l, ok := e.(*syntax.List); ok && l.Kind == "ROW" && len(l.Items) == 1 {
			stack = append(stack, l.Items[0].Expr)
			continue
		}
		if op, ok := e.(*syntax.Op); ok && op.Op == "AND" && !op.Not {
			for _, arg := range slices.Backward(op.Args) {
				stack = append(stack, arg)
			}
			continue
		}
		acc.deps, acc.inputs, acc.flags = acc.deps[:0], acc.inputs[:0], 0
		subs := len(acc.subqueries)
		r.conjunctRefs = r.conjunctRefs[:len(outer)]
		r.recordRefs = true
		r.walkExpr(e, f.scope, role, in, acc)
		r.recordRefs = false
		if role == Filter && f.whereJoins && r.isJoinCondition(e, acc) {
			for i := range acc.deps {
				acc.deps[i] = acc.deps[i].inRoles(Join)
			}
		} else if len(acc.subqueries) == subs && acc.flags&(hasAggregate|hasWindow) == 0 {
			f.addConjunct(e, acc, node, lo, hi, r.conjunctRefs[len(outer):])
		}
		f.acc.deps = append(f.acc.deps, acc.deps...)
		f.acc.compact()
		r.addClauseColumns(node, acc.inputs)
	}
	r.conjunctRefs = outer
	r.addInputs(node, acc.subqueries)
}

// isJoinCondition reports whether a conjunct of WHERE compares columns of two tables for equality.
func (r *resolver) isJoinCondition(e syntax.Expr, acc *accumulator) bool {
	op, ok := e.(*syntax.Op)
	if !ok || op.Op != "=" || len(op.Args) != 2 || len(acc.inputs) != 2 {
		return false
	}
	for _, a := range op.Args {
		if _, ok := a.(*syntax.Ref); !ok {
			return false
		}
	}
	a, b := &r.columns[acc.inputs[0]], &r.columns[acc.inputs[1]]
	return a.scan != b.scan || a.scan == 0 && a.node != b.node
}

// addConjunct records a conjunct at a filter or join if all its columns are copies of columns of a
// single scan. For columns of a UNION, it records one for each branch.
func (f *fromBuilder) addConjunct(e syntax.Expr, acc *accumulator, node, lo, hi int32, refs []conjunctRef) {
	if len(refs) == 0 || len(refs) > 64 || len(refs) != len(acc.inputs) {
		return
	}
	for i := range refs {
		refs[i].col = f.r.originalColumn(refs[i].col)
	}
	f.addConjunctRefs(e, node, lo, hi, refs, 0)
}

// addConjunctRefs records a conjunct with the given references. Depth is the number of UNIONs that
// they have passed.
func (f *fromBuilder) addConjunctRefs(e syntax.Expr, node, lo, hi int32, refs []conjunctRef, depth int) {
	r := f.r
	first := &r.columns[refs[0].col]
	for _, ref := range refs {
		if c := &r.columns[ref.col]; c.scan != first.scan || c.scan == 0 && c.node != first.node {
			return
		}
	}
	if scan := first.scan - 1; scan >= 0 {
		if scan >= lo && scan < hi {
			c := r.ensureClauseRefs(node)
			c.conjuncts = append(c.conjuncts, conjunct{e, scan, slices.Clone(refs)})
		}
		return
	}
	if first.node < 0 || depth == 3 {
		return
	}
	union := &r.nodes[first.node]
	n := len(union.inputs)
	if union.op != OpSetOp || !strings.HasPrefix(union.label, "UNION") || n > 32 {
		return
	}
	for _, ref := range refs {
		if len(r.columns[ref.col].inputs) != n {
			return
		}
	}
	for k := range n {
		branch := make([]conjunctRef, len(refs))
		for i, ref := range refs {
			branch[i] = conjunctRef{ref.span, r.originalColumn(r.columns[ref.col].inputs[k])}
		}
		f.addConjunctRefs(e, node, lo, hi, branch, depth+1)
	}
}

// originalColumn returns the column that c is a copy of, directly or through other copies.
func (r *resolver) originalColumn(c int32) int32 {
	for range 64 {
		col := &r.columns[c]
		if col.scan > 0 || len(col.inputs) != 1 || col.flags&isCopy == 0 {
			break
		}
		c = col.inputs[0]
	}
	return c
}

// addConjunctRef records a column reference of the conjunct that is being resolved.
func (r *resolver) addConjunctRef(span syntax.Span, c int32) {
	r.conjunctRefs = append(r.conjunctRefs, conjunctRef{span, c})
}

// baseName returns the name that a column has in its table, or "?" if it is not a copy of one column.
func (r *resolver) baseName(c int32) string {
	if set := r.columns[c].deps; len(set) == 1 {
		return r.baseColumns[set[0].base].path
	}
	return "?"
}

// predicate returns a conjunct with the names that the columns have in the table.
func (r *resolver) predicate(c conjunct) Predicate {
	span := c.expr.Range()
	p := Predicate{Span: span}
	var b strings.Builder
	at := span.Start
	refs := c.refs
	slices.SortFunc(refs, func(a, b conjunctRef) int { return int(a.span.Start) - int(b.span.Start) })
	for _, ref := range refs {
		name := r.baseName(ref.col)
		if !slices.Contains(p.Columns, name) {
			p.Columns = append(p.Columns, name)
		}
		if ref.span.Start < at || ref.span.End > span.End {
			continue
		}
		b.WriteString(r.text[at:ref.span.Start])
		b.WriteString(name)
		at = ref.span.End
	}
	if at == span.Start {
		p.Text = oneLine(span.In(r.text), 400)
		return p
	}
	b.WriteString(r.text[at:span.End])
	p.Text = oneLine(b.String(), 400)
	return p
}

// bound returns a conjunct as a Bound, if it compares one column with values.
func (r *resolver) bound(c conjunct) (Bound, bool) {
	op, ok := c.expr.(*syntax.Op)
	if !ok || op.Not || len(op.Args) < 2 || len(c.refs) != 1 {
		return Bound{}, false
	}
	switch op.Op {
	case "=", "<", "<=", ">", ">=", "IN", "BETWEEN", "==":
	default:
		return Bound{}, false
	}
	name := op.Op
	if name == "==" {
		name = "="
	}
	values := op.Args[1:]
	if _, ok := op.Args[0].(*syntax.Ref); !ok {
		if _, ok := op.Args[1].(*syntax.Ref); !ok || len(op.Args) != 2 || name == "IN" {
			return Bound{}, false
		}
		values = op.Args[:1]
		name = flipped(name)
	}
	b := Bound{Column: r.baseName(c.refs[0].col), Op: name, Constant: true}
	for _, v := range values {
		if len(b.Values) < 64 {
			b.Values = append(b.Values, oneLine(v.Range().In(r.text), 200))
		}
		constant, variables := r.isConstant(v)
		b.Constant = b.Constant && constant
		b.Variables = append(b.Variables, variables...)
	}
	return b, true
}

// flipped returns the comparison operator for exchanged operands.
func flipped(op string) string {
	switch op {
	case "<":
		return ">"
	case "<=":
		return ">="
	case ">":
		return "<"
	case ">=":
		return "<="
	}
	return op
}

// isConstant reports whether an expression consists of literals only, and returns the variables in
// it.
func (r *resolver) isConstant(e syntax.Expr) (constant bool, variables []string) {
	constant = true
	syntax.Inspect(e, func(n syntax.Node) bool {
		switch x := n.(type) {
		case *syntax.Variable:
			constant = false
			variables = append(variables, x.Name)
		case *syntax.Literal:
			// Templates may be part of a string: '${day}', '{{ ds }}'.
			if names := templateVariables(x.Value); len(names) > 0 {
				constant = false
				variables = append(variables, names...)
			}
		case *syntax.Call:
			constant = false
		case *syntax.Ref:
			constant = false
			if len(x.Parts) == 1 && r.isVariable(x.Parts[0].Text) {
				variables = append(variables, x.Parts[0].Text)
			}
		}
		return true
	})
	return constant, variables
}

// templateVariables returns the names between ${ and }, and between {{ and }}.
func templateVariables(text string) []string {
	var names []string
	for _, marks := range [...][2]string{{"${", "}"}, {"{{", "}}"}} {
		rest := text
		for {
			_, after, ok := strings.Cut(rest, marks[0])
			if !ok {
				break
			}
			name, tail, ok := strings.Cut(after, marks[1])
			if !ok {
				break
			}
			names = append(names, strings.TrimSpace(name))
			rest = tail
		}
	}
	return names
}
