package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestEventsOfOneTopicStayApart(t *testing.T) {
	url, folder := serveForTest(t), t.TempDir()
	const plan = `trackingPlan:
  name: lib
  topic: {namespace: "kafka://k:9092", name: desk}
  events:
    - {name: lent, properties: [{name: isbn}], tables: [{namespace: "hive://m", name: ods.loans}]}
    - {name: wished, properties: [{name: isbn}, {name: note}], tables: [{namespace: "hive://m", name: ods.wishes}]}
`
	if err := os.WriteFile(filepath.Join(folder, "plan.yml"), []byte(plan), 0o600); err != nil {
		t.Fatal(err)
	}
	if code, _, errs := runCommand("scan", "--server", url, folder); code != 0 {
		t.Fatal(errs)
	}
	for _, question := range [][]string{
		{"lineage", "--server", url, "--down", "events://lib", "wished#isbn"},
		{"affected", "--server", url, "--drop", "events://lib", "wished#note"},
	} {
		var out string
		eventually(t, question[0], func() bool {
			_, out, _ = runCommand(question...)
			return strings.Contains(out, "ods.wishes")
		})
		if strings.Contains(out, "ods.loans") {
			t.Errorf("%s has the table of another event:\n%s", question[0], out)
		}
	}
}

func TestAPageBreaksWithTheColumnThatItWrites(t *testing.T) {
	url := serveForTest(t)
	post(t, url, `{"page": "https://lib.example/join", "writes": [{"database": "hive://m", "table": "ods.readers", "fields": ["email"]}]}`)
	eventually(t, "the page", func() bool {
		_, out, _ := runCommand("affected", "--server", url, "--drop", "hive://m", "ods.readers#email")
		return strings.Contains(out, "/join") && strings.Contains(out, "writes ods.readers#email")
	})
}

func TestOnlyTheAPIsThatNameAColumnBreak(t *testing.T) {
	url := serveForTest(t)
	post(t, url, `{"dataStore": {"namespace": "postgres://db:5432", "name": "lib.public.readers", "columns": [{"name": "id"}, {"name": "level"}]}}`)
	for api, sql := range map[string]string{
		"GET /gold": "SELECT id FROM readers WHERE level > 2", "GET /all": "SELECT id FROM readers", "PUT /level": "UPDATE readers SET level = 1",
	} {
		post(t, url, `{"api": "`+api+`", "service": "desk", "database": "postgres://db:5432/lib", "sql": "`+sql+`"}`)
	}
	post(t, url, `{"page": "https://lib.example/best", "reads": [{"service": "desk", "api": "GET /gold"}]}`)
	eventually(t, "the two APIs and the page", func() bool {
		_, out, _ := runCommand("affected", "--server", url, "--drop", "postgres://db:5432", "lib.public.readers#level")
		return strings.Contains(out, "breaks: 3, changes: 0") && strings.Contains(out, "GET /gold") && strings.Contains(out, "PUT /level") &&
			strings.Contains(out, "/best")
	})
}
