package notify

import (
	"encoding/json"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"headwater/analysis/health"
	"headwater/gateway/catalog"
	"headwater/gateway/internal/triage"
)

func problemOf(f Fact) *health.Problem {
	return &health.Problem{Node: f.Node.ID(), Kind: health.Kind(f.Event), Since: f.Since, Until: f.Until}
}

// act takes an action on the incident of a finding.
func (w *world) act(f *Finding, a catalog.IncidentAction) {
	w.t.Helper()
	a.Cause = triage.CauseOf(f.Cause.Node, problemOf(f.Cause))
	w.change(catalog.ActOnIncident{IncidentAction: a})
}

func muteFor(d time.Duration) catalog.IncidentAction {
	return catalog.IncidentAction{Verb: catalog.Mute, Until: time.Now().Add(d).UnixNano()}
}

// isPaging lets five minutes pass, and reports whether Alertmanager then has an alert that fires.
func (w *world) isPaging() bool {
	time.Sleep(5 * time.Minute)
	synctest.Wait()
	w.mu.Lock()
	defer w.mu.Unlock()
	var last []struct{ EndsAt time.Time }
	if bodies := w.accepted["pager"]; len(bodies) > 0 {
		if err := json.Unmarshal([]byte(bodies[len(bodies)-1]), &last); err != nil {
			w.t.Fatal(err)
		}
	}
	return len(last) > 0 && last[0].EndsAt.IsZero()
}

func TestActionsOnIncidents(t *testing.T) {
	for name, story := range map[string]func(*testing.T, *world){
		"receivers_hear_of_each_once_also_across_leaders": func(t *testing.T, w *world) {
			f := w.find("a", fact(catalog.FailedRun, "load"))
			first := w.want("hook", "load failed")[0]
			w.act(f, catalog.IncidentAction{Verb: catalog.Acknowledge, Note: "disk\nfull"})
			m := w.want("hook", "Acknowledged: load failed")[0]
			if m.Status != Changed || m.Incident != first.Incident || !slices.Equal(m.Lines, []string{"Acknowledged (ann): disk full"}) {
				t.Errorf("got %+v", m)
			}
			w.stop()
			w.act(f, catalog.IncidentAction{Verb: catalog.Assign, Assignee: "bo"})
			w.start()
			w.want("hook", "Assigned: load failed")
			w.end(f)
			if m := w.want("hook", "Over: load failed")[0]; m.AcknowledgedBy != "ann" || m.Assignee != "bo" {
				t.Errorf("got %+v", m)
			}
		},
		"a_deadline_does_not_fire_once_acknowledged": func(t *testing.T, w *world) {
			f := w.find("a", fact(catalog.FailedRun, "load"))
			w.act(f, catalog.IncidentAction{Verb: catalog.Acknowledge})
			w.want("hook", "load failed")
			w.with(func() { f.Facts = append(f.Facts, fact(catalog.DeadlineAtRisk, "report")) })
			if m := w.want("hook", "report will miss 06:00, because load failed")[0]; m.Status != Changed {
				t.Errorf("got %+v", m)
			}
			w.end(f)
			if m := w.want("hook", "Over: report will miss 06:00, because load failed")[0]; m.Status != Resolved {
				t.Errorf("got %+v", m)
			}
		},
		"a_mute_holds_back_a_deadline_and_ends_with_a_reminder": func(t *testing.T, w *world) {
			f := w.find("a", fact(catalog.FailedRun, "load"))
			w.want("hook", "load failed")
			w.act(f, muteFor(time.Hour))
			w.want("hook", "Muted: load failed")
			time.Sleep(time.Hour)
			if m := w.want("hook", "Still open: load failed")[0]; m.Status != Firing || !m.MutedUntil.IsZero() {
				t.Errorf("got %+v", m)
			}
			w.act(f, muteFor(time.Hour))
			w.with(func() { f.Facts = append(f.Facts, fact(catalog.DeadlineAtRisk, "report")) })
			w.want("hook", "Muted: load failed")
			w.act(f, catalog.IncidentAction{Verb: catalog.Unmute})
			w.want("hook", "report will miss 06:00, because load failed")
		},
		"returns_within_a_mute_are_never_sent": func(t *testing.T, w *world) {
			f := w.find("a", fact(catalog.FailedRun, "load"))
			w.want("hook", "load failed")
			w.act(f, muteFor(time.Hour))
			w.want("hook", "Muted: load failed")
			w.end(f)
			w.want("hook", "Over: load failed")
			again := w.find("a", fact(catalog.FailedRun, "load"))
			w.want("hook")
			w.end(again)
			w.want("hook")
			w.find("a", fact(catalog.FailedRun, "load"))
			w.find("a", fact(catalog.FailedRun, "copy"))
			w.want("hook", "copy failed")
			time.Sleep(time.Hour)
			w.want("hook", "load failed")
		},
		"alertmanager_stops_paging_while_muted": func(t *testing.T, w *world) {
			w.rule("p", "pager")
			f := w.find("p", fact(catalog.FailedRun, "load"))
			before := w.isPaging()
			w.act(f, muteFor(time.Hour))
			during := w.isPaging()
			time.Sleep(time.Hour)
			if after := w.isPaging(); !before || during || !after {
				t.Errorf("paging before, during and after the mute: %t, %t, %t", before, during, after)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t)
				w.rule("a", "hook")
				story(t, w)
			})
		})
	}
}
