package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"headwater/internal/testkit/servertest"
)

func TestScannedProjectCanBeRead(t *testing.T) {
	url, folder := servertest.Serve(t), t.TempDir()
	for name, text := range map[string]string{
		"dbt_project.yml":   "name: port\n",
		"models/fares.sql":  "select t.fare, t.toll\nfrom raw.trips t\nwhere t.fare > 0 -- paid\nand t.open",
		"models/totals.sql": "{{ config(materialized='table') }}select\nsum(fare) as fare from {{ ref('fares') }}",
		"models/guess.py":   "def model(dbt, session):\n    password = 'hunter2abc'\n    return dbt.ref('totals')\n",
		"models/about.md":   "{% docs __overview__ %}# The port{% enddocs %}",
		"models/schema.yml": "models: [{name: fares, " +
			"columns: [{name: toll, tests: [accepted_values: {values: [1, 2]}]}]}]",
		"tests/free.sql": "select * from {{ ref('fares') }} where toll < 0",
	} {
		file := filepath.Join(folder, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	command := func(name string, args ...string) string {
		code, out, log := runCommand(append([]string{name, "--server", url}, args...)...)
		if code != 0 {
			t.Fatalf("%s: %d %s", name, code, log)
		}
		return out
	}
	command("scan", folder)
	servertest.Settle(t, url)

	servertest.WantParts(t, servertest.PostQuery(t, url, `{
		regions { sources { description } }
		search(query: "", kinds: [PROCESS]) { nodes { ... on Process { source { language text } } } }
		impact(of: {name: "trips", column: "fare"}, change: DROP) { affected { lines { number } } }
		sqlChain(of: {name: "totals", column: "fare"}) { steps { line conditions { line onPath } } } }`),
		"# The port", "password = '***'", "ref('fares')", `[{"number":1},{"number":3}]`,
		`{"line":2,"conditions":[]}`, `{"line":3,"onPath":true}`)
	servertest.WantParts(t, command("affected", "--rename=", "fares.toll"), "tests that break: 2")
	servertest.WantParts(t, command("affected", "trips.fare"), "has rows that depend on", "trips#fare in fare")
	servertest.WantParts(t, command("describe", "--kind", "datastore", "fares"), "values: [1,2]", "where toll < 0")
	servertest.WantParts(t, command("explain", "totals.fare"), "keeps rows with t.fare > 0 and t.open")
	servertest.WantParts(t, command("search", "fare"), "Found 2 nodes", "also in 2 other tables")
	if got := command("search", "--json", "fare"); !strings.Contains(got, "models/fares.sql") {
		t.Errorf("--json lacks the job: %s", got)
	}

	// Pages of one result add up to the list.
	var got []string
	variables := map[string]any{}
	for more := true; more && len(got) < 10; {
		var data struct {
			Search struct {
				Edges []struct {
					Cursor    string
					Namesakes int
					Node      struct{ Type string }
				}
				PageInfo struct{ HasNextPage bool }
			}
		}
		servertest.Ask(t, url, `query ($after: String) {
			search(query: "fare", order: RELEVANCE, first: 1, after: $after) {
			edges { cursor namesakes node { type: __typename } } pageInfo { hasNextPage } } }`, variables, &data)
		e := data.Search.Edges[0]
		got = append(got, fmt.Sprint(e.Node.Type, e.Namesakes))
		variables["after"], more = e.Cursor, data.Search.PageInfo.HasNextPage
	}
	if want := []string{"DataStore0", "Column2"}; !slices.Equal(got, want) {
		t.Errorf("the pages have %v, want %v", got, want)
	}
}

func TestSearchPutsATableBeforeItsLookAlikes(t *testing.T) {
	url := servertest.Serve(t)
	servertest.Post(t, url, `[{"dataStore": {"namespace": "hdfs://lake", "name": "/landing/fares", "kind": "file"}},
		{"dataStore": {"namespace": "hive://lake", "name": "fares.old_fares", "kind": "table"}},
		{"dataStore": {"namespace": "hive://lake", "name": "port.fares", "kind": "table"}}]`)
	servertest.WantParts(t, servertest.PostQuery(t, url,
		`{ search(query: "fares", order: RELEVANCE) { nodes { name } } }`),
		`[{"name":"port.fares"},{"name":"/landing/fares"},{"name":"fares.old_fares"}]`)
}
