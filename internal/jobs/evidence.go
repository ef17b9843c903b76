package jobs

import (
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/internal/sqlshape"
)

// An evidence is a set of signs that two writers of a table are one job. A higher number is the better one.
type evidence uint8

const (
	onlyWriters evidence = 1 << iota
	createsView
	sameFlows
	sameName
	earlierStatement
	coincide
	sameText
	sameModel

	// strong are the signs that are enough to end a job together with its definition.
	strong = sameModel | sameText | earlierStatement | sameName | sameFlows
)

const (
	confirmedEvidence = "an editor has confirmed it"
	queryEvidence     = "it is a query of the task"
)

// String describes the best sign.
func (e evidence) String() string {
	switch {
	case e >= sameModel:
		return "it is the same model of dbt"
	case e >= sameText:
		return "it has the same statement"
	case e >= coincide:
		return "it writes the same table during the job's runs"
	case e >= earlierStatement:
		return "one has a statement that the other had before"
	case e >= sameName:
		return "it has the same name, and writes the same table"
	case e >= sameFlows:
		return "it fills the same columns from the same sources"
	case e >= createsView:
		return "the job creates this view"
	}
	return "they are the only definition and the only running job that write the table"
}

// tolerance is how far the clocks of two sources may differ.
const tolerance = int64(5 * time.Second)

// compare returns the evidence that p is a name of q's job, or 0 if that is too little. Both are among the writers of a table.
func compare(p, q *process, table graph.ID, writers []*process) (e evidence) {
	a, b := p.outputs[table], q.outputs[table]
	if p.isDbt && q.isDbt && p.short == q.short && (p.class == statementClass || !sameSource(p, q)) {
		e |= sameModel
	}
	if sameSource(p, q) {
		return e
	}

	// What they do. Without a source in common, such as when both only add a row to a log, that says nothing.
	related := slices.ContainsFunc(a.sources, func(id graph.ID) bool { return slices.Contains(b.sources, id) })
	names := slices.Concat(a.names, b.names)
	unknown := len(a.sources) == 0 || len(b.sources) == 0
	if (related || a.refreshes()) && sqlshape.ShareStatement(a.scripts, b.scripts, names...) {
		e |= sameText
	} else if !unknown && (sqlshape.ShareStatement(a.scripts, b.earlier, names...) || sqlshape.ShareStatement(a.earlier, b.scripts, names...)) {
		e |= earlierStatement
	}
	if len(a.flows) > 0 && slices.Equal(a.flows, b.flows) {
		e |= sameFlows
	}
	if p.class < viewClass && p.short == q.short && (related || unknown) {
		e |= sameName
	}

	// Two that have runs of their own are one if these are the same runs. A log's statements are only a part of them.
	if (related || unknown) && ranTogether(p, q) {
		e |= coincide
	}
	switch {
	case p.class == viewClass && related:
		e |= createsView
	case p.class == statementClass:
		if q.class == viewClass && !a.creates {
			return 0
		}
	case len(p.runs) > 0 && len(q.runs) > 0:
		if e&(sameModel|coincide) == 0 || e == coincide && !slices.Equal(a.sources, b.sources) && !unknown {
			return 0
		}
	case related && areOnlyWriters(p, q, writers):
		e |= onlyWriters
	}
	return e
}

// refreshes reports whether an output is written by the refresh of a materialized view, which names no source.
func (o *output) refreshes() bool {
	return slices.ContainsFunc(slices.Concat(o.scripts...), func(statement string) bool { return strings.HasPrefix(statement, " refresh ") })
}

// ranTogether reports whether p ran during runs of q. One time may be chance, so it must be at least half of the runs that p had
// while q's are known.
func ranTogether(p, q *process) bool {
	var comparable, together int
	for _, run := range p.runs {
		if run.end+tolerance < max(q.first, q.forgetsBefore) || run.start-tolerance > q.last {
			continue
		}
		comparable++
		if q.runAt(run) >= 0 {
			together++
		}
	}
	return together > 0 && 2*together >= comparable
}

// runAt returns the index of a run that overlaps a period, or -1.
func (p *process) runAt(at period) int {
	return slices.IndexFunc(p.runs, func(run period) bool { return run.start-tolerance <= at.end && at.start <= run.end+tolerance })
}

// areOnlyWriters reports whether one of two processes is the only definition among the writers of a table, the other is the only
// one with runs, and one writes all that the other does.
func areOnlyWriters(p, q *process, writers []*process) bool {
	if (p.class == definedClass) == (q.class == definedClass) || p.deleted != 0 || q.deleted != 0 {
		return false
	}
	for _, w := range writers {
		if w != p && w != q && w.deleted == 0 && w.class < viewClass && !p.succeeds(w) && !q.succeeds(w) && w.hasSources() {
			return false
		}
	}
	return isSubset(p.tables, q.tables) || isSubset(q.tables, p.tables)
}

// hasSources is false for a migration that only creates tables.
func (p *process) hasSources() bool {
	return slices.ContainsFunc(p.tables, func(table graph.ID) bool { return len(p.outputs[table].sources) > 0 })
}

func isSubset(part, whole []graph.ID) bool {
	return !slices.ContainsFunc(part, func(id graph.ID) bool { return !slices.Contains(whole, id) })
}
