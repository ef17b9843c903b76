package server

import (
	"fmt"
	"strings"
	"testing"
)

// wantUpstream waits until the upstream lineage of a column has a column of some table.
func (c *policyCluster) wantUpstream(column, table string) {
	c.t.Helper()
	query := `{ ` + lineageOf(column, "depth: 9, direction: UPSTREAM, granularity: COLUMN") +
		` { nodes { node { ... on Column { name } } } } }`
	eventually(c.t, column+" comes from "+table, func() bool { return strings.Contains(c.ask("reader", query), table) })
}

func TestColumnsBehindAStarHaveASource(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.sendFolder("eu", map[string]string{
			"dbt_project.yml":  "name: shop",
			"models/raw.yml":   "sources: [{name: raw, tables: [{name: trips, columns: [{name: id}]}]}]",
			"models/copy.sql":  "select * from {{ source('raw', 'trips') }}",
			"models/again.sql": "select *, 1 as one from {{ ref('copy') }}",
			"models/piers.sql": "select pier, one from {{ ref('again') }}",
			"models/paid.sql":  "select *, net + tax as gross from raw.fares",
			"models/sums.sql":  "select tip, gross from {{ ref('paid') }}",
		})
		c.wantUpstream("shop.piers#pier", "raw.trips")
		c.wantCertain(true, "up shop.piers#pier", "up shop.piers#one", "up shop.sums#gross", "up shop.sums")
		c.wantUpstream("shop.sums#tip", "raw.fares")
		c.wantCertain(true, "up shop.sums#tip")
	})
}

func TestAWarehouseDirectoryIsItsHiveTable(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.sendFolder("eu", map[string]string{
			"sums.hql": "create table dm.sums (x int); insert into dm.sums select x from ods.trips;",
			"export.sh": "sqoop export --connect jdbc:mysql://db:3306/app --table totals --columns y " +
				"--export-dir /user/hive/warehouse/dm.db/sums/dt=1\n",
		})
		c.wantUpstream("app.totals#y", "ods.trips")
	})
}

func TestGuessesAboutTSQLLoseNoSource(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.sendFolder("eu", map[string]string{
			".headwater.yml": "dialect: tsql",
			"load.sql":       "insert into dw.sums (x) select x from src.trips join src.fares on 1 = 1",
			"piers.sql":      "insert into dw.piers (x) select x from src.trips",
			"params.sql":     "insert into dw.ships (x) select x from @p.@d.fleet",
			"other/fill.sql": "insert into ferry.src.trips (x) select 1; " +
				"insert into ferry.src.fares (y) select y from old.dbo.prices",
		})
		c.wantUpstream("ferry.dw.ships#x", "fleet")
		c.wantCertain(false, "up ferry.dw.sums", "down ferry.src.trips")
		c.wantCertain(true, "up ferry.dw.piers")
	})
}

func TestATaskAndItsFileMakeOneDoubt(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.sendFolder("eu", map[string]string{"e.py": `from airflow import DAG
from airflow.operators.python import PythonOperator
import house, pandas
def a(): pandas.read_csv(house.one).to_sql("t", "mysql://db/e")
def b(): pandas.read_csv(house.two).to_sql("u", "mysql://db/e")
with DAG("e"):
    PythonOperator(task_id="a", python_callable=a)
    PythonOperator(task_id="b", python_callable=b)
`})
		c.wantCertain(false, "up e.t")
		answer := c.ask("reader", `{ `+lineageOf("e.t", "depth: 9, direction: UPSTREAM")+` { doubts { kind } } }`)
		if strings.Count(answer, "PARTLY_UNDERSTOOD") != 1 {
			t.Errorf("got %s, want one doubt", answer)
		}
	})
}

func TestAFilterDoesNotHideTheSourceOfAStar(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		for job, text := range map[string]string{
			"copy":  "create table mart.paid as select *, net + tax as gross from raw.fares where paid = 1",
			"count": "create table mart.tips as select tip from mart.paid",
		} {
			c.sendEvent("eu", fmt.Sprintf(`{"eventType": "COMPLETE", "eventTime": "2026-01-01T00:00:00Z",
				"run": {"runId": "00000000-0000-4000-8000-00000000000%d"},
				"job": {"namespace": "jobs", "name": %q, "facets": {"sql": {"query": %q}}},
				"outputs": [{"namespace": "mysql://db:3306", "name": %q}]}`,
				len(job), job, text, strings.Fields(text)[2]))
		}
		values := "depth: 9, direction: UPSTREAM, granularity: COLUMN, dependencies: [IDENTITY]"
		query := `{ ` + lineageOf("mart.tips#tip", values) + ` { nodes { node { ... on Column { name } } } } }`
		c.as("reader").await(query, "raw.fares")
	})
}

func TestATruncatedScriptMayConnectLooseEnds(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		files := map[string]string{
			"load.sql":  "insert into ods.trips (x) select x from raw.trips;",
			"clean.sql": "/* Cleans the ro",
			"sums.sql":  "insert into mart.sums (x) select x from dwd.rides;",
		}
		c.sendFolder("eu", files)
		c.wantCertain(false, "down raw.trips", "up mart.sums")
		files["clean.sql"] = "/* Someone forgot to close this comment.\n"
		c.sendFolder("eu", files)
		c.wantCertain(true, "down raw.trips", "up mart.sums")
	})
}

func TestAWithheldUpdateDoubtsAChangeOfData(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.sendFolder("eu", map[string]string{
			"tables.sql": "create table app.users (age int, adult int, mail text);" +
				"create table app.staff (age int, mail text);",
			"mark.sql": "update app.users set adult = 1 where age > 17 and mail <> ''",
			"hire.sql": "insert into app.staff (mail) select mail from app.users",
		})
		admin := c.as("admin")
		admin.want(defineTags, "changed")
		admin.change(`kind: TAG, of: {namespace: "mysql://db:3306", name: "app.users", column: "mail"}, value: "pii"`)
		admin.want(`mutation { setPolicy(tag: "pii", groups: "privacy") { changed } }`, "true")
		const query = `{ impact(of: {name: %q, column: "age"}, change: DATA) { certain doubts { message } } }`
		c.as("reader").await(fmt.Sprintf(query, "app.users"), "is unavailable")
		c.as("reader").await(fmt.Sprintf(query, "app.staff"), `"certain":true`)
		admin.await(fmt.Sprintf(query, "app.users"), `"certain":true`)
	})
}

func TestWithheldSQLHasNeedsAndFixes(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.sendFolder("eu", map[string]string{
			"tables.sql": "create table app.users (age int, adult int, mail text); create table app.log (n int);",
			"mark.sql": "update app.users set adult = 1 where age > 17 and mail <> 'zqx';\n" +
				"delete from app.users where age = 200;",
			"count.sql": "insert into app.log (n) select 1 from (select adult, mail from app.users) zqx",
		})
		admin, reader := c.as("admin"), c.as("reader")
		admin.want(defineTags, "changed")
		admin.change(`kind: TAG, of: {namespace: "mysql://db:3306", name: "app.users", column: "mail"}, value: "pii"`)
		admin.want(`mutation { setPolicy(tag: "pii", groups: "privacy") { changed } }`, "true")

		const needs = `{ needs(of: {name: "app.users", column: "age"}) { needs { uses statement line doubt } } }`
		reader.await(needs, `[{"uses":["FILTERS"],"statement":null,"line":null,"doubt":null},`+
			`{"uses":["FILTERS"],"statement":"delete from app.users where age = 200","line":null,"doubt":null}]`)
		const impact = `{ impact(of: {name: "app.users", column: "adult"}, change: DROP) { certain
			fixes { reason doubt needs { statement columns { name } } } affected { reason lines { text } } } }`
		for _, want := range []string{`"certain":true`, `"names app.users#adult","doubt":null`,
			`"writes app.users#adult","doubt":null`} {
			reader.await(impact, want)
		}
		all := c.ask("reader", impact) +
			c.ask("reader", `{ needs(of: {name: "app.users"}) { needs { statement columns { name } } } }`)
		if strings.Contains(all, "mail") || strings.Contains(all, "zqx") {
			t.Errorf("withheld SQL is shown: %s", all)
		}
	})
}

func TestAFileThatRestoresADatabaseDoubtsItsTables(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.sendFolder("eu", map[string]string{
			"restore.sql": "restore database raw from 's3://backups/raw';",
			"load.sql":    "insert into ods.trips (x) select x from raw.trips;",
			"sums.sql":    "insert into mart.sums (x) select x from dwd.rides;",
		})
		c.wantCertain(false, "up ods.trips")
		c.wantCertain(true, "up mart.sums", "down raw.trips")
	})
}
