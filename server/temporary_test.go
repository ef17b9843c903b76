package server

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/ingest/temporary"
)

const warehouse = "hive://m:9083"

func serveWithTemporary(t *testing.T, rules ...temporary.Rule) namesServer {
	c := regionConfigForTest(t)
	c.Temporary = rules
	return serveNames(t, c)
}

// stepOf returns the event of a run at a second. The output and the inputs are tables of the warehouse, and each of columns is
// "output=table#column", with ~ instead of = if it is computed.
func stepOf(job string, second int, output string, inputs []string, columns ...string) string {
	var in, fields []string
	for _, table := range inputs {
		in = append(in, datasetJSON(warehouse+" "+table))
	}
	for _, c := range columns {
		i := strings.IndexAny(c, "=~")
		table, column, _ := strings.Cut(c[i+1:], "#")
		fields = append(fields, fmt.Sprintf(`%q: {"inputFields": [{"namespace": %q, "name": %q, "field": %q, "transformations": [{"type": "DIRECT", "subtype": %q}]}]}`,
			c[:i], warehouse, table, column, map[byte]string{'=': "IDENTITY", '~': "TRANSFORMATION"}[c[i]]))
	}
	if output = warehouse + " " + output; len(fields) > 0 {
		output += ` "columnLineage": {"fields": {` + strings.Join(fields, ",") + `}}`
	}
	return fmt.Sprintf(`{"eventType": "COMPLETE", "eventTime": %q, "run": {"runId": "00000000-0000-4000-8000-%012d"}, "job": {"namespace": "jobs", "name": %q},
		"inputs": [%s], "outputs": [%s]}`, anHourAgo.Add(time.Duration(second)*time.Second).Format(time.RFC3339), second, job, strings.Join(in, ","), datasetJSON(output))
}

// pipeline returns the events of a night, which has two temporary tables of its own.
func pipeline(night int) []string {
	first, second := fmt.Sprintf("tmp.first_%dx", night), fmt.Sprintf("tmp.second_%dx", night)
	return []string{
		stepOf("write_"+first, 10*night, first, []string{"ods.a"}, "x~ods.a#x", "y=ods.a#y"),
		stepOf("write_"+second, 10*night+1, second, []string{first, "ods.b"}, "x="+first+"#x", "z=ods.b#z"),
		stepOf("publish", 10*night+2, "dw.out", []string{second}, "x="+second+"#x", "z="+second+"#z"),
	}
}

func (s namesServer) wantOnlyPermanent() {
	s.t.Helper()
	s.wantLineage(warehouse+" dw.out#x", "dw.out#x", "ods.a#x")
	s.wantLineage(warehouse+" dw.out#z", "dw.out#z", "ods.b#z")
	s.want(`{ lineage(of: `+refTo(warehouse+" dw.out#x")+`, direction: UPSTREAM) { edges { kinds sources { process { name tags { name } } } } } }`,
		`"edges":[{"kinds":["TRANSFORMATION"],"sources":[{"process":{"name":"publish","tags":[]}}]}]`)
	if got := fmt.Sprint(s.names("DATASTORE"), s.names("PROCESS")); got != "[dw.out ods.a ods.b] [publish]" {
		s.t.Errorf("the nodes are %s", got)
	}
}

func TestTemporaryTables(t *testing.T) {
	rule := temporary.Rule{Name: "TMP.*"}
	t.Run("later_runs_change_nothing", func(t *testing.T) {
		s := serveWithTemporary(t, rule)
		s.send(pipeline(1)...)
		revision := s.region.Node.Status().Mark.Revision
		s.send(slices.Concat(pipeline(2), pipeline(3))...)
		if s.wantOnlyPermanent(); s.region.Node.Status().Mark.Revision != revision {
			t.Error("the graph has changed")
		}
	})
	t.Run("order_does_not_matter", func(t *testing.T) {
		s, random := serveWithTemporary(t, rule), rand.New(rand.NewPCG(1, 1))
		for night := range 20 {
			events := pipeline(night)
			random.Shuffle(len(events), func(i, j int) { events[i], events[j] = events[j], events[i] })
			s.send(events...)
			s.wantOnlyPermanent()
		}
	})
	t.Run("backfill_fills_them_first", func(t *testing.T) {
		s := serveWithTemporary(t, rule)
		s.send(stepOf("fill", 0, "tmp.a", []string{"ods.a"}, "x=ods.a#x"), stepOf("sift", 1, "tmp.b", []string{"tmp.a"}, "x=tmp.a#x"),
			stepOf("use", 2, "dw.out", []string{"tmp.b"}, "x=tmp.b#x"))
		s.want(`{ backfill(of: [`+refTo(warehouse+" ods.a")+`]) { steps { wave task { name } } } }`,
			`[{"wave":1,"task":{"name":"fill"}},{"wave":2,"task":{"name":"sift"}},{"wave":3,"task":{"name":"use"}}]`)
	})
	t.Run("missing_write_is_marked", func(t *testing.T) {
		s := serveWithTemporary(t, rule)
		s.send(pipeline(1)[1:]...)
		s.wantLineage(warehouse+" dw.out", "dw.out", "ods.b")
		s.want(`{ node(of: {namespace: "jobs", name: "publish"}) { tags { name } } }`, "lineage-incomplete")
	})
	t.Run("ignored_tables_end_lineage", func(t *testing.T) {
		s := serveWithTemporary(t, temporary.Rule{Namespace: "hive://*", Match: `tmp\.first_\d+x`, Ignore: true}, rule)
		s.send(pipeline(1)...)
		s.wantLineage(warehouse+" dw.out", "dw.out", "ods.b")
		s.want(`{ node(of: {namespace: "jobs", name: "publish"}) { tags { name } } }`, `"tags":[]`)
	})
	t.Run("reused_name_has_its_last_sources", func(t *testing.T) {
		s := serveWithTemporary(t, rule)
		s.send(stepOf("one", 1, "tmp.stage", []string{"ods.a"}), stepOf("two", 2, "tmp.stage", []string{"ods.b"}), stepOf("both", 3, "dw.both", []string{"tmp.stage"}),
			stepOf("clean", 4, "tmp.stage"+droppedFacet, nil), stepOf("three", 5, "tmp.stage", []string{"ods.c"}), stepOf("last", 6, "dw.last", []string{"tmp.stage"}))
		s.wantLineage(warehouse+" dw.both", "dw.both", "ods.a", "ods.b")
		s.wantLineage(warehouse+" dw.last", "dw.last", "ods.c")
	})
	t.Run("late_reader_gets_the_sources_of_its_time", func(t *testing.T) {
		s := serveWithTemporary(t, rule)
		s.send(stepOf("one", 1, "tmp.stage", []string{"ods.a"}), stepOf("clean", 3, "tmp.stage"+droppedFacet, nil),
			stepOf("two", 4, "tmp.stage", []string{"ods.b"}), stepOf("late", 2, "dw.late", []string{"tmp.stage"}))
		s.wantLineage(warehouse+" dw.late", "dw.late", "ods.a")
	})
	t.Run("writers_of_one_table_stay_apart", func(t *testing.T) {
		s := serveWithTemporary(t, rule)
		s.send(stepOf("fill_tmp.t1", 1, "tmp.t1", []string{"ods.a"}), stepOf("copy_tmp.t1", 2, "dw.out", []string{"tmp.t1"}),
			stepOf("fill_tmp.t2", 3, "tmp.t2", []string{"ods.b"}), stepOf("copy_tmp.t2", 4, "dw.out", []string{"tmp.t2"}))
		s.wantLineage(warehouse+" dw.out", "dw.out", "ods.a", "ods.b")
	})
	t.Run("staging_tables_named_like_their_targets", func(t *testing.T) {
		s := serveWithTemporary(t, rule)
		for i, name := range []string{"orders", "payments"} {
			s.send(stepOf("stage_"+name, 2*i, "tmp."+name, []string{"ods." + name}), stepOf("load_"+name, 2*i+1, "dw."+name, []string{"tmp." + name}))
		}
		s.wantLineage(warehouse+" dw.orders", "dw.orders", "ods.orders")
		if got := fmt.Sprint(s.names("PROCESS")); got != "[load_orders load_payments stage_orders stage_payments]" {
			t.Errorf("the processes are %s", got)
		}
	})
	t.Run("rename_before_the_write", func(t *testing.T) {
		s := serveWithTemporary(t, rule)
		s.sendLog("queries", warehouse, queryLog(10, "a: alter table tmp.n rename to dw.out"))
		s.sendLog("queries", warehouse, queryLog(0, "b: create table tmp.n as select x from ods.a"))
		s.wantLineage(warehouse+" dw.out", "dw.out", "ods.a")
	})
	t.Run("lineage_passes_through_those_of_tasks", func(t *testing.T) {
		s := serveWithTemporary(t, rule)
		for id, sql := range []string{"insert into dw.out select x from tmp.s", "create table tmp.s as select x from ods.a"} {
			s.send(fmt.Sprintf(`{"task": {"namespace": "n", "id": "t%d", "type": "sql", "database": {"namespace": %q}, "sql": %q}}`, id, warehouse, sql))
		}
		s.wantLineage(warehouse+" dw.out#x", "dw.out#x", "ods.a#x")
	})
	t.Run("folders_go_with_their_tables", func(t *testing.T) {
		s := serveWithTemporary(t, rule)
		folder := "hdfs://nn /w/123" + symlinkTo(warehouse+" tmp.t123")
		s.send(runOf("app.t123", "SPARK", "", folder, warehouse+" ods.a"), runOf("app.out", "SPARK", "", warehouse+" dw.out", folder))
		if got := fmt.Sprint(s.names("DATASTORE"), s.names("PROCESS")); got != "[dw.out ods.a] [app.out]" {
			t.Errorf("the nodes are %s", got)
		}
		s.wantLineage(warehouse+" dw.out", "dw.out", "ods.a")
	})
	t.Run("end_of_a_run_without_datasets", func(t *testing.T) {
		s := serveWithTemporary(t, rule)
		for _, event := range pipeline(1) {
			s.send(strings.Replace(event, "COMPLETE", "START", 1), event[:strings.Index(event, `"inputs"`)]+`"inputs": []}`)
		}
		s.wantOnlyPermanent()
	})
	t.Run("sql_of_a_log", func(t *testing.T) {
		s := serveWithTemporary(t, rule)
		for night := range 3 {
			s.sendLog("queries", warehouse, strings.ReplaceAll(queryLog(10*night,
				"a: create table tmp.s_N as select upper(x) as x, y from ods.a where k > 0", "b: insert into dw.out select * from tmp.s_N",
				"b: create table tmp.new_N as select y from tmp.s_N", "b: alter table dw.swapped rename to tmp.old_N",
				"b: alter table tmp.new_N rename to dw.swapped", "a: drop table tmp.s_N", "a: drop table tmp.old_N"), "_N", fmt.Sprint("_", night)))
		}
		s.wantLineage(warehouse+" ods.a", "ods.a", "dw.out", "dw.swapped")
		s.wantLineage(warehouse+" dw.swapped#y", "dw.swapped#y", "ods.a#y", "ods.a#k")
		if got := s.names("PROCESS"); len(got) != 2 || len(s.names("DATASTORE")) != 3 {
			t.Errorf("the nodes are %q and %q", got, s.names("DATASTORE"))
		}
	})
}

func TestPruneTemporaryTables(t *testing.T) {
	c := regionConfigForTest(t)
	t.Run("dry_run_changes_nothing", func(t *testing.T) {
		s := serveNames(t, c)
		s.send(slices.Concat(pipeline(1), pipeline(2))...)
		s.send(`{"dataStore": {"namespace": "hive://m:9083", "name": "tmp.described", "columns": [{"name": "a"}]}}`, stepOf("drop_tmp.first_1x", 19, "tmp.first_1x"+droppedFacet, nil))
		s.sendLog("queries", warehouse, queryLog(30, "a: create table tmp.sql as select x from ods.a"))
		s.wantLineage(warehouse+" ods.a#x", "ods.a#x", "tmp.sql#x", "tmp.first_2x#x", "tmp.second_1x#x", "tmp.second_2x#x", "dw.out#x")
		for body, want := range map[string]string{
			`[{"name": "tmp.*"}]`: `"writers":6,"others":1`, `[{"match": ".*first.*"}]`: `"tables":2`,
			`[{"name": "*"}]`: "would match all", `[{"match": "("}]`: "missing closing", "": "has no rules",
		} {
			if _, answer := s.post(s.url+TemporaryPath+"check", body); !strings.Contains(answer, want) {
				t.Errorf("%s: got %s, want %s", body, answer, want)
			}
		}
		s.wantLineage(warehouse+" dw.out#x", "dw.out#x", "tmp.second_2x#x", "tmp.first_2x#x", "ods.a#x")
	})
	c.Temporary = TemporaryRules{{Name: "tmp.*"}}
	s := serveNames(t, c)
	for _, want := range []string{`"tables":6`, `"tables":0`} {
		if status, answer := s.post(s.url+TemporaryPath+"prune", ""); status != http.StatusOK || !strings.Contains(answer, want) {
			t.Errorf("got %s, want %s", answer, want)
		}
		s.wantOnlyPermanent()
	}
}

func TestTemporaryTablesOfAtlas(t *testing.T) {
	s := serveWithTemporary(t, temporary.Rule{Name: "tmp.*"})
	for night := range 3 {
		ruled := fmt.Sprint("tmp.t", night)
		s.send(atlasCreate(atlasTable(ruled, "etl"), atlasCopy("ods.a", ruled)), atlasCreate(atlasCopy(ruled, "dw.out")), atlasDrop("hive_table", ruled))
	}
	s.wantLineage("hive://c dw.out#mail", "dw.out#mail", "ods.a#mail")
	if got := fmt.Sprint(s.names("DATASTORE"), s.names("PROCESS")); got != "[dw.out ods.a] [query tmp.{temporary} -> dw.out e6335c09]" {
		t.Errorf("the nodes are %s", got)
	}
}

func TestRenameOfTemporaryTableReportedTwice(t *testing.T) {
	s := serveWithTemporary(t, temporary.Rule{Name: "tmp.*"})
	at := func(second int, message string) string {
		return fmt.Sprintf(`{"msgCreationTime": %d, "message": %s}`, anHourAgo.UnixMilli()+int64(1000*second), message)
	}
	rename := atlasUpdate("hive_table", "tmp.a", `"qualifiedName": "tmp.b@c"`)
	s.send(at(0, atlasCreate(atlasCopy("ods.a", "tmp.a"))), at(1, rename), at(2, rename), at(3, atlasCreate(atlasCopy("tmp.b", "dw.out"))))
	s.wantLineage("hive://c dw.out", "dw.out", "ods.a")
}

// The hook knows the columns of a star, although no schema does.
func TestStarAddsNothingToReportedColumns(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	process := strings.Replace(atlasCopy("ods.a", "dw.out"), "id, mail", "*", 1)
	s.send(atlasCreate(`{"guid": "-1", `+process[1:], fmt.Sprintf(`{"typeName": "hive_column_lineage", "attributes": {"qualifiedName": "c",
		"query": {"guid": "-1"}, "inputs": [%s], "outputs": [%s]}}`, atlasRef("hive_column", "ods.a.id"), atlasRef("hive_column", "dw.out.id"))))
	s.want(`{ lineage(of: `+refTo("hive://c dw.out#id")+`, direction: UPSTREAM) { edges { coarse } } }`, `"edges":[{"coarse":false}]`)
}
