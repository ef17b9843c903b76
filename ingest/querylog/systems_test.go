package querylog

import (
	"fmt"
	"strings"
	"testing"
)

func TestRecordsOfOtherSystems(t *testing.T) {
	const doris = "2026-03-01 09:30:01,000 [query] |Ctl=internal|Db=dw|CpuTimeMS=1|Stmt="
	const starRocks = "2026-03-01 17:30:01.100+08:00 [query] |Timestamp=1772357400000|Catalog=default_catalog|Db=dw|Time=9|Stmt="
	for name, c := range map[string]struct{ format, text, want string }{
		"cut":            {"doris", doris + "select a fr ... /* truncated. audit_plugin_max_sql_length=11 */", "dw. select a fr|raise audit_plugin_max_sql_length|"},
		"only_cr":        {"queries", "time,sql,note\r1772357400,select 1,x", ". select 1||"},
		"cut_values":     {"doris", doris + "insert into t values (1 ... /* total 2 rows, truncated audit_plugin_max_sql_length=9 */", ""},
		"starrocks":      {"doris", starRocks + "select a|b from default_catalog.ods.t|Digest=|IsForwardToLeader=false", "dw. select a|b from ods.t||"},
		"starrocks_torn": {"doris", starRocks + "select a fr", "the record is torn"},
		"starrocks_use":  {"doris", starRocks + "use default_catalog.ods|Digest=", ""},
		"starrocks_json": {"doris", `{"Timestamp": 1772357400000, "Time": 9, "Catalog": "default_catalog", "Db": "dw", "Stmt": "select 1"}`, "dw. select 1||"},
		"starrocks_table": {"queries", "timestamp,queryType,catalog,db,stmt\n1772357400,connection,,,\n1772357400,query,default_catalog,dw,select 1",
			"dw. select 1||"},
		"destination_object": {"queries", `{"time": 1772357400, "query": "q", "destination_table": {"project_id": "p", "dataset_id": "d", "table_id": "t"}}`,
			". q||p.d.t"},
		"mysql_8_command": {"queries", `{"time": 1798860998.018550, "user": "root", "session": 21, "database": "shop", "statement": "Init DB"}`, ""},
		"destination_columns": {"queries",
			"time,note,query,destination_table.project_id,destination_table.dataset_id,destination_table.table_id\n2026-03-01 10:00:00+0000,x,q,p,d,t", ". q||p.d.t"},
	} {
		got := ""
		err := Read(strings.NewReader(c.text+"\n"), Options{Format: c.format, Namespace: "mysql://fe:9030"}, func(r Record) error {
			got += r.Fault
			if q := r.Query; q != nil {
				_, remedy, _ := strings.Cut(q.Truncated, "; ")
				got += fmt.Sprintf("%s.%s %s|%s|%s", q.Database, q.Schema, q.Statement, remedy, q.Destination)
			}
			return nil
		})
		if err != nil || got != c.want {
			t.Errorf("%s: got %q (%v), want %q", name, got, err, c.want)
		}
	}
}
