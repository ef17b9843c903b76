package platformtest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// The platform is a ferry line. Its database is reported by a repository, its catalog, the events of dbt and Airflow, dbt's
// artifacts, and its log. After the second night, two jobs are changed and one model is deleted.

const nights = 4

type object = map[string]any

func encode(v any) string {
	b, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return string(b)
}

// A job fills one table.
type job struct {
	// tool is dbt, airflow or cron.
	tool, name, table string
	from              []string
	columns           []string
	// query is that of the first nights, and changed that of the others, if it differs.
	query, changed string
	view, deleted  bool
	// developer is set for a build that has events and statements, but is in no repository.
	developer bool
}

var jobs = []job{
	{tool: "dbt", name: "trips", table: "stage.trips", from: []string{"app.trips"}, view: true, columns: []string{"id", "fare", "toll"},
		query: "select * from app.trips"},
	{tool: "dbt", name: "fares", table: "mart.fares", from: []string{"stage.trips"}, columns: []string{"id", "net"},
		query: "select id, fare - toll as net from stage.trips", changed: "select id, fare as net from stage.trips"},
	{tool: "dbt", name: "tolls", table: "mart.tolls", from: []string{"stage.trips"}, columns: []string{"total"}, deleted: true,
		query: "select sum(toll) as total from stage.trips"},
	{tool: "dbt", name: "fares", table: "dev.fares", from: []string{"stage.trips"}, columns: []string{"id", "net"}, developer: true,
		query: "select id, fare - toll as net from stage.trips"},
	{tool: "cron", name: "export", table: "crm.people", from: []string{"app.riders"}, columns: []string{"contact"},
		query: "select mail from app.riders", changed: "select phone from app.riders"},
	// These two share a table, and the first also a source with the third.
	{tool: "airflow", name: "book_fares", table: "books.entries", from: []string{"mart.fares"}, columns: []string{"amount"},
		query: "select net from mart.fares"},
	{tool: "airflow", name: "book_tolls", table: "books.entries", from: []string{"app.trips"}, columns: []string{"amount"},
		query: "select toll from app.trips"},
	{tool: "cron", name: "refunds", table: "books.entries", from: []string{"mart.fares"}, columns: []string{"amount"},
		query: "select -net from mart.fares where net < 0"},
}

var sourceTables = map[string][]string{"app.trips": {"id", "fare", "toll"}, "app.riders": {"mail", "phone"}}

func (j job) exists(night int) bool { return !j.deleted || night < 2 }

func (j job) selects(night int) string {
	if night < 2 {
		return j.query
	}
	return cmp.Or(j.changed, j.query)
}

func (j job) sql(night int) string {
	if j.tool == "dbt" {
		return j.selects(night)
	}
	return fmt.Sprintf("insert into %s (%s) %s", j.table, strings.Join(j.columns, ", "), j.selects(night))
}

func (j job) file() string {
	return map[string]string{"dbt": "models/", "airflow": "dags/sql/", "cron": "cron/"}[j.tool] + j.name + ".sql"
}

// A platform is the ferry line on one server.
type platform struct {
	namespace string
	// start is when the first night begins.
	start time.Time
}

func newPlatform(host string) platform {
	return platform{"postgres://" + host + ":5432", time.Now().Truncate(time.Hour).AddDate(0, 0, -nights)}
}

// A request is what a source sends at once.
type request struct{ method, path, body string }

// The sources.
const (
	repository = "repository"
	catalog    = "catalog"
	events     = "events"
	artifacts  = "artifacts"
	log        = "log"
)

var allSources = []string{repository, catalog, events, artifacts, log}

// isListing reports whether a source sends all that it has each time, so that its order is that of arrival.
func isListing(source string) bool { return source != events && source != log }

func (p platform) report(source string, night int) request {
	messages := map[string]func(int) []any{
		repository: p.repository, catalog: p.catalog, events: p.events, artifacts: p.artifacts, log: p.log,
	}[source](night)
	if !isListing(source) {
		return batch(messages...)
	}
	var items []object
	for _, m := range messages {
		items = append(items, object{"message": m})
	}
	kind := map[string]string{repository: "folder", catalog: "database", artifacts: "dbt"}[source]
	return request{http.MethodPut, "/api/v1/sources/" + source + "-" + p.host() + "?wait=applied", encode(object{"kind": kind, "items": items})}
}

func batch(messages ...any) request {
	return request{http.MethodPost, "/api/v1/lineage/batch?wait=applied", encode(messages)}
}

func (p platform) host() string {
	return strings.TrimSuffix(strings.TrimPrefix(p.namespace, "postgres://"), ":5432")
}

func (p platform) table(name string) object {
	return object{"namespace": p.namespace, "name": "ferry." + name}
}

func (p platform) tables(names ...string) (list []object) {
	for _, name := range names {
		list = append(list, p.table(name))
	}
	return list
}

func (p platform) described(name, reporter, typ, owner string, columns []string) object {
	d := p.table(name)
	var list []object
	for _, c := range columns {
		list = append(list, object{"name": c, "type": typ})
	}
	d["reporter"], d["columns"], d["owners"] = reporter, list, []string{owner}
	return object{"dataStore": d}
}

func (p platform) repository(night int) (messages []any) {
	for name, columns := range sourceTables {
		messages = append(messages, p.described(name, "scan-1", "int", "backend", columns))
	}
	for _, j := range jobs {
		if !j.exists(night) || j.developer {
			continue
		}
		task := object{
			"namespace": "repo-" + p.host(), "id": j.file(), "type": "sql", "sql": j.sql(night), "dialect": "postgres", "owner": "team-" + j.tool,
			"database": object{"namespace": p.namespace, "schema": "ferry.public"},
		}
		if j.tool == "dbt" {
			task["type"], task["inputs"], task["outputs"] = "dbt", p.tables(j.from...), p.tables(j.table)
		}
		messages = append(messages, object{"task": task})
	}
	return messages
}

func (p platform) catalog(night int) (messages []any) {
	for name, columns := range sourceTables {
		messages = append(messages, p.described(name, "catalog", "integer", "postgres", columns))
	}
	for _, j := range jobs {
		if j.exists(night) {
			messages = append(messages, p.described(j.table, "catalog", "integer", "postgres", j.columns))
		}
		if j.view {
			messages = append(messages, object{"task": object{
				"namespace": p.namespace, "id": "ferry." + j.table + " (view)", "type": "view", "dialect": "postgres", "owner": "postgres",
				"sql":      "CREATE VIEW stage.trips AS SELECT trips.id, trips.fare, trips.toll FROM app.trips",
				"database": object{"namespace": p.namespace, "schema": "ferry.public"},
			}})
		}
	}
	return messages
}

// began returns when a job starts. It takes ten seconds.
func (p platform) began(night, job int) time.Time {
	return p.start.AddDate(0, 0, night).Add(time.Duration(job) * time.Minute)
}

func (p platform) jobName(j job) (namespace, name string) {
	if j.tool == "dbt" {
		return "dbt-" + p.host(), "ferry." + strings.Replace(j.table, ".", ".line.", 1)
	}
	return "airflow-" + p.host(), "books." + j.name
}

func (p platform) event(night, index int, state, producer string, at time.Time) object {
	j := jobs[index]
	namespace, name := p.jobName(j)
	return object{
		"eventType": state, "eventTime": at, "producer": producer,
		"run": object{"runId": fmt.Sprintf("00000000-0000-4000-8000-%04d%04d%04d", len(producer), night, index)},
		"job": object{"namespace": namespace, "name": name, "facets": object{
			"jobType": object{"integration": strings.ToUpper(j.tool)}, "sql": object{"query": j.sql(night), "dialect": "postgres"},
		}},
		"inputs": p.tables(j.from...), "outputs": p.tables(j.table),
	}
}

func (p platform) events(night int) (messages []any) {
	for i, j := range jobs {
		if at := p.began(night, i); j.tool != "cron" && j.exists(night) {
			messages = append(messages, p.event(night, i, "START", "test", at), p.event(night, i, "COMPLETE", "test", at.Add(10*time.Second)))
		}
	}
	return messages
}

func (p platform) artifacts(night int) (messages []any) {
	for i, j := range jobs {
		if j.tool == "dbt" && j.exists(night) && !j.developer {
			messages = append(messages, p.event(night, i, "COMPLETE", "urn:headwater:dbt", p.began(night, i).Add(10*time.Second)))
		}
	}
	return messages
}

func (p platform) query(at time.Time, user, statement string) object {
	return object{"query": object{
		"namespace": p.namespace, "time": at, "user": user, "database": "ferry", "session": fmt.Sprint(at.Unix() / 60), "statement": statement,
	}}
}

func (p platform) log(night int) (messages []any) {
	for i, j := range jobs {
		statements := []string{j.sql(night)}
		_, short, _ := strings.Cut(j.table, ".")
		switch kind := map[bool]string{true: "view", false: "table"}[j.view]; {
		case !j.exists(night):
			statements = []string{"drop table if exists " + j.table}
		case j.tool == "dbt":
			comment := `/* {"app": "dbt", "node_id": "model.line.` + j.name + `"} */ `
			statements = []string{
				comment + "create " + kind + " " + j.table + "__dbt_tmp as (" + j.sql(night) + ")",
				comment + "alter table " + j.table + " rename to " + short + "__dbt_backup",
				comment + "alter table " + j.table + "__dbt_tmp rename to " + short,
				comment + "drop " + kind + " if exists " + j.table + "__dbt_backup cascade",
			}
		}
		for n, statement := range statements {
			messages = append(messages, p.query(p.began(night, i).Add(time.Duration(n+1)*time.Second), j.tool, statement))
		}
	}
	return messages
}
