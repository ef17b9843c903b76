package derivation

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/region/internal/lifetime"
)

// A star in SQL that will run again follows the schemas of its tables. One that will not has copied the columns of its
// time, and is frozen there: in a job that is dormant or a one-off, and in a logged statement until it is repeated.

// frozenAt returns the time of the schemas for a content of a record, or 0 if it follows the latest.
func frozenAt(r *plan.Record, c *graph.Content) int64 {
	isLoggedOnce := func() bool { return loggedRuns(r) > 0 && !lifetime.Recurs(r) }
	if !strings.Contains(c.SQL, "*") || r.Activity == graph.Active && !isLoggedOnce() {
		return 0
	}
	_, last := r.LastEvents()
	return last + Instant
}

// loggedRuns returns how many completed runs the record of a logged statement has, or 0 for any other record.
func loggedRuns(r *plan.Record) (n int) {
	if !r.HasOwnRuns() || graph.AuthorityOf(r.Origin, "") != graph.ByObservation {
		return 0
	}
	for i := range r.Runs {
		if r.Runs[i].State() == graph.Completed {
			n++
		}
	}
	return n
}

// definesView reports whether derived lineage has a view that keeps reading its tables by their names.
func definesView(c *graph.Content) bool {
	return slices.ContainsFunc(c.Writes, func(w graph.Dataset) bool {
		return strings.HasSuffix(w.Facts.Kind, "VIEW") && !lifetime.BindsViews(w.Name)
	})
}

// scheduleFreezing schedules a Rederive if a delta, which has been planned as p, may freeze a star, freeze it
// at a later run, or release it.
func (x *Engine) scheduleFreezing(d *graph.Delta, p plan.Planned) {
	r := p.Refresh.Record
	if r == nil || !x.active {
		return
	}
	task := graph.Delta{Task: graph.Rederive, Subject: d.Subject, Origin: d.Origin}
	hasRepeatedStar := strings.Contains(d.Content.SQL, "*") && loggedRuns(r) >= 2
	isUnchanged := p.Change == nil || !p.Change.History // a run with another content is derived anyway
	isStillFrozen := hasRepeatedStar && isUnchanged && !lifetime.Recurs(r)
	switch {
	case d.Task == graph.SetActivity:
		_, task.Time = r.LastEvents()
	case isStillFrozen, hasRepeatedStar && lifetime.HasJustRecurred(r):
		task.Time = r.Runs[len(r.Runs)-2].Start
	default:
		return
	}
	x.schedule(task)
}

// outlivesSchemas reports whether a period is frozen so long before a time that the schemas of its last run may have
// expired. What was derived from them must then stay, if it has any columns.
func (x *Engine) outlivesSchemas(c *plan.Contribution, reported, derived *plan.Period, at int64) bool {
	if reported.Content == nil || derived.Content == nil || x.Retention < 0 {
		return false
	}
	star := slices.IndexFunc(reported.Runs, func(run *graph.Content) bool { return strings.Contains(run.SQL, "*") })
	if star < 0 {
		return false
	}
	if frozen := frozenAt(&c.Record, reported.Runs[star]); frozen == 0 || at-frozen <= int64(x.Retention) {
		return false
	}
	hasColumns := func(w graph.Dataset) bool { return w.Lineage != nil && len(w.Lineage.Columns) > 0 }
	contents := append(piecesBeyond(derived.Pieces, nil), derived.Content)
	return !slices.ContainsFunc(contents, definesView) &&
		slices.ContainsFunc(contents, func(c *graph.Content) bool { return slices.ContainsFunc(c.Writes, hasColumns) })
}
