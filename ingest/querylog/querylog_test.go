package querylog

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"
)

func describe(r Record) string {
	switch q := r.Query; {
	case r.Fault != "":
		return fmt.Sprintf("%d! %s", r.Line, r.Fault)
	case r.Access != nil:
		return fmt.Sprintf("%d %s %s %t", r.Line, r.Access.Job, r.Access.Path, r.Access.Write)
	default:
		text := fmt.Sprintf("%d %s %s@%s.%s/%s %s %q", r.Line, q.Time.UTC().Format("02T15:04:05.999"), q.User, q.Database, q.Schema, q.Session, q.State, q.Statement)
		if len(q.Reads)+len(q.MaterializedViews)+len(q.Flows) > 0 {
			text += fmt.Sprint(" ", q.Reads, q.MaterializedViews, q.Flows)
		}
		return text
	}
}

func read(t testing.TB, o Options, in io.Reader) (records []string) {
	t.Helper()
	o.Namespace = "db://host"
	if err := Read(in, o, func(r Record) error {
		records = append(records, describe(r))
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return records
}

func csvlog(second int, session, severity, message, statement string) string {
	quote := strings.NewReplacer(`"`, `""`).Replace
	return fmt.Sprintf(`2026-03-01 09:30:%02d.000 UTC,"ann","shop",7,"::1:5",%s,%[1]d,"idle",2026-03-01 09:00:00 UTC,3/2,0,%[3]s,00000,"%s",,,,,,"%s",,,"psql","client backend",,0`+"\n",
		second, session, severity, quote(message), quote(statement))
}

const hdfsHead = "2026-03-01 09:30:00,123 INFO FSNamesystem.audit: allowed=true\tugi=etl (auth:SIMPLE)\tip=/10.0.0.1\t"

var cases = []struct {
	name, format, zone, text string
	want                     []string
}{
	{"csv_with_a_title_and_lines_in_a_statement", "queries", "",
		"Export\r\n\r\nSTART_TIME;USER_NAME;QUERY_TEXT;EXECUTION_STATUS\r\n2026-03-01 01:30:00.000 -0800;ann;\"select \"\"a\"\"\r\nfrom t\";SUCCESS\r\n;;;\r\n1772357400;bob;select 1;FAIL\r\n",
		[]string{`4 01T09:30:00 ann@./  "select \"a\"\nfrom t"`, `7 01T09:30:00 bob@./ failed "select 1"`}},
	{"a_torn_record_costs_only_itself", "queries", "",
		"time,statement\n1772357400,\"select a fr\n1772357401,\"select 2\"\n1772357402\n03/01/2026 09:30,select 3\n1772357403,\"select 4",
		[]string{"2! the record is torn", `3 01T09:30:01 @./  "select 2"`, "4! the record has 1 fields", "5! the time", "6! the record is torn"}},
	{"no_header", "queries", "", "1772357400,select 1\n", []string{"1! the file is neither"}},
	{"empty", "queries", "", "\n", nil},
	{"json_lines_and_arrays", "queries", "Asia/Shanghai",
		`{"time": "2026-03-01 17:30:00", "query": "a", "session_id": 7}` + "\n" + `{"time": 1772357400000, "que` + "\n" +
			"[\n {\n  \"time\": 1772357400,\n  \"sql\": \"b\", \"error\": null\n }, {\"time\": 1772357400, \"sql\": \"c\", \"error\": \"quota\"}\n]",
		[]string{`1 01T09:30:00 @./7  "a"`, "2! the record is torn", `4 01T09:30:00 @./  "b"`, `7 01T09:30:00 @./ failed "c"`}},
	{"ambiguous_zone", "queries", "", "time,sql\n2026-03-01 10:30:00 CET,a\n", []string{"2! the zone of the time"}},
	{"hour_that_repeats", "queries", "Europe/Berlin", "time,sql\n2025-10-26 02:30:00 CEST,a\n2025-10-26 02:30:00 CET,a\n",
		[]string{"2 26T00:30:00", "3 26T01:30:00"}},
	{"csvlog", "postgres", "",
		csvlog(1, "s1", "LOG", "statement: select \"A\"\nfrom t", "") + csvlog(2, "s1", "ERROR", "denied", "select 1") +
			csvlog(3, "s2", "LOG", "duration: 0.1 ms  bind S_1: select $1", "") + csvlog(4, "s2", "LOG", "duration: 0.1 ms  execute S_1: select $1", "") +
			csvlog(5, "s2", "LOG", "execute fetch from S_1/C_2: select $1", "") + csvlog(6, "s3", "LOG", "statement: select torn", "")[:125] + "\n" +
			csvlog(7, "s3", "LOG", "execute <unnamed>: select 2", ""),
		[]string{`1 01T09:30:01 ann@shop./s1 started "select \"A\"\nfrom t"`, `3 01T09:30:02 ann@shop./s1 failed "select 1"`,
			`5 01T09:30:04 ann@shop./s2  "select $1"`, "7! the record is torn", `8 01T09:30:07 ann@shop./s3 started`, `8 01T09:30:07 @./s3  ""`}},
	{"stderr_log", "postgres", "", "2026-03-01 09:30:00.000 UTC [7] LOG:  statement: select 1\n", []string{"1! the record is torn, or not one of"}},
	{"fe_audit_log", "doris", "",
		"2026-03-01 09:30:01,000 [query] |Client=10.0.0.1:7|User=default_cluster:ann|Db=dw|State=EOF|Time(ms)=9|Stmt=select a|b\nfrom internal.dw.t|CpuTimeMS=1|SqlHash=x\n" +
			"2026-03-01 09:30:01,000 [slow_query] |Client=10.0.0.1:7|User=ann|Stmt=select 1|CpuTimeMS=1\n" +
			"2026-03-01 09:30:02,000 [query] |Client=10.0.0.1:7|User=ann|Stmt=select a fr\n" +
			`2026-03-01 09:30:09,000 [query] |Timestamp=2026-03-01 09:30:03.000|User=bob|Ctl=hive|Db=ods|State=ERR|CpuTimeMS=1|` +
			`queriedTablesAndViews=["hive.ods.t","internal.dw.t"]|chosenMViews=["internal.dw.mv"]|IsInternal=false|Stmt=select a -- x\nfrom t` + "\n" +
			"2026-03-01 09:30:04,000 [query] |User=root|CpuTimeMS=1|IsInternal=true|Stmt=select 1\n",
		[]string{`1 01T09:30:01 ann@dw./10.0.0.1:7  "select a|b\nfrom dw.t"`, "4! the record is torn",
			`5 01T09:30:03 bob@hive.ods/ failed "select a -- x\nfrom t" [hive.ods.t dw.t] [dw.mv] []`}},
	{"export_of_audit_log", "doris", "", "time\tuser\tcatalog\tdb\tstate\tchosen_m_views\tstmt\n2026-03-01 09:30:00.5\tann\tinternal\tdw\tEOF\tNULL\tselect \"a\"\\nfrom t\n",
		[]string{`2 01T09:30:00.5 ann@dw./  "select \"a\"\nfrom t"`}},
	{"views_of_starrocks", "doris", "",
		"2026-03-01 09:30:01.000+00:00 [query] |User=ann|Catalog=default_catalog|Db=dw|State=EOF|Stmt=select a from t" +
			"|Digest=|CandidateMVs=daily,weekly,other|HitMvs=daily,weekly\n",
		[]string{`1 01T09:30:01 ann@dw./  "select a from t" [] [daily weekly] []`}},
	{"impala", "impala", "",
		`{"queryText": "insert into b select", "user": "ann", "timestamp": 1772357400, "edges": [{"sources": [1], "targets": [0], "edgeType": "PROJECTION"},` +
			`{"sources": [2], "targets": [0], "edgeType": "PREDICATE"}], "vertices": [{"id": 0, "vertexId": "x", "metadata": {"tableName": "d.b"}},` +
			`{"id": 1, "vertexId": "d.a.s.f", "metadata": {"tableName": "d.a"}}, {"id": 2, "vertexId": "d.a.k"}]}` + "\n" +
			`{"queryText": "select", "timestamp": 1772357400, "edges": [{"sources": [1], "targets": [0]}]}`,
		[]string{`1 01T09:30:00 ann@default./  "insert into b select" [] [] [{{d.b x} [{d.a s.f}] } {{d.b } [{d.a k}] FILTER}]`, "2! an edge refers"}},
	{"hdfs", "hdfs", "",
		hdfsHead + "cmd=open\tsrc=/w/a b/0\tdst=null\tperm=null\tproto=rpc\tcallerContext=tez_ta:attempt_17_0001_3_00_000000_0\n" +
			hdfsHead + "cmd=getfileinfo\tsrc=/w/a\tdst=null\tperm=null\tproto=rpc\tcallerContext=HIVE_QUERY_ID:q1\n" + hdfsHead + "cmd=op\n" +
			hdfsHead + "cmd=rename (options=[NONE])\tsrc=/tmp/0\tdst=/w/b/0\tperm=etl:g:rw-\tproto=rpc\tcallerContext=HIVE_QUERY_ID:q1\n",
		[]string{"1 17_0001_3 /w/a b/0 false", "3! the record is torn", "4 q1 /w/b/0 true"}},
	{"hdfs_without_contexts", "hdfs", "", hdfsHead + "cmd=open\tsrc=/w/a/0\tdst=null\tperm=null\tproto=rpc\n", []string{"1! no access has the caller context"}},
}

func TestRead(t *testing.T) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			got := read(t, Options{Format: c.format, TimeZone: c.zone}, strings.NewReader(c.text))
			if !slices.EqualFunc(got, c.want, strings.HasPrefix) {
				t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(c.want, "\n"))
			}
		})
	}
}

func TestEqualQueriesStayApartAndInOrder(t *testing.T) {
	var ids []string
	var times []time.Time
	text := "time,sql\n1772357400,a\n1772357400,b\n1772357400,a\n1772357401,a\n"
	if err := Read(strings.NewReader(text), Options{Format: "queries", Namespace: "db"}, func(r Record) error {
		ids, times = append(ids, r.Query.ID), append(times, r.Query.Time)
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(ids, []string{"", "", "#2", ""}) || !times[0].Before(times[1]) || !times[1].Before(times[2]) {
		t.Errorf("IDs %q at %v", ids, times)
	}
}

func TestDamagedFiles(t *testing.T) {
	t.Run("cut_gzip", func(t *testing.T) {
		var zipped bytes.Buffer
		z := gzip.NewWriter(&zipped)
		for i := range 5000 {
			fmt.Fprintf(z, "{\"time\": %d, \"sql\": \"select %[1]d\"}\n", 1772357400+i)
		}
		_ = z.Close()
		got := read(t, Options{Format: "queries"}, bytes.NewReader(zipped.Bytes()[:zipped.Len()/2]))
		if len(got) < 1000 || !strings.Contains(got[len(got)-1], "cut or damaged") || strings.Contains(got[len(got)-2], "!") {
			t.Errorf("%d records, the last %q", len(got), got[max(0, len(got)-2):])
		}
	})
	t.Run("endless_line", func(t *testing.T) {
		got := read(t, Options{Format: "queries"}, strings.NewReader("time,sql\n"+strings.Repeat("x", maxRecord+1)+"\n1772357400,a\n"))
		if !slices.EqualFunc(got, []string{"2! " + tooLong, "3 01T"}, strings.HasPrefix) {
			t.Error(got)
		}
	})
}

func FuzzRead(f *testing.F) {
	for _, c := range cases {
		f.Add(c.text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if strings.HasPrefix(text, "\x1f\x8b") {
			return // a damaged stream is an error of reading
		}
		for format := range formats {
			if got := read(t, Options{Format: format}, strings.NewReader(text)); len(got) > len(text)+1 {
				t.Errorf("%s: %d records in %d bytes", format, len(got), len(text))
			}
		}
	})
}
