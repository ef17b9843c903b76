package plan

import (
	"slices"

	"headwater/graph"
	"headwater/internal/jobs/calendar"
)

// RunDays returns the days on which runs have reported anything. Of a record that an earlier release has stored, only
// the newest runs count: others have been dropped from between the older ones.
func (r *Record) RunDays() calendar.Days {
	days := r.Days
	if !days.IsZero() || !r.HasOwnRuns() {
		return days
	}
	for _, run := range r.Runs[max(len(r.Runs)-maxRuns, 0):] {
		if run.ID != "" && !run.Deletes {
			days = days.With(calendar.DayOf(run.Start)).With(calendar.DayOf(run.End))
		}
	}
	return days
}

// A Pause is a time [From, To) in which a job was dormant or a one-off, and after which it ran again.
type Pause struct {
	Activity graph.Activity
	From, To int64
}

// IsIrregular reports whether the job has variants, or is not active.
func (r *Record) IsIrregular() bool { return r.Activity != graph.Active || len(r.Variants()) > 0 }

// PauseAt returns the pause that has a time, or nil.
func (r *Record) PauseAt(at int64) *Pause {
	for i, p := range r.Pauses {
		if p.From <= at && at < p.To {
			return &r.Pauses[i]
		}
	}
	return nil
}

// shownAt returns the record as a view of a time shows it. Only the present variants are described.
func (r *Record) shownAt(at int64) Record {
	shown := *r
	shown.Pauses = nil
	if at != Forever {
		shown.Variation = nil
	}
	if p := r.PauseAt(at); p != nil {
		shown.Activity, shown.InactiveSince = p.Activity, p.From
	} else if at < r.InactiveSince {
		shown.Activity, shown.InactiveSince = graph.Active, 0
	}
	return shown
}

// planActivity plans a task graph.SetActivity. It changes no row, but readers see it.
func (s *State) planActivity(old *Contribution, d *graph.Delta) Planned {
	since := d.Time
	if d.Activity == graph.Active {
		since = 0
	}
	if old == nil || len(old.Record.Runs) == 0 ||
		old.Record.Activity == d.Activity && old.Record.InactiveSince == since {
		return Planned{}
	}
	next, key := *old, old.Record.Key()
	if r := &old.Record; d.Activity == graph.Active && d.Time > r.InactiveSince {
		next.Record.Pauses = append(slices.Clip(r.Pauses), Pause{r.Activity, r.InactiveSince, d.Time})
	}
	next.Record.Activity, next.Record.InactiveSince = d.Activity, since
	s.commit(key, &next, nil)
	return Planned{Change: &Change{Key: key, History: true}, Refresh: Refresh{Key: key, Record: &next.Record}}
}

// Recurrence returns the start of the last run with a shape, and the usual time between such runs, or 0 if only one is
// known.
func (r *Record) Recurrence(shape uint64) (last, interval int64) {
	var gaps []int64
	var before *Run
	for i := range r.Runs {
		run := &r.Runs[i]
		if !run.effective() {
			continue
		}
		if run.Shape == shape {
			// Runs may have been dropped from between two older ones with the same content.
			if last != 0 && (i > len(r.Runs)-maxRuns || before.ContentHash != run.ContentHash) {
				gaps = append(gaps, run.Start-last)
			}
			last = run.Start
		}
		before = run
	}
	if len(gaps) == 0 {
		return last, 0
	}
	gaps = gaps[max(len(gaps)-maxRuns, 0):]
	slices.Sort(gaps)
	return last, gaps[(len(gaps)-1)/2]
}

// showsSameVariants reports whether readers can't tell two variations apart, except by their spans.
func showsSameVariants(a, b *graph.Variation) bool {
	shown := func(v *graph.Variation) *graph.Variation {
		if v == nil {
			return &graph.Variation{}
		}
		return &graph.Variation{Variants: v.Variants, Cut: v.Cut, Lapsed: v.Lapsed}
	}
	return a == b || shown(a).Equal(shown(b))
}
