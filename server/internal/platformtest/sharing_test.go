package platformtest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"headwater/internal/testkit/servertest"
)

// awaitAnswer waits until the answer to a query, as fmt prints it, contains a text.
func awaitAnswer(t *testing.T, url, want, query string, arguments ...any) {
	t.Helper()
	until(t, func() string {
		var answer any
		code := servertest.Ask(t, url, fmt.Sprintf(query, arguments...), nil, &answer)
		if got := fmt.Sprint(answer, code); !strings.Contains(got, want) {
			return fmt.Sprintf("got %s, want %s in it", got, want)
		}
		return ""
	})
}

const columnsQuery = `{ node(of: %s) { ... on DataStore { columns { nodes { path } } } } }`

func TestRegionLearnsSchemasThroughGateways(t *testing.T) {
	t.Parallel()
	g, p := newGateway(t), newPlatform("db")
	eu, us := g.addRegion("eu"), g.addRegion("us")
	copied := refTo(p.namespace, "ferry.far.riders")
	eu.send(batch(p.described("app.riders", "catalog", "text", "backend", []string{"mail"})))
	us.send(batch(p.sqlTask("copy.sql", "create table far.riders as select * from app.riders")))
	mutate(t, g.url, `setNamespaceRule(namespace: %q, region: "eu")`, p.namespace)
	g.expectAt(us.url, "nodes:[map[path:mail]]", columnsQuery, copied)

	eu.send(batch(p.described("app.riders", "catalog", "text", "backend", []string{"mail", "phone"})))
	g.expectAt(us.url, "nodes:[map[path:mail] map[path:phone]]", columnsQuery, copied)

	// It keeps them without gateways, also for new SQL.
	g.stop()
	us.restart()
	us.send(batch(p.sqlTask("second.sql", "create table far.second as select * from app.riders")))
	us.expect("nodes:[map[path:mail] map[path:phone]]", columnsQuery, refTo(p.namespace, "ferry.far.second"))
	eu.send(batch(p.described("app.riders", "catalog", "text", "backend", []string{"phone"})))
	g.start()
	awaitAnswer(t, g.url, "healthy:true", `{ regions { healthy } }`)
	g.expectAt(us.url, "nodes:[map[path:phone]]", columnsQuery, copied)

	// Without the rule it is another table.
	mutate(t, g.url, `setNamespaceRule(namespace: %q, apart: true, was: "eu")`, p.namespace)
	g.expectAt(us.url, "nodes:[]", columnsQuery, copied)
}

func TestDropsAndWritesCountInAllRegions(t *testing.T) {
	t.Parallel()
	g, p := newGateway(t), newPlatform("db")
	eu, us, ap := g.addRegion("eu"), g.addRegion("us"), g.addRegion("ap")
	mutate(t, g.url, `setNamespaceRule(namespace: %q, region: "eu")`, p.namespace)
	const write, query = "insert into crm.people (contact) select mail from app.riders", `{ node(of: {region: "eu", namespace: %q, name: "ferry.crm.people"}) { deletedAt } }`
	for i, step := range []struct {
		at        *site
		statement string
		deleted   bool
	}{{eu, write, false}, {us, "drop table crm.people", true}, {ap, write, false}, {eu, "drop table crm.people", true}, {ap, write, false}} {
		at := p.start.Add(time.Duration(i) * 20 * time.Hour)
		step.at.send(batch(p.query(at, "ann", step.statement)))
		want := "deletedAt:<nil>"
		if step.deleted {
			want = "deletedAt:" + at.UTC().Format("2006-01-02T15")
		}
		g.expectAt(g.url, want, query, p.namespace)
	}
}

func TestGlobalTableIsOne(t *testing.T) {
	t.Parallel()
	g, east, west := newGateway(t), newPlatform("east"), newPlatform("west")
	eu, us := g.addRegion("eu"), g.addRegion("us")
	name := func(region string, p platform, table string) string {
		return fmt.Sprintf(`{region: %q, namespace: %q, name: "ferry.%s"}`, region, p.namespace, table)
	}
	for _, table := range [][2]string{{"trips", "PARTITIONED"}, {"rates", "REPLICATED"}} {
		mutate(t, g.url, `declareGlobalTable(name: %q, kind: %s, members: [%s, %s])`,
			table[0], table[1], name("eu", east, "app."+table[0]), name("us", west, "app."+table[0]))
		mutate(t, g.url, `setAlias(from: %s, to: {region: "us", namespace: "global", name: %q})`, name("us", west, "all_"+table[0]+".t"), table[0])
	}
	for at, p := range map[*site]platform{eu: east, us: west} {
		at.send(batch(p.described("app.trips", "catalog", "text", "backend", []string{"fare", "dt"}), p.described("app.rates", "catalog", "text", "backend", []string{"rate"})))
	}
	us.send(batch(
		west.sqlTask("copy.sql", "create table far.trips as select * from all_trips.t"),
		west.sqlTask("sum.sql", "insert into far.sums (fare, dt) select fare, dt from all_trips.t where dt = '${dt}'"),
	))
	for day := range 8 {
		at := time.Now().AddDate(0, 0, -day-1)
		us.send(batch(west.query(at, "ann", "select fare from all_trips.t")))
		eu.send(batch(east.query(at, "bob", "select rate from app.rates")))
	}
	written := west.event(0, 1, "COMPLETE", "test", west.start)
	delete(written["job"].(object)["facets"].(object), "sql")
	written["outputs"] = west.tables("all_rates.t")
	written["outputs"].([]object)[0]["facets"] = object{"dataQualityAssertions": object{"assertions": []object{{"assertion": "unique", "success": false}}}}
	us.send(batch(written))

	part := name("eu", east, "app.trips")
	g.expectAt(g.url, "nodes:[map[path:fare] map[path:dt]]", columnsQuery, name("us", west, "far.trips"))
	g.expectAt(g.url, "cause:NAMES_COLUMN", `{ impact(of: %s, column: "fare"}, change: DROP) { affected { cause } } }`, strings.TrimSuffix(part, "}"))
	g.expectAt(g.url, "runs:map[to:2026-03-01] task:map[name:sum.sql]", `{ backfill(of: %s, from: "2026-03-01", to: "2026-03-01") { steps { runs { to } task { name } } } }`, part)
	g.expectAt(g.url, "name:ferry.app.rates", `{ paths(from: %s, to: {namespace: "global", name: "rates"}) { nodes { name } } }`, name("us", west, "stage.trips"))
	g.expectAt(g.url, "reads:8", `{ usage(of: %s) { reads } }`, part)
	g.expectAt(g.url, "writes:[map[", `{ runs(of: %s) { writes { __typename } } }`, name("eu", east, "app.rates"))
	g.expectAt(g.url, "kind:FAILED_TEST", `{ incidents { nodes { cause { kind } } } }`)
	if rows := strings.Join(findings(t, g.url, "heat"), "\n"); strings.Contains(rows, "heat trips") || strings.Count(rows, "queried 8 times") != 3 {
		t.Errorf("the report on heat has\n%s", rows)
	}
	if rows := strings.Join(findings(t, g.url, "unused"), "\n"); strings.Contains(rows, "rates") || !strings.Contains(rows, "far.trips") {
		t.Errorf("the report on what is unused has\n%s", rows)
	}
}
