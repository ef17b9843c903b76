package reconcile

import (
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/jobs/calendar"
)

func TestRecoveryDoesNotTurnBackTheAgenda(t *testing.T) {
	ranUntil := func(last calendar.Day) []plan.Refresh {
		r := &plan.Record{Subject: graph.Name{Kind: graph.ProcessKind, Name: "daily"}, Origin: "openlineage"}
		for day := calendar.Day(1000); day <= last; day++ {
			r.Days = r.Days.With(day)
		}
		return []plan.Refresh{{Key: r.Key(), Record: r}}
	}
	var a activities
	stale, ignore := ranUntil(1002), func(graph.ID, reason) {}
	a.dirty(nil, ranUntil(1020), ignore)
	a.recovered(nil, stale, ignore)
	if today := a.agenda.Days(stale[0].Record).Last(); today != 1020 {
		t.Errorf("the reporter is back at day %d", today)
	}
}
