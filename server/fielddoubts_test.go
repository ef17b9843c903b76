package server

import "testing"

func TestDoubtsOnFieldsAreNarrow(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.sendFolder("eu", map[string]string{
			".headwater.yml": "dialect: spark",

			"build.sql": "create table a.raw as select json_object('mail', mail, 'city', city) props from a.people",
			"clean.sql": "create table a.clean as select props kept, json_remove(props, '$.mail') props from a.raw",
			"trim.sql":  "create table a.trimmed as select json_set(props, '$.city', trim(props:city)) p from a.raw",
			"read.sql":  "create table a.flat as select props:mail.host, props:city, kept:mail from a.clean",

			"pack.sql": "insert into b.packed (same, other) select struct(x, y) same, struct(v, w) other from b.people",
			"copy.sql": "create table b.copied as select same, other renamed from b.packed",
			"use.sql":  "create table b.flat as select same.x, renamed.mail from b.copied",
		})
		const walk = "granularity: COLUMN, depth: 9, direction: "
		const up, down = walk + "UPSTREAM", walk + "DOWNSTREAM"
		doubted := []string{"PARTLY_UNDERSTOOD"}
		for field, want := range map[string][]string{
			lineageOf("a.people#mail", down): doubted,
			lineageOf("a.flat#host", up):     doubted,
			lineageOf("a.clean#props", up):   doubted,
			lineageOf("a.clean#kept", up):    nil,
			lineageOf("a.raw#props", down):   nil,
			lineageOf("a.people#city", down): nil,
			lineageOf("a.flat#city", up):     nil,
			lineageOf("a.flat#mail", up):     nil,
			lineageOf("b.people#v", down):    doubted,
			lineageOf("b.flat#mail", up):     doubted,
			lineageOf("b.people#x", down):    nil,
			lineageOf("b.people#y", down):    nil,
			lineageOf("b.flat#x", up):        nil,
			`overview(by: NAMESPACE)`:        nil,
		} {
			c.wantDoubts("reader", field, want...)
		}
	})
}
