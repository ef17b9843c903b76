package retract

import (
	"slices"
	"testing"

	"headwater/internal/jobs/calendar"
	"headwater/region/internal/journal"
)

// A folder of an earlier release has runs from before the journal, of which only the first and the last are certain.
func TestRetractionKeepsDaysThatMayHaveUnrecordedRuns(t *testing.T) {
	const day = calendar.DayLength
	job := &target{firstOther: 10 * day, lastOther: 20 * day}
	for _, n := range []int64{5, 15, 25, 35} {
		r := &journal.Report{}
		r.Time = n * day
		job.retracted = append(job.retracted, r)
	}
	got := (&retraction{since: 30 * day}).emptiedDays(job)
	if want := []int64{5 * day, 25 * day, 35 * day}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
