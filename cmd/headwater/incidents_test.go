package main

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"
	"time"
)

func TestWorkingOnIncidents(t *testing.T) {
	t.Parallel()
	url, now := serveForTest(t), time.Now()
	run := func(job, state string, at time.Time) {
		post(t, url, notifyRun(job, "source", "of_"+job, at, at, state))
		settle(t, url)
	}
	want := func(line string, code int, parts ...string) string {
		t.Helper()
		got, text := runLine(t, url, "incidents "+line)
		if wantParts(t, text, parts...); got != code {
			t.Errorf("%s: exit code %d, want %d\n%s", line, got, code, text)
		}
		return text
	}
	run("load", "FAIL", now.Add(-time.Hour))
	run("copy", "FAIL", now.Add(-2*time.Hour))

	// Actions show in the list, in its filters and in the audit trail.
	want(`ack load --note "the disk is full" --user ann`, 0, "done")
	want("assign load --to team:data", 0, "done")
	want("mute copy --until 4h", 0, "done")
	want("", 0, "2 open incidents", "[acknowledged] night load", "by anonymous (ann)", ": the disk is full",
		"[muted] night copy",
		"muted until")
	want("--assignee TEAM:data", 0, "1 matching incident", "assigned to team:data")
	want("--state muted --kind failed-run --match COP", 0, "1 matching incident")
	want("--state open", 0, "0 matching incidents")
	if _, text := runLine(t, url, "admin audit"); strings.Count(text, "incident.act") != 3 {
		t.Errorf("the audit trail is\n%s", text)
	} else {
		wantParts(t, text, "load: acknowledged", "load: assigned to team:data", "copy: muted until")
	}

	// The history has an incident with its actions. Its return is a new one, which only a mute still covers.
	id := regexp.MustCompile(`"id": "([\w-]+\.\w+\.\w+)"`).FindStringSubmatch(want("--match load --json", 0))[1]
	for _, job := range []string{"load", "copy"} {
		run(job, "COMPLETE", time.Now())
	}
	want("--state resolved", 0, "2 matching incidents", "[resolved] night load", "the disk is full")
	want("ack "+id, 1, "it has been over since")
	want("ack load", 3, "load has no open incident")
	for _, job := range []string{"load", "copy"} {
		run(job, "FAIL", time.Now())
	}
	want("--state open", 0, "1 matching incident", "load (job)")
	want("--since 1d", 0, "4 incidents since", "[muted] night copy")
	want("unmute copy", 0, "done")
	want("--state open", 0, "2 matching incidents")

	for line, message := range map[string]string{
		"mute load": "needs --until", "assign load": "needs --to", "ack load --until 1h": "ack does not take --until",
		"--note a": "does not take --note", "load": "headwater why load",
	} {
		want(line, 2, message)
	}
	want("mute load --until 100d", 1, "at most 90 days")
	want("--state closed", 1, "not one of open, acknowledged")
}

func TestPagesOfIncidentsStayWhileTheyAreWorkedOn(t *testing.T) {
	t.Parallel()
	url, jobs := serveForTest(t), strings.Fields("a b c d e")
	for _, job := range jobs {
		post(t, url, notifyRun(job, "source", "of_"+job, time.Now(), time.Now(), "FAIL"))
	}
	settle(t, url)
	api, visited := client{server: url}, 0
	for after, more := "", true; more; {
		var response struct {
			Data struct {
				Incidents struct {
					Nodes    []struct{ ID string }
					PageInfo struct {
						EndCursor   string
						HasNextPage bool
					}
				}
			}
		}
		const query = `query($after: String) { incidents(first: 2, after: $after, filter: {states: OPEN}) {
			nodes { id } pageInfo { endCursor hasNextPage } } }`
		body, _ := json.Marshal(map[string]any{"variables": map[string]string{"after": after}, "query": query})
		if err := api.do(t.Context(), "POST", "/graphql", body, &response); err != nil {
			t.Fatal(err)
		}
		page := response.Data.Incidents
		for _, in := range page.Nodes {
			runLine(t, url, "incidents ack --note postgres://bob:hunter2@db/shop "+in.ID)
			visited++
		}
		after, more = page.PageInfo.EndCursor, page.PageInfo.HasNextPage
	}
	if _, text := runLine(t, url, "incidents"); visited != len(jobs) || strings.Contains(text, "hunter2") {
		t.Errorf("visited %d of\n%s", visited, text)
	}
}
