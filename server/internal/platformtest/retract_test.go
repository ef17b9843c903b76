package platformtest

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/querygen"
	"headwater/internal/testkit/servertest"
	"headwater/server"
)

const day = 24 * time.Hour

// A month makes up the runs of some jobs over 30 days, and mistakes that interfere with them.
type month struct {
	platform
	random *rand.Rand
	runs   int
}

func newMonth(seed uint64) *month {
	m := &month{platform: newPlatform("db"), random: rand.New(rand.NewPCG(seed, 62))}
	m.start = time.Now().UTC().Truncate(day).Add(-31 * day)
	return m
}

func (m *month) pick(words string) string {
	list := strings.Fields(words)
	return list[m.random.IntN(len(list))]
}

// run returns the events of a run. Only its start has the inputs and the SQL. facets are those of the output.
func (m *month) run(on int, job, state, sql, from, to string, facets object) []any {
	m.runs++
	at := m.start.Add(time.Duration(on)*day + time.Duration(m.runs)*time.Minute)
	namespace, name, _ := strings.Cut(job, "/")
	start := object{
		"eventType": "START", "eventTime": at, "producer": "test", "job": object{"namespace": namespace, "name": name},
		"run": object{"runId": fmt.Sprintf("00000000-0000-4000-8000-%012d", m.runs)},
	}
	end, output := maps.Clone(start), m.table(to)
	start["inputs"] = m.tables(strings.Fields(from)...)
	if sql != "" {
		start["job"] = object{"namespace": namespace, "name": name, "facets": object{"sql": object{"query": sql}}}
	}
	partition := object{"identifier": fmt.Sprint("ds=", on), "dimensions": object{"ds": fmt.Sprint(on)}}
	output["outputFacets"] = object{
		"outputStatistics": object{"rowCount": 1000 + m.runs},
		"subset":           object{"outputCondition": object{"type": "partition", "partitions": []any{partition}}},
	}
	if facets != nil {
		output["facets"] = facets
	}
	end["eventType"], end["eventTime"], end["outputs"] = state, at.Add(10*time.Second), []any{output}
	return []any{start, end}
}

func schemaFacet(columns ...string) object {
	var fields []any
	for _, c := range columns {
		fields = append(fields, object{"name": c, "type": "int"})
	}
	return object{"schema": object{"fields": fields}}
}

const copySQL = "create table ferry.m.b as select * from ferry.m.a"

// days returns the true runs of some days.
func (m *month) days(from, to int) request {
	var all []any
	for d := from; d < to; d++ {
		inputs, state := "m.b", m.pick("COMPLETE COMPLETE COMPLETE FAIL")
		if d%5 == 0 {
			inputs += " m.fixes"
		}
		all = slices.Concat(all,
			m.run(d, "etl/load", "COMPLETE", "", "m.raw", "m.a", schemaFacet("id", "fare")),
			m.run(d, "etl/copy", "COMPLETE", copySQL, "m.a", "m.b", nil),
			m.run(d, "etl/sum", state, "", inputs, "m.c", nil),
			m.run(d, "bi/cube", "COMPLETE", "create table ferry.m.d as select * from ferry.m.b", "m.b", "m.d", nil))
	}
	return batch(all...)
}

func folder(name string, tasks ...object) request {
	var items []object
	for _, task := range tasks {
		items = append(items, object{"message": task})
	}
	return request{http.MethodPut, "/api/v1/sources/" + name, encode(object{"kind": "folder", "items": items})}
}

func (m *month) scripts() request {
	return folder("repo", m.sqlTask("copy.sql", copySQL), m.sqlTask("e.sql", "create table m.e as select id from m.b"))
}

const kindsOfMistakes = 10

// mistake returns a wrong request, with event times before, among or after those of the true runs.
func (m *month) mistake(kind int, original request) request {
	on, job, table := m.random.IntN(30), m.pick("etl/load etl/copy etl/sum etl/other"), m.pick("m.a m.b m.c")
	lifecycle := func(change object) object { return object{"lifecycleStateChange": change} }
	var all []any
	switch kind {
	case 0: // another schema, which SELECT * passes on
		all = m.run(on, "etl/load", "COMPLETE", "", "wrong.raw", "m.a", schemaFacet("id", "wrong"))
	case 1:
		all = m.run(on, job, "COMPLETE", "", "", table, lifecycle(object{"lifecycleStateChange": "DROP"}))
	case 2:
		rename := object{"lifecycleStateChange": "RENAME", "previousIdentifier": m.table(table)}
		all = m.run(on, job, "COMPLETE", "", "", "wrong.renamed", lifecycle(rename))
	case 3:
		sql := "create table ferry.wrong.t as select x from ferry.wrong.s; drop table ferry." + table
		all = m.run(on, job, "COMPLETE", sql, "wrong.s", "wrong.t", nil)
	case 4: // more runs than a record keeps, with variants
		for d := 8; d < 30; d++ {
			all = append(all, m.run(d, job, "COMPLETE", "", m.pick("wrong.x wrong.y m.raw"), table, nil)...)
		}
	case 5: // a successor
		for d := 22; d < 30; d++ {
			all = append(all, m.run(d, "etl/copy_v2", "COMPLETE", copySQL, "m.a", "m.b", nil)...)
		}
	case 6:
		all = m.run(29, job, "FAIL", "", "m.raw", table, nil)
	case 7: // the wrong folder
		return folder("repo", m.sqlTask("wrong.sql", "create table wrong.f as select * from "+table))
	case 8: // a job that is joined with a script
		all = m.run(on, "etl/e", "COMPLETE", "create table ferry.m.e as select id from ferry.m.b", "m.b", "m.e", nil)
	default:
		return original
	}
	return batch(all...)
}

// questions returns queries for all fields of some nodes, now and in the past, and for searches and incidents.
func (m *month) questions(t *testing.T, names []string) (queries []string) {
	g := querygen.New(t, "../../../schema.graphql", []string{refTo(m.namespace, "ferry.m.a")},
		map[string][]string{"first": {"100"}})
	for field := range uncompared {
		g.Without[field] = true
	}
	add := func(field, format string, arguments ...any) {
		call := field + "(" + fmt.Sprintf(format, arguments...) + ")"
		queries = append(queries, g.Operation("query", call, g.Schema.Query.Fields.ForName(field)))
	}
	var refs []string
	for _, name := range names {
		namespace, name, _ := strings.Cut(name, " ")
		refs = append(refs, refTo(namespace, name))
	}
	kinds := append(g.Schema.GetPossibleTypes(g.Schema.Types["Node"]), g.Schema.Types["Node"])
	for _, kind := range kinds {
		g.Without[kind.Name+".heat"] = true // it is computed in the background
	}
	for _, ref := range refs {
		add("node", "of: %s", ref)
	}

	for _, kind := range kinds {
		for _, f := range kind.Fields {
			g.Without[kind.Name+"."+f.Name] = !slices.Contains([]string{"id", "namespace", "name", "path"}, f.Name)
		}
	}
	at := func(on int) string { return encode(m.start.Add(time.Duration(on)*day + 20*time.Hour)) }
	for _, ref := range refs {
		add("runs", "of: %s, first: 100", ref)
		add("runLineage", "of: %s", ref)
	}
	for _, asOf := range []string{"null", at(2), at(9), at(16), at(23), at(29)} {
		for _, granularity := range []string{"DATASTORE", "COLUMN", "PROCESS"} {
			const format = "of: %s, direction: BOTH, depth: 9, granularity: %s, asOf: %s"
			add("lineage", format, refTo(m.namespace, "ferry.m.b"), granularity, asOf)
		}
	}
	add("incidents", "at: %s, first: 5", at(29))
	add("search", `query: "wrong"`)
	add("search", `query: "", first: 100`)
	return queries
}

// differing returns where the answers of two servers differ.
func differing(t *testing.T, wantURL, gotURL string, queries []string) string {
	for _, url := range []string{wantURL, gotURL} {
		awaitAnswer(t, url, "false", `{ search(query: "wrong") { indexing } }`)
	}
	want, got, found := newRespondent(t, wantURL), newRespondent(t, gotURL), map[string]string{}
	for _, query := range queries {
		call, _, _ := strings.Cut(query, "\n")
		answer := want.answer(query)
		if answer.(object)["data"] == nil && !strings.Contains(call, "run") {
			t.Fatalf("%.200s: %.300s", call, encode(answer))
		}
		differences("", answer, got.answer(query), func(path string, want, got any) {
			const format = "%s of %.170s\n\twant %.300s\n\tgot  %.300s"
			found[path] = fmt.Sprintf(format, path, call, encode(want), encode(got))
		})
	}
	return strings.Join(slices.Sorted(maps.Values(found)), "\n")
}

type retracted struct {
	Reports, Estimated, Added, Changed, Deleted int
	Caveats                                     []string
}

func retract(t *testing.T, url, format string, arguments ...any) retracted {
	t.Helper()
	const query = "mutation { retract(%s) { reports estimated added changed deleted caveats } }"
	return ask[struct{ Retract retracted }](t, url, query, fmt.Sprintf(format, arguments...)).Retract
}

func TestRetractionEqualsNeverHavingGotTheEvents(t *testing.T) {
	longtest.SkipShortRace(t)
	for seed := range uint64(longtest.Sizes(40, 5, 2)) {
		t.Run(fmt.Sprint("pebble/", seed), func(t *testing.T) { checkRetraction(t, seed, newSite(t)) })
	}
	for seed := range uint64(longtest.Size(5, 1)) {
		t.Run(fmt.Sprint("nebula/", seed), func(t *testing.T) {
			store := "nebula://" + servertest.StartNebula(t).Addr() + "/test?partitions=2"
			checkRetraction(t, seed, newSite(t, func(c *server.RegionConfig) { c.Store, c.Init = store, true }))
		})
	}
}

func checkRetraction(t *testing.T, seed uint64, s *site) {
	m, clean := newMonth(seed), newSite(t)
	both := func(r request) {
		for _, at := range []*site{s, clean} {
			at.send(r)
			at.settle()
		}
	}
	split := 5 + m.random.IntN(17)
	before := m.days(1, split)
	both(before)
	both(m.scripts())

	// Five seeds have each kind of mistake.
	since, names := encode(time.Now()), map[string]string{}
	for _, kind := range []int{int(seed) % 5, 5 + int(seed+seed/5)%5, m.random.IntN(kindsOfMistakes)} {
		t.Log("mistake", kind)
		s.send(m.mistake(kind, before))
		s.settle()
		maps.Copy(names, newRespondent(t, s.url).ids)
	}
	span := fmt.Sprintf(`token: "anonymous", since: %s, until: %s`, since, encode(time.Now()))
	both(m.days(split, 22))
	if seed%2 == 1 {
		s.restart()
	}
	maps.Copy(names, newRespondent(t, clean.url).ids)
	queries := m.questions(t, slices.Sorted(maps.Keys(names)))

	s.settle()
	receipt, preview := s.region.Node.Receipt(), retract(t, s.url, "%s", span)
	if s.region.Node.Receipt() != receipt { // the expiry of old state may append an entry once a minute
		receipt, preview = s.region.Node.Receipt(), retract(t, s.url, "%s", span)
	}
	if s.region.Node.Receipt() != receipt || differing(t, clean.url, s.url, queries) == "" {
		t.Fatal("the preview has changed something, or the mistakes have not")
	}
	if done := retract(t, s.url, "%s, apply: true", span); encode(done) != encode(preview) {
		t.Errorf("the preview was %+v, and the result is %+v", preview, done)
	}
	check := func(when string) {
		servertest.Settle(t, s.url)
		servertest.Settle(t, clean.url)
		if found := differing(t, clean.url, s.url, queries); found != "" {
			t.Fatalf("%s:\n%s", when, found)
		}
	}
	check("after the retraction")
	s.expect("ds=21", `{ node(of: {name: "m.a"}) { ... on DataStore { partitions { nodes { name } } } } }`)
	if again := retract(t, s.url, "%s, apply: true", span); again.Reports != 0 {
		t.Errorf("repeating it: %+v", again)
	}

	both(m.days(22, 24))
	both(folder("repo", m.sqlTask("copy.sql", copySQL)))
	check("after further reports")
}
