package main

import (
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

var replayTime = time.Now().UTC().AddDate(0, 0, -1)

// replay loads what a real system has sent, as if that had been yesterday. Each pair of edits replaces a text in it.
func replay(t *testing.T, url, name string, edits ...string) {
	t.Helper()
	file, err := os.Open(filepath.Join("testdata", "recorded", name+".ndjson.gz"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	unzipped, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(unzipped)
	if err != nil {
		t.Fatal(err)
	}
	edits = append(edits, "1798871", fmt.Sprint(replayTime.Unix()/1000),
		"2027-01-02T", replayTime.Format("2006-01-02T"))
	edited := filepath.Join(t.TempDir(), "events.ndjson")
	if err := os.WriteFile(edited, []byte(strings.NewReplacer(edits...).Replace(string(text))), 0o600); err != nil {
		t.Fatal(err)
	}
	output(t, url, "load --settled "+edited)
}

// wantUpstream checks the lineage of some nodes, each with the parts for wantAnswer between spaces.
func wantUpstream(t *testing.T, url string, parts map[string]string) {
	t.Helper()
	for node, want := range parts {
		wantAnswer(t, url, "lineage --up "+node, strings.Fields(want)...)
	}
}

// Hive 3.1.3 ran the same statements with the hooks of two releases of Atlas, and dropped the database in between. The
// second hook was set to report temporary tables.
func TestRecordedHive(t *testing.T) {
	t.Parallel()
	url := serveForTest(t)
	for _, recording := range []string{"hive-atlas-2.1", "hive-atlas-2.4"} {
		replay(t, url, recording)
		wantUpstream(t, url, map[string]string{
			"shop.t1#v":  "c#name o#amt !coarse !doubt",
			"shop.t3#p":  "c#tier",                   // a dynamic partition
			"shop.t6#v":  "v5#v !coarse",             // through a view
			"shop.v7#v":  "o#doc !c#name !coarse",    // ALTER VIEW
			"shop.t9#v":  "o#addr.city",              // a nested field
			"shop.t10#v": "o#amt window !o#doc",      // a window function
			"shop.t13#v": "c#tier",                   // a renamed table
			"shop.t14":   "/data/in/rows.txt !doubt", // LOAD DATA
			"shop.t15":   "shop.c",                   // an external table over an earlier export
			"shop.m20#v": "t19#a",                    // a rebuilt materialized view
		})
		wantAnswer(t, url, "lineage --down shop.o", "!scratch")
		if recording == "hive-atlas-2.1" { // the later hook reports a rebuild without the view's definition
			wantAnswer(t, url, "lineage --up shop.m20#v", "t19#a", "!coarse")
		}
	}
	wantUpstream(t, url, map[string]string{
		"shop.t12#v": "c#name !coarse !doubt", // through a temporary table
		"shop.t18#v": "c#name c#tier",         // MERGE
		"shop.x1#v":  "o#amt c#id !coarse",    // a table that is only joined
		"shop.x2#v":  "o#cid !c#name !coarse", // a window function in a subquery
	})
}

func TestRecordedHiveSwapAndEmptyPartitions(t *testing.T) {
	t.Parallel()
	url := serveForTest(t)
	replay(t, url, "hive-swap")
	wantUpstream(t, url, map[string]string{
		"rides.live#label": "trips#note !drivers",
		"rides.fares#fare": "trips#fare !doubt",
		"rides2.p0#day":    "s#dt !doubt",
	})
	wantAnswer(t, url, "describe rides.ranked", "rk; not in the table's schema", "fare_rank int\n")
}

func TestRecordedFlink(t *testing.T) {
	t.Parallel()
	url := serveForTest(t)
	replay(t, url, "flink") // Flink 2.2.1 with OpenLineage 1.53.0
	const a, b = "broker:9092 a (", "broker:9092 b ("
	wantAnswer(t, url, "lineage --up o3", a, b, "!doubt") // a list of topics
	wantAnswer(t, url, "lineage --up o4", "Flink did not report the data store behind src")
	wantAnswer(t, url, "lineage --up o6", "fl.dim", "!doubt")
	wantAnswer(t, url, "lineage --up o12", a) // beside the connector print
	wantAnswer(t, url, "lineage --up o18", a) // a stream that was cancelled

	// Two jobs without names, which insert into tables with one name, each run twice.
	for range 2 {
		wantAnswer(t, url, "lineage --up o15", a, "!"+b, "default_database.dst]")
		wantAnswer(t, url, "lineage --up o16", b, "!"+a, "default_database.dst o16]")
		replay(t, url, "flink", `"runId":"01a2`, `"runId":"01a3`, "06:38:", "07:38:")
	}

	// Flink does not report the table of a lookup join, but the script has it.
	dir := t.TempDir()
	const kafka = "'connector' = 'kafka', 'properties.bootstrap.servers' = 'broker:9092', 'format' = 'json'"
	script := `SET 'pipeline.name' = 'job7';
		CREATE TABLE src (id INT, v STRING, pt AS PROCTIME()) WITH (` + kafka + `, 'topic' = 'a');
		CREATE TABLE dst (id INT, v STRING) WITH (` + kafka + `, 'topic' = 'o7');
		CREATE TABLE d (id INT, v STRING)
			WITH ('connector' = 'jdbc', 'url' = 'jdbc:mysql://db/fl', 'table-name' = 'dim');
		INSERT INTO dst SELECT s.id, d.v FROM src s JOIN d FOR SYSTEM_TIME AS OF s.pt ON d.id = s.id;`
	if err := os.WriteFile(filepath.Join(dir, "job7.sql"), []byte(script), 0o600); err != nil {
		t.Fatal(err)
	}
	output(t, url, "scan --settled "+dir)
	wantAnswer(t, url, "lineage --up o7#v", "fl.dim#v", "!coarse", "!doubt")
}
