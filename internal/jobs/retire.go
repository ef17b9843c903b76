package jobs

import (
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/bounds"
	"headwater/internal/sqlshape"
)

// A run or a statement can't report that it will never happen again, so other reports must show that. It is retired once they do for
// each table that it writes, and is current again as soon as it recurs.

// retirement returns since when a report of a process has been history, or 0.
func (x *Examination) retirement(p *process, r *report) (at int64) {
	isManifest := r.records[0].Origin == graph.ManifestOrigin
	if r.deleted != 0 || r.streaming || r.authority != graph.ByRun && r.authority != graph.ByObservation && !isManifest {
		return 0
	}

	// Tables that are gone, such as those for staging, count only if it writes no others.
	var existing, dropped []graph.ID
	for table := range r.outputs {
		if x.graph.Dropped(table) == 0 {
			existing = append(existing, table)
		} else {
			dropped = append(dropped, table)
		}
	}
	if len(existing) == 0 {
		existing = dropped
	}
	for _, table := range existing {
		overtaken := x.overtaken(p, r, table)
		if overtaken == 0 {
			return 0
		}
		at = max(at, overtaken)
	}
	return at
}

// overtaken returns the earliest time from which on a report no longer tells how a table is written, or 0.
func (x *Examination) overtaken(p *process, r *report, table graph.ID) (at int64) {
	consider := func(t int64) {
		if t > r.last && (at == 0 || t < at) {
			at = t
		}
	}
	job := x.jobOf(p)
	consider(x.definitionEnd(p, table))
	for _, q := range x.writersOf(table) {
		same := x.jobOf(q) == job
		for _, other := range q.reports {
			switch {
			case other == r || other.deleted != 0 || other.outputs[table] == nil || len(other.runs) == 0:
			case !x.mayEnd(q, p):
			case q.class != statementClass && !same:
				// One server must decide like several regions, so it does not matter where the two report.
				isDeployment := p.name.Name == q.name.Name && useCounterparts(p, q)
				if p.class != statementClass && !isDeployment {
					consider(x.takenOver(p, r, q, other, table))
				}
			case areDeployments(p, q):
			case q == p && other.records[0].Origin == r.records[0].Origin: // it now reports to another region
				consider(x.takenOver(p, r, q, other, table))
			case q.class != statementClass:
				if other.history.changed > r.last+tolerance {
					consider(other.history.changed)
				}
			case p.class == statementClass && isRefresh(p) == isRefresh(q): // a refresh needs the statement that has made the view
				consider(x.succession(statement{p, r, r.outputs[table]}, statement{q, other, other.outputs[table]}, table))
			}
		}
	}

	// Lineage passes through a table that was dropped after another statement had read it.
	if dropped := x.graph.Dropped(table); p.class == statementClass && dropped != 0 && !x.graph.IsRead(table) {
		consider(dropped)
	}
	return at
}

// mayEnd reports whether the token that has reported a process may also report about another.
func (x *Examination) mayEnd(by, p *process) bool {
	return by.name.Namespace == p.name.Namespace || bounds.Allows(x.graph.Facet(by.id, bounds.FacetName), p.name.Namespace)
}

// definitionEnd returns when the last definition vanished by which p's job writes a table. It returns 0 if there is one, or never was.
func (x *Examination) definitionEnd(p *process, table graph.ID) (at int64) {
	job := x.jobOf(p)
	var compiled int64 // a manifest may be older than the repository
	for _, q := range x.writersOf(table) {
		if q.class > definedClass || x.jobOf(q) != job {
			continue
		}
		for _, r := range q.reports {
			switch {
			case r.authority != graph.ByDefinition || r.outputs[table] == nil:
			case r.vanished && !x.mayEnd(q, p):
			case r.vanished:
				at = max(at, r.deleted)
			case r.deleted == 0 && r.records[0].Origin != graph.ManifestOrigin:
				return 0
			case r.deleted == 0:
				compiled = max(compiled, r.last)
			}
		}
	}
	if compiled > at {
		return 0
	}
	return at
}

// hasEnded reports whether the definition of a process's job has vanished, and the process has not run since.
func (x *Examination) hasEnded(p *process, table graph.ID) bool {
	job := x.jobOf(p)
	return p.deleted != 0 || x.definitionEnd(p, table) > max(job.last, p.last)
}

// A statement is a process of a log, with what it writes to one table.
type statement struct {
	*process
	report *report
	*output
}

// minPause is the shortest time between two turns of a job. What comes sooner is the next statement of the same script.
const minPause = int64(30 * time.Second)

// missedTurns is how many of its longest pauses a statement must have been missing, for that alone to show that it has stopped.
const missedTurns = 2

// succession returns when another statement has taken the place of an old one, or 0.
func (x *Examination) succession(old, next statement, table graph.ID) int64 {
	// A statement that has replaced another in the job's text is not the next of the same script, however soon it runs.
	job := x.jobOf(old.process)
	sameJob := job == x.jobOf(next.process)
	later := next.report.runs
	first := slices.IndexFunc(later, func(run int64) bool { return run > old.report.last })
	if first >= 0 && sameJob && x.wasInText(old, job, table) && !x.isInText(old, job, table) &&
		x.isInText(next, job, table) && !x.wasInText(next, job, table) {
		return later[first]
	}
	for len(later) > 0 && later[0] <= old.report.last+minPause {
		later = later[1:]
	}
	if len(later) == 0 {
		return 0
	}
	isNew := len(later) == len(next.report.runs)
	pause := longestPause(old.report.runs)
	stopped := func() int64 { // when next has run twice without old, and old has missed its turns
		for _, run := range later[1:] {
			if run > old.report.last+missedTurns*pause {
				return run
			}
		}
		return 0
	}

	// The job's text decides, if it is known.
	if sameJob {
		if x.isInText(old, job, table) {
			return 0
		}
		if run := job.runAt(period{old.report.last, old.report.last}); run >= 0 && job.class != statementClass && later[0] <= job.runs[run].end {
			return 0 // they are parts of one run
		}
		if x.isInText(next, job, table) && x.wasInText(old, job, table) {
			return later[0]
		}
	}

	// Otherwise the times do.
	runs := old.report.runs
	hasRunOnce := len(runs) == 0 || InOneScript(runs[0], runs[len(runs)-1])
	sameVerb := verb(old.process) == verb(next.process)
	isDue := pause > 0 && later[0] > old.report.last+pause/2
	related := slices.ContainsFunc(old.sources, func(id graph.ID) bool { return slices.Contains(next.sources, id) })
	switch {
	case pause == 0 && !next.creates && fillOtherColumns(old.output, next.output): // such as two backfills
		return 0
	case hasRunOnce && !sameJob && (next.creates || !hasAllFlows(next.output, old.output)):
		return 0 // its rows remain until the table is replaced, which package lifetime follows
	case sameJob && isNew && (sameVerb || old.creates || next.creates):
		return later[0]
	case next.creates, sameJob && pause > 0:
		return stopped()
	case job != old.process || !sameVerb || old.user != next.user && old.user != "":
		return 0
	case isNew && (slices.Equal(old.sources, next.sources) || isDue && related):
		return later[0]
	case pause > 0:
		return stopped()
	}
	return 0
}

// fillOtherColumns reports whether two writes of a table are known to have no column in common.
func fillOtherColumns(a, b *output) bool {
	isInB := func(column graph.ID) bool { return slices.Contains(b.columns, column) }
	return len(a.columns) > 0 && len(b.columns) > 0 && !slices.ContainsFunc(a.columns, isInB)
}

// maxScript is how long a script may take that repeats a logged statement, for example in a loop.
const maxScript = int64(time.Hour)

// InOneScript reports whether two runs of a logged statement are close enough to count as one.
func InOneScript(first, later int64) bool { return later-first < maxScript }

// hasAllFlows reports whether one write of a table has all flows between columns that another has.
func hasAllFlows(a, of *output) bool {
	return !slices.ContainsFunc(of.flows, func(f [2]graph.ID) bool { return !slices.Contains(a.flows, f) })
}

// verb returns the first word of a statement's name, such as INSERT.
func verb(p *process) string {
	word, _, _ := strings.Cut(p.name.Name, " ")
	return word
}

func longestPause(runs []int64) (longest int64) {
	for i := 1; i < len(runs); i++ {
		longest = max(longest, runs[i]-runs[i-1])
	}
	return longest
}

// isInText reports whether a statement is in the current text of a job, and wasInText whether it is in an earlier one.
func (x *Examination) isInText(s statement, job *process, table graph.ID) bool {
	return x.anyText(job, table, func(o *output) bool {
		return sqlshape.ShareStatement(s.scripts, o.scripts, slices.Concat(s.names, o.names)...)
	})
}

func (x *Examination) wasInText(s statement, job *process, table graph.ID) bool {
	return x.anyText(job, table, func(o *output) bool {
		return sqlshape.ShareStatement(s.scripts, o.earlier, slices.Concat(s.names, o.names)...)
	})
}

// anyText reports whether a function holds for what one of a job's other names writes to a table.
func (x *Examination) anyText(job *process, table graph.ID, holds func(*output) bool) bool {
	return slices.ContainsFunc(x.writersOf(table), func(q *process) bool {
		return q.class != statementClass && q.deleted == 0 && x.jobOf(q) == job && holds(q.outputs[table])
	})
}

// isRefresh reports whether a process is a logged refresh of a materialized view.
func isRefresh(p *process) bool { return p.class == statementClass && verb(p) == "REFRESH" }

// lastEvent returns the time of the newest event that a producer has reported.
func lastEvent(record *plan.Record) (last int64) {
	for _, run := range record.Runs {
		if !run.Retires() {
			last = max(last, run.End)
		}
	}
	return last
}

// isWithdrawn reports whether a contribution has been deleted otherwise than by its retirement.
func isWithdrawn(record *plan.Record) (withdrawn bool) {
	for _, run := range record.Runs {
		if !run.Retires() {
			withdrawn = run.Deletes
		}
	}
	return withdrawn
}
