package program

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

// An environment of Flink is known by its methods. Its streams are unknown values with rows.
func init() {
	register(library{
		words: "executeSql sqlQuery execute_sql sql_query addSource fromSource addSink sinkTo from_source add_source sqlUpdate",
		adopt: func(r *reader, u *eval.Unknown, attribute string) eval.Value {
			isPython := strings.Contains(attribute, "_") || attribute == "from"
			if flinkMethods[attribute] == nil || u.Path != "" || isPython && !r.mentions("flink") {
				return nil
			}
			return flinkEnvironment{r}
		},
		methods: map[string]func(*reader, *eval.Unknown, eval.Args) eval.Value{
			"addSource fromSource add_source from_source": func(r *reader, _ *eval.Unknown, a eval.Args) eval.Value {
				source := a.Get(0, "source", "source_func")
				if own, ok := source.(*eval.Instance); ok {
					r.callEach(own, nil, "open", "run")
					return r.m.Derived(own.Fields)
				}
				rows := r.read(r.endpoints(source, "source")...)
				rows.Unchanged = false
				return rows
			},
			"addSink sinkTo add_sink sink_to": func(r *reader, stream *eval.Unknown, a eval.Args) eval.Value {
				r.sink(stream, a.Get(0, "sink", "sink_func"))
				return r.m.Derived()
			},
		},
	})
	flinkMethods = eval.Methods[flinkEnvironment]{
		"executeSql execute_sql sqlUpdate addInsertSql add_insert_sql": func(m *eval.Machine, e flinkEnvironment, a eval.Args) eval.Value {
			if text, ok := e.r.sqlOf(a.Get(0)); ok {
				e.run(text)
			}
			return m.Derived()
		},
		"sqlQuery sql_query": func(m *eval.Machine, e flinkEnvironment, a eval.Args) eval.Value {
			if text, ok := e.r.sqlOf(a.Get(0)); ok {
				return &flinkTable{flinkEnvironment: e, query: text}
			}
			return m.Derived()
		},
		"from from_path": func(m *eval.Machine, e flinkEnvironment, a eval.Args) eval.Value {
			return &flinkTable{flinkEnvironment: e, name: m.Text(a.Get(0))}
		},
		"fromDataStream fromChangelogStream from_data_stream": func(_ *eval.Machine, e flinkEnvironment, a eval.Args) eval.Value {
			return e.tableOf(a.Get(0))
		},
		"createTemporaryView create_temporary_view registerTable registerDataStream": func(m *eval.Machine, e flinkEnvironment, a eval.Args) eval.Value {
			e.run(e.tableOf(a.Get(1)).after("CREATE TEMPORARY VIEW " + m.Text(a.Get(0)) + " AS "))
			return nil
		},
		"addInsert add_insert": func(m *eval.Machine, e flinkEnvironment, a eval.Args) eval.Value {
			e.run(e.tableOf(a.Get(1)).after("INSERT INTO " + m.Text(a.Get(0)) + " "))
			return m.Derived()
		},
		"toDataStream toAppendStream toRetractStream toChangelogStream to_data_stream to_changelog_stream": func(_ *eval.Machine, e flinkEnvironment, a eval.Args) eval.Value {
			return &eval.Unknown{Rows: e.tableOf(a.Get(0)).Carried(e.r.m)}
		},
		"useCatalog useDatabase use_catalog use_database": func(m *eval.Machine, e flinkEnvironment, a eval.Args) eval.Value {
			e.run("USE " + map[bool]string{true: "CATALOG "}[strings.HasSuffix(a.Name, "atalog")] + m.Text(a.Get(0)))
			return nil
		},
	}.Split()
}

// A flinkEnvironment is a TableEnvironment or a StatementSet.
type flinkEnvironment struct{ r *reader }

var flinkMethods eval.Methods[flinkEnvironment]

// Attribute implements eval.Object.
func (e flinkEnvironment) Attribute(_ *eval.Machine, name string) (eval.Value, bool) {
	return flinkMethods.Bind(e, name)
}

func (e flinkEnvironment) target() target {
	return target{task.Database{Namespace: e.r.Addresses().Named("flink", "", "", "").Namespace}, "flink"}
}

func (e flinkEnvironment) run(text string) {
	e.r.runText(e.target(), text)
	e.r.followLocal(e.target(), e.r.text(text))
}

// tableOf returns a table, or one over the rows of a stream or of calls that are not followed.
func (e flinkEnvironment) tableOf(v eval.Value) *flinkTable {
	if t, ok := v.(*flinkTable); ok {
		return t
	}
	t := &flinkTable{flinkEnvironment: e, name: e.newName("stream")}
	e.r.defineLocal(e.target(), t.name, v)
	return t
}

func (e flinkEnvironment) newName(prefix string) string {
	e.r.flinkTables++
	return prefix + "_" + strconv.Itoa(e.r.flinkTables)
}

// A flinkTable is a Table. It has a query or a name, or both once it has been written into SQL.
type flinkTable struct {
	flinkEnvironment
	query, name string
}

// after returns a statement that ends with the query of the table.
func (t *flinkTable) after(head string) string {
	if t.query == "" {
		return head + "SELECT * FROM " + t.name
	}
	return t.r.m.Rewritten(head+strings.TrimSpace(t.query), t.query)
}

// String returns the name by which SQL can read the table.
func (t *flinkTable) String() string {
	if t.name == "" {
		t.name = t.newName("table")
		t.run(t.after("CREATE TEMPORARY VIEW " + t.name + " AS "))
	}
	return t.name
}

// Carried implements eval.Carrier.
func (t *flinkTable) Carried(*eval.Machine) []eval.Rows {
	r, at := t.r, t.target()
	query := r.text(t.after(""))
	return append(r.followLocal(at, query), Source{SQL: r.standalone(at, query), Dialect: at.dialect, Database: at.db})
}

// Attribute implements eval.Object. The other operations of the Table API are followed by table.
func (t *flinkTable) Attribute(_ *eval.Machine, name string) (eval.Value, bool) {
	return eval.Method(func(m *eval.Machine, a eval.Args) eval.Value {
		switch name {
		case "executeInsert", "insertInto", "execute_insert":
			t.run(t.after("INSERT INTO " + m.Text(a.Get(0)) + " "))
		case "execute":
			t.run(t.after(""))
		case "toString":
			return t.String()
		case "printSchema", "print_schema", "explain":
		default:
			return t.tableOf(m.Derived(append(a.Values(), t)...))
		}
		return m.Derived()
	}), true
}

// callEach calls the methods with some names that an instance has, as its framework would.
func (r *reader) callEach(of *eval.Instance, first eval.Value, names ...string) {
	for _, name := range names {
		if r.m.HasMember(of, name) {
			r.m.CallOpenly(r.m.Attribute(of, name), eval.Positional(r.m.Derived(first)))
		}
	}
}

// sink writes the rows of a stream.
func (r *reader) sink(stream *eval.Unknown, sink eval.Value) {
	settings := settingsOf(sink)
	if own, ok := sink.(*eval.Instance); ok {
		before := len(r.work.Transfers) + len(r.work.statements)
		r.callEach(own, stream, "open", "invoke")
		if len(r.work.Transfers)+len(r.work.statements) == before && r.work.isNew(own.ClassName()) {
			r.problem(problem.SinkClassSkipped.New(own.ClassName()))
		}
		return
	}
	if _, ok := settings["JdbcSink"]; ok {
		c := r.connect("", eval.Positional(either(settings["withUrl"].Get(0), settings["with_url"].Get(0))))
		c.execute(either(settings["sink"].Get(0), settings["exactlyOnceSink"].Get(0), sink), []eval.Value{r.m.Derived(stream)})
		return
	}
	for _, to := range r.endpoints(sink, "sink") {
		if to.Name != "" {
			r.transfer(Transfer{To: to}, stream)
		}
	}
}

// endpoints returns the data stores of a source or a sink of a stream.
func (r *reader) endpoints(v eval.Value, what string) (refs []task.Ref) {
	settings := settingsOf(v)
	get := func(names ...string) eval.Value {
		for _, name := range names {
			if a := settings[name]; a.List != nil {
				return eval.ListOf(r.flat(a.List...)...)
			}
		}
		return nil
	}
	one := func(names ...string) string { return strings.Join(r.texts(get(names...)), ",") }
	classes := slices.Sorted(maps.Keys(settings))
	class := func(prefix string) (eval.Args, bool) {
		if at := slices.IndexFunc(classes, func(name string) bool { return strings.HasPrefix(name, prefix) }); at >= 0 {
			return settings[classes[at]], true
		}
		return eval.Args{}, false
	}
	var db task.Database
	var names eval.Value
	if old, ok := class("FlinkKafka"); ok {
		db, names = r.legacyKafka(old)
	} else if _, ok := class("KafkaS"); ok {
		properties := eval.Positional(settings["setProperties"].Get(0), settings["setKafkaProducerConfig"].Get(0))
		brokers := cmp.Or(one("setBootstrapServers", "set_bootstrap_servers"), r.text(r.bootstrapServers(properties)))
		db = task.Database(r.Addresses().At("kafka", brokers, ""))
		names = get("setTopics", "setTopic", "set_topics", "set_topic")
	} else if get("tableList", "databaseList") != nil {
		db, names = r.database(r.platformIn(strings.Join(classes, " ")), one("hostname"), one("port"), ""), get("tableList")
	} else if get("setTableIdentifier") != nil {
		db, names = task.Database(r.Addresses().Frontend(one("setFenodes"), "", "")), get("setTableIdentifier")
	} else if _, ok := class("File"); ok || get("forRowFormat", "forBulkFormat") != nil {
		for _, part := range r.flat(get("forRowFormat", "forBulkFormat", "forRecordStreamFormat", "forBulkFileFormat")) {
			if path, ok := part.(*eval.Unknown); ok && path.Callee != nil && path.Callee.Member == "Path" {
				return r.files(path.Args.Get(0))
			}
		}
	}
	for _, name := range classes {
		names = either(r.topicOfRecords(settings[name]), names)
	}
	if names == nil {
		r.problem(problem.StreamStoresUnknown.New(what))
	}
	for _, name := range r.texts(names) {
		for part := range strings.SplitSeq(name, ",") {
			refs = append(refs, r.table(db, strings.TrimSpace(part)))
		}
	}
	return refs
}

// topicOfRecords returns the topic that a serializer of the program among some arguments gives to each record, or nil.
func (r *reader) topicOfRecords(a eval.Args) eval.Value {
	for _, v := range a.Values() {
		if own, ok := v.(*eval.Instance); ok && r.m.HasMember(own, "serialize") {
			if record, ok := settingsOf(r.m.CallOpenly(r.m.Attribute(own, "serialize"), eval.Args{}))["ProducerRecord"]; ok {
				return record.Get(0)
			}
		}
	}
	return nil
}

// legacyKafka returns the broker and the topics of a FlinkKafkaConsumer or a FlinkKafkaProducer. The latter may begin with the brokers.
func (r *reader) legacyKafka(a eval.Args) (task.Database, eval.Value) {
	var brokers eval.Value
	if _, isTopic := a.Get(1).(string); isTopic {
		brokers, a = a.Get(0), a.From(1)
	}
	return task.Database(r.Addresses().At("kafka", r.text(either(r.bootstrapServers(a), brokers)), "")), a.Get(0, "topics", "topic")
}
