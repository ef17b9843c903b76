package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/internal/testkit/servertest"
)

// nightlyRuns returns a run for each night from so many days ago through another number.
func nightlyRuns(job, from, to string, first, last int) (events string) {
	for day := first; day >= last; day-- {
		at := time.Now().AddDate(0, 0, -day).Add(-time.Hour)
		events += notifyRun(job, from, to, at, at.Add(time.Minute), "COMPLETE")
	}
	return events
}

// expectPrinted runs a command line, and checks that its output has some texts, and lacks those that begin with "!".
func expectPrinted(t *testing.T, url, line string, texts ...string) string {
	t.Helper()
	servertest.Settle(t, url)
	code, out, log := runCommand(append(strings.Fields(line), "--server", url)...)
	isWrong := func(text string) bool {
		text, lacks := strings.CutPrefix(text, "!")
		return strings.Contains(out+log, text) == lacks
	}
	if code != 0 || slices.ContainsFunc(texts, isWrong) {
		t.Errorf("%s: want %q, got exit code %d:\n%s%s", line, texts, code, out, log)
	}
	return out
}

func TestSuccessorIsOfferedDeadlinesAndRules(t *testing.T) {
	_, url := serveWithInbox(t)
	post(t, url, nightlyRuns("former", "raw", "loans", 20, 11)+nightlyRuns("beside", "fees", "loans", 20, 11))
	expectPrinted(t, url, "deadlines set early former --by 06:00 --priority P1")
	expectPrinted(t, url, "notify set watch former --to hook --events failed-run --upstream")
	expectPrinted(t, url, "doctor", "!ended")

	post(t, url, nightlyRuns("renamed", "raw", "loans", 10, 0)+nightlyRuns("beside", "fees", "loans", 10, 0))
	expectPrinted(t, url, "deadlines", "!UNKNOWN", "former, which has ended", "renamed. To move it",
		"--priority P1 --by 06:00")
	expectPrinted(t, url, "notify rules", "renamed. To move it")
	expectPrinted(t, url, "job show night former", "successor: night renamed", "set early", "set watch")
	out := expectPrinted(t, url, "doctor", "2 things to fix")
	for _, command := range regexp.MustCompile(`headwater (\w+ set .*)`).FindAllStringSubmatch(out, -1) {
		expectPrinted(t, url, command[1])
	}
	expectPrinted(t, url, "doctor", "!ended")
	expectPrinted(t, url, "notify rules", "failed-run of", "renamed, with everything upstream")
}

func TestDormantJobIsSetApart(t *testing.T) {
	_, url := serveWithInbox(t)
	post(t, url, nightlyRuns("sync", "source", "raw", 25, 0)+nightlyRuns("sync", "other", "elsewhere", 25, 0)+
		nightlyRuns("campaign", "raw", "leads", 25, 15)+nightlyRuns("mail", "leads", "letters", 25, 0))
	expectPrinted(t, url, "backfill db source", "only its runs that write raw", "!elsewhere", "!wave 2",
		"campaign is dormant, and last ran on", "mail reads leads, which changes only if")
	expectPrinted(t, url, "backfill night campaign", "wave 2", "!skipped")
	expectPrinted(t, url, "notify dry-run night campaign --days 20",
		"No longer watched: campaign", "counts as dormant", "!Over:", "messages in the last 20 days: 2")
	expectPrinted(t, url, "notify dry-run db leads --days 20 --events sql-change,schema-change,tag-change", "days: 0")

	// All that has changed is the first report of each job.
	var a struct {
		RecentChanges struct{ Changes []struct{ Time time.Time } }
	}
	ask(t, url, `{ recentChanges(first: 100) { changes { time } } }`, nil, &a)
	changes := a.RecentChanges.Changes
	if len(changes) == 0 || changes[0].Time.After(time.Now().AddDate(0, 0, -20)) {
		t.Errorf("got the changes %v", changes)
	}
}

func TestDeadlineWaitsForDormantJobOnlyIfItIsTheOnlyWriter(t *testing.T) {
	url := serveForTest(t)
	scheduled := strings.ReplaceAll(nightlyRuns("stopped", "old", "raw", 25, 15), `"runId"`,
		`"facets":{"airflow":{"dag":{"schedule_interval":"0 * * * *"}}},"runId"`)
	post(t, url, scheduled+nightlyRuns("report", "raw", "revenue", 25, 0))
	expectPrinted(t, url, "deadlines set early db revenue --by "+time.Now().UTC().Add(time.Hour).Format("15:04"))
	expectPrinted(t, url, "deadlines early --json", `"stopped"`)
	post(t, url, nightlyRuns("steady", "new", "raw", 25, 0))
	expectPrinted(t, url, "deadlines early --json", `!"stopped"`)
}

func TestEndedJobHasNotRecovered(t *testing.T) {
	in, url := serveWithInbox(t)
	post(t, url, chainRuns(time.Now().Add(-time.Hour), time.Minute))
	mustNotify(t, url, "set", "raw", "db", "raw", "--events", "failed-run", "--to", "hook")
	post(t, url, failure(chainJobs[0]))
	id := in.Next(t, "extract failed*").Node.ID
	t.Log(servertest.PostQuery(t, url, `mutation { deleteNode(of: {id: "`+id+`"}) { __typename } }`))
	wantParts(t, in.Next(t, "No longer watched: extract failed*").Lines[0], "The job has ended")
}
