package main

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestQualityReport(t *testing.T) {
	t.Parallel()
	t.Run("serve", func(t *testing.T) {
		url := serveForTest(t)
		checkQuality(t, [2]string{url, url}, url)
	})
	t.Run("gateway", func(t *testing.T) {
		regions, url, _ := twoRegionsForTest(t, map[string]string{tagDB: "eu"})
		checkQuality(t, regions, url)
	})
}

func checkQuality(t *testing.T, intakes [2]string, url string) {
	table := func(name string) string {
		return fmt.Sprintf(`{"namespace": %q, "name": "shop.public.%s"}`, tagDB, name)
	}
	ran := func(job, inputs, outputs, facets string) string {
		return fmt.Sprintf(`{"eventType": "COMPLETE", "eventTime": %q, "run": {"runId": %q, "facets": {%s}}, "job": {"namespace": "etl", "name": %[2]q},
			"inputs": [%[4]s], "outputs": [%[5]s]}`, time.Now().Add(-time.Minute).Format(time.RFC3339), job, facets, inputs, outputs)
	}
	const inDAG = `"parent": {"run": {"runId": "night"}, "job": {"namespace": "etl", "name": "night"}}`
	postAll(t, intakes[0], []string{
		sqlTask("clean", "create table clean as select id, email, 1 as one from users"),
		sqlTask("broken", "create table wide as select id from clean; insert into where from"),
	})
	postAll(t, intakes[1], []string{
		ran("night", "", "", ""), ran("copy", table("clean"), table("copy"), inDAG), ran("ingest", "", table("feed"), inDAG), ran("silent", "", "", inDAG),
	})
	settle(t, url)
	csv := func(args string) string {
		_, out, _ := runCommand(strings.Fields("report quality --csv --server " + url + " " + args)...)
		return out
	}
	// The DAG is no task. The score is 0.4 × (4/5 + 1/2) / 2 + 0.3 × 2/3 + 0.3 × 3/5.
	const counts = "4 of 5 jobs have lineage, 1 of 2 assets have upstream lineage, 2 of 3 data stores have no " +
		"known lineage errors, 3 of 5 columns have upstream lineage."
	eventually(t, "the report has all tasks", func() bool { return strings.Contains(csv("--kind all"), counts) })
	wantParts(t, output(t, url, "report quality"), "Score: 64", "Delay p95: 1.",
		"its tag lineage-incomplete for the cause", "Written by ingest, but the inputs are unknown",
		"reports no inputs or outputs", "Built from shop.public.clean, but has no column-level lineage",
		"Upstream lineage is missing for 1 of 3 columns")
	wantParts(t, csv("--kind all --set assets=written"), "3 of 5 assets")
	wantParts(t, output(t, url, "report quality --set accuracy-weight=0 --set coverage-weight=0"), "Score: 60")

	output(t, url, "quality track")
	eventually(t, "today is recorded", func() bool { return strings.Contains(csv("--kind history"), "0.64") })

	flow := " " + tagDB + " shop.public.clean " + tagDB + " shop.public."
	fails(t, "already in the lineage", strings.Fields("quality missing --server "+url+flow+"copy")...)
	fails(t, "no direct edge", strings.Fields("quality wrong --server "+url+flow+"feed")...)
	output(t, url, "quality wrong --why test-only"+flow+"copy")
	wantParts(t, output(t, url, "quality wrong"+flow+"copy"), "unchanged")
	output(t, url, "quality missing"+flow+"feed")
	wantParts(t, output(t, url, "report quality"), "1 of 4 data stores have no known lineage errors", "the edge from shop.public.clean is wrong", "Change: -12")

	wantParts(t, output(t, url, "quality flags "+tagDB+" shop.public.copy"), "test-only")
	lines := strings.Split(output(t, url, "quality flags"), "\n")
	output(t, url, "quality accept "+strings.Fields(lines[1])[0])
	output(t, url, "quality reject --why needed "+strings.Fields(lines[2])[0])
	fails(t, "has been resolved", "quality", "accept", "--server", url, strings.Fields(lines[2])[0])
	wantParts(t, output(t, url, "quality flags"), "no flags")
	wantParts(t, output(t, url, "quality flags --all"), "accepted by", ": needed")
	wantParts(t, output(t, url, "report quality"), "2 of 2 assets have upstream lineage, 3 of 4 data stores")
}
