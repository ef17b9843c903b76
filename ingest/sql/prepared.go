package sql

// This file interprets prepared statements, and the temporary tables that end before their session does.

import (
	"slices"

	"headwater/ingest/sql/syntax"
)

// A preparedStatement is one that PREPARE has given a name.
type preparedStatement struct {
	body syntax.Body
	runs int
}

// maxRuns is how often a prepared statement is analyzed before the last EXECUTE, which always is.
const maxRuns = 10

// sessionObjects are those of one script.
type sessionObjects struct {
	// prepared has the statements by their names in lower case, and lastExecuted where the script last executes each.
	prepared     map[string]*preparedStatement
	lastExecuted map[string]int32
	// untilCommit are the tables with ON COMMIT DROP.
	untilCommit []int32
}

func (r *resolver) sessionEffectOf(at syntax.Span) *syntax.Effect {
	return syntax.SessionEffectOf(at.In(r.text), r.analysis.Script.Dialect)
}

// prepare records a statement if it is PREPARE, and reports whether it runs later. One that the script never executes
// counts at once, since another script of the session may do that.
func (r *resolver) prepare(tree *syntax.Statement) (runsLater bool) {
	if tree.Body.Range().Start <= tree.Start {
		return false
	}
	e := r.sessionEffectOf(tree.Span)
	if e == nil || e.Verb != syntax.Prepares {
		return false
	}
	s := &r.session
	if s.prepared == nil {
		s.prepared, s.lastExecuted = map[string]*preparedStatement{}, map[string]int32{}
		for _, other := range r.analysis.Script.Statements {
			runs := other.Span
			if x, ok := other.Body.(*syntax.Explain); ok && x.Runs {
				runs = x.Inner.Range()
			}
			if e := r.sessionEffectOf(runs); e != nil && e.Verb == syntax.Executes {
				s.lastExecuted[lower(lastPart(e.Name))] = other.Start
			}
		}
	}
	name := lower(lastPart(e.Name))
	switch tree.Body.(type) {
	case *syntax.QueryStatement, *syntax.Insert, *syntax.Update, *syntax.Delete, *syntax.Merge:
		s.prepared[name] = &preparedStatement{body: tree.Body}
		return !isQuery(tree.Body) && s.lastExecuted[name] > tree.Start
	}
	delete(s.prepared, name) // anything else might execute itself
	return false
}

// isQuery reports whether a statement only reads.
func isQuery(b syntax.Body) bool {
	x, ok := b.(*syntax.QueryStatement)
	if !ok || x.Query == nil {
		return ok
	}
	into, _ := selectInto(x.Query)
	writes := func(c *syntax.CTE) bool { return c.Body != nil }
	return into == nil && (x.Query.With == nil || !slices.ContainsFunc(x.Query.With.Items, writes))
}

// resolveSessionEffect applies EXECUTE and DISCARD.
func (r *resolver) resolveSessionEffect(x *syntax.Other) {
	if x.Verb != "EXECUTE" && x.Verb != "DISCARD" {
		return
	}
	switch e := r.sessionEffectOf(x.Span); {
	case e == nil:
	case e.Verb == syntax.Executes:
		name := lower(lastPart(e.Name))
		p := r.session.prepared[name]
		if p == nil || isQuery(p.body) {
			return
		}
		if p.runs++; p.runs <= maxRuns || x.Start >= r.session.lastExecuted[name] {
			r.resolveInner(p.body)
		}
	case e.Verb == syntax.DiscardsTemporary, e.Verb == syntax.DiscardsAll:
		for _, t := range r.tables {
			if t != nil && t.Temporary && !r.isGone(t.id) {
				r.drop(t.id, true)
			}
		}
	}
}

// resolveInner analyzes the statement that EXECUTE or EXPLAIN ANALYZE runs.
func (r *resolver) resolveInner(b syntax.Body) {
	r.resolveStatement(&syntax.Statement{Span: b.Range(), Body: b})
}

// resolveExplain analyzes EXPLAIN, which has neither inputs nor outputs unless it carries out a change.
func (r *resolver) resolveExplain(x *syntax.Explain, outer *scope) {
	if x.Runs && !isQuery(x.Inner) {
		r.resolveInner(x.Inner)
		return
	}
	r.resolveDry(x.Inner, outer)
}

// resolveDry resolves the names of a statement that does not run.
func (r *resolver) resolveDry(b syntax.Body, outer *scope) {
	dry := r.dryRun
	r.dryRun = true
	r.resolveBody(b, outer)
	r.resolveUnreadCTEs()
	r.dryRun = dry
}

// withPrepared returns CREATE TABLE … AS EXECUTE with the prepared query. Without that, the table has a doubt.
func (r *resolver) withPrepared(x *syntax.CreateTable, table int32) *syntax.CreateTable {
	if p := r.session.prepared[lower(lastPart(x.Prepared))]; p != nil {
		if q, ok := p.body.(*syntax.QueryStatement); ok {
			filled := *x
			filled.Query = q.Query
			return &filled
		}
	}
	r.reportUnfollowed(&syntax.Effect{Text: "CREATE TABLE AS EXECUTE"}, x.Span, table)
	return x
}

// dropOnCommit drops the tables that last for one transaction.
func (r *resolver) dropOnCommit() {
	for _, id := range r.session.untilCommit {
		if r.tables[id].Temporary && r.holder(id) != nil && !r.isGone(id) {
			r.drop(id, true)
		}
	}
	r.session.untilCommit = nil
}
