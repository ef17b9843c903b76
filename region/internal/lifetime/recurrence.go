package lifetime

// This file decides whether a job has run only once.

import (
	"cmp"
	"slices"

	"headwater/graph/plan"
	"headwater/internal/jobs"
)

// isRecurrence reports whether a job has run again, if it has done the same at two times. What one script repeats
// counts once, but only a log reports that as several runs.
func isRecurrence(r *plan.Record, first, later int64) bool {
	if isLogged(r) {
		return !jobs.InOneScript(first, later)
	}
	return later != first
}

// Recurs reports whether a job has done before what it did in its last run. In a query log, all statements that
// define a table are one job.
func Recurs(r *plan.Record) bool {
	last := r.LastRun()
	if last == nil || !isLogged(r) || r.IsHead() {
		return len(r.Runs) > 1
	}
	return slices.ContainsFunc(r.Runs, func(run plan.Run) bool {
		return run.ContentHash == last.ContentHash && isRecurrence(r, run.End, last.End)
	})
}

// HasJustRecurred reports whether a logged statement recurs, and did not before its last run.
func HasJustRecurred(r *plan.Record) bool {
	if len(r.Runs) < 2 || r.IsHead() || !isLogged(r) {
		return false
	}
	before := plan.Record{Subject: r.Subject, Origin: r.Origin, Runs: r.Runs[:len(r.Runs)-1]}
	return Recurs(r) && !Recurs(&before)
}

// EndsRepeats reports whether a logged statement has just recurred after one script had run it several times. What
// has been concluded for these runs no longer holds.
func EndsRepeats(r *plan.Record) bool { return len(r.Runs) > 2 && HasJustRecurred(r) }

// IsOneScript reports whether all runs of a logged job may be statements of one script. Each of its definitions then
// replaces the one before, and none is a variant.
func IsOneScript(r *plan.Record) bool {
	last := r.LastRun()
	if last == nil || !isLogged(r) || r.IsHead() {
		return false
	}
	return !isRecurrence(r, r.Runs[0].Start, last.End)
}

// findStatements numbers the statements of some runs. Only a log tells them apart, by their text or by their lineage.
// Any other job is one statement, however its SQL changes.
func (u *user) findStatements(runs []run) {
	byHash, repeats := map[uint64]int{}, map[int]bool{}
	for i := range runs {
		r := &runs[i]
		if u.isLogged() {
			hashes := [...]uint64{r.Run.ContentHash, cmp.Or(r.original.Run.ContentHash, r.Run.ContentHash)}
			r.use.statement = cmp.Or(byHash[hashes[0]], byHash[hashes[1]], i+1) - 1
			for _, hash := range hashes {
				byHash[hash] = r.use.statement + 1
			}
		}
		if r.Sparse || isRecurrence(u.record(), runs[r.use.statement].use.readAt, r.use.readAt) {
			repeats[r.use.statement] = true
		}
	}
	for i := range runs {
		runs[i].use.once = !repeats[runs[i].use.statement]
	}
}
