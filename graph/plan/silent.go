package plan

import (
	"slices"

	"headwater/graph"
)

// A run that names no dataset says nothing about lineage: Airflow reports a task that it has skipped as one that is complete. So
// such a run is muted if the run that counted before it named some, and the graph goes on showing that one. A job that never names
// any, such as a sensor, is not affected. Like all else, this is a function of the record, whatever the order of its deltas.

// A Scope says whether a run has reported on lineage.
type Scope uint8

const (
	// ScopeUnknown is that of runs that a release before this rule has stored, and of those to which it does not apply.
	ScopeUnknown Scope = iota
	// ScopeSilent is that of a run that has named no dataset and no SQL, and ScopeLineage that of one that has.
	ScopeSilent
	ScopeLineage
)

// scopeOf returns the scope of a run that only has one delta. A definition without datasets does say that there are none, and so
// does what is derived from SQL.
func scopeOf(d *graph.Delta) Scope {
	c := &d.Content
	_, derived := graph.SourceOrigin(d.Origin)
	switch {
	case derived || d.State == graph.Deleting || d.Subject.Kind != graph.ProcessKind:
		return ScopeUnknown
	case c.SQL != "" || slices.Contains(c.Facts.Deleted, graph.FactLineage) || slices.Contains(c.Facts.Deleted, graph.FactSQL):
		return ScopeLineage
	case d.Origin == graph.ManifestOrigin: // dbt has not compiled the model this time
		return ScopeSilent
	case len(c.Reads)+len(c.Writes) > 0:
		return ScopeLineage
	case d.Run != "":
		return ScopeSilent
	}
	return ScopeUnknown
}

// mute decides which runs are muted.
func (r *Record) mute() {
	before := ScopeUnknown
	for i := range r.Runs {
		run := &r.Runs[i]
		if !r.isFixed(run) {
			run.Muted = run.ready() && run.Scope == ScopeSilent && before == ScopeLineage
		}
		if run.effective() {
			before = run.Scope
		}
	}
}

// mayMute reports whether a delta may leave its run muted, which is the one at an index, or a new one.
func (r *Record) mayMute(d *graph.Delta, at int) bool {
	if d.State != graph.Completed || scopeOf(d) != ScopeSilent || at < len(r.Runs) && r.Runs[at].Scope != ScopeSilent {
		return false
	}
	before := r.effectiveBefore(at)
	return before != nil && before.Scope == ScopeLineage
}

// keepMuting adds to the runs that are kept those because of which they are muted.
func (r *Record) keepMuting(kept []bool) {
	needed := false
	for i := len(r.Runs) - 1; i >= 0; i-- {
		if needed && r.Runs[i].effective() {
			kept[i], needed = true, false
		}
		needed = needed || kept[i] && r.Runs[i].Muted
	}
}
