package notify

import (
	"encoding/json"
	"slices"
	"strings"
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
	a.Cause = triage.CauseOf(f.Cause.allNames(), problemOf(f.Cause))
	w.change(catalog.ActOnIncident{IncidentAction: a})
}

// replace replaces all findings, as a merge or a split does.
func (w *world) replace(causes ...Fact) (findings []*Finding) {
	for _, cause := range causes {
		findings = append(findings, &Finding{Rule: "a", Cause: cause, Facts: []Fact{cause}})
	}
	w.with(func() { w.findings = findings })
	return findings
}

// mergedInto returns a fact as it is found once its job is a part of another.
func mergedInto(job string, f Fact) Fact {
	part := f.Node
	f.Node.Name = job
	f.names = &triage.Names{f.Node, part}
	return f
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
	// Each story has the rule a, which sends to the receiver hook.
	for name, story := range map[string]func(*testing.T, *world){
		"receivers_hear_of_each_once_also_across_leaders": func(t *testing.T, w *world) {
			f := w.find("a", fact(catalog.FailedRun, "load"))
			first := w.want("hook", "load failed")[0]
			w.act(f, catalog.IncidentAction{Verb: catalog.Acknowledge, Note: "disk\nfull"})
			m := w.want("hook", "Acknowledged: load failed")[0]
			lines := []string{"Acknowledged (ann): disk full"}
			if m.Status != Changed || m.Incident != first.Incident || !slices.Equal(m.Lines, lines) {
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
		"an_action_repeats_no_old_prediction": func(t *testing.T, w *world) {
			f := w.find("a", fact(catalog.FailedRun, "load"), fact(catalog.DeadlineAtRisk, "report"))
			w.want("hook", "report will miss 06:00, because load failed")
			w.with(func() { f.Facts[len(f.Facts)-1].Summary = "has missed 06:00" })
			w.act(f, catalog.IncidentAction{Verb: catalog.Acknowledge})
			w.want("hook", "Acknowledged: report has missed 06:00, because load failed")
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
		"an_alert_and_its_actions_outlast_a_merge_and_a_split": func(t *testing.T, w *world) {
			load := fact(catalog.FailedRun, "load")
			w.replace(load)
			w.want("hook", "load failed")
			merged := w.replace(mergedInto("spark", load))[0]
			w.want("hook")
			w.act(merged, catalog.IncidentAction{Verb: catalog.Acknowledge})
			w.want("hook", "Acknowledged: load failed")
			parts := w.replace(load, fact(catalog.FailedRun, "spark"))
			w.want("hook", "spark failed")
			w.end(parts[0])
			if m := w.want("hook", "Over: load failed")[0]; m.AcknowledgedBy != "ann" {
				t.Errorf("got %+v", m)
			}
		},
		"an_alert_of_a_merged_job_follows_the_part_that_fails": func(t *testing.T, w *world) {
			load := fact(catalog.FailedRun, "load")
			w.replace(mergedInto("spark", load))
			w.want("hook", "spark failed")
			part := w.replace(load)[0]
			w.want("hook")
			w.end(part)
			w.want("hook", "Over: spark failed")
		},
		"merged_alerts_share_actions_and_return_to_their_jobs": func(t *testing.T, w *world) {
			load := fact(catalog.FailedRun, "load")
			w.replace(load)
			w.want("hook", "load failed")
			spark := fact(catalog.FailedRun, "spark")
			w.replace(load, spark)
			w.want("hook", "spark failed")
			w.act(w.replace(mergedInto("spark", load))[0], catalog.IncidentAction{Verb: catalog.Acknowledge})
			time.Sleep(time.Minute)
			synctest.Wait()
			w.with(func() {
				for _, title := range []string{"Acknowledged: load failed", "Acknowledged: spark failed"} {
					if got := w.accepted["hook"]; len(got) != 2 || !strings.Contains(got[0]+got[1], title) {
						t.Errorf("%q is not one of two messages in %q", title, got)
					}
				}
				clear(w.accepted)
			})
			parts := w.replace(load, spark)
			w.want("hook")
			w.end(parts[1])
			w.want("hook", "Over: spark failed")
		},
		"a_deadline_keeps_its_alert_in_a_merge": func(t *testing.T, w *world) {
			risk := fact(catalog.DeadlineAtRisk, "report")
			risk.Detail = "early " + risk.Node.ID().String()
			w.replace(risk)
			w.want("hook", "report will miss 06:00")
			risk = mergedInto("spark", risk)
			risk.Detail = "early " + risk.Node.ID().String()
			w.replace(risk)
			w.want("hook")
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
