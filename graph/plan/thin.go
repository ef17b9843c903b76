package plan

import "headwater/internal/jobs/calendar"

// detailedRuns is how many of its newest runs a record keeps although they only repeat variants.
const detailedRuns = 128

// thinVariants removes from the runs that are kept the older ones that only repeat a variant, except the first and the
// last of each day. No sum depends on them. An hourly job with five variants keeps a twelfth of its runs.
func (r *Record) thinVariants(kept []bool) {
	old := len(r.Runs) - detailedRuns
	if old <= 0 || !r.hasSpans() {
		return
	}
	since := map[uint64]int64{}
	for _, span := range r.spans() {
		if span.To == Forever && span.Without.IsZero() {
			since[span.Shape] = span.From
		}
	}

	// A run is dropped when a later one repeats it, if it has itself repeated an earlier one. The run after one that is
	// no variant stays, since it ends that one.
	type latest struct {
		index      int
		isNeedless bool
	}
	ofShape, afterVariant := map[uint64]latest{}, false
	for i := range r.Runs[:old] {
		run := &r.Runs[i]
		if !kept[i] || !run.effective() {
			continue
		}
		from, isVariant := since[run.Shape]
		isVariant = isVariant && from <= run.Start
		before, known := ofShape[run.Shape]
		other := &r.Runs[before.index]
		repeats := known && other.ContentHash == run.ContentHash &&
			calendar.DayOf(other.Start) == calendar.DayOf(run.Start)
		if repeats && before.isNeedless {
			kept[before.index] = false
		}
		if isVariant {
			ofShape[run.Shape] = latest{i, repeats && afterVariant}
		}
		afterVariant = isVariant
	}
}

// firstDayToThin returns the first day whose runs thinVariants may still need, but at most the day of the run at an
// index. A past day on which all runs differ has nothing to thin.
func (r *Record) firstDayToThin(limit int) calendar.Day {
	day := calendar.DayOf(r.Runs[max(len(r.Runs)-detailedRuns-1, 0)].Start)
	seenOn := map[uint64]calendar.Day{}
	for i := r.firstFrom(day.Start()); i <= limit; i++ {
		run := &r.Runs[i]
		day = calendar.DayOf(run.Start)
		if run.effective() {
			if seenOn[run.ContentHash] == day {
				break
			}
			seenOn[run.ContentHash] = day
		}
	}
	return day
}
