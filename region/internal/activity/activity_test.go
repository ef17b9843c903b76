package activity

import (
	"testing"
	"time"

	"headwater/graph"
	"headwater/internal/jobs/calendar"
)

const firstDay = 20_000

func days(from, through, step int) (set calendar.Days) {
	for d := from; d <= through; d += step {
		set = set.With(calendar.Day(firstDay + d))
	}
	return set
}

// seasons returns the first days of each of some periods.
func seasons(count, length, period int) (set calendar.Days) {
	for i := range count {
		set = set.Union(days(i*period, i*period+length-1, 1))
	}
	return set
}

func TestJudge(t *testing.T) {
	const year = 366 * 24 * time.Hour
	nightly, once := days(0, 50, 1), days(50, 50, 1)
	for name, c := range map[string]struct {
		Report
		want  graph.Activity
		since int
	}{
		"missed_some_nights": {Report{Days: nightly, Reporter: days(0, 56, 1)}, graph.Active, 0},
		"missed_a_week":      {Report{Days: nightly, Reporter: days(0, 99, 1)}, graph.Dormant, 57},
		"after_an_outage":    {Report{Days: nightly, Reporter: nightly.Union(days(98, 99, 1))}, graph.Active, 0},
		"rare_reporter":      {Report{Days: days(0, 70, 7), Reporter: days(0, 200, 7)}, graph.Dormant, 98},
		"monthly":            {Report{Days: days(0, 90, 30), Reporter: days(0, 170, 1)}, graph.Active, 0},
		"monthly_stopped":    {Report{Days: days(0, 90, 30), Reporter: days(0, 200, 1)}, graph.Dormant, 181},
		"yearly":             {Report{Days: days(0, 365, 365), Reporter: days(0, 729, 1)}, graph.Active, 0},
		"ends_of_months": {
			Report{Days: days(0, 4, 1).Union(days(30, 34, 1)), Reporter: days(0, 59, 1)}, graph.Active, 0},
		"between_seasons": {Report{Days: seasons(8, 20, 91), Reporter: days(0, 727, 1)}, graph.Active, 0},
		"long_seasons":    {Report{Days: seasons(3, 120, 182), Reporter: days(0, 545, 1)}, graph.Active, 0},
		"seasons_stopped": {Report{Days: seasons(4, 20, 91), Reporter: days(0, 600, 1)}, graph.Dormant, 509},
		"no_longer_seasonal": {
			Report{Days: seasons(4, 20, 91).Union(days(280, 500, 1)), Reporter: days(0, 520, 1)}, graph.Dormant, 507},
		"paused_once": {Report{Days: seasons(2, 40, 91), Reporter: days(0, 150, 1)}, graph.Dormant, 137},
		"first_month": {Report{Days: once, Once: true, Reporter: days(0, 81, 1)}, graph.Active, 0},
		"once":        {Report{Days: once, Once: true, Reporter: days(0, 99, 1)}, graph.OneOff, 85},
		"casual":      {Report{Days: once, Once: true, Casual: true, Reporter: days(0, 99, 1)}, graph.OneOff, 53},
		"scheduled":   {Report{Days: once, Once: true, Interval: year, Reporter: days(0, 400, 1)}, graph.Active, 0},
	} {
		got, since := Judge(c.Report)
		if got != c.want || got != graph.Active && int(since)-firstDay != c.since {
			t.Errorf("%s: got %v since day %d, want %v since day %d", name, got, since-firstDay, c.want, c.since)
		}
	}
}
