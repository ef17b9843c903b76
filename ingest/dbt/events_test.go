package dbt

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

func TestDatasetEvent(t *testing.T) {
	folder := t.TempDir()
	for name, text := range map[string]string{
		"manifest.json": `{"metadata": {"generated_at": "2026-03-01T02:00:00Z", "project_name": "shop", "adapter_type": "postgres"},
			"groups": {"group.shop.crm": {"name": "crm", "owner": {"email": "crm@shop.example"}}},
			"nodes": {
				"model.shop.users": {"resource_type": "model", "database": "shop", "schema": "marts", "name": "users", "alias": "users_v2", "group": "crm", "config": {"materialized": "view"},
					"description": "Who buys", "tags": ["core"], "columns": {"email": {"name": "email", "description": "Address", "tags": ["pii"]}}},
				"test.shop.a": {"resource_type": "test", "name": "a", "column_name": "email", "depends_on": {"nodes": ["model.shop.users"]}, "test_metadata": {"name": "unique"}},
				"test.shop.b": {"resource_type": "test", "name": "b", "attached_node": "model.shop.users"}}}`,
		"catalog.json":     `{"nodes": {"model.shop.users": {"columns": {"ID": {"name": "ID", "type": "int", "index": 1}, "EMAIL": {"name": "EMAIL", "type": "text", "index": 2}}}}}`,
		"run_results.json": `{"metadata": {"generated_at": "2026-03-01T02:00:09Z"}, "results": [{"unique_id": "test.shop.a", "status": "fail"}, {"unique_id": "model.shop.users", "status": "error"}]}`,
	} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	a, err := Read(folder)
	if err != nil {
		t.Fatal(err)
	}
	b, err := a.Events("postgres://db:5432", "dbt")
	if err != nil {
		t.Fatal(err)
	}
	events := strings.Split(strings.TrimSpace(string(b)), "\n")
	if len(events) != 3 { // the table, its job, and the run that failed
		t.Fatalf("%d events:\n%s", len(events), b)
	}
	for _, want := range []string{
		`"name":"shop.marts.users_v2"`, `"datasetType":"VIEW"`, `"documentation":{"description":"Who buys"}`,
		`"fields":[{"name":"ID","type":"int"},{"description":"Address","name":"EMAIL","type":"text"}]`,
		`"owners":[{"name":"crm@shop.example"}]`,
		`"tags":[{"key":"core","source":"DBT","value":""},{"field":"EMAIL","key":"pii","source":"DBT","value":""}]`,
		`"assertions":[{"assertion":"unique","column":"email","name":"a","success":false},{"assertion":"b","name":"b"}]`,
	} {
		if !strings.Contains(events[0], want) {
			t.Errorf("%s is missing in\n%s", want, events[0])
		}
	}
	if strings.Contains(events[1], "eventType") || !strings.Contains(events[2], `"eventType":"FAIL"`) {
		t.Errorf("a model that failed: %s\n%s", events[1], events[2])
	}
}

func TestCompilingIsNoRun(t *testing.T) {
	for which, want := range map[string]bool{"build": true, "retry": true, "": true, "generate": false, "compile": false} {
		files := fstest.MapFS{
			"manifest.json": {Data: []byte(`{"nodes": {"model.p.m": {"resource_type": "model", "name": "m"},
				"test.p.t": {"resource_type": "test", "name": "t", "attached_node": "model.p.m"}}}`)},
			"run_results.json": {Data: []byte(`{"args": {"which": "` + which + `"},
				"results": [{"unique_id": "model.p.m", "status": "success"}, {"unique_id": "test.p.t", "status": "success"}]}`)},
		}
		a, err := ReadFrom("", files.ReadFile)
		if err != nil {
			t.Fatal(err)
		}
		events, err := a.Events("postgres://db:5432", "dbt")
		if text := string(events); err != nil || strings.Contains(text, "COMPLETE") != want || strings.Contains(text, `"success"`) != want {
			t.Errorf("%q: %v: %s", which, err, events)
		}
	}
}

func TestVersionsOfAModelAreJobsOfTheirOwn(t *testing.T) {
	const model = `{"resource_type": "model", "package_name": "p", "name": "m"}`
	files := fstest.MapFS{"manifest.json": {Data: []byte(`{"nodes": {"model.p.m.v1": ` + model + `, "model.p.m.v2": ` + model + `}}`)}}
	a, err := ReadFrom("", files.ReadFile)
	if err != nil {
		t.Fatal(err)
	}
	events, err := a.Events("postgres://db:5432", "dbt")
	if text := string(events); err != nil || !strings.Contains(text, `"p.m.v1"`) || !strings.Contains(text, `"p.m.v2"`) {
		t.Errorf("%v: %s", err, events)
	}
}

func TestEventsHaveProjectHooksAndSourcesOfSeeds(t *testing.T) {
	files := fstest.MapFS{"manifest.json": {Data: []byte(`{"metadata": {"project_name": "p", "adapter_type": "postgres"},
		"sources": {"source.p.r.t": {"resource_type": "source", "database": "d", "schema": "s", "name": "t", "tags": ["pii"]}},
		"nodes": {
			"seed.p.t": {"resource_type": "seed", "database": "d", "schema": "s", "name": "t"},
			"model.p.m": {"resource_type": "model", "package_name": "p", "database": "d", "schema": "s", "name": "m"},
			"operation.p.p-on-run-end-0": {"resource_type": "operation", "raw_code": "insert into s.copy select id from {{ ref('m') }}"}}}`)}}
	a, err := ReadFrom("", files.ReadFile)
	if err != nil {
		t.Fatal(err)
	}
	events, err := a.Events("postgres://db:5432", "dbt")
	for _, want := range []string{
		`"d.s.p.on-run-end"`, `insert into s.copy select id from d.s.m`, `"inputs":[{"namespace":"postgres://db:5432","name":"d.s.m"}]`,
		`{"key":"pii","source":"DBT","value":""},{"key":"seed"`,
	} {
		if err != nil || !strings.Contains(string(events), want) {
			t.Errorf("%s is missing in\n%s%v", want, events, err)
		}
	}
}
