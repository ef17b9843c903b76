package server

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/runs"
)

// pastRun returns the event of a run that has copied one table of db to another some days ago.
func pastRun(job, from, to, state string, daysAgo int) string {
	const event = `{"eventType": %q, "eventTime": %q, "producer": "p", "run": {"runId": "%s-%d"},
		"job": {"namespace": "jobs", "name": %[3]q},
		"inputs": [{"namespace": "db", "name": %[5]q}], "outputs": [{"namespace": "db", "name": %q}]}`
	return fmt.Sprintf(event, state, time.Now().AddDate(0, 0, -daysAgo).Format(time.RFC3339), job, daysAgo, from, to)
}

func TestLastRunsGoWithTheirJob(t *testing.T) {
	s, _ := startRegion(t, regionConfigForTest(t))
	job := func(name string) graph.Name {
		return graph.Name{Kind: graph.ProcessKind, Region: s.region.config.Region, Namespace: "jobs", Name: name}
	}
	s.send(pastRun("stays", "a", "b", "COMPLETE", 50))
	s.send(pastRun("fails", "a", "c", "FAIL", 50))
	s.send(pastRun("goes", "a", "d", "COMPLETE", 50))
	if _, err := s.region.Node.Delete(t.Context(), job("goes")); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		days int
		want []string
	}{{1, []string{"stays", "fails", "goes"}}, {40, []string{"stays", "fails"}}} {
		for range 2 { // the names are listed in one turn, and examined in the next
			err := s.region.Node.Settle(t.Context())
			if err == nil {
				now := time.Now().AddDate(0, 0, step.days)
				err = s.region.Node.ExpireStateOnce(t.Context(), now, s.region.expireRuns)
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		var got, want []graph.ID
		for _, name := range step.want {
			want = append(want, job(name).ID())
		}
		err := s.region.Node.ReadState(func(state ingest.StateReader) { got = runs.KeptNames(state, graph.ID{}, 10) })
		if !slices.Equal(got, graph.SortedSet(want)) || err != nil {
			t.Errorf("after %d days: got %v, %v; want those of %q", step.days, got, err, step.want)
		}
	}
}

func TestTheFailureOfADormantJobLastsUntilAnotherWrites(t *testing.T) {
	s, _ := startRegion(t, regionConfigForTest(t))
	for day := 80; day >= 0; day-- {
		if day >= 70 {
			s.send(pastRun("load", "a", "b", map[bool]string{false: "COMPLETE", true: "FAIL"}[day == 70], day))
		}
		if day%10 == 0 || day > 60 {
			s.send(pastRun("other", "x", "y", "COMPLETE", day))
		}
	}
	want := func(query, answer string) {
		t.Helper()
		if err := s.region.Node.Settle(t.Context()); err != nil {
			t.Fatal(err)
		}
		s.wantAnswer(query, answer)
	}
	const failures = `{ incidents(filter: {kinds: FAILED_RUN}) { totalCount } }`
	want(`{ node(of: {namespace: "jobs", name: "load"}) { ... on Process { activity } } }`, "DORMANT")
	want(failures, `"totalCount":1`)
	s.send(pastRun("by_hand", "backup", "b", "COMPLETE", 0))
	want(failures, `"totalCount":0`)
}

func TestAHiddenCauseOfThePastIsAPlaceholder(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		admin, reader := c.as("admin"), c.as("reader")
		load := func(state string, daysAgo int) string {
			const hidden = `"outputs": [{"namespace": "db", "name": "hr.zqxpay"}, `
			return strings.Replace(pastRun("load_zqxpay", "raw", "first", state, daysAgo), `"outputs": [`, hidden, 1)
		}
		for _, event := range []string{
			`{"dataStore": {"namespace": "db", "name": "crm.users"}}`,
			`{"dataStore": {"namespace": "db", "name": "hr.zqxpay", "tags": {"pii": ""}}}`,
			load("COMPLETE", 12), load("FAIL", 10),
			pastRun("sum", "first", "totals", "COMPLETE", 11), pastRun("sum", "other", "totals", "COMPLETE", 2),
		} {
			admin.send(c.regions["eu"], event)
		}
		admin.want(defineTags, `"changed":true`)
		c.restrict()
		why := fmt.Sprintf(`{ rootCause(of: {namespace: "db", name: "totals"}, at: %q) {
			suspects { cause { kind node { restricted name } } path { name } } } }`,
			time.Now().AddDate(0, 0, -9).Format(time.RFC3339))
		reader.await(why, `"kind":"FAILED_RUN","node":{"restricted":true`)
		if answer := c.ask("reader", why); strings.Contains(answer, "zqx") {
			t.Error(answer)
		}
	})
}

func TestThePastHasItsOwnScheduleAndLineage(t *testing.T) {
	s, _ := startRegion(t, regionConfigForTest(t))
	send := func(job, from, to, state, schedule string, daysAgo int) {
		facets := fmt.Sprintf(`"run": {"facets": {"airflow": {"dag": {"schedule_interval": %q}}}, `, schedule)
		s.send(strings.Replace(pastRun(job, from, to, state, daysAgo), `"run": {`, facets, 1))
	}
	for day := 20; day >= 12; day-- {
		send("load", "raw", "first", "COMPLETE", "@daily", day)
		send("sum", "first", "totals", "COMPLETE", "@daily", day)
	}
	send("load", "raw", "first", "FAIL", "@daily", 11)
	send("sum", "other", "totals", "COMPLETE", "@yearly", 2)
	if err := s.region.Node.Settle(t.Context()); err != nil {
		t.Fatal(err)
	}
	query := fmt.Sprintf(`{ incidents(at: %q, filter: {kinds: FAILED_RUN}) {
		nodes { consequences { kind node { name } } } } }`, time.Now().AddDate(0, 0, -8).Format(time.RFC3339))
	s.wantAnswer(query, `{"kind":"MISSING_RUN","node":{"name":"sum"}}`)
}

func TestThePastShowsAPauseThatHasEnded(t *testing.T) {
	s, _ := startRegion(t, regionConfigForTest(t))
	settle := func() {
		if err := s.region.Node.Settle(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	for day := 50; day >= 0; day-- {
		if day >= 40 {
			s.send(pastRun("load", "a", "b", "COMPLETE", day))
		}
		s.send(pastRun("other", "x", "y", "COMPLETE", day))
	}
	settle()
	s.send(pastRun("load", "a", "b", "COMPLETE", 2))
	settle()
	for daysAgo, want := range map[int]string{42: "ACTIVE", 10: "DORMANT", 1: "ACTIVE"} {
		const query = `{ lineage(of: {namespace: "db", name: "b"}, direction: UPSTREAM, asOf: %q) {
			edges { activity } } }`
		s.wantAnswer(fmt.Sprintf(query, time.Now().AddDate(0, 0, -daysAgo).Format(time.RFC3339)), want)
	}
}

func TestTheInputOfAFailedJobIsNotUnused(t *testing.T) {
	s, _ := startRegion(t, regionConfigForTest(t))
	for day := 30; day >= 0; day-- {
		if day >= 20 {
			s.send(pastRun("fails", "awaited", "b", map[bool]string{false: "COMPLETE", true: "FAIL"}[day == 20], day))
			s.send(pastRun("stops", "abandoned", "c", "COMPLETE", day))
		}
		s.send(pastRun("other", "x", "y", "COMPLETE", day))
	}
	for day := 40; day >= 0; day-- {
		const logged = `{"query": {"namespace": "db", "time": %q, "statement": "select 1 from b, c, y"}}`
		s.send(fmt.Sprintf(logged, time.Now().AddDate(0, 0, -day).Format(time.RFC3339)))
	}
	if err := s.region.Node.Settle(t.Context()); err != nil {
		t.Fatal(err)
	}
	const query = `{ report(name: "unused") { rows { name } } }`
	if answer := s.ask(query); strings.Contains(answer, "awaited") || !strings.Contains(answer, "abandoned") {
		t.Error(answer)
	}
}
