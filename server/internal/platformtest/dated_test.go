package platformtest

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"headwater/internal/testkit/servertest"
	"headwater/server"
)

const seriesQuery = `{ node(of: {name: %q}) { name deletedAt ... on DataStore { partitions { nodes { name } } } } }`

func TestDatedTablesOfACatalog(t *testing.T) {
	t.Parallel()
	for _, store := range []string{"", servertest.NewSpace(t)} {
		s, p := newSite(t, func(c *server.RegionConfig) { c.Store, c.Init = store, store != "" }), newPlatform("db")
		pull := func(days ...int) {
			tables := []string{"dw.a", "dw.b", "dw.c", "dw.d"}
			for _, day := range days {
				tables = append(tables, fmt.Sprint("dw.fees_2026020", day))
			}
			var items []object
			for _, name := range tables {
				items = append(items, object{"message": p.described(name, "catalog", "int", "ann", []string{"fee"})})
			}
			s.send(request{http.MethodPut, "/api/v1/sources/db", encode(object{"kind": "database", "items": items})})
			s.settle()
		}
		const exists = "deletedAt:<nil> name:ferry.dw.fees_{date} partitions:map[nodes:["
		pull(1, 2, 3)
		s.restart()
		pull(3, 4)
		s.expect(exists+"map[name:2026-02-04] map[name:2026-02-03]]", seriesQuery, "fees_20260204")

		one := refTo(p.namespace, "ferry.dw.fees_20260204")
		if servertest.Ask(t, s.url, "mutation { deleteNode(of: "+one+") { __typename } }", nil, nil) == "" {
			t.Error("deleting one date was not refused")
		}

		pull()
		s.expect("deletedAt:2", `{ node(of: %s) { deletedAt } }`, one)
		pull(5)
		s.expect(exists+"map[name:2026-02-05]]", seriesQuery, "fees_20260205")
	}
}

func TestDatedTablesMeetAcrossRegions(t *testing.T) {
	t.Parallel()
	g := newGateway(t)
	eu, us := g.addRegion("eu"), g.addRegion("us")
	for _, home := range []string{"eu", "us"} {
		p := newPlatform(home)
		mutate(t, g.url, `setNamespaceRule(namespace: %q, region: %q)`, p.namespace, home)
		logAt := func(s *site, hour int, statement string) {
			s.send(batch(p.query(p.start.Add(time.Duration(hour)*time.Hour), "ann", statement)))
			servertest.Settle(t, g.url)
		}

		// us sees only two dates, and drops one of them after all else.
		awaitAnswer(t, g.url, "[map[healthy:true] map[healthy:true]]", `{ regions { healthy } }`)
		logAt(us, 8, "create table ads.fees as select fee from dw.fees_20260205")
		logAt(us, 9, "drop table dw.fees_20260201")
		for day := 1; day <= 5; day++ {
			logAt(eu, day, fmt.Sprintf("create table dw.fees_2026020%d as select fee from raw.fees", day))
		}
		g.expectAt(g.url, "deletedAt:<nil> name:ferry.dw.fees_{date}", `{ node(of: %s) { name deletedAt } }`,
			refTo(p.namespace, "ferry.dw.fees_20260205"))
		g.expectAt(g.url, "name:ferry.raw.fees", `{ lineage(of: %s, direction: UPSTREAM) { nodes { node { name } } } }`,
			refTo(p.namespace, "ferry.ads.fees"))
	}
}
