package parser

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/task"
	"headwater/ingest/task/parser/config"
	"headwater/ingest/task/shell"
	"headwater/internal/problem"
)

const seatunnelType = "seatunnel"

func init() {
	commands := map[string]func(*reader, command){"seatunnel.sh": runSeaTunnel, "seatunnel": runSeaTunnel}
	for _, engine := range []string{"flink-13", "flink-15", "flink-20", "spark-2", "spark-3"} {
		commands["start-seatunnel-"+engine+"-connector-v2.sh"] = runSeaTunnel
	}
	register(taskType{name: seatunnelType, recognize: isSeaTunnel, parse: parseSeaTunnel, commands: commands})
}

var (
	seatunnelStart  = regexp.MustCompile(`^"?(env|source|transform|sink)"?\s*[=:]?\s*\{`)
	seatunnelBlocks = regexp.MustCompile(`(?ms)^\s*source\s*=?\s*\{.*^\s*sink\s*=?\s*\{`)
)

func isSeaTunnel(_, text string) bool {
	return isJSON(text, `"plugin_name"`, `"source"`, `"sink"`) ||
		seatunnelStart.MatchString(afterComments(text)) && seatunnelBlocks.MatchString(text)
}

// afterComments returns a configuration from its first line on that is no comment, however long its licence is.
func afterComments(text string) string {
	for {
		text = strings.TrimSpace(text)
		if !strings.HasPrefix(text, "#") && !strings.HasPrefix(text, "//") {
			return text
		}
		_, text, _ = strings.Cut(text, "\n")
	}
}

func runSeaTunnel(r *reader, c command) {
	o := parseOptions(c.args, "-c|--config -i|--variable -m|--master -e|--deploy-mode -n|--name")
	if file := o.get("--config"); file != "" {
		r.run(seatunnelType, file, assignments(commaList(strings.Join(o.all("--variable"), ","))))
	}
}

// A plugin is a source, a transform or a sink of SeaTunnel.
type plugin struct {
	*config.Value
	// kind is its name in lower case.
	kind string
}

func plugins(section *config.Value) (list []plugin) {
	values := section.Members()
	if section.IsList() {
		values = section.Items()
	}
	for _, v := range values {
		list = append(list, plugin{v, strings.ToLower(cmp.Or(v.Text("plugin_name"), v.Key))})
	}
	return list
}

func (p plugin) inputs() []string { return p.Get("plugin_input", "source_table_name").Strings() }
func (p plugin) output() string   { return p.Text("plugin_output", "result_table_name") }

// seatunnelVariable matches ${name} and ${name:default}.
var seatunnelVariable = regexp.MustCompile(`\$\{([\w.]+)(?::([^{}]*))?\}`)

// placeholders are the variables that a sink gets from the table that it receives.
var placeholders = []string{"database_name", "schema_name", "table_name", "schema_full_name", "table_full_name"}

// maxStreams limits the tables that pass one plugin.
const maxStreams = 20_000

func parseSeaTunnel(r *reader, text string) {
	root, err := config.HOCON(text)
	if !r.valid("HOCON", err) {
		return
	}
	root.Replace(func(s string) string {
		return r.result.replace(seatunnelVariable, s, func(use string) string {
			match := seatunnelVariable.FindStringSubmatch(use)
			if slices.Contains(placeholders, match[1]) {
				return use
			}
			if shell.IsSecret(match[1]) {
				return withoutDefault(use, match[1], match[2])
			}
			return cmp.Or(r.variables[match[1]], match[2], use)
		})
	})
	if root.Get("source") == nil || root.Get("sink") == nil {
		r.unread(0, problem.SourceOrSinkMissing.New())
		return
	}

	// A plugin without an input gets the output of the one before it.
	outputs := map[string][]stream{}
	var last []stream
	input := func(p plugin) (streams []stream, missing string) {
		if len(p.inputs()) == 0 {
			return last, ""
		}
		for _, name := range p.inputs() {
			found, ok := outputs[name]
			if !ok {
				return nil, name
			}
			streams = append(streams, found...)
		}
		if len(streams) > maxStreams {
			r.unread(p.Line, problem.TooManyStreams.New(maxStreams))
		}
		return streams[:min(len(streams), maxStreams)], ""
	}
	for _, p := range plugins(root.Get("source")) {
		last = r.seatunnelRead(p)
		outputs[p.output()] = last
	}
	for pending := plugins(root.Get("transform")); len(pending) > 0; {
		// Transforms may be in any order.
		i := max(0, slices.IndexFunc(pending, func(p plugin) bool { _, missing := input(p); return missing == "" }))
		p := pending[i]
		streams, missing := input(p)
		if pending, last = slices.Delete(pending, i, i+1), nil; missing != "" {
			r.problem(p.Line, problem.PluginOutputMissing.New(missing))
		}
		for _, s := range streams {
			last = append(last, r.seatunnelTransform(p, s))
		}
		outputs[p.output()] = last
	}
	for _, p := range plugins(root.Get("sink")) {
		streams, missing := input(p)
		if missing != "" {
			r.problem(p.Line, problem.PluginOutputMissing.New(missing))
		}
		for _, s := range streams {
			if !r.seatunnelWrite(p, s) {
				r.discard(s.rows)
			}
		}
	}
}

// seatunnelDatabase returns the database of a source or a sink, and the keys that may name its table. These are nil if the
// plugin is not known.
func (r *reader) seatunnelDatabase(p plugin) (db task.Database, keys []string) {
	database := p.Text("database", "namespace")
	switch kind := strings.TrimSuffix(p.kind, "-cdc"); {
	case kind == "doris" || kind == "starrocks":
		if url := p.Text("base-url"); url != "" {
			db = r.connect("mysql", url)
			db.Schema = cmp.Or(database, db.Schema)
			return db, []string{"table"}
		}
		return r.frontend(p.Text("fenodes", "nodeUrls"), p.Text("query-port"), database), []string{"table.identifier", "table"}
	case kind == "mongodb":
		return r.databaseAt(kind, p.Text("uri", "hosts"), database), []string{"collection"}
	case kind == "tidb":
		db = r.connect("mysql", p.Text("url", "base-url"))
		db.Schema = cmp.Or(p.Text("database-name"), db.Schema)
		return db, []string{"table-name"}
	case kind == "jdbc" || kind != p.kind:
		db = asUser(r.connect("", p.Text("url", "base-url")), p.Text("user", "username"))
		if _, schema, _ := strings.Cut(db.Schema, "."); database != "" {
			db.Schema = strings.TrimSuffix(database+"."+schema, ".")
		}
		return db, []string{"table_path", "table"}
	case kind == "kafka":
		return r.databaseAt(kind, p.Text("bootstrap.servers"), ""), []string{"topic"}
	case kind == "clickhouse":
		return r.databaseAt(kind, p.Text("host"), database), []string{"table_path", "table"}
	case kind == "elasticsearch":
		return r.databaseAt(kind, p.Text("hosts"), ""), []string{"index"}
	case kind == "hive":
		return r.database(kind, "", "", ""), []string{"table_name"}
	case kind == "pulsar":
		return r.databaseAt(kind, p.Text("client.service-url"), ""), []string{"topic"}
	case kind == "rocketmq":
		return r.databaseAt(kind, p.Text("name.srv.addr"), ""), []string{"topic", "topics"}
	case kind == "rabbitmq":
		return r.database(kind, p.Text("host"), p.Text("port"), ""), []string{"queue_name"}
	case kind == "redis":
		return r.database(kind, p.Text("host"), p.Text("port"), ""), []string{"key", "keys"}
	case kind == "cassandra":
		return r.databaseAt(kind, p.Text("host"), p.Text("keyspace")), []string{"table"}
	case kind == "influxdb":
		return r.databaseAt(kind, p.Text("url"), database), []string{"measurement"}
	case kind == "druid":
		return r.databaseAt(kind, p.Text("coordinatorUrl"), ""), []string{"datasource"}
	case kind == "hudi":
		return r.database(kind, "", "", cmp.Or(database, "default")), []string{"table_name"}
	case kind == "hbase" || kind == "iceberg" || kind == "paimon" || kind == "kudu":
		return r.database(kind, "", "", database), []string{"table", "table_name"}
	}
	r.problem(p.Line, problem.PluginUnsupported.New(p.kind))
	return db, nil
}

// seatunnelFolder returns the folder of a plugin for files.
func (r *reader) seatunnelFolder(p plugin, path string) (task.Ref, bool) {
	fileSystem := p.Text("fs.defaultFS", "bucket")
	switch p.kind {
	case "localfile":
		fileSystem = "file"
	case "ftpfile", "sftpfile":
		fileSystem = r.database(strings.TrimSuffix(p.kind, "file"), p.Text("host"), "", "").Namespace
	}
	return r.location(p.LineOf("path"), fileSystem, path)
}

func (r *reader) seatunnelRead(p plugin) (streams []stream) {
	if p.kind == "fakesource" {
		return []stream{{rows: rows{columns: r.selected(0, rows{}, seatunnelFields(p.Value)).columns}, id: "fake"}}
	}
	parts := p.Get("table_list", "tables_configs").Items()
	if len(parts) == 0 {
		parts = []*config.Value{p.Value}
	}
	if strings.HasSuffix(p.kind, "file") {
		for _, part := range parts {
			if part.Get("path") != nil && part != p.Value {
				p.Value = part
			}
			if from, ok := r.seatunnelFolder(p, part.Text("path")); ok {
				streams = append(streams, stream{r.seatunnelFile(part, from), cmp.Or(part.Text("schema.table"), "default")})
			}
		}
		return streams
	}
	db, keys := r.seatunnelDatabase(p)
	if keys == nil {
		return []stream{{id: "default"}}
	}
	for _, part := range parts {
		db.Schema = cmp.Or(part.Text("database"), db.Schema)
		line, name, query := part.LineOf(keys...), part.Text(keys...), part.Text("query", "sql", "cql")
		names := slices.Concat(part.Get("table-names").Strings(), commaList(name))
		switch pattern := part.Text("table-pattern"); {
		case query != "":
			rs := r.query(part.LineOf("query", "sql", "cql"), db, query)
			streams = append(streams, stream{rs, cmp.Or(name, "default")})
		case pattern != "":
			line = part.LineOf("table-pattern")
			streams = append(streams, r.capture(line, task.Database{Namespace: db.Namespace}, []string{pattern}, nil)...)
		case part.Text("pattern", "use_regex") == "true":
			streams = append(streams, r.capture(line, task.Database{Namespace: db.Namespace}, []string{name}, nil)...)
		default:
			if len(names) == 0 {
				r.problem(line, problem.TableUnset.New())
			}
			for _, name := range names {
				from, ok := r.table(line, db, name)
				if !ok {
					continue
				}
				where := strings.TrimSpace(cmp.Or(part.Text("doris.filter.query", "scan_filter"), p.Text("where_condition")))
				if len(where) > len("where") && strings.EqualFold(where[:len("where ")], "where ") {
					where = where[len("where "):]
				}
				rs := r.readSelect(line, db, from, commaList(part.Text("doris.read.field")), where)
				if fields := seatunnelFields(part); fields != nil {
					rs.columns = r.readColumns(part.LineOf("schema"), from, fields).columns
				}
				if !strings.Contains(name, ".") || !strings.EqualFold(name, from.Name) {
					name = from.Name
				}
				streams = append(streams, stream{rs, name})
			}
		}
	}
	return streams
}

// seatunnelFile returns the rows of a file. Text has its columns by position.
func (r *reader) seatunnelFile(options *config.Value, from task.Ref) rows {
	fields, format := seatunnelFields(options), strings.ToLower(options.Text("file_format_type"))
	if fields == nil || r.Columns(from) == nil || format != "text" && format != "csv" {
		return r.readColumns(options.Line, from, fields)
	}
	rs := rows{inputs: []task.Ref{from}}
	for i, name := range fields {
		rs.columns = append(rs.columns, task.Column{Name: name, From: r.fileColumn(options.Line, from, i).From})
	}
	return rs
}

// seatunnelFields returns the names in the schema of a source.
func seatunnelFields(options *config.Value) (names []string) {
	for _, field := range options.Get("schema.fields").Members() {
		names = append(names, field.Key)
	}
	for _, column := range options.Get("schema.columns").Items() {
		names = append(names, column.Text("name"))
	}
	return names
}

// preparedInsert matches the table, the columns and the values of a sink's statement.
var preparedInsert = regexp.MustCompile(`(?is)^\s*(?:insert|replace|upsert)\s+(?:ignore\s+)?into\s+` +
	`([^\s(]+)\s*(?:\(([^)]*)\))?\s*values\s*\(([^)]*)\)`)

// seatunnelWrite reports whether a sink writes to a known data store.
func (r *reader) seatunnelWrite(p plugin, s stream) bool {
	parts := strings.Split(s.id, ".")
	values := map[string]string{"table_name": lastPart(s.id), "table_full_name": s.id}
	values["schema_full_name"] = strings.TrimSuffix(s.id, "."+lastPart(s.id))
	if len(parts) > 1 {
		values["database_name"], values["schema_name"] = parts[0], element(parts[:len(parts)-1], 1)
	}
	filled := func(text string) string {
		return r.result.replace(seatunnelVariable, text, func(use string) string {
			match := seatunnelVariable.FindStringSubmatch(use)
			return cmp.Or(values[match[1]], match[2], use)
		})
	}
	switch {
	case p.kind == "console" || p.kind == "assert":
		return false
	case p.kind == "redis" && (s.index(p.Text("key")) >= 0 || strings.Contains(filled(p.Text("key")), "{")):
		r.unknown(p.LineOf("key"), "key", p.Text("key"))
		return false
	case p.kind == "hudi" && p.Get("table_list") != nil:
		tables := p.Get("table_list").Items()
		i := slices.IndexFunc(tables, func(t *config.Value) bool { return len(tables) == 1 || t.Text("table_name") == lastPart(s.id) })
		if i < 0 {
			r.problem(p.LineOf("table_list"), problem.SinkLacksTable.New(s.id))
			return false
		}
		p.Value = tables[i]
	case strings.HasSuffix(p.kind, "file"):
		if names := p.Get("sink_columns").Strings(); names != nil {
			s.rows = r.selected(p.LineOf("sink_columns"), s.rows, names)
		}
		to, ok := r.seatunnelFolder(p, filled(p.Text("path")))
		if format := cmp.Or(strings.ToLower(p.Text("file_format_type")), "text"); ok && (format == "text" || format == "csv") {
			r.write(p.Line, s.without(p.Get("partition_by").Strings()), to, nil)
		} else if ok {
			r.writeByName(p.Line, s.rows, to)
		}
		return ok
	}
	db, keys := r.seatunnelDatabase(p)
	if keys == nil {
		return false
	}
	db.Schema = filled(db.Schema)
	if query := p.Text("query"); query != "" && p.Text("generate_sink_sql") != "true" {
		match, line := preparedInsert.FindStringSubmatch(query), p.LineOf("query")
		if match == nil {
			r.problem(line, problem.SinkStatementInvalid.New())
			return false
		}
		to, ok := r.table(line, db, filled(match[1]))
		if !ok {
			return false
		} else if strings.Trim(match[3], "?, \t\r\n") != "" {
			s.rows = s.opaque()
		}
		r.write(line, s.rows, to, commaList(match[2]))
		return true
	}
	to, ok := r.table(p.LineOf(keys...), db, filled(cmp.Or(p.Text(keys...), "${table_name}")))
	if ok {
		r.writeByName(p.LineOf(keys...), s.rows, to)
	}
	return ok
}
