package server

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/access"
	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/openlineage"
	"headwater/region/log"
)

// A namesServer takes and answers names as "namespace name", or "namespace name#column".
type namesServer struct {
	person
	region *Region
	url    string
}

func serveNames(t *testing.T, c RegionConfig) namesServer {
	c.ServeGateways = false
	r, url := runRegion(t, c)
	return namesServer{person{t, http.DefaultClient, ""}, r, url}
}

// datasetJSON returns the JSON for "namespace name", which facets may follow.
func datasetJSON(s string) string {
	f := append(strings.SplitN(s, " ", 3), "")
	return fmt.Sprintf(`{"namespace": %q, "name": %q, "facets": {%s}}`, f[0], f[1], f[2])
}

func symlinkTo(s string) string {
	return ` "symlinks": {"identifiers": [{"type": "TABLE", ` + datasetJSON(s)[1:] + `]}`
}

const droppedFacet = ` "lifecycleStateChange": {"lifecycleStateChange": "DROP"}`

func runOf(job, kind, sql, output string, inputs ...string) string {
	var in []string
	for _, s := range inputs {
		in = append(in, datasetJSON(s))
	}
	now := time.Now()
	return fmt.Sprintf(`{"eventType": "COMPLETE", "eventTime": %q, "run": {"runId": "00000000-0000-4000-8000-%012d"},
		"job": {"namespace": "jobs", "name": %q, "facets": {"jobType": {"integration": %q}, "sql": {"query": %q}}},
		"inputs": [%s], "outputs": [%s]}`,
		now.Format(time.RFC3339Nano), now.UnixNano()%1e12, job, kind, sql, strings.Join(in, ","), datasetJSON(output))
}

func (s namesServer) send(events ...string) {
	s.t.Helper()
	for _, e := range events {
		if status, answer := s.post(s.url+"/api/v1/lineage?wait=applied", e); status != http.StatusCreated {
			s.t.Fatal(status, answer)
		}
	}
}

func (s namesServer) ask(query string) string {
	_, answer := s.graphql(s.url, query)
	return answer
}

func refTo(name string) string {
	namespace, name, _ := strings.Cut(name, " ")
	if name, column, ok := strings.Cut(name, "#"); ok {
		return fmt.Sprintf("{namespace: %q, name: %q, column: %q}, granularity: COLUMN", namespace, name, column)
	}
	return fmt.Sprintf("{namespace: %q, name: %q}", namespace, name)
}

// wantLineage waits until the nodes around one, itself included, have exactly these names.
func (s namesServer) wantLineage(of string, names ...string) {
	s.t.Helper()
	slices.Sort(names)
	untilAnswered(s.t, fmt.Sprint(names), func() string {
		answer := s.ask(`{ lineage(of: ` + refTo(of) + `, direction: BOTH, depth: 9) {
			nodes { node { name ... on Column { path dataStore { name } } } } } }`)
		type node struct {
			Name, Path string
			DataStore  struct{ Name string }
		}
		var a struct {
			Data struct {
				Lineage struct{ Nodes []struct{ Node node } }
			}
		}
		if err := json.Unmarshal([]byte(answer), &a); err != nil {
			s.t.Fatal(err)
		}
		var got []string
		for _, n := range a.Data.Lineage.Nodes {
			if n.Node.Path != "" {
				got = append(got, n.Node.DataStore.Name+"#"+n.Node.Path)
			} else if !strings.Contains(of, "#") {
				got = append(got, n.Node.Name)
			}
		}
		slices.Sort(got)
		return fmt.Sprint(got, answer)
	})
}

func TestOneTableThroughEverySource(t *testing.T) {
	t.Parallel()
	s := serveNames(t, regionConfigForTest(t))
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(list ...string) string { return list[random.IntN(len(list))] }
	for letter := 'a'; letter <= 'p'; letter++ {
		table := "loans_" + string(letter)
		spelled := func() string { return pick(table, strings.ToUpper(table), `"`+table+`"`) }
		host := func() string {
			return pick("postgres", "postgresql", "jdbc:postgresql", "postgresql+psycopg2") + "://" + pick("", "ann:pw@") +
				pick("db", "DB") + pick("", ":5432")
		}
		name := func() string {
			return host() + pick(" lib.public.", ` "lib".PUBLIC.`, "/lib public.", "/lib?ssl=true ") + spelled()
		}
		query := func() string { return "select id from " + pick("", "public.") + pick(spelled(), "L"+table[1:]) }
		want := []string{"lib.public." + table, "lib.public.sql_" + table, "GET /" + table}
		for _, kind := range []string{"SPARK", "DBT", "AIRFLOW"} {
			s.send(runOf(kind+table, kind, "", "x "+kind+table, name()))
			want = append(want, kind+table)
		}
		s.send(runOf("sql"+table, "", "insert into sql_"+table+" "+query(), host()+" lib.public.sql_"+table),
			runOf("other"+table, "", "", "x other", "postgres://db:5433 lib.public."+table, "postgres://db lib.public.L"+table[1:]+"s"))
		span := func(id, kind int, parent string, attributes ...string) string {
			var list []string
			for pair := range slices.Chunk(attributes, 2) {
				list = append(list, fmt.Sprintf(`{"key": %q, "value": {"stringValue": %q}}`, pair[0], pair[1]))
			}
			return fmt.Sprintf(`{"traceId": "%032x", "spanId": "%016x", "parentSpanId": %q, "kind": %d, "name": "s",
				"attributes": [%s], "startTimeUnixNano": "%d", "endTimeUnixNano": "%[6]d"}`,
				letter, id, parent, kind, strings.Join(list, ","), time.Now().UnixNano())
		}
		s.send(`{"resourceSpans": [{"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "desk"}}]},
			"scopeSpans": [{"spans": [` + span(1, 2, "", "http.request.method", "GET", "http.route", "/"+table) + "," +
			span(2, 3, "0000000000000001", "db.system.name", "postgresql", "server.address", pick("db", "DB"),
				"db.namespace", pick("lib", "lib|public"), "db.query.text", query()) + `]}]}]}`)
		defer s.wantLineage(name(), want...) // traces are evaluated together
	}
}

func TestNamesInSQL(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	const pg = "postgres://db:5432 "
	s.send(
		runOf("default", "AIRFLOW", "insert into due select fee from fines", pg+"l.public.due", pg+"l.old.fines", pg+"l.public.fines"),
		runOf("path", "", `set search_path to "$user", desk, shelf; create table stg as select isbn from books;
			reset search_path; create table top as select isbn from desk.stg`, pg+"l.public.top", pg+"l.shelf.books"),
		runOf("unlisted", "", "create table tmp as select n from raw.cards; insert into mart.cards select n from tmp",
			pg+"l.mart.cards", pg+"l.raw.cards"),
		runOf("shard", "", "create table `p.d.visits_20250301` as select at from p.d.gate", "bigquery p.d.visits_20250301", "bigquery p.d.gate"),
		runOf("expire", "", "drop table `p.d.visits_20240301`", "bigquery p.d.visits_20240301"+droppedFacet),
		runOf("unnest", "TRINO", "insert into c.s.words select w from c.s.titles cross join unnest(list) u(w)",
			`trino://t c.s.words "schema": {"fields": [{"name": "w"}]}, "columnLineage": {"fields": {"w": {"inputFields": []}}}`,
			"trino://t c.s.titles"))
	s.wantLineage(pg+"l.public.due#fee", "l.public.due#fee", "l.public.fines#fee")
	s.wantLineage(pg+"l.public.top#isbn", "l.public.top#isbn", "l.desk.stg#isbn", "l.shelf.books#isbn")
	s.wantLineage(pg+"l.mart.cards#n", "l.mart.cards#n", "l.public.tmp#n", "l.raw.cards#n")
	s.wantLineage("bigquery p.d.gate", "p.d.visits_*", "p.d.gate")
	s.wantLineage("trino://t c.s.words#w", "c.s.words#w", "c.s.titles#list")
}

func TestLocationsAndSymlinks(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	s.send(
		runOf("de", "", "", "s3a://b /sales/land=de"+symlinkTo("hive://m d.de"), "x de"),
		runOf("fr", "", "", "s3a://b /sales/land=fr"+symlinkTo("hive://m d.fr"), "x fr"),
		runOf("day", "", "", "s3a://b /loans/day=2/", "x day"),
		runOf("expire", "", "", "s3://b loans/day=1"+droppedFacet),
		runOf("synonym", "", "", "hive://m d.readers"+symlinkTo("hive://m d.members"), "x cards"),
		runOf("glue", "", "", "s3://b fees"+symlinkTo("arn:aws:glue:r:1 table/d/fees"), "x till"),
		runOf("athena", "", "", "x sums", "s3://b /fees"+symlinkTo("awsathena://a c.d.fees")))
	s.wantLineage("s3://b sales/land=de", "d.de", "de")
	s.wantLineage("x day", "day", "loans")
	s.wantLineage("hive://m d.members", "d.readers", "cards")
	s.wantLineage("awsathena://a c.d.fees", "table/d/fees", "till", "sums")

	part := graph.Name{Kind: graph.DataStoreKind, Region: s.region.config.Region, Namespace: "s3a://u:pw@b", Name: "/loans/day=2"}
	if _, err := s.region.Node.Delete(t.Context(), part); err == nil || !strings.Contains(err.Error(), "as a whole") {
		t.Errorf("deleting a partition: %v", err)
	}
	part.Name = "/loans"
	if _, err := s.region.Node.Delete(t.Context(), part); err != nil {
		t.Fatal(err)
	}
	s.wantLineage("x day", "day")
}

func TestStoredSpellingsMeetNewOnes(t *testing.T) {
	c := regionConfigForTest(t)
	events := func() []string {
		return []string{
			runOf("fill", "", "", "postgresql://db l.public.loans", "x origin"),
			runOf("copy", "", "", "s3a://b /loans"+symlinkTo("hive://m d.loans"), "postgresql://db l.loans"),
			runOf("read", "", "", "x report", "s3a://b /loans", "s3a://b /loans/day=1"),
			runOf("athena", "", "", "x report", "s3://b /loans"+symlinkTo("awsathena://a c.d.loans")),
			runOf("scratch", "", "", "postgresql://db l.public.gone_loans"+droppedFacet),
		}
	}
	l, err := log.Open(filepath.Join(c.Data, "log"), log.Options{Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range events() {
		old := openlineage.NewDecoder()(ingest.Message{Body: []byte(e), Region: c.Region, Received: time.Now()})
		if strings.Contains(e, "awsathena") { // earlier versions linked the location to the table
			a := &old.Deltas[0].Content.Reads[0].Aliases[0]
			a.From, a.To = a.To, a.From
		}
		if _, err := l.Append(t.Context(), [][]graph.Delta{old.Deltas}); err != nil {
			t.Fatal(err)
		}
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	s := serveNames(t, c)
	id := graph.Name{Kind: graph.DataStoreKind, Region: c.Region, Namespace: "postgresql://db", Name: "l.public.loans"}.ID()
	check := func() {
		s.wantLineage("postgresql://db l.loans", "origin", "l.public.loans", "d.loans", "report")
		untilAnswered(t, `{"node":{"namespace":"postgres://db:5432"},"search":{"totalCount":2}}`, func() string {
			return s.ask(fmt.Sprintf(`{ node(of: {id: %q}) { namespace } search(query: "loans") { totalCount } }`, id))
		})
	}
	check()
	for _, e := range events() {
		s.send(e)
		check()
	}
}

func TestBoundTokenInAnotherSpelling(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	who := &access.Identity{DataStores: graph.StoreSet{"postgresql://u:pw@db/lib", "s3a://b /loans", "snowflake://o-a lib.*"}}
	for output, want := range map[string]bool{
		"postgres://db:5432 lib.public.t": true, "postgresql://db/lib t": true, "postgresql://db/lib hr.public.t": false,
		"s3://b loans/day=1": true, "s3://b loans/day=1/fees": false, "s3://b loans2": false,
		"snowflake://o-a lib.s.t": true, "snowflake://o-a libs.s.t": false,
	} {
		d := s.region.intake.Decode(t.Context(), []byte(runOf("j", "", "", output)), time.Now())
		sink := reportSink{Node: s.region.Node, deriver: s.region.deriver}
		if _, err := sink.Append(access.NewContext(t.Context(), who), [][]graph.Delta{d.Deltas}); (err == nil) != want {
			t.Errorf("%s: %v, want accepted: %t", output, err, want)
		}
	}
}

func TestSearchInAnotherSpelling(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	s.send(runOf("j", "", "", "mysql://m hr.a", "mysql://m lib.a", "mysql://m lib.b"))
	got := s.ask(`{ search(query: "", namespace: "mariadb://u:pw@m/lib", first: 1) { nodes { name } totalCount } }`)
	if !strings.Contains(got, `"nodes":[{"name":"lib.a"}],"totalCount":2`) {
		t.Error(got)
	}
}

func TestRenameStaysOnItsServer(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	const here, there = "postgres://here:5432 ", "postgres://there:5432 "
	s.send(runOf("fill", "", "", there+"l.desk.loans", there+"l.raw.loans"),
		runOf("rename", "", "alter table l.desk.loans rename to lent", here+"l.desk.lent"))
	s.wantLineage(there+"l.raw.loans", "l.raw.loans", "l.desk.loans")
	s.wantLineage(here+"l.desk.lent", "l.desk.lent")
}
