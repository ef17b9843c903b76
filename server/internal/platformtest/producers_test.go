package platformtest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// expect fails unless the answer to a query, as fmt prints it, contains a text.
func (s *site) expect(want, query string, arguments ...any) {
	s.t.Helper()
	s.settle()
	if got := fmt.Sprint(ask[any](s.t, s.url, query, arguments...)); !strings.Contains(got, want) {
		s.t.Errorf("got %s, want %s in it", got, want)
	}
}

func (p platform) sqlTask(id, sql string) object {
	return object{"task": object{"namespace": "repo", "id": id, "sql": sql, "database": object{"namespace": p.namespace, "schema": "ferry.public"}}}
}

func TestQueriesOfAnAirflowTaskAreThatTask(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	const refresh = "refresh materialized view mart.sums"
	s.send(batch(p.described("mart.sums", "catalog", "int", "postgres", []string{"total"}), p.sqlTask("sums.sql", refresh)))
	for night := range nights {
		id := func(n int) string { return fmt.Sprintf("00000000-0000-4000-8000-%06d%06d", night, n) }
		event := func(n int, name, kind, state, sql string, second int) object {
			run := object{"runId": id(n)}
			if kind == "QUERY" {
				run["facets"] = object{"parent": object{"run": object{"runId": id(0)}, "job": object{"namespace": "airflow", "name": "night.refresh"}}}
			}
			return object{
				"eventType": state, "eventTime": p.began(night, 0).Add(time.Duration(second) * time.Second), "producer": "test", "run": run,
				"job": object{"namespace": "airflow", "name": name, "facets": object{
					"jobType": object{"integration": "AIRFLOW", "jobType": kind}, "sql": object{"query": sql},
				}},
			}
		}
		s.send(batch(
			event(1, "night.refresh.query.1", "QUERY", "COMPLETE", "SELECT CURRENT_SCHEMA", 0), event(0, "night.refresh", "TASK", "START", refresh, 0),
			event(2, "night.refresh.query.1", "QUERY", "COMPLETE", refresh, 4), event(3, "night.refresh.query.2", "QUERY", "COMPLETE", "SELECT CURRENT_SCHEMA", 4),
			event(0, "night.refresh", "TASK", "COMPLETE", refresh, 4), p.query(p.began(night, 0).Add(2*time.Second), "airflow", refresh),
		))
	}
	s.settle()
	got := draw(t, s.url, p, "")["mart.sums"]
	if len(got.Writers) != 1 || !strings.HasPrefix(got.Writers[0], "night.refresh AIRFLOW") || got.Runs != nights {
		t.Errorf("%+v", got)
	}
	s.expect("node:<nil>", `{ node(of: {namespace: "airflow", name: "night.refresh.query.2"}) { name } }`)
}

func TestTestThatDbtHasSkippedHasNotFailed(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	event, table := p.event(0, 1, "FAIL", "test", p.start), p.table("mart.fares")
	table["facets"] = object{"dataQualityAssertions": object{"_producer": "https://example.org/client/python", "assertions": []object{
		{"assertion": "unique", "name": "skipped", "success": false, "params": object{}},
		{"assertion": "not_null", "name": "failed", "success": false, "params": object{}, "actual": "3"},
	}}}
	event["inputs"], event["outputs"] = []object{table}, []object{}
	s.send(batch(p.described("mart.fares", "catalog", "int", "postgres", []string{"id"}), event))
	s.expect("tests:[map[name:failed]]", `{ runs(of: {name: "ferry.mart.line.fares"}) { runs { tests { name } } } }`)
}

func TestDocumentedColumnsAreNoSchema(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	s.send(batch(p.sqlTask("fares.sql", "create table mart.fares as select id, fare as net from stage.trips")))
	s.send(batch(p.described("mart.fares", "docs", "", "team", []string{"net"})))
	s.expect("[map[path:id] map[path:net]]", `{ node(of: {name: "ferry.mart.fares"}) { ... on DataStore { columns { nodes { path } } } } }`)
}

func TestColumnsThatAnEventDocumentsAreNoSchema(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	s.send(batch(p.sqlTask("fares.sql", "create table mart.fares as select id, fare as net from stage.trips")))
	event := p.event(0, 1, "START", "dbt", time.Now())
	delete(event["job"].(object)["facets"].(object), "sql")
	event["outputs"].([]object)[0]["facets"] = object{"schema": object{"fields": []object{{"name": "net"}}}}
	s.send(batch(event))
	s.settle()
	s.expect("[map[path:id] map[path:net]]", `{ node(of: {name: "ferry.mart.fares"}) { ... on DataStore { columns { nodes { path } } } } }`)
}

func TestChangeIsFoundIfTheTableHadNoColumnsAtFirst(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	s.send(batch(p.query(p.start, "cron", "insert into books.entries (amount) select t.fare from app.trips t")))
	s.send(batch(p.described("app.trips", "docs", "", "backend", nil)))
	for _, columns := range [][]string{{"id", "fare"}, {"id"}} {
		s.send(batch(p.described("app.trips", "catalog", "int", "backend", columns)))
		s.settle()
	}
	if diff := cmp.Diff([]string{"ferry.app.trips lost the column fare"}, suspects(t, s, p, p.start.Add(time.Hour))); diff != "" {
		t.Error(diff)
	}
}

func TestAffectedTellsTablesOfOneNameApart(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	for _, table := range []string{"public.riders", "stage.riders"} {
		s.send(batch(p.described(table, "catalog", "text", "backend", []string{"id", "mail"})))
	}
	s.send(batch(p.sqlTask("riders.sql", "insert into stage.riders (id, mail) select id, mail from riders")))
	s.expect("effect:BREAKS node:map[name:ferry.stage.riders]",
		`{ impact(of: {namespace: %q, name: "ferry.public.riders", column: "mail"}, change: DROP) { affected { effect node { name } } } }`, p.namespace)
}

func TestDriftHasAColumnThatNoMigrationHasAdded(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	s.send(batch(p.described("app.trips", "scan-1", "int", "backend", []string{"id"}), p.described("app.trips", "catalog", "int", "postgres", []string{"id", "note"})))
	s.settle()
	if rows := findings(t, s.url, "drift"); len(rows) != 1 || !strings.Contains(rows[0], "also has note") {
		t.Errorf("%q", rows)
	}
}

func TestViewOfPostgreSQLFollowsARename(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	s.send(batch(p.sqlTask("001.sql", "create table app.trips (fare int); create view stage.trips as select fare from app.trips")))
	s.settle()
	s.expect("updates views after a rename", `{ impact(of: {name: "ferry.app.trips", column: "fare"}, change: RENAME) { affected { doubt } } }`)
}

func TestJobThatReadsItsOwnTableRecovers(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	for night, state := range []string{"COMPLETE", "FAIL", "COMPLETE", "COMPLETE"} {
		at := p.start.Add(time.Duration(night) * time.Hour)
		for i, state := range []string{"START", state} {
			event := p.event(night, 1, state, "test", at.Add(time.Duration(i)*time.Minute))
			delete(event["job"].(object)["facets"].(object), "sql")
			event["inputs"], event["outputs"] = p.tables("app.trips", "books.entries"), p.tables("books.entries")
			s.send(batch(event))
		}
	}
	s.settle()
	if found := suspects(t, s, p, p.start); len(found) > 0 {
		t.Errorf("suspects after two good runs: %q", found)
	}
}
