package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"mvdan.cc/sh/v3/shell"

	"headwater/internal/testkit/longtest"
)

// runLine runs a command line, as a shell would split it, against a server.
func runLine(t *testing.T, url, line string) (code int, text string) {
	t.Helper()
	words, err := shell.Fields(line, nil)
	if err != nil {
		t.Fatal(err)
	}
	code, out, log := runCommand(append(words, "--server", url)...)
	return code, out + log
}

func TestQuestionsToTheDemo(t *testing.T) {
	longtest.SkipShortRace(t)
	t.Parallel()
	url := sharedDemo(t)
	for _, c := range []struct {
		line string
		code int
		want []string
	}{
		{"search revenue order", 0, []string{"\nMatches\n  hive://metastore.shop.example:9083 dws.order_revenue (table); owner: team:orders"}},
		{"search --owner team:finance --max 1", 0, []string{" more not shown; raise --max to see them"}},
		{"search --owner finance", 1, []string{"try team:finance"}},
		{"describe dws.order_revenue", 0, []string{"has 10 known columns", "\nColumns\n", "\nSQL of orders_daily.dws_order_revenue\n"}},
		{"describe --kind process dws.order_revenue", 0, []string{"\nSQL of orders_daily.dws_order_revenue\n"}},
		{"describe mysql://crm-db.shop.example:3306 crm.users", 0, []string{"Everybody who has an account."}},
		{"describe crm.users.emial", 3, []string{"\n  mysql://crm-db.shop.example:3306 'crm.users#email'"}},
		{"explain 'Net revenue'", 0, []string{"daily_revenue#net_revenue = sum(r.net_amount)"}},
		{"incidents", 0, []string{"finance_nightly.dwd_settlements (job): failed", "NumberFormatException",
			"owner: team:payments", "puts deadline cash-position", "downstream assets may be affected: dwd.settlements"}},
		{"changes --since 7d daily_revenue", 0, []string{"dws_order_revenue (job): has new SQL"}},
		{"lineage --only source --values-only 'Net revenue'", 0, []string{"\nSources\n", "fx/rates.csv#rate"}},
		{"lineage --only source --down crm.users", 1, []string{"all the way upstream"}},
		{"lineage report.daily_revenue --to dwd.refunds", 0, []string{"dwd.refunds (table) flows into ", "\n  dwd.refunds → dws.order_revenue → "}},
		{"lineage --up dwd.refunds --to report.daily_revenue", 0, []string{"No path is known"}},
		{"lineage --only pgae crm.users", 1, []string{`--only: no node has the type "pgae"`, "page"}},
		{"lineage --at 1h --up dws.order_revenue", 0, []string{"dwd.refunds"}},
		{"affected --at 1h --drop crm.users.email", 0, []string{"BREAKS"}},
		{"runs --max 1 --at 1d dwd_settlements", 0, []string{"to see older entries"}},
		{"report security --tag nonsense", 1, []string{"is not defined"}},
		{"report heat --tag pii", 1, []string{"only the security report"}},
		{"report nonsense", 1, []string{"unknown report"}},
		{"tag show nonsense", 1, []string{"is not defined"}},
	} {
		code, text := runLine(t, url, c.line)
		if wantParts(t, text, c.want...); code != c.code {
			t.Errorf("%s: exit code %d, want %d\n%s", c.line, code, c.code, text)
		}
	}

	// The examples of the questions are about the demo.
	for _, name := range strings.Fields("search describe explain lineage why incidents changes runs usage reads report affected backfill job") {
		for _, example := range examples[name] {
			if code, text := runLine(t, url, name+" "+example); code != 0 {
				t.Errorf("headwater %s %s: exit code %d\n%s", name, example, code, text)
			}
		}
	}

	_, all := runLine(t, url, "report security --csv")
	if _, some := runLine(t, url, "report security --tag PII --csv"); len(some) >= len(all) || !strings.Contains(some, "recipients.csv") {
		t.Errorf("the rows about pii:\n%s\nall rows:\n%s", some, all)
	}

	var described struct {
		Certain *bool
		Data    struct {
			Node struct{ Columns struct{ TotalCount int } }
		}
	}
	_, text := runLine(t, url, "describe --json dws.order_revenue")
	if err := json.Unmarshal([]byte(text), &described); err != nil || described.Certain == nil || described.Data.Node.Columns.TotalCount != 10 {
		t.Errorf("%v\n%s", err, text)
	}
}

func TestDifferenceOfALineage(t *testing.T) {
	t.Parallel()
	url := serveForTest(t)
	for i, input := range []string{"old", "new"} {
		day := []int{-5, -1}[i]
		post(t, url, fmt.Sprintf(`{"eventType": "COMPLETE", "eventTime": %q, "run": {"runId": "%d"}, "job": {"namespace": "etl", "name": "load"},
			"inputs": [{"namespace": "db", "name": %q}, {"namespace": "db", "name": "same"}], "outputs": [{"namespace": "db", "name": "t"}]}`,
			time.Now().AddDate(0, 0, day).Format(time.RFC3339), day, input))
	}
	for line, want := range map[string][]string{
		"lineage t --since 3d":         {"1 gone, 0 changed, 1 new", "Gone\n  db old → db t", "New\n  db new → db t"},
		"notify dry-run --upstream t":  {"messages in the last 7 days"},
		"lineage t --since 1h":         {"0 gone, 0 changed, 0 new"},
		"lineage t --since 9d --at 3d": {"0 gone, 0 changed, 2 new", "db old → db t", "It had no lineage at that time"},
		"lineage t --since 1d --at 3d": {"since: must be before"},
	} {
		_, text := runLine(t, url, line)
		wantParts(t, text, want...)
	}
}

func TestNoIncidentWithoutRunsIsNotAllWell(t *testing.T) {
	t.Parallel()
	url := serveForTest(t)
	post(t, url, sqlTask("sums", "create table sums as select total from lines"))
	code, text := runLine(t, url, "incidents --fail-on-doubt")
	if wantParts(t, text, "No incident is known, but", "doubt: none of these jobs report their runs"); code != 5 {
		t.Errorf("exit code %d", code)
	}
}

func TestExamplesAreValid(t *testing.T) {
	for _, c := range commands(io.Discard, io.Discard) {
		if len(examples[c.name]) == 0 && !strings.Contains(c.help(), "Example") && !strings.HasPrefix(c.short, "deprecated") {
			t.Errorf("%s has no example", c.name)
		}
		for _, example := range examples[c.name] {
			words, err := shell.Fields(example, nil)
			if err == nil {
				flags, _ := c.flags(io.Discard)
				_, err = parse(flags, words)
			}
			if err != nil {
				t.Errorf("headwater %s %s: %v", c.name, example, err)
			}
		}
	}
}

func TestCommonNamesHaveTheirFlags(t *testing.T) {
	for name, others := range commonNames {
		for command, other := range others {
			c, _ := findCommand(command)
			flags, _ := c.flags(io.Discard)
			value := map[string]string{"max": "7", "values-only": "true", "at": "7d"}[name]
			if err := flags.Set(name, value); err != nil || !isSet(flags, other) {
				t.Errorf("%s --%s does not set --%s: %v", command, name, other, err)
			}
		}
	}
}

func TestDescriptionOfAScannedModel(t *testing.T) {
	t.Parallel()
	url, folder := serveForTest(t), t.TempDir()
	project := fstest.MapFS{
		"dbt_project.yml":   {Data: []byte("name: mini\n")},
		"models/people.sql": {Data: []byte("select id, contact from raw.persons")},
		"models/people.yml": {Data: []byte("models: [{name: people, columns: [{name: id, description: The key., data_tests: [not_null]}]}]\n")},
	}
	if err := os.CopyFS(folder, project); err != nil {
		t.Fatal(err)
	}
	var summaries []scanSummary
	_, out, log := runCommand("scan", "--json", "--name", "mini", "--server", url, folder)
	if err := json.Unmarshal([]byte(out), &summaries); err != nil || len(summaries) != 1 || summaries[0].TablesWritten != 1 {
		t.Fatalf("%v\n%s%s", err, out, log)
	}
	_, text := runLine(t, url, "describe people")
	wantParts(t, text, "\n  id; The key.\n", "\nTests\n  not_null_people_id; not_null; column: id\n", "from raw.persons")
	_, text = runLine(t, url, "describe people.id")
	wantParts(t, text, "\nTests\n  not_null_people_id")

	// A job is in the folder of its file.
	body, err := client{server: url}.postGraphQL(t.Context(), []byte(`{"query": "{ browse(kind: PROCESS, path: [\"mini\", \"models\"]) { nodes { name } } }"}`))
	if err != nil || !strings.Contains(string(body), `[{"name":"people.sql"}]`) {
		t.Errorf("%s, %v", body, err)
	}
}

func TestJSONOfOtherCommands(t *testing.T) {
	t.Parallel()
	url, folder := serveForTest(t), t.TempDir()
	events, tokens := filepath.Join(folder, "events.json"), filepath.Join(folder, "tokens.json")
	if err := os.WriteFile(events, []byte(copyEvent("job", "raw", "clean")), 0o600); err != nil {
		t.Fatal(err)
	}
	owners, archive := filepath.Join(folder, "owners.csv"), filepath.Join(folder, "archive")
	if err := os.WriteFile(owners, []byte("kind,namespace,name,value\nowner,hive://m,clean,ann\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	runCommand("token", "create", "ci", "--role", "reader", "--tokens", tokens)
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{"load", "--server", url, events}, `"accepted": 1`},
		{[]string{"declare", "--server", url, owners}, `"declared": 1`},
		{[]string{"export", "--server", url, filepath.Join(folder, "export")}, `"complete": true`},
		{[]string{"backup", "--server", url, archive}, `"region": "local"`},
		{[]string{"restore", "--verify", archive}, `"region": "local"`},
		{[]string{"restore", "--data", filepath.Join(folder, "restored"), archive}, `"region": "local"`},
		{[]string{"dead", "list", "--server", url}, `[]`},
		{[]string{"delete", "hive://m", "clean", "--server", url}, `"receipt": "local@`},
		{[]string{"token", "list", "--tokens", tokens}, `"name": "ci"`},
	} {
		code, out, log := runCommand(append(c.args, "--json")...)
		if code != 0 || !json.Valid([]byte(out)) || !strings.Contains(out, c.want) || strings.Contains(strings.ToLower(out), "hash") {
			t.Errorf("headwater %s --json: exit code %d\n%s%s", c.args[0], code, out, log)
		}
	}
}
