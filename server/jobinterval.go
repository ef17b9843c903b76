package server

import (
	"time"

	"headwater/analysis/health"
	"headwater/ingest/runs"
)

// scheduledInterval implements region.Options.Interval.
func scheduledInterval(facet func(name string) []byte) (longest time.Duration) {
	schedule, err := health.ParseSchedule(runs.ReportedSchedule(facet), "")
	if err != nil {
		return 0
	}

	// Any year shows the longest pause. Only days count, so the further times of a day are skipped.
	const day = 24 * time.Hour
	at := schedule.Next(time.Unix(0, 0)).Truncate(day)
	for end := at.AddDate(1, 0, 0); at.Before(end) && !at.IsZero(); {
		next := schedule.Next(at.Add(day - time.Second)).Truncate(day)
		longest, at = max(longest, next.Sub(at)), next
	}
	return longest
}
