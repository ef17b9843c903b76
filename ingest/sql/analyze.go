package sql

import (
	"fmt"

	"headwater/ingest/sql/syntax"
	"headwater/internal/budget"
	"headwater/internal/problem"
)

// Analyze parses a script and analyzes what it does with data. It always returns an Analysis;
// problems are listed in its Unresolved and in the Warnings of its Statements.
func Analyze(text string, o Options) *Analysis {
	if o.Context != nil && o.Context.Err() != nil { // parsing takes linear time, and is not interrupted
		empty, why := parse("", o.Dialect)
		empty.Text = text
		a := AnalyzeScript(empty, why, o)
		a.cutFrom(syntax.Span{}, problem.AnalysisTimedOut.New())
		return a
	}
	script, why := parse(text, o.Dialect)
	return AnalyzeScript(script, why, o)
}

// AnalyzeScript is like Analyze for a script that has been parsed. Why is the reason for its
// dialect and becomes Analysis.DialectReason. It ignores o.Dialect.
func AnalyzeScript(script *syntax.Script, why string, o Options) *Analysis {
	a := newAnalysis(script, why)
	r := newResolver(a, o)
	mountsTables := a.Dialect == "doris" && createsCatalog(script)
	if o.Connectors && (a.Dialect == "flink" || a.Dialect == "spark" || mountsTables) {
		r.flink = newFlinkSession(script, o)
	}
	r.resolveScript(o)
	return a
}

// newAnalysis returns an Analysis without results.
func newAnalysis(script *syntax.Script, why string) *Analysis {
	return &Analysis{
		Text: script.Text, Dialect: script.Dialect.Name, DialectReason: why, Script: script, Confidence: 1,
	}
}

// resolveScript analyzes the statements of the script, and adds its Flows and Tables to the Analysis.
func (r *resolver) resolveScript(o Options) {
	r.stopwatch = new(stopwatch)
	ctx, cancel := r.stopwatch.start(&o, watchdogLimit)
	defer cancel()
	r.done = ctx.Done()
	for _, s := range r.analysis.Script.Statements {
		r.resolveStatement(s)
	}
	if r.flink != nil {
		r.finishConnected()
	}
	if !r.sequence.isOpen {
		r.contractFlows()
	}
	if r.listsNeeds {
		r.finishNeeds()
	}
	r.done = nil
	_ = budget.SQLSteps.Check(r.steps) // for its peak; the limit has been enforced
	for _, t := range r.tables[1:] {
		switch {
		case t == nil || t.Kind == QueryTable || r.infos[t.id].script != r.sequence.index:
		case r.infos[t.id].connected != nil:
			r.analysis.Declared = append(r.analysis.Declared, t)
		default:
			r.analysis.Tables = append(r.analysis.Tables, t)
		}
	}
}

// resolveStatement analyzes one statement and adds it to the Analysis. It can be called for a
// statement within another.
func (r *resolver) resolveStatement(tree *syntax.Statement) {
	if r.analysis.TimedOut {
		return
	}
	s := &Statement{Span: tree.Span, Warnings: tree.Warnings, Tree: tree, Verb: verbOf(tree.Body)}
	r.analysis.Statements = append(r.analysis.Statements, s)
	outer := r.current
	r.current, r.statementFrom = s, r.position()
	r.statementSeq++
	r.unresolvedCount, r.limitReported = 0, false
	mentions := r.mentions
	if tree.Mentions != nil {
		r.mentions = newMentionSet(tree.Mentions)
	}
	if tree.Label != "" {
		r.recordControl(eventLabel, r.control.labelNamed(tree.Label))
	}
	r.resolveRecovering(tree)
	if tree.Label != "" {
		r.recordEnd(tree.Label)
	}
	if outer != nil {
		r.recordJump(tree)
	}
	if tree.Mentions != nil {
		r.mentions.warn(s, len(s.Inputs)+len(s.Outputs) > 0)
		r.mentions = mentions
	}
	s.Confidence = r.confidence(s)
	r.analysis.Confidence = min(r.analysis.Confidence, s.Confidence)
	r.current = outer
	r.statementSeq++
}

// resolveRecovering resolves the body of a statement. A panic is reported as unresolved, and
// affects this statement only.
func (r *resolver) resolveRecovering(tree *syntax.Statement) {
	depth := r.depth
	defer func() {
		if fault := recover(); fault != nil {
			r.walkState = walkState{depth: depth}
			if r.analysis.TimedOut {
				return
			}
			r.unresolvedCount += 1 << 20
			r.addUnresolved(Unresolved{Span: tree.Span, Name: fmt.Sprint(fault)}.Because(problem.AnalyzerFailed.New()))
		}
	}()
	r.checkDeadline()
	if len(r.savepoints) > 0 && r.rules.commits(tree.Body) {
		r.savepoints, r.control.transactions = nil, 0
	}
	if r.prepare(tree) {
		r.resolveDry(tree.Body, nil)
	} else {
		r.resolveBody(tree.Body, nil)
	}
	r.resolveUnreadCTEs()
	r.reportGuesses(tree)
	r.followSession(tree)
}

// confidence returns the confidence of a statement. It falls with the text that the parser skipped
// and the share of names that were not resolved.
func (r *resolver) confidence(s *Statement) float64 {
	c := 1.0
	for _, w := range s.Warnings {
		if w.Error {
			c *= 0.2
		} else {
			c *= 0.85
		}
	}
	if o, ok := s.Tree.Body.(*syntax.Other); ok && !o.Known || r.analysis.TimedOut {
		c = 0
	}
	named := 0
	for _, t := range s.Targets {
		named += len(t.Outputs) + len(t.Dependencies)
	}
	if r.unresolvedCount > 0 {
		c *= 1 - 0.5*float64(r.unresolvedCount)/float64(r.unresolvedCount+named+1)
	}
	return max(c, 0)
}

// addUnresolved adds u to the Analysis, unless it repeats the last one or there are maxUnresolved
// already.
func (r *resolver) addUnresolved(u Unresolved) {
	r.unresolvedCount++
	if len(r.analysis.Unresolved) >= maxUnresolved {
		return
	}
	if n := len(r.analysis.Unresolved); n > 0 {
		if last := &r.analysis.Unresolved[n-1]; last.Span == u.Span && last.Name == u.Name {
			return
		}
	}
	u.Name = oneLine(u.Name, 200)
	r.analysis.Unresolved = append(r.analysis.Unresolved, u)
}

// addInputTable records that the current statement reads a table.
func (r *resolver) addInputTable(id int32) {
	if r.dryRun {
		return
	}
	info := &r.infos[id]
	t := r.tables[id]
	info.isSurelyRead = info.isSurelyRead || r.alwaysRuns()
	if !info.inInputs {
		info.inInputs = true
		r.analysis.Inputs = append(r.analysis.Inputs, t)
	}
	if info.lastRead != r.statementSeq {
		info.lastRead = r.statementSeq
		r.current.Inputs = append(r.current.Inputs, t)
	}
}

// addOutputTable records that the current statement writes a table.
func (r *resolver) addOutputTable(id int32) {
	if r.dryRun {
		return
	}
	info := &r.infos[id]
	t := r.tables[id]
	if !info.inOutputs {
		info.inOutputs = true
		r.analysis.Outputs = append(r.analysis.Outputs, t)
	}
	if info.lastWritten != r.statementSeq {
		info.lastWritten = r.statementSeq
		r.current.Outputs = append(r.current.Outputs, t)
	}
}
