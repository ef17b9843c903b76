package platformtest

import (
	"fmt"
	"strings"
	"testing"
)

const twinQuery = `{ lineage(of: %s, direction: %s) { certain doubts { kind remedy } } }`

func datasets(namespace, name string) []object {
	return []object{{"namespace": namespace, "name": name}}
}

func TestDuplicatesAcrossRegions(t *testing.T) {
	g, eu, us, east, west := twoRegions(t)
	const fabric = ".datawarehouse.fabric.microsoft.com"
	for i, c := range [][4]string{
		{"trino://engine:8080", "lake.mart.fares", "hive://store:9083", "mart.fares"},
		{"unity-catalog", "lib.desk.loans", "databricks://one", "lib.desk.loans"},
		{"fabric-warehouse://a-b" + fabric, "dw.dbo.x", "mssql://a-b.z8b" + fabric + ":1433", "dw.dbo.x"},
		{"mysql://shop:3306", "app.carts", "mysql://shop.example:3306", "app.carts"},
	} {
		job, read, written := fmt.Sprint("job", i), refTo(c[0], c[1]), refTo(c[2], c[3])
		eu.send(batch(ran(job, 0, east.tables("raw."+job), datasets(c[2], c[3]))))
		us.send(batch(ran(job+"-other", 0, datasets(c[0], c[1]+"_old"), west.tables("old."+job))))
		g.expectAt(g.url, "certain:true", twinQuery, written, "DOWNSTREAM")

		us.send(batch(ran(job+"-reader", 0, datasets(c[0], c[1]), west.tables("out."+job))))
		remedy := fmt.Sprintf("alias set 'us' '%s' '%s' 'eu' '%s' '%s'", c[0], c[1], c[2], c[3])
		g.expectAt(g.url, remedy, twinQuery, written, "DOWNSTREAM")
		g.expectAt(g.url, remedy, twinQuery, read, "UPSTREAM")
		g.expectAt(g.url, "certain:true", twinQuery, written, "UPSTREAM")
		g.expectAt(g.url, remedy, `{ report(name: "layers") { doubts { remedy } } }`)
		g.expectAt(g.url, c[1], `{ catalog { probableDuplicates { pairs { from { name } } } } }`)
		until(t, func() string {
			got := fmt.Sprint(ask[any](t, g.url, `{ report(name: "quality") { summary { label value { number } } } }`))
			if !strings.Contains(got, "two names value:map[number:1]") {
				return got
			}
			return ""
		})

		mutate(t, g.url, `setAlias(from: {region: "us", namespace: %q, name: %q},
			to: {region: "eu", namespace: %q, name: %q})`, c[0], c[1], c[2], c[3])
		g.expectAt(g.url, "certain:true", twinQuery, written, "DOWNSTREAM")
	}
}

func TestRegionalServersAreNoDuplicates(t *testing.T) {
	g, eu, us, east, west := twoRegions(t)
	a, b := newPlatform("db"), newPlatform("db")
	a.namespace, b.namespace = "postgres://db:5432", "postgres://db:6432"
	eu.send(batch(ran("fills", 0, east.tables("raw.a"), a.tables("app.listed", "app.other"))))
	us.send(batch(ran("reads", 0, b.tables("app.listed", "app.other"), west.tables("out.b"))))
	listed, other := refTo(a.namespace, "ferry.app.listed"), refTo(a.namespace, "ferry.app.other")
	g.expectAt(g.url, "TWIN", twinQuery, listed, "DOWNSTREAM")

	eu.send(batch(a.described("app.listed", "catalog", "text", "ann", []string{"id"})))
	us.send(batch(b.described("app.listed", "catalog", "text", "ann", []string{"id"})))
	g.expectAt(g.url, "certain:true", twinQuery, listed, "DOWNSTREAM")
	g.expectAt(g.url, "TWIN", twinQuery, other, "DOWNSTREAM")

	mutate(t, g.url, `setNamespaceRule(namespace: %q, apart: true)`, a.namespace)
	g.expectAt(g.url, "certain:true", twinQuery, other, "DOWNSTREAM")
}

func TestANameThatIsUniqueAtFirstCanGetADuplicate(t *testing.T) {
	g, eu, _, east, _ := twoRegions(t)
	const hive, trino = "hive://store:9083", "trino://engine:8080"
	for i := range 12 { // more than a schema has examples
		job := fmt.Sprint("job", i)
		eu.send(batch(ran(job, 0, datasets(trino, "lake.mart.in_"+job), datasets(hive, "mart."+job))))
		g.expectAt(g.url, "certain:true", twinQuery, refTo(hive, "mart."+job), "DOWNSTREAM")
	}
	eu.send(batch(ran("reader", 0, datasets(trino, "lake.mart.job11"), datasets(hive, "mart.last"))))
	g.expectAt(g.url, "TWIN", twinQuery, refTo(hive, "mart.job11"), "DOWNSTREAM")

	// A table gets the platform of the name that it resolves to, even if no job uses that name.
	mutate(t, g.url, `setAlias(from: {region: "eu", namespace: %q, name: "lake.mart.in_job0"},
		to: {region: "eu", namespace: %q, name: "ferry.app.t"})`, trino, east.namespace)
	g.expectAt(g.url, "platform:postgres", `{ node(of: %s) { ... on DataStore { platform } } }`,
		refTo(east.namespace, "ferry.app.t"))
}
