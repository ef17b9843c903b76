package triage

import (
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

func hour(n int) time.Time { return time.Date(2026, 3, 1, n, 0, 0, 0, time.UTC) }

// failure returns a problem of the job between two hours. An end of 0 leaves it open.
func failure(test string, since, until int) *health.Problem {
	p := &health.Problem{Node: job.ID(), Kind: health.FailedTest, Test: test, Since: hour(since)}
	if until > 0 {
		p.Until = hour(until)
	}
	return p
}

func word(applies bool, text string) string {
	if !applies {
		return ""
	}
	return " " + text
}

func TestStatus(t *testing.T) {
	state := catalog.New()
	act := func(at int, name graph.Name, p *health.Problem, a catalog.IncidentAction) {
		a.Cause = CauseOf(Names{name}, p)
		c := catalog.Command{ID: fmt.Sprint(at), Who: "ann", At: hour(at).UnixNano()}
		c.Change = catalog.ActOnIncident{IncidentAction: a}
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
	all := Load(state)

	// The cases have a problem, the hour of the question, and the number of actions with what is in effect.
	failedRun := &health.Problem{Node: job.ID(), Kind: health.FailedRun, Since: hour(2)}
	for name, c := range map[string]struct {
		problem *health.Problem
		at      int
		want    string
	}{
		"before any action":                  {first, 2, "0"},
		"under a former name":                {first, 3, "1 acknowledged"},
		"all at once":                        {first, 5, "3 acknowledged bo silenced muted"},
		"over, and unmuted later":            {first, 23, "5 bo silenced"},
		"its beginning has moved":            {failure("unique", 1, 0), 5, "3 acknowledged bo silenced muted"},
		"a test that failed with it":         {failure("not_null", 2, 0), 5, "3 acknowledged bo silenced muted"},
		"a test that failed at another time": {failure("not_null", 1, 0), 5, "0"},
		"a return is only muted":             {failure("unique", 10, 0), 11, "1 silenced muted"},
		"a return that was unmuted":          {failure("unique", 10, 0), 16, "2"},
		"an earlier failure":                 {failure("unique", 0, 1), 23, "0"},
		"another kind":                       {failedRun, 5, "0"},
	} {
		s := all.Of(c.problem, Names{job, alias}, hour(c.at))
		got := fmt.Sprint(len(s.Actions), word(s.Acknowledged != nil, "acknowledged"),
			word(s.Assigned != nil, s.Assignee()),
			word(s.Silenced, "silenced"), word(s.Muted != nil, "muted"))
		if got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}
