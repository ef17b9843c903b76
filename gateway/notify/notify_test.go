package notify

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"headwater/gateway/catalog"
	"headwater/gateway/internal/triage"
	"headwater/graph"
	"headwater/graph/view"
)

// A world is a catalog, findings and receivers in memory, for tests in virtual time.
type world struct {
	t *testing.T
	*catalog.Local
	*Notifier
	stop func()

	mu       sync.Mutex // guards all below
	snapshot []byte
	follower bool
	findings []*Finding
	gaps     []view.Gap
	cut      []string
	// answer, unless nil, answers for the receivers. accepted has the bodies that they have accepted, and requests counts all.
	answer   func(receiver string, w http.ResponseWriter) error
	accepted map[string][]string
	requests int
}

func newWorld(t *testing.T) *world {
	w := &world{t: t, accepted: map[string][]string{}}
	var err error
	if w.Local, err = catalog.OpenLocal("local", w); err != nil {
		t.Fatal(err)
	}
	w.start()
	t.Cleanup(func() { w.stop() })
	return w
}

// start starts a notifier, as a new leader does, and waits for its first evaluation. The test's clock is then a nanosecond
// ahead of the notifier's timers, so that no evaluation sees only some of the steps that a test takes at one instant.
func (w *world) start() {
	o := Options{Catalog: w, Detect: w.detect, PublicURL: func() string { return "https://lineage.example/" }, Log: slog.New(slog.DiscardHandler)}
	for name, kind := range map[string]Kind{"hook": Webhook, "other": Webhook, "pager": Alertmanager} {
		r, err := NewReceiver(name, kind, "http://"+name+".invalid/private", "secret")
		if err != nil {
			w.t.Fatal(err)
		}
		r.http.Transport, o.Receivers = w, append(o.Receivers, r)
	}
	w.Notifier = New(o)
	ctx, cancel := context.WithCancel(w.t.Context())
	var running sync.WaitGroup
	running.Go(func() { w.Run(ctx) })
	w.stop = func() { cancel(); running.Wait() }
	time.Sleep(time.Nanosecond)
}

func (w *world) Meta(string) ([]byte, error) { return w.snapshot, nil }

func (w *world) SetMeta(_ string, value []byte) error {
	w.with(func() { w.snapshot = value })
	return nil
}

func (w *world) with(f func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f()
}

func (w *world) Leads() (leads bool) {
	w.with(func() { leads = !w.follower })
	return leads
}

func (w *world) WriteLedger(ctx context.Context, write catalog.LedgerWrite) error {
	if !w.Leads() {
		return catalog.ErrNotLeader
	}
	return w.Local.WriteLedger(ctx, write)
}

func (w *world) RoundTrip(r *http.Request) (*http.Response, error) {
	body, err := io.ReadAll(r.Body)
	name, res := strings.TrimSuffix(r.URL.Host, ".invalid"), httptest.NewRecorder()
	var answer func(string, http.ResponseWriter) error
	if w.with(func() { answer, w.requests = w.answer, w.requests+1 }); answer != nil {
		err = answer(name, res)
	}
	if err != nil {
		return nil, err
	}
	if res.Code == http.StatusOK {
		w.with(func() { w.accepted[name] = append(w.accepted[name], string(body)) })
	}
	return res.Result(), nil
}

// detect returns the findings in the window. While there is a gap it returns none.
func (w *world) detect(_ context.Context, q Query) (found Findings, _ error) {
	actions := triage.Load(q.Catalog)
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, f := range w.findings {
		within := *f
		within.triage = actions.Of(problemOf(f.Cause), f.Cause.allNames(), q.Through)
		within.Facts = slices.DeleteFunc(slices.Clone(f.Facts), func(f Fact) bool { return !f.Until.IsZero() && f.Until.Before(q.fromOf(within.Rule)) })
		if len(within.Facts) > 0 && len(w.gaps) == 0 && !slices.Contains(w.cut, f.Rule) {
			found.List = append(found.List, within)
		}
	}
	found.Gaps, found.Cut = w.gaps, w.cut
	return found, nil
}

func (w *world) change(c catalog.Change) {
	w.t.Helper()
	if _, err := w.Change(w.t.Context(), catalog.Command{Who: "ann", Change: c}); err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) rule(name, receiver string) {
	w.change(catalog.SetNotificationRule{NotificationRule: catalog.NotificationRule{Name: name, Owner: "shop", Events: catalog.Events(), Receiver: receiver}})
}

// fact returns one that begins now.
func fact(event catalog.Event, name string) Fact {
	summary := map[catalog.Event]string{catalog.FailedRun: "failed", catalog.MissingRun: "is late", catalog.DeadlineAtRisk: "will miss 06:00"}[event]
	node := graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "airflow", Name: name}
	return Fact{Event: event, Node: node, Since: time.Now(), Summary: summary, Evidence: summary, names: &triage.Names{node}}
}

// find adds a finding whose cause is the first of some facts.
func (w *world) find(rule string, facts ...Fact) *Finding {
	f := &Finding{Rule: rule, Cause: facts[0], Facts: facts}
	w.with(func() { w.findings = append(w.findings, f) })
	return f
}

// end ends the facts of some findings now.
func (w *world) end(findings ...*Finding) {
	w.with(func() {
		for _, f := range findings {
			f.Cause.Until = time.Now()
			for i := range f.Facts {
				f.Facts[i].Until = time.Now()
			}
		}
	})
}

// want lets a minute pass, and checks the titles that a webhook has accepted since the last call. It returns the messages.
func (w *world) want(receiver string, titles ...string) (messages []Message) {
	w.t.Helper()
	time.Sleep(time.Minute)
	synctest.Wait()
	w.mu.Lock()
	defer w.mu.Unlock()
	var got []string
	for _, body := range w.accepted[receiver] {
		var m Message
		if err := json.Unmarshal([]byte(body), &m); err != nil {
			w.t.Fatal(err)
		}
		got, messages = append(got, m.Title), append(messages, m)
	}
	if delete(w.accepted, receiver); !slices.Equal(got, titles) {
		w.t.Fatalf("%s got %q, want %q", receiver, got, titles)
	}
	return messages
}

func TestIncidents(t *testing.T) {
	for name, story := range map[string]func(*testing.T, *world){
		"what_a_cut_rule_has_missed_is_sent_later": func(t *testing.T, w *world) {
			w.rule("b", "hook")
			w.with(func() { w.cut = []string{"a"} })
			missed, seen := w.find("a", fact(catalog.FailedRun, "load")), w.find("b", fact(catalog.FailedRun, "copy"))
			w.want("hook", "copy failed")
			w.end(missed, seen)
			time.Sleep(2 * lookback)
			w.want("hook", "Over: copy failed")
			w.with(func() { w.cut = nil })
			w.want("hook", "load failed", "Over: load failed")
			w.want("hook")
		},
		"one_message_for_all_rules_and_consequences": func(t *testing.T, w *world) {
			w.rule("b", "hook")
			w.rule("c", "other")
			load := fact(catalog.FailedRun, "load")
			a, b, c := w.find("a", load), w.find("b", load), w.find("c", load)
			first := w.want("hook", "load failed")[0]
			w.want("other", "load failed")
			w.with(func() { a.Facts = append(a.Facts, fact(catalog.MissingRun, "report")) })
			w.want("hook")
			w.end(a, b, c)
			last := w.want("hook", "Over: load failed")[0]
			if !slices.Equal(first.Rules, []string{"a", "b"}) || first.Incident != last.Incident || first.Key == last.Key {
				t.Errorf("got %+v\nand %+v", first, last)
			}
			time.Sleep(2 * lookback)
			w.want("hook")
			for e := range w.ledger().Entries(keyOf("hook", incidentKey)) {
				t.Errorf("the ledger still has %s", e.Key)
			}
		},
		"lasts_while_a_consequence_does": func(t *testing.T, w *world) {
			load, report := fact(catalog.FailedRun, "load"), fact(catalog.MissingRun, "report")
			w.find("a", load, report)
			w.want("hook", "report is late, because load failed")
			w.with(func() { w.findings = nil })
			rest := w.find("a", report)
			w.want("hook")
			w.end(rest)
			w.want("hook", "Over: report is late, because load failed")
		},
		"a_deadline_is_told_once": func(t *testing.T, w *world) {
			f := w.find("a", fact(catalog.FailedRun, "load"))
			w.want("hook", "load failed")
			w.with(func() { f.Facts = append(f.Facts, fact(catalog.DeadlineAtRisk, "revenue")) })
			w.want("hook", "revenue will miss 06:00, because load failed")
			w.with(func() { f.Facts = append(f.Facts, fact(catalog.DeadlineAtRisk, "profit")) })
			w.want("hook")
		},
		"a_moving_beginning_is_no_news": func(t *testing.T, w *world) {
			f := w.find("a", fact(catalog.FailedRun, "load"))
			w.want("hook", "load failed")
			w.with(func() { f.Cause.Since, f.Facts[0].Since = time.Now(), time.Now() })
			w.want("hook")
		},
		"a_recurrence_is": func(t *testing.T, w *world) {
			f := w.find("a", fact(catalog.FailedRun, "load"))
			first := w.want("hook", "load failed")[0]
			w.end(f)
			time.Sleep(time.Second)
			w.find("a", fact(catalog.FailedRun, "load"))
			if again := w.want("hook", "Over: load failed", "load failed")[1]; again.Key == first.Key {
				t.Error("two incidents have the same key")
			}
		},
		"a_new_rule_ignores_the_past": func(t *testing.T, w *world) {
			w.find("b", fact(catalog.FailedRun, "load"))
			time.Sleep(time.Second)
			w.rule("b", "hook")
			w.want("hook")
		},
		"a_removed_rule_is_no_recovery": func(t *testing.T, w *world) {
			w.find("a", fact(catalog.FailedRun, "load"))
			w.want("hook", "load failed")
			w.change(catalog.RemoveNotificationRule{Name: "a"})
			w.want("hook", "No longer watched: load failed")
		},
		"a_gap_ends_nothing_and_loses_nothing": func(t *testing.T, w *world) {
			w.find("a", fact(catalog.FailedRun, "load"))
			w.want("hook", "load failed")
			w.with(func() { w.gaps = []view.Gap{{Region: "eu"}} })
			w.end(w.find("a", fact(catalog.FailedRun, "clean")))
			time.Sleep(2 * lookback)
			w.want("hook")
			w.with(func() { w.gaps = nil })
			w.want("hook", "clean failed", "Over: clean failed")
		},
		"nothing_is_lost_without_a_leader": func(t *testing.T, w *world) {
			w.want("hook")
			w.stop()
			w.end(w.find("a", fact(catalog.FailedRun, "load")))
			time.Sleep(2 * lookback)
			w.start()
			w.want("hook", "load failed", "Over: load failed")
		},
		"more_facts_than_are_kept": func(t *testing.T, w *world) {
			facts := []Fact{fact(catalog.FailedRun, "load")}
			for i := range maxFacts + 10 {
				facts = append(facts, fact(catalog.MissingRun, fmt.Sprint("job", i)))
			}
			f := w.find("a", facts...)
			lines := w.want("hook", "job0 is late, because load failed")[0].Lines
			if last := lines[len(lines)-1]; last != "and 2005 more" {
				t.Errorf("the last line is %q", last)
			}
			w.end(f)
			w.want("hook", "Over: job0 is late, because load failed")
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
