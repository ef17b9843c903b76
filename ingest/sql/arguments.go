package sql

import (
	"regexp"
	"slices"

	"headwater/ingest/sql/syntax"
)

// A ProcedureCall is a statement that passes values from tables to a procedure. The analysis does not follow them into it.
type ProcedureCall struct {
	syntax.Span
	// Name is the last part of the name of the procedure, in lower case.
	Name string
	// Inputs are the tables that the arguments come from, including temporary ones.
	Inputs []*Table
}

// addProcedureCall records a call whose arguments have some dependencies, or are tables.
func (r *resolver) addProcedureCall(name string, at syntax.Span, deps []dep, tables []*Table) {
	seen := map[int32]bool{unknownTable: true}
	for _, d := range deps {
		if id := r.baseColumns[d.base].table; !seen[id] {
			seen[id], tables = true, append(tables, r.tables[id])
		}
	}
	if len(tables) > 0 && !r.dryRun {
		r.analysis.ProcedureCalls = append(r.analysis.ProcedureCalls, ProcedureCall{at, lower(name), tables})
	}
}

// recordCall records a call that is a statement of its own, as in PL/SQL. c is the column with the value of the expression, or -1.
func (r *resolver) recordCall(e syntax.Expr, c int32) {
	if call, ok := e.(*syntax.Call); ok && c >= 0 {
		r.addProcedureCall(lastPartOr(call.Name, call.Func), call.Span, r.columns[c].deps, nil)
	}
}

// recordSelectedCall records a query that only calls a function, as PERFORM does.
func (r *resolver) recordSelectedCall(q *syntax.Query, rel *relation) {
	if q == nil || len(rel.cols) != 1 {
		return
	}
	if sel, ok := q.Body.(*syntax.Select); ok && len(sel.Items) == 1 {
		r.recordCall(sel.Items[0].Expr, rel.cols[0])
	}
}

// argumentPart matches a string or a comment, or else a name with the = or => after it that makes it that of a parameter.
var argumentPart = regexp.MustCompile(`'[^']*'|--.*|/\*(?s:.*?)\*/|(@?[\pL_][\pL\d_$#]*)(\s*=)?`)

// recordCallStatement records EXEC and CALL. The parser skips their arguments, so the variables are looked up by their words.
func (r *resolver) recordCallStatement(x *syntax.Other) {
	if x.Verb != "EXEC" && x.Verb != "EXECUTE" && x.Verb != "CALL" {
		return
	}
	name, arguments := syntax.SplitCall(x.In(r.text))
	if name == "" {
		return
	}
	acc := r.acquire()
	defer r.release(acc)
	var tables []*Table
	for _, m := range argumentPart.FindAllStringSubmatch(arguments, -1) {
		r.checkDeadline()
		if m[1] == "" || m[2] != "" {
			continue
		}
		if v := r.findVariable(m[1]); v != nil && v.col >= 0 {
			r.addColumn(v.col, Identity, acc)
		} else if m[1][0] == '@' {
			tables = r.appendVariableTable(tables, m[1])
		}
	}
	r.addProcedureCall(name, x.Span, acc.deps, tables)
}

// appendVariableTable appends the table variable with a name, if the script has filled one.
func (r *resolver) appendVariableTable(to []*Table, name string) []*Table {
	for _, t := range r.analysis.Outputs {
		r.checkDeadline()
		if t.Temporary && lower(t.Name) == lower(name) && !slices.Contains(to, t) {
			to = append(to, t)
		}
	}
	return to
}
