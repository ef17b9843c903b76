package server

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"
)

// copyColumn reports a job that copies a column, written as TABLE#PATH.
func (c *policyCluster) copyColumn(region, from, to string) {
	input, field, _ := strings.Cut(from, "#")
	output, column, _ := strings.Cut(to, "#")
	c.as("admin").send(c.regions[region], fmt.Sprintf(`{"eventTime": %q, "job": {"namespace": "jobs", "name": %[4]q},
		"inputs": [{"namespace": "db", "name": %[2]q}],
		"outputs": [{"namespace": "db", "name": %[4]q, "facets": {"columnLineage": {"fields": {%[5]q: {"inputFields": [
			{"namespace": "db", "name": %[2]q, "field": %[3]q,
			"transformations": [{"type": "DIRECT", "subtype": "IDENTITY", "description": "copied to %[4]s"}]}]}}}}}]}`,
		time.Now().Add(-time.Hour).Format(time.RFC3339), input, field, output, column))
}

func TestImpliedFields(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		admin, reader := c.as("admin"), c.as("reader")
		admin.want(defineTags, `"changed":true`)
		const node = `node { id name ... on Column { path } }`
		lineage := func(of, more string) string {
			return `{ lineage(of: ` + dbRef(of) + more + `, granularity: COLUMN, depth: 9) {
				nodes { ` + node + ` } edges { from to kinds sources { expression } } doubts { message } } }`
		}
		c.copyColumn("eu", "crm.users#member", "ods#buyer")
		c.copyColumn("us", "ods#buyer", "dw#client")
		c.copyColumn("eu", "dw#client", "archive#client")
		admin.await(lineage("crm.users#member", ""), `"archive"`)

		// The cached answer of a flat column ends when the column gains a field.
		c.copyColumn("us", "dw#client.zqxmail", "letters#address")
		c.copyColumn("eu", "dw#client.town", "towns#town")
		admin.await(lineage("crm.users#member", ""), `"letters"`)
		admin.await(lineage("towns#town", ""), `"name":"crm.users","path":"member.town"`)
		admin.want(lineage("crm.users#member.town", ""), `copied to ods`)

		// An implied field is found by its name and by its ID, and one that nothing implies is not.
		ids := submatches(regexp.MustCompile(`"id":"([^"]+)","name":"[^"]+","path":"\w+\.zqxmail"`),
			c.ask("admin", lineage("crm.users#member.zqxmail", "")))
		if len(ids) != 4 {
			t.Fatalf("the field has the copies %s", ids)
		}
		admin.want(fmt.Sprintf(`{ nodes(of: {id: %q}) { results { `+node+` } } }`, ids[3]), "client.zqxmail")
		admin.want(`{ node(of: `+dbRef("ods#buyer.typo")+`) { id } }`, `"node":null`)

		s := &leakSearch{t: t, secrets: append(ids, "zqxmail")}
		search := func() {
			queries := []string{`{ tagged { places { ` + node + ` path { id ... on Column { path } } } } }`}
			for _, of := range []string{"letters", "towns", "crm.users", "crm.users#member", "ods", "dw", "archive"} {
				queries = append(queries, lineage(of, ""), lineage(of, `, asOf: "`+time.Now().Format(time.RFC3339)+`"`))
			}
			for _, id := range ids {
				queries = append(queries, fmt.Sprintf(`{ node(of: {id: %q}) { ... on Column { path } } }`, id))
			}
			for _, q := range queries {
				s.check(q, c.ask("reader", q))
			}
		}

		// A tagged field hides its name upstream too, and leaves its siblings visible.
		admin.change(`kind: TAG, of: %s, value: "pii"`, dbRef("ods#buyer.zqxmail"))
		admin.await(`{ tagged { places { `+node+` } } }`, `"name":"archive","path":"client.zqxmail"`)
		c.restrict()
		reader.want(lineage("letters", ""), `"name":"crm.users","path":"restricted-`)
		reader.want(lineage("towns#town", ""), `"path":"member.town"`)
		c.copyColumn("eu", "forms#mail", "packed#all.zqxmail")
		c.copyColumn("eu", "packed#all", "sent#all")
		admin.await(lineage("forms#mail", ""), `"sent"`)
		admin.change(`kind: TAG, of: %s, value: "pii"`, dbRef("packed#all.zqxmail"))
		reader.await(`{ paths(from: `+dbRef("forms#mail")+`, to: `+dbRef("sent#all")+`, granularity: COLUMN) {
			nodes { name ... on Column { path } } } }`, `"name":"sent","path":"restricted-`)
		search()

		// A tagged column hides all its fields.
		admin.change(`kind: TAG, of: %s, value: "pii"`, dbRef("ods#buyer"))
		reader.await(lineage("towns", ""), `"name":"ods","path":"restricted-`)
		s.secrets = append(s.secrets, "buyer", "client", ".town")
		search()
	})
}
