package server

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/access"
	"headwater/ingest"
	"headwater/ingest/audit"
	"headwater/internal/testkit/kafkatest"
)

const shop = "postgres://db:5432"

// anHourAgo is when the queries of tests begin.
var anHourAgo = time.Now().Add(-time.Hour).Truncate(time.Second)

// queryLog returns a log with a query for each "user: statement", a second after the other from a second on. A user has one session.
// A statement that begins with ! has failed.
func queryLog(second int, lines ...string) string {
	var log strings.Builder
	for i, line := range lines {
		user, statement, _ := strings.Cut(line, ": ")
		statement, failed := strings.CutPrefix(statement, "!")
		b, _ := json.Marshal(map[string]any{
			"time": anHourAgo.Unix() + int64(second+i), "user": user, "session": user, "database": "shop", "statement": statement, "failed": failed,
		})
		log.Write(append(b, '\n'))
	}
	return log.String()
}

func (s namesServer) sendLog(format, namespace, text string) {
	s.t.Helper()
	status, answer := s.post(s.url+"/api/v1/logs/"+format+"?wait=applied&namespace="+url.QueryEscape(namespace), text)
	if status != http.StatusOK || !strings.Contains(answer, `"success"`) || strings.Contains(answer, "warnings") {
		s.t.Fatal(status, answer)
	}
}

func (s namesServer) want(query, text string) {
	s.t.Helper()
	if answer := s.ask(query); !strings.Contains(answer, text) {
		s.t.Errorf("%s\ngot  %s\nwant %s", query, answer, text)
	}
}

// names returns the names of all nodes of a kind, sorted.
func (s namesServer) names(kind string) (names []string) {
	var a struct {
		Data struct {
			Search struct{ Nodes []struct{ Name string } }
		}
	}
	if answer := s.ask(`{ search(query: "", kinds: [` + kind + `], first: 10000) { nodes { name } } }`); json.Unmarshal([]byte(answer), &a) != nil {
		s.t.Fatal(answer)
	}
	for _, n := range a.Data.Search.Nodes {
		names = append(names, n.Name)
	}
	slices.Sort(names)
	return names
}

func shopTable(name string) string { return refTo(shop + " shop.public." + name) }

const customers = `{"dataStore": {"namespace": "postgres://db:5432", "name": "shop.public.customers",
	"columns": [{"name": "id"}, {"name": "Email", "tags": {"pii": "contact"}}, {"name": "city"}]}}`

func TestLineageFromQueryLogs(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	s.send(customers)
	for day := range 3 {
		log := queryLog(100*day,
			fmt.Sprintf("etl: create temp table t%d as select * from customers where id > %[1]d", day),
			fmt.Sprintf("ann: create temp table t%d as select id, id as city from orders", day),
			fmt.Sprintf("etl: create temp table u as select upper(city) as town from t%d; drop table t%[1]d", day),
			"etl: insert into towns (name) select town from u where town <> 'secret value'",
			"etl: discard all",
			"etl: !insert into failed select * from customers",
			"app: insert into orders values (1, 'secret value')",
			"app: insert into sizes select relname from pg_class join information_schema.tables on true",
			"eu: set search_path = eu", "eu: create table stage as select id from public.orders", "eu: create table v as select id from stage",
			"eu: drop table stage cascade")
		s.sendLog("queries", shop, log)
		s.sendLog("queries", shop, log)
	}
	s.wantLineage(shop+" shop.public.towns#name", "shop.public.towns#name", "shop.public.customers#city", "shop.public.customers#id")
	s.wantLineage(shop+" shop.eu.v", "shop.eu.v", "shop.public.orders")
	if got := s.names("PROCESS"); len(got) != 3 || got[0] != "CREATE shop.eu.stage" || !strings.HasPrefix(got[2], "INSERT shop.public.towns ") {
		t.Errorf("the processes are %q", got)
	}
	if got := fmt.Sprint(s.names("DATASTORE")); got != "[shop.eu.v shop.public.customers shop.public.orders shop.public.towns]" {
		t.Errorf("the tables are %s", got)
	}
	if all := s.ask(`{ search(query: "") { nodes { name owners description facets ... on Process { sql } } } }`); strings.Contains(all, "secret value") ||
		strings.Contains(all, "etl") {
		t.Errorf("readers see a value or a user: %s", all)
	}
}

func TestUsage(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	s.send(customers)
	s.want(`{ usage(of: `+shopTable("customers")+`) { logged reads } }`, `{"logged":false,"reads":0}`)
	s.sendLog("queries", shop, queryLog(0, "etl: create view cities as select city from customers"))
	log := queryLog(1,
		"ann: select * from customers", "ann: select email from customers where id = 7", "bob: select total from orders o join customers c on c.id = o.id",
		"bob: !select email from customers", "eve: select * from cities", "bob: update customers set city = 'x' where id = 1",
		"bob: explain select * from customers")
	s.sendLog("queries", shop, log[:strings.Index(log, "\n")])
	s.sendLog("queries", shop, log)
	s.sendLog("queries", "jdbc:postgresql://DB", log)

	t.Run("counts_each_query_once", func(t *testing.T) {
		s.want(`{ usage(of: `+shopTable("customers")+`) { logged reads users readsOfUnknownColumns columns { path reads } complete } }`,
			`{"logged":true,"reads":4,"users":3,"readsOfUnknownColumns":1,"columns":[{"path":"id","reads":3},{"path":"Email","reads":2},{"path":"city","reads":1}],"complete":true}`)
	})
	t.Run("who_has_read_a_table", func(t *testing.T) {
		s.want(`{ reads(of: `+shopTable("customers")+`) { audited readers { user reads tags } } }`,
			`"audited":true,"readers":[{"user":"ann","reads":2,"tags":["pii=contact"]},{"user":"bob","reads":1,"tags":["pii=contact"]},{"user":"eve",`)
		s.want(`{ reads(of: `+shopTable("orders")+`) { audited readers { user } } }`, `"audited":false,"readers":[]`)
	})
	t.Run("what_a_user_has_read", func(t *testing.T) {
		s.want(`{ reads(user: "EVE", tag: "pii") { reads { dataStore { name } through allColumnsKnown } } }`,
			`[{"dataStore":{"name":"shop.public.customers"},"through":"shop.public.cities","allColumnsKnown":false}]`)
		s.want(`{ reads(user: "eve", tag: "other") { reads { user } } }`, `"reads":[]`)
		s.want(fmt.Sprintf(`{ reads(user: "ann", to: %q) { readers { reads } } }`, anHourAgo.Add(2*time.Second).Format(time.RFC3339)), `[{"reads":1}]`)
	})
	t.Run("pages", func(t *testing.T) {
		first := s.ask(`{ reads(user: "ann", first: 1) { reads { statement } next } }`)
		_, next, _ := strings.Cut(first, `"next":`)
		if !strings.Contains(first, `"select email from customers where id = 0"`) {
			t.Error(first)
		}
		s.want(`{ reads(user: "ann", first: 1, after: `+strings.TrimRight(next, "}\n")+`) { reads { statement } next } }`, `"select * from customers"}],"next":null`)
	})
	t.Run("expires", func(t *testing.T) {
		if err := s.region.Node.ExpireStateOnce(t.Context(), time.Now().AddDate(0, 0, 100), s.region.sideStores().Expiries()...); err != nil {
			t.Fatal(err)
		}
		_ = s.region.Node.ReadState(func(state ingest.StateReader) {
			state.Scan("", "\xff", func(key string, _ []byte) bool {
				isBound := key == "sent/began" || key == "sent/expired" // of the journal
				if !isBound && !strings.HasPrefix(key, "run/last/") {
					t.Errorf("%q is left", key)
				}
				return true
			})
		})
	})
}

func TestWhatCountsAsARead(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	s.send(customers, strings.Replace(customers, "public.customers", "hr.salaries", 1))
	tagged := regexp.MustCompile(`\.(customers|salaries)"`) // views inherit the tag once the graph has them
	for i, c := range []struct {
		script string
		reads  int
	}{
		{"update customers set city = 'x' where id = 1 returning email", 1},
		{"delete from customers where id = 1", 0},
		{"explain (buffers, analyze) select email from customers", 1},
		{"explain (analyze false) select email from customers", 0},
		{"prepare p (int) as select email from customers where id = $1|execute p(1)|explain analyze execute p(2)|deallocate p|execute p(3)", 2},
		{"do $$ begin perform email from customers where id = 7; end $$", 1},
		{"copy public.customers (id) to stdout", 1},
		{"begin; set local search_path = eu; select * from customers; commit|select * from customers", 1},
		{"create temp table customers (id int)|select * from customers|drop table customers|select * from customers", 1},
		{"select email ))( from customers", 1},
		{"insert into customers values (1) on conflict (id) do update set city = 'x' returning email", 1},
		{"set search_path = eu, public|select email from customers", 1},
		{"set schema 'eu'|select email from eu.customers|reset all|select email from customers", 1},
		{"select pay from salaries", 1},
		{"prepare p as select email from customers|create temp table z as execute p", 1},
		{"create temp table customers (id int)|select email from public.customers", 1},
		{"begin|create temp table customers (id int) on commit drop|select * from customers|commit|select * from customers", 1},
		{"begin|create temp table customers (id int)|rollback|select * from customers", 1},
		{"create temp view mine as select * from customers|select email from mine", 1},
		{"create view v1 as select * from customers|create view v2 as select * from v1|select email from v2", 1},
	} {
		user := fmt.Sprint("user", i)
		s.post(s.url+"/api/v1/logs/queries?wait=applied&namespace="+shop, queryLog(0, strings.Split(user+": "+strings.ReplaceAll(c.script, "|", "|"+user+": "), "|")...))
		if answer := s.ask(`{ reads(user: "` + user + `") { reads { dataStore { name } } } }`); len(tagged.FindAllString(answer, -1)) != c.reads {
			t.Errorf("%s: %s, want %d reads", c.script, answer, c.reads)
		}
	}
	s.want(`{ reads(of: `+refTo(shop+" shop.hr.salaries")+`) { reads { through } } }`, "guessed schema")
}

func TestStatementCountsOnceItHasEnded(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	s.send(customers)
	for i, step := range []struct{ state, statement, reads string }{
		{"started", "select id from customers", "0"},
		{"failed", "select id from customers", "0"},
		{"started", "select city from customers", "0"},
		{"failed", "selct", "1"}, // it did not begin
		{"started", "select 1 from customers", "1"},
		{"started", "select 2 from customers", "2"},
		{"", "", "3"},
	} {
		s.send(fmt.Sprintf(`{"query": {"namespace": %q, "time": %q, "database": "shop", "session": "s", "state": %q, "statement": %q}}`,
			shop, anHourAgo.Add(time.Duration(i)*time.Second).Format(time.RFC3339), step.state, step.statement))
		s.want(`{ usage(of: `+shopTable("customers")+`) { reads } }`, `"reads":`+step.reads)
	}
	s.send(fmt.Sprintf(`{"query": {"namespace": %q, "time": %q, "database": "shop", "session": "t", "state": "started", "statement": %q}}`,
		shop, anHourAgo.Format(time.RFC3339), "insert into last select id from customers"))
	for _, after := range []time.Duration{0, 2 * audit.Patience, 3 * audit.Patience} {
		if err := s.region.Node.ExpireStateOnce(t.Context(), time.Now().Add(after), s.region.sideStores().Expiries()...); err != nil {
			t.Fatal(err)
		}
		s.want(`{ usage(of: `+shopTable("customers")+`) { reads } }`, fmt.Sprint(`"reads":`, 3+min(1, int(after))))
	}
	s.wantAnswer(`{ lineage(of: `+shopTable("last")+`) { nodes { node { name } } } }`, "customers")
}

func TestLogOfBigQuery(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	s.sendLog("queries", "bigquery", queryLog(0, "a: insert into dw.out select x-1 from crm.people, p-1.ds.t"))
	s.wantLineage("bigquery shop.dw.out", "shop.dw.out", "shop.crm.people", "p-1.ds.t")
}

func TestBadLogs(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	for _, c := range [][3]string{
		{"oracle?namespace=db", "", "there are doris, hdfs"},
		{"queries", "", "needs the namespace"},
		{"queries?namespace=db&zone=x", "", `parameter \"zone\" is not known`},
		{"queries?namespace=db", queryLog(0, "a: select 1") + "{\"ti\n" + queryLog(1, "a: select 1"), `"successful":2,"failed":1`},
		{"queries?namespace=db", queryLog(9*3600, "a: select 1"), "is the time zone of the log right?"},
		{"queries?namespace=db", queryLog(-100*86400, "a: select a from t"), "is before the usage-retention"},
		{"queries?namespace=db", queryLog(0, "a: insert into a select b from c where ))"), "was not understood completely"},
	} {
		if _, answer := s.post(s.url+"/api/v1/logs/"+c[0], c[1]); !strings.Contains(answer, c[2]) {
			t.Errorf("%s: got %s, want %s", c[0], answer, c[2])
		}
	}
}

func TestReadsAreForAuditors(t *testing.T) {
	c := regionConfigForTest(t)
	var tokens map[string]string
	c.Tokens, tokens = tokensForRoles(t)
	s := serveNames(t, c)
	s.token = tokens["producer"]
	s.send(customers)
	s.sendLog("queries", shop, queryLog(0, "ann: select * from customers"))
	for _, query := range []string{`{ reads(user: "ann") { readers { user } } }`, `{ node: reads(user: "ann") { readers { user } } }`} {
		for _, role := range []string{"auditor", "auditor", "reader", "editor"} { // the second answer would be cached
			s.token = tokens[role]
			s.want(query, map[bool]string{true: `"user":"ann"`, false: "requires the role auditor"}[role == "auditor"])
		}
	}
	decoded := s.region.intake.Decode(t.Context(),
		fmt.Appendf(nil, `{"query": {"namespace": %q, "time": %q, "statement": "select 1"}}`, shop, anHourAgo.Format(time.RFC3339)), time.Now())
	for namespace, want := range map[string]bool{"postgresql://db": true, "postgres://other": false} {
		bound := access.NewContext(t.Context(), &access.Identity{Namespaces: []string{namespace}})
		if _, err := s.region.intake.Accept(bound, []ingest.Decoded{decoded}); (err == nil) != want {
			t.Errorf("a token that is bound to %s: %v", namespace, err)
		}
	}
}

func TestMaterializedViewUsage(t *testing.T) {
	const doris = "mysql://fe:9030"
	s := serveNames(t, regionConfigForTest(t))
	s.send(`{"dataStore": {"namespace": "mysql://fe:9030", "name": "dw.idle", "kind": "MATERIALIZED_VIEW"}}`)
	row := `{"time": %d, "user": "ann", "catalog": "internal", "db": "dw", "state": "EOF", "stmt": "select sum(a) from v",
		"queried_tables_and_views": ["internal.dw.v", "internal.dw.sales"], "chosen_m_views": ["internal.dw.daily"]}`
	s.sendLog("doris", doris, fmt.Sprintf(row+row, anHourAgo.Unix(), anHourAgo.Unix()+1))
	s.want(`{ materializedViewUsage { views { view { name } queries } } }`, `[{"view":{"name":"dw.daily"},"queries":2},{"view":{"name":"dw.idle"},"queries":0}]`)
	s.want(`{ usage(of: `+refTo(doris+" dw.sales")+`) { reads readsOfUnknownColumns } }`, `{"reads":2,"readsOfUnknownColumns":2}`)

	// StarRocks does not say in which database a view is.
	s.send(`{"dataStore": {"namespace": "mysql://fe:9030", "name": "mart.weekly", "kind": "MATERIALIZED_VIEW",
		"columns": [{"name": "a"}]}}`)
	row = `{"time": %d, "catalog": "default_catalog", "db": "dw", "stmt": "select a from v", "hitMvs": "weekly"}`
	s.sendLog("doris", doris, fmt.Sprintf(row, anHourAgo.Unix()+2))
	s.want(`{ materializedViewUsage { views { view { name } queries } } }`,
		`{"view":{"name":"mart.weekly"},"queries":1}`)
}

func TestLineageCheck(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	for _, table := range []string{"a", "b", "c", "out"} {
		s.send(fmt.Sprintf(`{"dataStore": {"namespace": "hive://m:9083", "name": "dw.%s", "location": "hdfs://nn/dw/%[1]s"}}`, table))
	}
	s.sendLog("queries", "hive://m:9083", queryLog(0, "etl: create view dw.v as select x from dw.a", "etl: insert into dw.out select v.x from dw.v, dw.b"))
	s.wantLineage("hive://m:9083 dw.out", "dw.out", "dw.v", "dw.a", "dw.b")
	var log strings.Builder
	for i, access := range []string{"open\tsrc=/dw/a/dt=1/0", "open\tsrc=/dw/c/delta_1/0", "open\tsrc=/apps/tez.jar", "create\tsrc=/dw/out/.hive-staging_1/_tmp/0"} {
		fmt.Fprintf(&log, "%s INFO FSNamesystem.audit: allowed=true\tcmd=%s\tdst=null\tperm=null\tcallerContext=tez_ta:attempt_1_2_3_0%d_000000_0\n",
			anHourAgo.UTC().Format(time.DateTime), access, i)
	}
	s.sendLog("hdfs", "hdfs://nn", log.String()+log.String())
	s.want(`{ lineageCheck { jobs unknownFolders disagreements { kind from { name } to { name } jobs job } } }`, `{"jobs":1,"unknownFolders":1,"disagreements":[`+
		`{"kind":"NOT_IN_AUDIT_LOG","from":{"name":"dw.b"},"to":{"name":"dw.out"},"jobs":1,"job":"1_2_3"},`+
		`{"kind":"NOT_IN_LINEAGE","from":{"name":"dw.c"},"to":{"name":"dw.out"},"jobs":1,"job":"1_2_3"}]}`)
}

func TestUsageOverRegions(t *testing.T) {
	t.Parallel()
	file, tokens := tokensForRoles(t)
	d, intake := declarerAtGateway(t, file, tokens["admin"])
	for region, user := range map[string]string{"eu": "ann", "us": "bob"} {
		s := namesServer{person: d.person, url: intake[region]}
		s.send(`{"dataStore": {"namespace": "db", "name": "shop.t", "tags": {"pii": ""}}}`)
		s.sendLog("queries", "db", queryLog(0, user+": select a from t", "eve: select b from t"))
	}
	d.await(`{ usage(of: {namespace: "db", name: "shop.t"}) { reads users complete } }`, `{"reads":4,"users":3,"complete":true}`)
	d.want(`{ reads(user: "bob") { readers { dataStore { region } } } }`, `[{"dataStore":{"region":"us"}}]`)
	d.await(fmt.Sprintf(`mutation { setRegion(name: "asia", addresses: [%q]) { changed } }`, freeAddress(t)), `"changed":`)
	d.await(`{ reads(user: "bob") { readers { reads } complete gaps { region } } }`, `"readers":[{"reads":1}],"complete":false,"gaps":[{"region":"asia"}]`)
}

func TestLogFromKafka(t *testing.T) {
	t.Parallel()
	b := kafkatest.Start(t)
	r := &kafkaRegion{t: t, config: regionConfigForTest(t)}
	r.cluster.Addresses, r.config.ServeGateways = []string{b.Address}, false
	r.check(r.config.FromKafka.Set(b.Address + "/audit?log=queries&namespace=" + shop))
	r.create("audit", 1)
	sent := 0
	for _, lines := range [][]string{
		{"etl: create temp table t as select id from orders"}, {"etl: insert into copy select id from t", "ann: select id from orders"},
	} {
		r.produce("audit", 0, []byte(queryLog(sent, lines...)))
		r.produce("audit", 0, []byte(`{"time": 17`))
		sent += len(lines)
		if r.stop != nil {
			r.stop()
		}
		r.start()
		s := namesServer{person: person{t, http.DefaultClient, ""}, url: "http://" + r.region.Address()}
		untilAnswered(t, fmt.Sprintf(`"reads":%d`, (sent+1)/2), func() string { return s.ask(`{ usage(of: ` + shopTable("orders") + `) { reads } }`) })
		if sent > 1 {
			s.wantLineage(shop+" shop.public.copy", "shop.public.copy", "shop.public.orders")
		}
	}
	r.await("the torn records are dead letters", func() bool {
		letters, err := r.region.Log.DeadLetters("", 10)
		return err == nil && len(letters) == 2
	})
}
