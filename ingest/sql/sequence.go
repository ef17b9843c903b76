package sql

import (
	"slices"

	"headwater/ingest/sql/syntax"
)

// A sequence is what the resolver knows beyond the current script while it runs AnalyzeSequence.
type sequence struct {
	isOpen bool
	// index is that of the current script. earlierBytes is the length of those before it.
	index, earlierBytes int
	// routines has the definitions that still count, by the last part of their names in lower case.
	routines map[string][]routine
	// superseded has the definitions that a later script has replaced or dropped.
	superseded []routine
	// outcomes has the results of Outcomes, once the sequence has ended.
	outcomes map[*Analysis][]Outcome
}

// A routine is the definition of a function, a procedure or a trigger.
type routine struct {
	syntax.Span
	script, parameters int
}

// AnalyzeSequence analyzes scripts that run once and in order, each in a session of its own, as the migrations of an
// application do. A table that they create is taken to be new, even with IF NOT EXISTS.
//
// The Flows, Inputs and Outcomes of each Analysis are what remains of that script after the last one, under the names
// that tables and columns have then. The limits apply to the sequence as a whole: if one is reached, the result is nil.
func AnalyzeSequence(texts []string, o Options) (all []*Analysis) {
	r := newResolver(newAnalysis(parse("", o.Dialect)), o)
	r.sequence = sequence{isOpen: true, routines: map[string][]routine{}}
	for i, text := range texts {
		a := newAnalysis(parse(text, o.Dialect))
		r.sequence.index = i
		r.startScript(a, o)
		r.resolveScript(o)
		if a.TimedOut {
			return nil
		}
		all = append(all, a)
		r.endSession()
	}

	// The flows are found in one replay of all scripts, and then return to the scripts that they come from.
	whole := newAnalysis(parse("", o.Dialect))
	r.analysis, r.text, r.done = whole, "", make(chan struct{})
	r.contractFlows()
	r.done = nil
	if len(whole.Unresolved) > 0 {
		return nil
	}
	r.distributeFlows(whole.Flows, all)
	r.distributeOutcomes(all)
	return all
}

// endSession forgets what does not outlive a script of a sequence.
func (r *resolver) endSession() {
	r.indexTriggers()
	r.sequence.earlierBytes += len(r.text)
	r.functions, r.variables, r.variableIDs, r.guards = userFunctions{}, nil, nil, nil
	r.control = control{labels: r.control.labels}
	r.forgetTemporaries()
}

// distributeFlows gives each script its flows, and the inputs that these have.
func (r *resolver) distributeFlows(flows []*Target, scripts []*Analysis) {
	scriptOf := map[*Statement]int{}
	for i, a := range scripts {
		a.Inputs = nil
		for _, s := range a.Statements {
			scriptOf[s] = i
		}
	}
	superseded := map[int][]routine{}
	for _, d := range r.sequence.superseded {
		superseded[d.script] = append(superseded[d.script], d)
	}
	for _, f := range flows {
		i := scriptOf[f.Statement]
		contains := func(d routine) bool { return d.Start <= f.Statement.Start && f.Statement.End <= d.End }
		hasLostSources := !f.NoFlow && len(f.Inputs) == 0 && !f.replacesRows()
		if hasLostSources || slices.ContainsFunc(superseded[i], contains) {
			continue
		}
		a := scripts[i]
		a.Flows = append(a.Flows, f)
		for _, in := range f.Inputs {
			a.Inputs = appendUnique(a.Inputs, in)
		}
	}
}

// distributeOutcomes sets sequence.outcomes. Nobody sees the earlier names of a table that the sequence has created.
func (r *resolver) distributeOutcomes(scripts []*Analysis) {
	outcomes := map[*Analysis][]Outcome{}
	for _, t := range r.tables[1:] {
		if t == nil {
			continue
		}
		outcome, ok := r.outcomeOf(t)
		o := r.holder(t.id)
		if !ok || o == nil {
			continue
		}
		switch {
		case o.isCreated && o.isDropped, outcome.Verb == "" && outcome.Columns == nil:
			continue
		case o.isCreated:
			outcome.Verb, outcome.From = "CREATE", nil
		}
		outcomes[scripts[o.script]] = append(outcomes[scripts[o.script]], outcome)
	}
	r.sequence.outcomes = outcomes
}

// defineRoutine records the definition of a routine in a sequence. It replaces one with as many parameters.
func (r *resolver) defineRoutine(x *syntax.Block) {
	s, name := &r.sequence, lower(lastPart(x.Name))
	if s.isOpen && !r.dryRun {
		r.supersede(name, func(d routine) bool { return d.parameters == x.Parameters })
		s.routines[name] = append(s.routines[name], routine{x.Span, s.index, x.Parameters})
	}
}

// dropRoutine records that a routine is dropped, unless the name has several overloads.
func (r *resolver) dropRoutine(n syntax.Name) {
	if name := lower(lastPart(n)); len(r.sequence.routines[name]) == 1 {
		r.supersede(name, func(routine) bool { return true })
	}
}

// supersede ends some definitions of a name. The flows of one that its own script ends remain: a migration defines
// such a routine to call it once.
func (r *resolver) supersede(name string, ends func(routine) bool) {
	s := &r.sequence
	s.routines[name] = slices.DeleteFunc(s.routines[name], func(d routine) bool {
		if ends(d) && d.script < s.index {
			s.superseded = append(s.superseded, d)
		}
		return ends(d)
	})
}
