package sql

// This file turns the control flow of a script into jumps and labels among its events. paths.go follows them.

import (
	"cmp"
	"regexp"
	"slices"

	"headwater/ingest/internal/jump"
	"headwater/ingest/sql/syntax"
)

// control has the labels that a statement can jump to. They are numbered from 1.
type control struct {
	labels int32
	// named has the labels of the current routine, and exit is its end.
	named map[string]int32
	exit  int32
	// routineEnd is where the current routine ends in the text.
	routineEnd int32
	// sent has the variables as jumps have left them, by the label that is still ahead.
	sent map[int32][]variable
	// handler is where an error leads, or 0. lastTry is that of the latest TRY, whose CATCH is a block of its own.
	handler, lastTry int32
	// rollback leads from the start of the current transaction, and from its savepoints, to its ROLLBACK.
	rollback int32
	// transactions is how many are open. Only the outermost counts.
	transactions int
	// loops has the start and the end of each enclosing loop.
	loops []int32
	// abortFrom is where the innermost handler, or branch that leaves its routine, begins in the text. It is 0 outside.
	abortFrom int32
}

func (c *control) newLabel() int32 {
	c.labels++
	return c.labels
}

func (c *control) labelNamed(name string) int32 {
	if c.named == nil {
		c.named = map[string]int32{}
	}
	if name = lower(name); c.named[name] == 0 {
		c.named[name] = c.newLabel()
	}
	return c.named[name]
}

func (r *resolver) recordControl(verb eventVerb, label int32) {
	r.recordEvent(event{verb: verb, to: label})
	if verb == eventLabel {
		r.receiveVariables(label)
	}
}

var (
	loopBlocks    = wordSet(`WHILE LOOP REPEAT FOR FOREACH FORALL`)
	routineBlocks = wordSet(`PROCEDURE FUNCTION TRIGGER DO`)
	tryBlock      = regexp.MustCompile(`(?i)^begin\s+try\b`)
)

// resolveStatementsOf resolves the statements of a block, and records the paths through them.
func (r *resolver) resolveStatementsOf(x *syntax.Block) {
	c := &r.control
	if routineBlocks[x.Kind] || x.Kind == "EXECUTE IMMEDIATE" {
		named, exit, end := c.named, c.exit, c.routineEnd
		c.named, c.exit, c.routineEnd = nil, c.newLabel(), x.End
		defer func() {
			r.recordControl(eventLabel, c.exit)
			c.named, c.exit, c.routineEnd = named, exit, end
		}()
	}

	regular := len(x.Statements) - x.Handlers
	switch {
	case x.Kind == "IF" || x.Kind == "CASE":
		r.resolveBranches(x.Branches(), x.HasElse, 0)
	case loopBlocks[x.Kind]:
		start, end := c.newLabel(), c.newLabel()
		c.loops = append(c.loops, start, end)
		r.recordControl(eventLabel, start)
		r.resolveBranches([][]*syntax.Statement{x.Statements}, false, 0)
		r.recordControl(eventMayJump, start)
		r.recordControl(eventLabel, end)
		c.loops = c.loops[:len(c.loops)-2]
	default:
		outer := c.handler
		if regular > 0 && (x.Handlers > 0 || tryBlock.MatchString(x.In(r.text))) {
			c.handler = c.newLabel()
			r.sendVariables(c.handler)
		}
		r.resolveSequence(x.Statements[:regular])
		if c.handler != outer {
			c.handler, c.lastTry = outer, c.handler
		}
	}
	if x.Handlers > 0 {
		r.resolveBranches([][]*syntax.Statement{x.Statements[regular:]}, false, cmp.Or(c.lastTry, c.newLabel()))
	}
}

// resolveBranches resolves lists of statements of which at most one runs, or exactly one if they are exhaustive.
// handler is the label of a list that handles errors, or 0.
func (r *resolver) resolveBranches(branches [][]*syntax.Statement, exhaustive bool, handler int32) {
	c := &r.control
	end, abortFrom := c.newLabel(), c.abortFrom
	r.branches++
	for i, statements := range branches {
		next := c.newLabel()
		if !exhaustive || i < len(branches)-1 {
			r.recordControl(eventMayJump, next)
		}
		if handler != 0 {
			r.recordControl(eventLabel, handler)
		}
		verb := jump.AtEnd(statements, r.text)
		if len(statements) > 0 && (handler != 0 || verb == "return" || verb == "throw") {
			c.abortFrom = statements[0].Start
		}
		leave := r.nameScope.enterBranch()
		r.resolveSequence(statements)
		leave()
		c.abortFrom = abortFrom
		r.recordControl(eventJump, end)
		r.recordControl(eventLabel, next)
	}
	r.branches--
	r.recordControl(eventLabel, end)
}

// stopsAtErrors has the dialects without handlers that continue after the statement which has failed.
var stopsAtErrors = wordSet(`tsql postgres redshift oracle bigquery`)

// recordJump records where a statement may continue, other than at the next. EXIT may have a condition, so its
// jump is not certain.
func (r *resolver) recordJump(s *syntax.Statement) {
	switch verb, label := jump.Of(s, r.text); {
	case verb == "return":
		r.recordControl(eventJump, cmp.Or(r.control.exit, r.control.newLabel()))
	case verb == "throw" && stopsAtErrors[r.rules.name]:
		r.recordControl(eventJump, cmp.Or(r.control.handler, r.control.exit, r.control.newLabel()))
	case verb == "goto":
		r.sendVariables(r.control.labelNamed(label))
		r.recordControl(eventMayJump, r.control.labelNamed(label))
	case verb == "break":
		r.sendVariables(r.control.labelNamed(label))
		r.recordControl(eventMayJump, r.control.labelNamed(label))
		for _, label := range r.control.loops {
			r.recordControl(eventMayJump, label)
		}
	}
}

// recordEnd records the end of a statement with a label, which a later one may use again.
func (r *resolver) recordEnd(label string) {
	if end := jump.EndOf(label); r.control.named[end] != 0 {
		r.recordControl(eventLabel, r.control.named[end])
		delete(r.control.named, end)
	}
}

var transactionStatement = regexp.MustCompile(
	`(?i)^(?:(begin\s*;?$|begin\s+(?:distributed\s+)?tran|begin\s+work|start\s+tran)|(save)|(commit)|rollback\b)`)

// recordTransaction records that a ROLLBACK brings back the rows of an earlier point. Those that it removes stay
// possible, since table variables keep them.
func (r *resolver) recordTransaction(x *syntax.Other) {
	c := &r.control
	switch m := transactionStatement.FindStringSubmatch(x.In(r.text)); {
	case m == nil:
	case m[3] != "":
		c.transactions = max(c.transactions-1, 0)
	case m[1] != "" || m[2] != "":
		if m[1] != "" && c.transactions == 0 || c.rollback == 0 {
			c.rollback = c.newLabel()
		}
		if m[1] != "" {
			c.transactions++
		}
		r.recordControl(eventMayJump, c.rollback)
	case c.rollback != 0:
		c.transactions = 0
		r.recordControl(eventLabel, c.rollback)
	}
}

// isCleanup reports whether the current statement only runs if its routine gives up, and a table is older than that.
func (r *resolver) isCleanup(t *Table) bool {
	for _, c := range slices.Backward(r.analysis.Changes) {
		if r.control.abortFrom == 0 || c.Span.Start < r.control.abortFrom {
			break
		}
		r.steps++
		if c.Table == t && c.Verb != "DROP" {
			return false
		}
	}
	return r.control.abortFrom != 0
}
