package atlas

import (
	"strings"
	"testing"
)

func TestHiveProcessesAreCorrected(t *testing.T) {
	a, b := ref("hive_table", "db.a@c"), ref("hive_table", "db.b@c")
	folder := def("hdfs_path", "/out", `, "path": "/Out", "clusterName": "c"`)
	for _, c := range []struct{ name, sql, inputs, outputs, want string }{
		{"QUERY:db.a@c:1:db.s_temp-4f@c:1->:INSERT:db.b@c:1", "q", a, b, "reads db.a reads db.s_temp-4f TEMP"},
		{"QUERY:db.a@c:1:db.below_view@c:1->:INSERT:db.b@c:1", "q", a, b, "reads db.a writes db.b"},
		{"QUERY:db.a@c:1:db.b@c:1->:INSERT:db.b@c:1", "q", a + "," + b, "", "reads db.b writes db.b"},
		{"QUERY:db.values__tmp__table__1_temp-4f@c:1->:INSERT:db.b@c:1", "q", "", b, ": writes db.b"},
		{"QUERY:db.a@c:1->", "insert overwrite directory '/out'", a, folder, "writes hdfs://nn:8020 /Out"},
		{"QUERY:db.a@c:1->", "insert overwrite local directory '/out'", a, folder, "writes file /Out"},
	} {
		s := newStream()
		s.Clusters = Clusters{{"c", "hdfs://nn:8020"}}
		process := def("hive_process", c.name, `, "queryText": "`+c.sql+`"`+flow(c.inputs, c.outputs))
		if got := summary(s.send(create(process))); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestOmittedInputOfANewTableIsMarked(t *testing.T) {
	for query, tags := range map[string]int{"select * from a, s": 1, "with s as (select 1) select * from db.A, s": 0} {
		process := def("hive_process", "db.b@c:1", flow(ref("hive_table", "db.a@c"), ref("hive_table", "db.b@c"))+
			`, "operationType": "CREATETABLE_AS_SELECT", "queryText": "create table b as `+query+`"`)
		if got := newStream().send(create(process)).Deltas[0].Content.Facts.Tags; len(got) != tags {
			t.Errorf("%s: got %v", query, got)
		}
	}
}
