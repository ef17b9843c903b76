package server

import "testing"

func TestRestrictedReadersGetTheKindOfAChange(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		admin := c.as("admin")
		admin.send(c.regions["eu"], `{"eventType": "COMPLETE", "eventTime": "2026-03-01T06:00:00Z", "producer": "p",
			"run": {"runId": "1"}, "job": {"namespace": "jobs", "name": "load"},
			"outputs": [{"namespace": "db", "name": "crm.users"}]}`)
		admin.want(defineTags, `"changed":true`)
		c.restrict()
		admin.want(`mutation { declare(changes: [{kind: OWNER, value: "ann", of: `+dbRef("crm.users")+`}]) {
			position } }`, `"position"`)

		const query = `{ recentChanges { changes { node { name } kind cosmetic } } }`
		admin.await(query, `{"node":{"name":"crm.users"},"kind":"MODIFIED","cosmetic":false}`)
		c.as("reader").await(query, `{"node":{"name":"crm.users"},"kind":"MODIFIED","cosmetic":null}`)
	})
}
