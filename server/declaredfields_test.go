package server

import (
	"fmt"
	"strings"
	"testing"
)

func TestDeclaredFieldsAreListedFoundAndHidden(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		admin := c.as("admin")
		admin.send(c.regions["eu"], `{"dataStore": {"namespace": "db", "name": "crm.users", "columns": [
			{"name": "who", "type": "array<struct<zmail:string, town:string comment 'place of residence'>>"},
			{"name": "id"}]}}`)
		c.settle()
		columns := func(nested bool) string {
			const query = `{ node(of: %s) { ... on DataStore { columns(nested: %t) { nodes { path } } } } }`
			return fmt.Sprintf(query, dbRef("crm.users"), nested)
		}
		search := func(text string) string {
			return fmt.Sprintf(`{ search(query: %q) { nodes { ... on Column { path tags { name } } } } }`, text)
		}
		admin.want(columns(false), `[{"path":"who"},{"path":"id"}]`)
		admin.want(columns(true), `[{"path":"who"},{"path":"who.zmail"},{"path":"who.town"},{"path":"id"}]`)
		admin.want(`mutation { a: defineTag(name: "pii") { changed }
			b: setTagRules(rules: {name: "mail", tag: "pii", column: "mail$"}) { changed } }`, `"b":{"changed":true}`)
		for _, text := range []string{"zmail", `"o.zma"`} {
			admin.await(search(text), `[{"path":"who.zmail","tags":[{"name":"pii"}]}]`)
		}
		admin.await(search("residence"), `[{"path":"who.town","tags":[]}]`)

		admin.want(`mutation { setPolicy(tag: "pii", groups: "privacy") { changed } }`, `"changed":true`)
		c.as("reader").await(search("zmail"), `"nodes":[]`)
		got := c.ask("reader", strings.Replace(columns(true), "path", "path type", 1))
		if strings.Contains(got, "zmail") || !strings.Contains(got, `"id"`) {
			t.Errorf("a restricted reader gets %s", got)
		}
	})
}

func TestParentContainsDescendantsOfAnyName(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		admin := c.as("admin")
		for _, members := range []string{
			`"namespace": "air", "id": "night", "inputs": [{"namespace": "db", "name": "trigger"}]`,
			`"namespace": "air", "id": "night.submit", "parent": {"id": "night"}`,
			`"namespace": "air", "id": "night2", "outputs": [{"namespace": "db", "name": "other"}]`,
			`"namespace": "spark", "id": "sum", "parent": {"namespace": "air", "id": "night.submit"},
				"outputs": [{"namespace": "db", "name": "sums"}]`,
		} {
			admin.send(c.regions["eu"], `{"task": {`+members+`}}`)
		}
		c.settle()
		const of = `of: {namespace: "air", name: "night"}`
		admin.want(`{ impact(`+of+`, change: DROP) { affected { node { name } } } }`, `[{"node":{"name":"sums"}}]`)
		admin.want(`{ lineage(`+of+`, direction: DOWNSTREAM) { nodes { node { name } } } }`, `"sums"`)
	})
}

func TestParentThatWritesContainsItsChildren(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		admin := c.as("admin")
		send := func(members, from, to string) {
			admin.send(c.regions["eu"], fmt.Sprintf(`{"task": {"namespace": "spark", %s,
				"inputs": [{"namespace": "db", "name": %q}], "outputs": [{"namespace": "db", "name": %q}]}}`,
				members, from, to))
			c.settle()
		}
		const app, other = `{namespace: "spark", name: "app"}`, `{namespace: "spark", name: "other"}`
		const impact = `{ impact(of: ` + app + `, change: DROP) { affected { node { name } } } }`
		const lineage = `{ lineage(of: ` + app + `, direction: BOTH) { nodes { node { name } } } }`
		send(`"id": "app"`, "settings", "log")
		send(`"id": "other"`, "tides", "levels")
		admin.want(impact, `[{"node":{"name":"log"}}]`)
		admin.want(lineage, `"log"`)

		// The first child also changes the answers that are cached.
		send(`"id": "sum", "parent": {"id": "app"}`, "trips", "sums")
		for query, names := range map[string]string{
			impact: "log sums", lineage: "settings log trips sums",
			`{ combinedLineage(of: [` + other + app + `]) { nodes { node { name } } } }`: "levels log sums",
		} {
			for name := range strings.FieldsSeq(names) {
				admin.want(query, `"`+name+`"`)
			}
		}
		const reaches = `{ reaches(pairs: [{from: %s, to: %s}, {from: %s, to: %[2]s}]) { answer } }`
		send(`"id": "plot"`, "sums", "charts")
		admin.want(fmt.Sprintf(reaches, app, `{name: "plot"}`, other), `[{"answer":"YES"},{"answer":"NO"}]`)
	})
}

func TestImpactListsBrokenTests(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.sendFolder("eu", map[string]string{
			"dbt_project.yml":   "name: port",
			"models/ships.sql":  "select id, tons, flag, built from raw.fleet",
			"models/copies.sql": "select * from {{ ref('ships') }}",
			"models/trips.sql":  "select ship from raw.log",
			"tests/heavy.sql":   "select 'built' from {{ ref('ships') }} s where s.tons < 0",
			"models/schema.yml": `models:
- {name: copies, columns: [{name: tons, tests: [{not_null: {name: weighed, config: {where: "flag = 'x'"}}}]}]}
- {name: trips, columns: [{name: ship, tests: [{relationships: {name: known, to: "ref('ships')", field: id}}]}]}`,
		})
		c.settle()
		for of, names := range map[string]string{
			"ships#tons": "heavy weighed", "ships#flag": "weighed", "ships#id": "known", "ships#built": "",
			"trips#ship": "known", "ships": "heavy known",
		} {
			var want []string
			for name := range strings.FieldsSeq(names) {
				want = append(want, fmt.Sprintf(`{"name":%q,"doubt":null}`, name))
			}
			query := fmt.Sprintf(`{ impact(of: {name: %q}, change: DROP) { tests { name doubt } } }`, of)
			c.as("admin").want(query, `"tests":[`+strings.Join(want, ",")+`]`)
		}
	})
}
