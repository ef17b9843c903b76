package sql

import (
	"slices"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// leavePackage removes all variables but the first n, and declares the cursors among them as package.cursor for what follows.
func (r *resolver) leavePackage(x *syntax.Block, n int) {
	members := slices.Clone(r.variables[min(n, len(r.variables)):])
	r.leaveBlock(n)
	for _, v := range members {
		if v.col >= 0 {
			r.declareVariable(lastPart(x.Name)+"."+v.name, v.value)
		}
	}
}

// fetchedCursor returns an expression for the variable of the cursor that FETCH or a loop names with its package. It returns other
// expressions as they are, and reports a cursor that is not known.
func (r *resolver) fetchedCursor(e syntax.Expr) syntax.Expr {
	var name syntax.Name
	switch x := e.(type) {
	case *syntax.Ref:
		name = x.Name
	case *syntax.Call:
		name = x.Name
	}
	n := len(name.Parts)
	if n < 2 || r.rules.name != "oracle" || r.isVariable(name.Parts[0].Text) {
		return e
	}
	full := name.Parts[n-2].Text + "." + name.Parts[n-1].Text
	if !r.isVariable(full) {
		r.addUnresolved(Unresolved{Span: name.Span, Name: full}.Because(problem.CursorUnknown.New()))
		return &syntax.Literal{Span: name.Span, Kind: "NULL"}
	}
	return &syntax.Ref{Name: syntax.Name{Span: name.Span, Parts: []syntax.Ident{{Span: name.Span, Text: full}}}}
}
