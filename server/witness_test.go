package server

import (
	"fmt"
	"testing"
	"time"
)

func TestACatalogEndsTheDoubtAboutAColumnList(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.sendFolder("eu", map[string]string{"sums.sql": "insert into mart.sums select id from raw.trips;"})
		for _, table := range []string{"raw.trips", "mart.sums"} {
			c.wantCertain(false, "down raw.trips#id")
			c.sendEvent("eu", fmt.Sprintf(`{"dataStore": {"namespace": "mysql://db:3306", "name": %q,
				"reporter": "catalog", "columns": [{"name": "id"}]}}`, table))
		}
		c.wantCertain(true, "down raw.trips#id")
	})
}

func TestACatalogDoesNotEndTheDoubtAboutASecondScript(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.sendFolder("eu", map[string]string{"night.sh": `#!/bin/sh
			mysql -h db -D raw -e "insert into mart.long_sums (total) select id from trips where id > 0"
			mysql -h db -D mart -e "insert into sums select id from raw.trips"`})
		for table, column := range map[string]string{"raw.trips": "id", "mart.long_sums": "total", "mart.sums": "n"} {
			c.sendEvent("eu", fmt.Sprintf(`{"dataStore": {"namespace": "mysql://db:3306", "name": %q,
				"reporter": "catalog", "columns": [{"name": %q}]}}`, table, column))
		}
		c.wantCertain(false, "down raw.trips#id")
	})
}

func TestEditingWhatCannotBeRenderedIsANewVersion(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		scan := func(column string) {
			c.sendFolder("eu", map[string]string{
				"dbt_project.yml": "name: shop",
				"models/sums.sql": "select {{ house.pick('" + column + "') }} as total from raw.trips",
			})
		}
		scan("fare")
		c.wantCertain(false, "up shop.sums#total")
		c.sendEvent("eu", fmt.Sprintf(`{"eventType": "COMPLETE", "eventTime": %q,
			"run": {"runId": "00000000-0000-4000-8000-000000000001"},
			"job": {"namespace": "dbt", "name": "shop.shop.sums", "facets": {
				"jobType": {"integration": "DBT", "jobType": "MODEL", "processingType": "BATCH"},
				"sql": {"query": "select fare as total from raw.trips"}}},
			"inputs": [{"namespace": "mysql://db:3306", "name": "raw.trips"}],
			"outputs": [{"namespace": "mysql://db:3306", "name": "shop.sums"}]}`, time.Now().Format(time.RFC3339Nano)))
		c.wantCertain(true, "up shop.sums#total")
		scan("tip")
		c.wantCertain(false, "up shop.sums#total")
	})
}
