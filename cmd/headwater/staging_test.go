package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/ingest/temporary"
	"headwater/internal/testkit/servertest"
	"headwater/server"
)

// askServer runs a command that must succeed, and returns its output.
func askServer(t *testing.T, url string, args ...string) string {
	t.Helper()
	var out strings.Builder
	if code := run(t.Context(), append(args, "--server", url), &out, &out); code != 0 {
		t.Fatalf("%s exits with %d:\n%s", args, code, out.String())
	}
	return out.String()
}

// scanHiveFiles sends a folder with some files to a server, as the source port.
func scanHiveFiles(t *testing.T, url string, files map[string]string) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	askServer(t, url, "scan", "--name", "port", "--namespace", "hive://m:9083", "--dialect", "hive", dir)
}

func TestScannedJobsWithAStagingTable(t *testing.T) {
	t.Parallel()
	url := servertest.Serve(t, func(c *server.RegionConfig) { c.Temporary = []temporary.Rule{{Name: "tmp.*"}} })
	scanHiveFiles(t, url, map[string]string{
		"CODEOWNERS": "* @data\n/fill.sql @ann\n/load.sql @bob\n",
		"tables.sql": `create table ods.trips (id int, fare int) partitioned by (dt string);
			create table dw.trips (id int, fare int) partitioned by (dt string);
			create table dw.sums (fare int) partitioned by (dt string);`,
		"fill.sql": "create table tmp.trips as select id, fare from ods.trips where dt = date_sub('${ds}', 1)",
		"sift.sql": "create table tmp.paid as select id, fare from tmp.trips where id > 0",
		"load.sql": "insert overwrite table dw.trips partition (dt = '${ds}') select id, fare from tmp.paid",
		"sums.sql": "insert overwrite table dw.sums partition (dt = '${ds}') select sum(fare) from dw.trips where dt between date_sub('${ds}', 2) and '${ds}'",
	})

	t.Run("drop_names_the_job_to_edit", func(t *testing.T) {
		wantParts(t, askServer(t, url, "affected", "--drop", "ods.trips#fare"), "ann (breaks: 1", "port fill.sql", "names ods.trips#fare in line 1")
		wantParts(t, agentOverHTTP(t, url).ask(`impact "name": "ods.trips#fare"`), "ann (breaks 1", "bob (owns a job)", "load.sql, owned by bob")
	})
	t.Run("backfill_runs_by_day", func(t *testing.T) {
		got := askServer(t, url, "backfill", "--from", "2026-03-01", "--to", "2026-03-02", "ods.trips")
		wantParts(t, got, "fill.sql: 2026-03-02 to 2026-03-03", "sift.sql: 2026-03-02 to 2026-03-03", "load.sql: 2026-03-02 to 2026-03-03",
			"sums.sql: 2026-03-02 to 2026-03-05", "each run replaces tmp.trips")
	})
}

func TestShortNamesInThePast(t *testing.T) {
	t.Parallel()
	url := serveForTest(t)
	scanHiveFiles(t, url, map[string]string{
		"tables.sql": "create table ods.trips (fare int); create table dw.old (fare int); create table dw.lonely (id int)",
		"old.sql":    "insert into dw.old select fare from ods.trips",
	})
	past := time.Now()
	scanHiveFiles(t, url, map[string]string{"tables.sql": "create table ods.trips (price int); create table dw.lonely (id int)"})

	agent := agentOverHTTP(t, url)
	wantParts(t, agent.ask(`lineage "name": "dw.old"`), "nothing is named")
	for name, want := range map[string]string{"dw.old": "ods.trips", "ods.trips#fare": "dw.old"} {
		wantParts(t, agent.ask(`lineage "name": "`+name+`", "as_of": "`+timeArgument(past)+`"`), want)
		got, err := client{server: url}.expand(t.Context(), []string{name}, nodePlace{count: 2, asOf: past})
		if !slices.Equal(got, []string{"hive://m:9083", name}) {
			t.Errorf("%s is %q: %v", name, got, err)
		}
	}

	const absent = "doubt: no source reported "
	wantParts(t, askServer(t, url, "lineage", "--as-of", "2020-01-01T00:00:00Z", "hive://m:9083", "dw.lonely"), absent+"dw.lonely at that time")
	if got := askServer(t, url, "lineage", "--as-of", timeArgument(past), "hive://m:9083", "dw.lonely"); strings.Contains(got, absent) {
		t.Errorf("a table without flows has a doubt:\n%s", got)
	}
}
