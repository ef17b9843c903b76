package main

import (
	"strings"
	"testing"
)

func TestARenameMayPassAJobWithoutSQL(t *testing.T) {
	t.Parallel()
	url := serveForTest(t)
	task := func(id, from, to string) string {
		return `{"task": {"namespace": "jobs", "id": "` + id + `", "type": "sql", "database": {"namespace": "db"},
			"sql": "insert into ` + to + ` (status) select status from ` + from + `"}}`
	}
	postAll(t, url, []string{
		`{"eventType": "COMPLETE", "eventTime": "2026-01-01T00:00:00Z", "run": {"runId": "1"},
			"job": {"namespace": "jobs", "name": "mirror"}, "inputs": [{"namespace": "db", "name": "shop.orders"}],
			"outputs": [{"namespace": "db", "name": "raw.orders", "facets": {"columnLineage": {"fields": {"status": {
			"inputFields": [{"namespace": "db", "name": "shop.orders", "field": "status",
			"transformations": [{"type": "DIRECT", "subtype": "IDENTITY"}]}]}}}}}]}`,
		task("behind_mirror", "raw.orders", "stg.orders"), task("further", "stg.orders", "mart.orders"),
		task("export", "shop.orders", "out.orders"), task("behind_export", "out.orders", "out.sent"),
	})
	settle(t, url)
	_, later, _ := strings.Cut(output(t, url, "affected --rename state db shop.orders#status"), "then fix: ")
	later, _, _ = strings.Cut(later, "\n\n")
	wantParts(t, later, "1\n  behind_mirror", "in doubt: this needs no fix if the job that copies the column keeps")
}
