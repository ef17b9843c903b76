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
	// routine tells apart the routines that the script defines. It is 0 outside of them.
	routine int32
	// straightFrom is the position from which all statements lead to the current one. jumpedAt is that of the last
	// RETURN, GOTO or other jump in the current routine.
	straightFrom, jumpedAt int32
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

	defer r.enterBlock(x)()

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

// enterBlock records when the statements of a block run, compared with those around it. It returns what ends the block.
func (r *resolver) enterBlock(x *syntax.Block) (leave func()) {
	c := &r.control
	outer, hadAlternatives := *c, r.hasAlternatives
	switch {
	case x.Kind == "EXECUTE IMMEDIATE": // several statements may be the texts of different paths
		r.hasAlternatives = r.hasAlternatives || len(x.Statements) > 1
	case x.Kind == "DO":
	case routineBlocks[x.Kind]: // a definition runs at some other time, in another transaction
		c.routine, r.savepoints = c.newLabel(), nil
		if outer.routine == 0 {
			r.defineRoutine(x)
		}
	default:
		return func() {}
	}
	return func() {
		c.routine, c.straightFrom, c.jumpedAt = outer.routine, outer.straightFrom, outer.jumpedAt
		r.hasAlternatives = hadAlternatives
	}
}

// maySkip reports whether any statement may be left out, for reasons that the text does not show as branches.
func (r *resolver) maySkip() bool { return r.hasAlternatives || r.nameScope.clientBranches > 0 }

// alwaysRuns reports whether the current statement is outside of all branches and routines.
func (r *resolver) alwaysRuns() bool {
	return r.branches == 0 && r.control.routine == 0 && !r.maySkip()
}

// resolveBranches resolves lists of statements of which at most one runs, or exactly one if they are exhaustive.
// handler is the label of a list that handles errors, or 0.
func (r *resolver) resolveBranches(branches [][]*syntax.Statement, exhaustive bool, handler int32) {
	c := &r.control
	end, abortFrom, straightFrom := c.newLabel(), c.abortFrom, c.straightFrom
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
		c.straightFrom = r.position()
		r.resolveSequence(statements)
		leave()
		c.abortFrom, c.straightFrom = abortFrom, max(straightFrom, c.jumpedAt)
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
	verb, label := jump.Of(s, r.text)
	if verb != "" && verb != "throw" { // after an error, nobody relies on the result
		defer func() { r.control.jumpedAt, r.control.straightFrom = r.position(), r.position() }()
	}
	switch {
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
