package jobs

import (
	"slices"

	"headwater/graph"
	"headwater/internal/jobs/calendar"
	"headwater/internal/jobs/skipped"
)

// A job that is renamed, or moved to another scheduler, reports neither. Its runs stop, and those of a new job begin
// that writes the same tables.

// maxHandover is how many of the old job's pauses may pass before the first run of its successor, if that reads other
// tables.
const maxHandover = 3

// takenOver returns when the job of a report next has taken a table over from that of a report old, or 0.
func (x *Examination) takenOver(p *process, old *report, q *process, next *report, table graph.ID) int64 {
	if len(old.runs) == 0 || next.authority != graph.ByRun || !next.beginsAfter(old) {
		return 0
	}
	if len(old.aliases) > 0 && !old.outputs[table].isCalledLike(next.outputs[table]) {
		return 0 // its end would withdraw aliases, which may be all that makes the two tables one
	}
	first, last := next.runs[0], next.runs[len(next.runs)-1]
	if skipped.Last(x.graph.Facet(p.id, skipped.FacetName)) >= first {
		return 0 // the two are branches of one DAG
	}
	sources := old.outputs[table].sources
	doesTheSame := len(sources) > 0 && slices.Equal(sources, next.outputs[table].sources)

	// A job that has run once has no turns to miss. It may be a monthly one beside a nightly one.
	pause := old.longestPause()
	if pause == 0 || p != q && x.isDefined(x.jobOf(p), table) {
		return 0
	}

	// The old job must have missed a turn while the new one ran, and more if that is all the evidence. Across
	// reporters it is not enough, since the old one may only be down.
	isPrompt := min(first, next.days.First().Start()) <= old.last+maxHandover*pause
	isRelated := p.name.Namespace == q.name.Namespace || p.short == q.short
	switch {
	case doesTheSame && last-first > pause/2 && last > old.last+pause*3/2:
	case isPrompt && isRelated && len(next.runs) > missedTurns && last-first > missedTurns*pause-pause/2:
	default:
		return 0
	}
	return first
}

// isCalledLike reports whether two reports have the same short name for a table.
func (o *output) isCalledLike(other *output) bool {
	return slices.ContainsFunc(o.spellings, func(name string) bool { return slices.Contains(other.spellings, name) })
}

// beginsAfter reports whether all runs of a report, also those that have expired, are later than those of another.
func (r *report) beginsAfter(other *report) bool {
	return r.runs[0] > other.last && r.days.First() >= calendar.DayOf(other.last)
}

// longestPause returns the longest time between two of the latest turns of a report, or 0 if it has had only one.
func (r *report) longestPause() int64 {
	pause := longestPause(r.turns)

	// The runs of a frequent job that are kept do not reach back to its nights and weekends.
	days := slices.Collect(r.days.All())
	for i := max(len(days)-denseRuns, 1); i < len(days); i++ {
		if gap := int64(days[i] - days[i-1]); gap > 1 || pause == 0 {
			pause = max(pause, gap*calendar.DayLength)
		}
	}
	return pause
}

// isDefined reports whether a job still has a definition by which it writes a table.
func (x *Examination) isDefined(job *process, table graph.ID) bool {
	defines := func(r *report) bool {
		return r.authority == graph.ByDefinition && r.deleted == 0 && r.records[0].Origin != graph.ManifestOrigin
	}
	return slices.ContainsFunc(x.writersOf(table), func(q *process) bool {
		return x.jobOf(q) == job && slices.ContainsFunc(q.reports, defines)
	})
}
