package atlas

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/testkit/statetest"
)

var now = time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)

// A stream decodes messages one after the other.
type stream struct {
	Options
	state    statetest.Map
	received int
}

func newStream() *stream { return &stream{state: statetest.Map{}} }

func (s *stream) send(message string) ingest.Decoded {
	s.received++
	unknown := func(ingest.Message) ingest.Decoded { return ingest.Reject("$", "no format") }
	m := ingest.Message{Body: []byte(message), Region: "r", Received: now.Add(time.Duration(s.received))}
	return Formats(s.Options).Decoder(unknown)(m).Resumed(s.state)
}

// keys returns the keys of the state that have a prefix.
func (s *stream) keys(prefix string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.state)), func(key string) bool { return !strings.HasPrefix(key, prefix) })
}

// summary describes a result, a delta or a fault a line.
func summary(d ingest.Decoded) string {
	var lines []string
	name := func(n graph.Name) string { n.Region = ""; return strings.TrimPrefix(n.String(), "hive://c ") }
	for _, x := range d.Deltas {
		var words []string
		add := func(label string, value any) {
			if s := fmt.Sprint(value); s != "" && s != "[]" && s != " " {
				words = append(words, label+s)
			}
		}
		add("", name(x.Subject)+":")
		add("origin=", strings.TrimPrefix(x.Origin, Origin))
		add("run=", x.Run)
		if x.State == graph.Deleting {
			add("", "retracted")
		}
		for i, w := range slices.Concat(x.Content.Reads, x.Content.Writes) {
			if i < len(x.Content.Reads) {
				add("reads ", name(w.Name))
			} else if w.Name != x.Subject {
				add("writes ", name(w.Name))
			}
			add("", w.Lifecycle)
			add("", w.Facts.Kind)
			add("owners=", w.Facts.Owners)
			add("about=", w.Facts.Description)
			for _, f := range w.Facts.Columns {
				add("", f.Path+":"+f.Type)
			}
			for _, t := range w.Facts.Tags {
				add("#", strings.Trim(t.Column+"/"+t.Name+"/"+t.Value, "/"))
			}
			for _, a := range w.Aliases {
				add("at ", name(a.From))
			}
			for _, c := range cmp.Or(w.Lineage, &graph.Lineage{}).Columns {
				for _, in := range c.Inputs {
					add("", fmt.Sprintf("%s<%s(%s)", c.Column, name(in.Name), in.Kinds))
				}
			}
		}
		add("sql=", x.Content.SQL)
		lines = append(lines, strings.Join(words, " "))
	}
	for _, r := range d.Rejected {
		lines = append(lines, map[bool]string{true: "rejected: ", false: "warning: "}[d.Fatal()]+r.Reason)
	}
	return strings.Join(lines, "\n")
}

func at(second int, message string) string {
	return fmt.Sprintf(`{"version": {"version": "1.0.0"}, "msgCreationTime": %d, "message": %s}`, 1_700_000_000_000+1000*second, message)
}

func ref(typeName, name string) string {
	return fmt.Sprintf(`{"typeName": %q, "uniqueAttributes": {"qualifiedName": %q}}`, typeName, name)
}

// def returns an entity. more are further attributes, each after a comma.
func def(typeName, name, more string) string {
	return fmt.Sprintf(`{"typeName": %q, "guid": %q, "attributes": {"qualifiedName": %[2]q %s}}`, typeName, name, more)
}

func tagged(entity, tag string) string {
	return `{"classifications": [{"typeName": "` + tag + `"}], ` + entity[1:]
}

func flow(inputs, outputs string) string {
	return `, "inputs": [` + inputs + `], "outputs": [` + outputs + `]`
}

func create(entities ...string) string {
	return `{"type": "ENTITY_CREATE_V2", "entities": {"entities": [` + strings.Join(entities, ",") + `]}}`
}

func update(typeName, name, attributes string) string {
	return fmt.Sprintf(`{"type": "ENTITY_PARTIAL_UPDATE_V2", "entityId": %s, "entity": {"entity": {"typeName": %q, "attributes": {%s}}}}`,
		ref(typeName, name), typeName, attributes)
}

func remove(typeName, name string) string {
	return `{"type": "ENTITY_DELETE_V2", "entities": [` + ref(typeName, name) + `]}`
}

// tableOf returns the entities of a table with the columns id and mail, and the partition key day.
func tableOf(name string, tags bool) string {
	mail := def("hive_column", name+".mail@c", `, "name": "mail", "type": "string", "position": 1`)
	if tags {
		mail = tagged(mail, "PII")
	}
	return strings.Join([]string{
		def("hive_table", name+"@c", fmt.Sprintf(`, "owner": "ann", "tableType": "MANAGED_TABLE", "sd": {"guid": "%s@c_storage"},
			"columns": [{"guid": "%[1]s.mail@c"}, {"guid": "%[1]s.id@c"}], "partitionKeys": [{"guid": "%[1]s.day@c"}]`, name)),
		mail, def("hive_column", name+".id@c", `, "name": "id", "type": "int", "position": 0`),
		def("hive_column", name+".day@c", `, "name": "day", "type": "date", "position": 0`),
		def("hive_storagedesc", name+"@c_storage", `, "location": "hdfs://nn/w/t"`),
	}, ",")
}

const (
	schema    = "TABLE owners=[ann] id:int mail:string day:date"
	described = schema + " #mail/PII at hdfs://nn:8020 /w/t"
	dropped   = "db.t: DROP\ndb.t: origin=/location writes hdfs://nn:8020 /w/t DROP"
)

func TestMessages(t *testing.T) {
	a, b := ref("hive_table", "db.a@c"), ref("hive_table", "db.b@c")
	columns := strings.Repeat(","+ref("hive_column", "db.a.x@c"), 1001)[1:]
	table := at(1, create(tableOf("db.t", true)))
	rename := update("hive_table", "db.t@c", `"qualifiedName": "db.u@c"`)
	renameDDL := create(def("hive_table_ddl", "db.u@c:1", `, "queryText": "ALTER TABLE t RENAME TO u", "table": `+ref("hive_table", "db.u@c")))
	renamed := "db.t: retracted\ndb.t: origin=/rename writes db.u RENAME\ndb.u: " + described
	spark := func(id int, in, out string) string {
		return at(id, create(def("spark_process", "app_1", fmt.Sprintf(`, "executionId": %d`, id)+flow(in, out))))
	}
	v1Table := `{"id": {"id": "-1"}, "typeName": "hive_table", "traits": {"Gold": {"values": {"level": 2}}}, "values": {"qualifiedName": "db.t@c",
		"columns": [{"id": {"id": "-2"}, "typeName": "hive_column", "values": {"qualifiedName": "db.t.id@c", "name": "id", "type": "int"}}]}}`
	v1Process := `{"id": {"id": "-3"}, "typeName": "hive_process", "values": {"qualifiedName": "db.t@c:5", "queryId": "q",
		"endTime": "2017-01-01T00:00:00.000Z", "inputs": [], "outputs": [{"id": "-1", "typeName": "hive_table"}]}}`
	v1 := `{"version": {"version": "1.0.0"}, "message": {"entities": [` + v1Table + `,` + v1Process + `], "type": "ENTITY_FULL_UPDATE"}}`
	const v1Target = `"typeName": "hive_table", "attribute": "qualifiedName", "attributeValue": "db.t@c"`
	export := func(updated int64) string {
		entities := strings.ReplaceAll(tableOf("db.t", true), `"attributes"`, fmt.Sprintf(`"updateTime": %d, "attributes"`, updated))
		return `{"type": "IMPORT_ENTITY", "entities": [` + strings.ReplaceAll(entities, "ann", "bob") + `]}`
	}

	// The summary is that of the last message.
	for name, c := range map[string]struct {
		messages []string
		want     string
	}{
		"table":                         {[]string{table}, "db.t: " + described},
		"full_update_keeps_tags":        {[]string{table, at(2, create(tableOf("db.t", false)))}, "db.t: " + described},
		"reference_keeps_schema":        {[]string{table, at(2, create(def("hive_table", "db.t@c", "")))}, "db.t: " + described},
		"late_partial_update":           {[]string{table, at(0, update("hive_table", "db.t@c", `"owner": "bob"`))}, ""},
		"partial_update_of_unknown":     {[]string{update("hive_table", "db.t@c", `"comment": "new"`)}, "db.t: about=new"},
		"column_of_unknown_table":       {[]string{update("hive_column", "db.t.id@c", `"type": "long"`)}, ""},
		"rename":                        {[]string{table, at(2, rename)}, renamed},
		"rename_by_statement":           {[]string{table, at(2, renameDDL)}, renamed},
		"rename_reported_twice":         {[]string{table, at(2, rename), at(3, renameDDL)}, "db.u: " + described},
		"rename_begins_with_columns":    {[]string{table, at(2, update("hive_column", "db.t.id@c", `"qualifiedName": "db.u.id@c"`))}, ""},
		"drop":                          {[]string{table, at(2, remove("hive_table", "db.t@c"))}, dropped},
		"drop_forgets":                  {[]string{table, remove("hive_table", "db.t@c"), create(def("hive_table", "db.t@c", ""))}, "db.t:"},
		"export_replaces_older":         {[]string{table, export(1_700_000_005_000)}, "db.t: " + strings.Replace(described, "ann", "bob", 1)},
		"older_export_adds_tags":        {[]string{at(1, create(tableOf("db.t", false))), export(5)}, "db.t: " + described},
		"version_1":                     {[]string{v1}, "db.t: id:int #Gold/level=2\ncreate db.t: run=q writes db.t"},
		"version_1_deletion":            {[]string{v1, `{"type": "ENTITY_DELETE", ` + v1Target + `}`}, "db.t: DROP"},
		"type_definitions":              {[]string{`{"type": "TYPE_CREATE", "typesDef": {}}`}, ""},
		"database":                      {[]string{create(def("hive_db", "db@c", ""))}, ""},
		"process_without_data":          {[]string{create(def("hive_process", "db.t@c:1", flow("", "")))}, ""},
		"delete_hive_process":           {[]string{remove("hive_process", "db.t@c:17")}, "create db.t: retracted"},
		"delete_process_of_other_types": {[]string{remove("etl", "nightly")}, "atlas://etl nightly: retracted"},
		"partial_update": {
			[]string{table, at(2, update("hive_table", "db.t@c", `"owner": "bob"`))}, "db.t: " + strings.Replace(described, "ann", "bob", 1),
		},
		"late_partial_update_of_another_attribute": {
			[]string{table, at(3, remove("hive_column", "db.t.mail@c")), at(2, update("hive_table", "db.t@c", `"owner": "bob"`))},
			"db.t: TABLE owners=[bob] id:int day:date at hdfs://nn:8020 /w/t",
		},
		"late_partial_update_of_the_same_attribute": {
			[]string{table, at(3, update("hive_table", "db.t@c", `"owner": "ann"`)), at(2, update("hive_table", "db.t@c", `"owner": "bob"`))},
			"db.t: " + described,
		},
		"version_1_partial_update": {
			[]string{v1, `{"type": "ENTITY_PARTIAL_UPDATE", ` + v1Target + `,
				"entity": {"typeName": "hive_table", "values": {"owner": "bob"}}}`},
			"db.t: owners=[bob] id:int #Gold/level=2",
		},
		"rename_column": {
			[]string{table, at(2, update("hive_column", "db.t.mail@c", `"qualifiedName": "db.t.email@c", "name": "email"`))},
			"db.t: TABLE owners=[ann] id:int email:string day:date #email/PII at hdfs://nn:8020 /w/t email<db.t#mail(IDENTITY)",
		},
		"drop_column": {
			[]string{table, at(2, remove("hive_column", "db.t.mail@c"))}, "db.t: TABLE owners=[ann] id:int day:date at hdfs://nn:8020 /w/t",
		},
		"drop_database": {
			[]string{table, at(1, create(tableOf("db2.t", false))), spark(2, a, b), at(3, remove("hive_db", "db@c"))},
			"db.a: DROP\ndb.b: DROP\ndb.t: DROP",
		},
		"impala_lists_some_columns": {
			[]string{table, at(2, create(def("hive_table", "db.t@c", `, "owner": "eve", "columns": [`+def("hive_column", "db.t.id@c", "")+`]`)))},
			"db.t: " + described,
		},
		"view": {
			[]string{create(def("hive_table", "db.v@c", `, "tableType": "VIRTUAL_VIEW", "viewExpandedText": "SELECT 1"`))},
			"db.v: VIEW\ncreate db.v: origin=/view writes db.v sql=CREATE VIEW `db`.`v` AS SELECT 1",
		},
		"table_replaces_view": {
			[]string{
				at(1, create(def("hive_table", "db.v@c", `, "tableType": "VIRTUAL_VIEW", "viewExpandedText": "SELECT 1"`))),
				at(2, remove("hive_table", "db.v@c")),
				at(3, create(def("hive_table", "db.v@c", `, "tableType": "MANAGED_TABLE"`))),
			},
			"db.v: TABLE\ncreate db.v: origin=/view retracted\ncreate db.v: retracted",
		},
		"query": {
			[]string{create(
				def("hive_process", "QUERY:db.a@c:1->:INSERT_OVERWRITE:db.b@c:2", flow(a, b)),
				def("hive_process_execution", "x", `, "queryId": "q7", "queryText": "q",
					"process": {"guid": "QUERY:db.a@c:1->:INSERT_OVERWRITE:db.b@c:2"}`),
				def("hive_column_lineage", "y", `, "depenendencyType": "EXPRESSION",
					"query": {"guid": "QUERY:db.a@c:1->:INSERT_OVERWRITE:db.b@c:2"}`+
					flow(ref("hive_column", "db.a.x@c"), ref("hive_column", "db.b.y@c"))),
			)},
			"query db.a -> db.b: run=q7 reads db.a writes db.b y<db.a#x(TRANSFORMATION) sql=q",
		},
		"input_has_own_origin": {
			[]string{create(tableOf("db.t", true), def("hive_process", "db.b@c:1", flow(`{"guid": "db.t@c"}`, b)))},
			"db.t: origin=/input " + described + "\ncreate db.b: reads db.t writes db.b",
		},
		"load_of_a_partition": {
			[]string{create(def("hive_process", "LOAD:hdfs://nn/in/day=1@c->:db.b@c:2",
				`, "operationType": "LOAD"`+flow(ref("hdfs_path", "hdfs://nn/in/day=1@c"), b)))},
			"load hdfs://nn:8020/in -> db.b: reads hdfs://nn:8020 /in writes db.b",
		},
		"temporary_table": {
			[]string{create(def("hive_table", "db.s_temp-4f@c", `, "temporary": true`),
				def("hive_process", "db.s_temp-4f@c:1", flow(a, `{"guid": "db.s_temp-4f@c"}`)))},
			"create db.s: reads db.a writes db.s_temp-4f TEMPORARY_TABLE",
		},
		"spark_is_named_by_data": {[]string{spark(1, a, b), spark(2, b, a)}, "spark db.b -> db.a: run=app_1-2 reads db.b writes db.a"},
		"delete_spark_process":   {[]string{spark(1, a, b), remove("spark_process", "app_1")}, "spark db.a -> db.b: retracted"},
		"other_process": {
			[]string{create(def("etl", "nightly", flow(ref("feed", "prices"), ref("kafka_topic", "prices@c"))))},
			"atlas://etl nightly: reads atlas://feed prices writes kafka://c prices",
		},
		"unknown_type": {
			[]string{create(def("feed", "prices", ""))},
			"atlas://feed prices:\nwarning: the type of feed \"prices\" is not known, and it has no inputs or outputs; it is kept as a data store",
		},
		"dangling_reference": {
			[]string{create(def("etl", "e", flow(`{"typeName": "hive_table", "guid": "7"}`, b)))},
			"atlas://etl e: writes db.b\nwarning: hive_table \"7\" has no qualifiedName, and the message has no entity with its GUID",
		},
		"too_many_flows": {
			[]string{create(def("etl", "e", flow(columns, columns)))},
			"atlas://etl e: reads db.a writes db.a\n" +
				`warning: the columns of etl "e" are ignored: the message has more than 1000000 flows between columns`,
		},
		"half_a_process": {
			[]string{update("etl", "e", `"inputs": [`+a+`]`)}, `rejected: a partial update of etl "e" must have both its inputs and its outputs`,
		},
		"deletion_by_GUID": {
			[]string{`{"type": "ENTITY_DELETE_V2", "entities": [{"guid": "7"}]}`},
			`rejected: entity "7" can't be deleted without its typeName and qualifiedName`,
		},
		"unknown_message": {[]string{at(1, `{"type": "HELLO"}`)}, `rejected: "HELLO" is not a known type of Atlas' messages`},
		"newer_version": {
			[]string{`{"version": {"version": "2.0.0"}, "message": {}}`}, `rejected: version "2.0.0" of Atlas' messages is not known; only 1 is`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStream()
			var last ingest.Decoded
			for _, m := range c.messages {
				last = s.send(m)
			}
			if got := summary(last); got != c.want {
				t.Errorf("got\n%s\nwant\n%s", got, c.want)
			}
		})
	}
}

func TestMessagesOfOneMillisecondKeepTheirOrder(t *testing.T) {
	s, last := newStream(), int64(0)
	for _, m := range []string{create(tableOf("db.t", false)), remove("hive_table", "db.t@c"), create(tableOf("db.t", false))} {
		d := s.send(at(1, m)).Deltas[0]
		if d.Time <= last {
			t.Errorf("%s is not after the message before", m)
		}
		last = d.Time
	}
}

func TestShortLivedTablesLeaveNoState(t *testing.T) {
	s := newStream()
	s.Transient = func(n graph.Name) bool { return strings.HasPrefix(n.Name, "tmp.") }
	for _, name := range []string{"db.t_temp-1", "tmp.t", "db.dropped"} {
		table := `{"guid": "` + name + `@c"}`
		s.send(create(tableOf(name, true), def("hive_process", name+"@c:1", flow(table, table))))
	}
	s.send(remove("hive_table", "db.dropped@c"))
	if keys := s.keys(""); !slices.Equal(keys, []string{sequenceKey}) {
		t.Errorf("the state has %q", keys)
	}
	if got := summary(s.send(update("hive_table", "tmp.t@c", `"owner": "bob"`))); got != "" {
		t.Errorf("a partial update replaces the description: %s", got)
	}
	s.send(create(def("spark_process", "app", flow("", ref("hive_table", "tmp.t@c")))))
	before := len(s.keys(processPrefix))
	if Expire(s.state, now.AddDate(0, 0, processDays+1)); before != 1 || len(s.keys(processPrefix)) != 0 {
		t.Errorf("%d names of processes have become %q", before, s.keys(processPrefix))
	}
}

func TestStateHasNoSecrets(t *testing.T) {
	s := newStream()
	store := def(sqoopStoreType, "mysql --url jdbc:mysql://ann:hunter2@db/shop --table t", "")
	s.send(create(store, def("hive_table", "db.t@c", `, "comment": "password=hunter2",
		"sd": `+def("hive_storagedesc", "sd", `, "location": "s3a://key:hunter2@lake/t"`))))
	s.send(create(def("spark_process", "password=hunter2", flow(ref("feed", "https://ann:hunter2@host/x"), store))))
	if len(s.keys(tablePrefix)) != 3 {
		t.Errorf("the state has %q", s.keys(""))
	}
	for key, value := range s.state {
		if strings.Contains(key+string(value), "hunter2") {
			t.Errorf("%q: %s", key, value)
		}
	}
}

func compressed(message string) string {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	_, _ = z.Write([]byte(message))
	_ = z.Close()
	return b.String()
}

// split returns the parts of a message, as a hook makes them.
func split(id, message, compression string, n int) (parts []string) {
	if compression == gzipped {
		message = compressed(message)
	}
	encoded := base64.StdEncoding.EncodeToString([]byte(message))
	for i := range n {
		parts = append(parts, partOf(id, compression, i, n, encoded[i*len(encoded)/n:(i+1)*len(encoded)/n]))
	}
	return parts
}

func partOf(id, compression string, i, n int, text string) string {
	return fmt.Sprintf(`{"msgId": %q, "msgCompressionKind": %q, "msgSplitIdx": %d, "msgSplitCount": %d, "message": %q}`,
		id, compression, i, n, text)
}

func FuzzDecoder(f *testing.F) {
	table := at(1, create(tableOf("db.t", true)))
	f.Add(table, update("hive_column", "db.t.id@c", `"qualifiedName": "db.t.key@c"`))
	f.Add(table, update("hive_table", "db.t@c", `"qualifiedName": "db.u@c"`))
	f.Add(table, remove("hive_db", "db@c"))
	f.Add(create(def("spark_process", "a", flow(ref("hdfs_path", "/a@c"), ref("hive_column", "db.t.id@c")))), remove("spark_process", "a"))
	parts := split("m", table, gzipped, 2)
	f.Add(parts[1], parts[0])
	f.Fuzz(func(t *testing.T, first, second string) {
		s := newStream()
		for _, message := range []string{first, second} {
			for _, d := range s.send(message).Deltas {
				d.Content.EachName(d.Subject, func(n graph.Name, _ bool) {
					if err := n.Check(); err != nil || d.Time <= 0 {
						t.Errorf("%q at %d: %v", n, d.Time, err)
					}
				})
			}
		}
		if Expire(s.state, now.AddDate(1, 0, 0)); len(s.keys(partPrefix))+len(s.keys(splitPrefix)) > 0 {
			t.Errorf("parts stay: %q", s.keys(""))
		}
	})
}
