package server

import (
	"fmt"
	"testing"
	"time"
)

func TestScheduledInterval(t *testing.T) {
	for schedule, days := range map[string]time.Duration{
		"*/5 * * * *": 1, "0 6 * * 1-5": 3, "@monthly": 31, "0 0 1 1 *": 365, "@once": 0, "": 0,
	} {
		facet := func(string) []byte { return fmt.Appendf(nil, `{"dag":{"timetable":{"expression":%q}}}`, schedule) }
		if got := scheduledInterval(facet); got != days*24*time.Hour {
			t.Errorf("%q: got %v, want %d days", schedule, got, days)
		}
	}
}
