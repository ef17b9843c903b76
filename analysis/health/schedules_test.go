package health

import (
	"fmt"
	"testing"
	"time"

	"headwater/graph"
)

func TestScheduleWithSeveralExpressions(t *testing.T) {
	s, err := ParseSchedule("30 18 * * * | 0 6 * * *", "")
	if err != nil {
		t.Fatal(err)
	}
	at := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	for _, want := range []string{"01 06:00", "01 18:30", "02 06:00"} {
		at = s.Next(at)
		if got := at.Format("02 15:04"); got != want {
			t.Fatalf("got %s, want %s", got, want)
		}
	}
}

func TestThePastHasThePlanOfItsDefinition(t *testing.T) {
	r, now := newTestRegion(35*day), time.Now()
	for i, schedule := range []string{"0 1 * * *", "0 2 * * *", "0 3 * * *"} {
		facets := fmt.Appendf(nil, `{"task": {"schedule": %q}}`, schedule)
		at := now.Add(time.Duration(10*i-30) * day)
		r.record(runEvent("", graph.Completed, at, graph.Observation{Name: job, Facets: facets}))
	}
	for daysAgo, hour := range map[time.Duration]int{32: 1, 25: 1, 15: 2, 5: 3} {
		want := fmt.Sprintf("0 %d * * *", hour)
		if got := r.history(t, job, now.Add(-daysAgo*day)).Plan.Schedule; got != want {
			t.Errorf("%d days ago: got %s, want %s", daysAgo, got, want)
		}
	}
}
