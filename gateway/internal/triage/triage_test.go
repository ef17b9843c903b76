package triage

import (
	"context"
	"fmt"
	"testing"
	"time"

	"headwater/analysis/health"
	"headwater/gateway/catalog"
	"headwater/graph"
)

var (
	job   = graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "etl", Name: "load"}
	alias = graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "etl", Name: "old"}
)

type aliases struct{}

func (aliases) Resolve(_ context.Context, id graph.ID) (graph.ID, error) {
	if id == alias.ID() {
		return job.ID(), nil
	}
	return id, nil
}

func hour(n int) time.Time { return time.Date(2026, 3, 1, n, 0, 0, 0, time.UTC) }

// failure returns a problem of the job between two hours. An end of 0 leaves it open.
func failure(test string, since, until int) *health.Problem {
	p := &health.Problem{Node: job.ID(), Kind: health.FailedTest, Test: test, Since: hour(since)}
	if until > 0 {
		p.Until = hour(until)
	}
	return p
}

func TestStatus(t *testing.T) {
	state := catalog.New()
	act := func(at int, name graph.Name, p *health.Problem, a catalog.IncidentAction) {
		a.Cause = CauseOf(name, p)
		c := catalog.Command{ID: fmt.Sprint(at), Who: "ann", At: hour(at).UnixNano(), Change: catalog.ActOnIncident{IncidentAction: a}}
		var err error
		if state, _, err = state.Apply(c); err != nil {
			t.Fatal(err)
		}
	}
	first := failure("unique", 2, 8)
	act(3, alias, first, catalog.IncidentAction{Verb: catalog.Acknowledge})
	act(4, job, first, catalog.IncidentAction{Verb: catalog.Assign, Assignee: "bo"})
	act(5, job, first, catalog.IncidentAction{Verb: catalog.Mute, Until: hour(20).UnixNano()})
	act(6, job, first, catalog.IncidentAction{Verb: catalog.Unacknowledge})
	act(15, job, first, catalog.IncidentAction{Verb: catalog.Unmute})
	all, err := Load(t.Context(), state, aliases{})
	if err != nil {
		t.Fatal(err)
	}

	for name, c := range map[string]struct {
		problem *health.Problem
		at      int
		want    string
	}{
		"before any action":                  {first, 2, `0 actions, acknowledged false, to "", muted false`},
		"under a former name":                {first, 3, `1 actions, acknowledged true, to "", muted false`},
		"all at once":                        {first, 5, `3 actions, acknowledged true, to "bo", muted true`},
		"over, as at its end":                {first, 23, `5 actions, acknowledged false, to "bo", muted true`},
		"its beginning has moved":            {failure("unique", 1, 0), 5, `3 actions, acknowledged true, to "bo", muted true`},
		"a test that failed with it":         {failure("not_null", 2, 0), 5, `3 actions, acknowledged true, to "bo", muted true`},
		"a test that failed at another time": {failure("not_null", 1, 0), 5, `0 actions, acknowledged false, to "", muted false`},
		"a return is only muted":             {failure("unique", 10, 0), 11, `1 actions, acknowledged false, to "", muted true`},
		"a return that was unmuted":          {failure("unique", 10, 0), 16, `2 actions, acknowledged false, to "", muted false`},
		"an earlier failure":                 {failure("unique", 0, 1), 23, `0 actions, acknowledged false, to "", muted false`},
		"another kind": {
			&health.Problem{Node: job.ID(), Kind: health.FailedRun, Since: hour(2)}, 5,
			`0 actions, acknowledged false, to "", muted false`,
		},
	} {
		s := all.Of(c.problem, hour(c.at))
		got := fmt.Sprintf("%d actions, acknowledged %t, to %q, muted %t", len(s.Actions), s.Acknowledged != nil, s.Assignee(), s.Silenced)
		if isMuted := s.Silenced && c.at < 15; isMuted != (s.Muted != nil) {
			t.Errorf("%s: the mute in effect is %v", name, s.Muted)
		}
		if got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}
