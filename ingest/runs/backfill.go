package runs

import (
	"maps"
	"slices"
	"time"
)

const day = int64(24 * time.Hour)

// markBackfills marks the runs that are for an earlier time than the one that is due: they start at least most of a day, and most
// of the usual step of nominal times, later after theirs than is usual.
func (h *History) markBackfills() {
	// Of each day only the smallest lag counts, since a backfill can have more runs than all other days together.
	lagOf, nominalOf := map[int64]int64{}, map[int64]int64{}
	for _, r := range h.Runs {
		if lag, known := lagOf[r.Start/day]; r.Nominal != 0 && (!known || r.Start-r.Nominal < lag) {
			lagOf[r.Start/day], nominalOf[r.Start/day] = r.Start-r.Nominal, r.Nominal
		}
	}
	nominals := slices.Compact(slices.Sorted(maps.Values(nominalOf)))
	if len(nominals) < 2 {
		return
	}
	steps := make([]int64, len(nominals)-1)
	for i := range steps {
		steps[i] = nominals[i+1] - nominals[i]
	}
	slices.Sort(steps)
	usual := slices.Sorted(maps.Values(lagOf))[(len(lagOf)-1)/2]
	for i := range h.Runs {
		r := &h.Runs[i]
		r.Backfill = r.Nominal != 0 && r.Start-r.Nominal-usual > max(day, steps[(len(steps)-1)/2])/6*5
	}
}
