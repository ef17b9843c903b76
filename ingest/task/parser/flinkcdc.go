package parser

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/task"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

const flinkCDCType = "flink-cdc"

func init() {
	run := func(r *reader, c command) {
		if i := slices.IndexFunc(c.args, isYAMLFile); i >= 0 {
			r.run(flinkCDCType, c.args[i], nil)
		}
	}
	register(taskType{
		name: flinkCDCType, aliases: []string{"flinkcdc"}, parse: parseFlinkCDC,
		recognize: func(file, text string) bool { return isYAMLFile(file) && isPipeline(text) },
		commands:  map[string]func(*reader, command){"flink-cdc.sh": run},
	})
}

func isYAMLFile(name string) bool { return path.Ext(name) == ".yaml" || path.Ext(name) == ".yml" }

// pipelineMarks tell a pipeline from the configurations of other tools with a source and a sink.
var pipelineMarks = []*regexp.Regexp{
	regexp.MustCompile(`(?m)^\s*source:\s*(#.*)?$`),
	regexp.MustCompile(`(?m)^\s*sink:\s*(#.*)?$`),
	regexp.MustCompile(`(?m)^\s*type:\s*["']?(mysql|postgres|oracle|sqlserver|db2|oceanbase|values)\b`),
	regexp.MustCompile(`(?m)^\s*(pipeline|tables):`),
}

func isPipeline(text string) bool {
	return strings.Contains(text, "sink:") && !strings.Contains(text, "type: datahub-") &&
		!slices.ContainsFunc(pipelineMarks, func(re *regexp.Regexp) bool { return !re.MatchString(text) })
}

func parseFlinkCDC(r *reader, text string) {
	root, err := config.YAML(text)
	if !r.valid("YAML", err) {
		return
	}
	found := root.Get("source") != nil
	if found {
		r.readPipeline(root)
	}
	for _, file := range root.Get("data").Members() { // a ConfigMap of Kubernetes
		if isPipeline(file.String()) {
			found = true
			if inner, err := r.embeddedYAML(file.Line-1, file.String()); r.valid("YAML", err) {
				r.readPipeline(inner)
			}
		}
	}
	if !found {
		r.unread(0, problem.PipelineWithoutSource.New())
	}
}

// swapDots turns a pattern of Flink CDC into a regular expression: its dot separates names, and its escaped dot is any character.
var swapDots = strings.NewReplacer(`\.`, ".", ".", `\.`)

func flinkPatterns(list string) (expressions []string) {
	for _, pattern := range commaList(list) {
		expressions = append(expressions, swapDots.Replace(pattern))
	}
	return expressions
}

// A flinkRule is a rule of route or transform.
type flinkRule struct {
	*config.Value
	tables *regexp.Regexp
}

func (r *reader) readPipeline(root *config.Value) {
	root.Replace(r.expand)
	source, sink := root.Get("source"), root.Get("sink")
	kind, line := source.Text("type"), source.LineOf("tables")
	if kind == "values" {
		return
	}
	patterns := flinkPatterns(source.Text("tables"))
	if kind == "" || patterns == nil {
		r.problem(line, problem.PipelineSourceIncomplete.New())
		return
	}

	// A table that a rule names exists, whether or not it is known.
	var hints []string
	rules := func(key string) (list []flinkRule) {
		for _, v := range root.Get(key).Items() {
			expressions := flinkPatterns(v.Text("source-table"))
			list = append(list, flinkRule{v, r.anyOf(v.Line, expressions)})
			for _, e := range expressions {
				if literalPattern.MatchString(e) {
					hints = append(hints, strings.ReplaceAll(e, `\`, ""))
				}
			}
		}
		return list
	}
	routes, transforms := rules("route"), rules("transform")
	db := r.database(kind, source.Text("hostname", "host"), source.Text("port"), source.Text("database"))
	excluded := r.anyOf(line, flinkPatterns(source.Text("tables.exclude")))
	// PostgreSQL's tables are selected as database.schema.table, but rules know them as schema.table.
	postgres := kind == "postgres"
	if database, _, _ := strings.Cut(source.Text("tables"), "."); postgres {
		db.Schema = ""
		for i := range hints {
			hints[i] = database + "." + hints[i]
		}
	}
	for _, s := range r.capture(line, db, patterns, hints) {
		if excluded.MatchString(s.id) {
			continue
		}
		if postgres && strings.Count(s.id, ".") == 2 && source.Text("table-id.include-database") != "true" {
			_, s.id, _ = strings.Cut(s.id, ".")
		}
		if i := slices.IndexFunc(transforms, func(rule flinkRule) bool { return rule.tables.MatchString(s.id) }); i >= 0 {
			s.rows = r.flinkTransform(transforms[i], s.rows)
		}
		for _, id := range flinkRoute(routes, s.id, root.Text("pipeline.route-mode") == "FIRST_MATCH") {
			if to, ok := r.flinkSink(sink, id); ok {
				r.writeByName(sink.LineOf("type"), s.rows, to)
			} else {
				r.discard(s.rows)
			}
		}
	}
}

// flinkRoute returns the tables that one goes to.
func flinkRoute(routes []flinkRule, id string, firstOnly bool) (ids []string) {
	for _, route := range routes {
		if !route.tables.MatchString(id) || firstOnly && ids != nil {
			continue
		}
		if symbol := route.Text("replace-symbol"); symbol != "" {
			ids = append(ids, strings.ReplaceAll(route.Text("sink-table"), symbol, lastPart(id)))
		} else if name := route.Text("sink-table"); isUnknown(name) {
			ids = append(ids, name)
		} else {
			ids = append(ids, replaceJava(route.tables, id, name))
		}
	}
	if ids == nil {
		return []string{id}
	}
	return ids
}

// flinkMetadata matches the columns that any table has in a transform.
var flinkMetadata = regexp.MustCompile(`(^|[\s(,])(__(?:namespace_name|schema_name|table_name|data_event_type)__|op_ts)\b`)

func (r *reader) flinkTransform(rule flinkRule, rs rows) rows {
	projection := strings.ReplaceAll(cmp.Or(rule.Text("projection"), "*"), `\*`, "*")
	filter := cmp.Or(rule.Text("filter"), "TRUE")
	in := rs
	for _, match := range flinkMetadata.FindAllStringSubmatch(projection+" "+filter, -1) {
		if in.index(match[2]) < 0 && in.columns != nil {
			in.columns = append(slices.Clip(in.columns), task.Column{Name: match[2]})
		}
	}
	// The star does not include these.
	stars := strings.Split(projection, ",")
	for i, item := range stars {
		if strings.TrimSpace(item) == "*" && rs.columns != nil {
			stars[i] = "`" + strings.Join(rs.names(), "`, `") + "`"
		}
	}
	out := r.queryOver(rule.LineOf("projection"), "flink", "SELECT "+strings.Join(stars, ",")+" FROM t", map[string]rows{"": in})
	result := out
	result.columns = nil
	for _, c := range out.columns { // a computed column replaces one of its name
		c.From = slices.DeleteFunc(c.From, func(s task.Source) bool { return rs.columns == nil && flinkMetadata.MatchString(s.Column) })
		if i := result.index(c.Name); i >= 0 && c.Name != "" {
			result.columns[i] = c
		} else {
			result.columns = append(result.columns, c)
		}
	}
	// A filter may use the columns of the table, and those of the projection.
	both := in
	if in.columns != nil {
		both.columns = slices.Concat(in.columns, out.without(in.names()).columns)
	}
	for _, from := range r.queryOver(rule.LineOf("filter"), "flink", "SELECT 1 FROM t WHERE "+filter, map[string]rows{"": both}).from {
		if aliased := strings.Contains(strings.ToLower(projection), "as "+strings.ToLower(from.Column)); in.columns != nil ||
			!aliased && !flinkMetadata.MatchString(from.Column) {
			result.from = append(result.from, from)
		}
	}
	return result
}

// flinkSink returns the data store of a sink for a table.
func (r *reader) flinkSink(sink *config.Value, id string) (task.Ref, bool) {
	var db task.Database
	switch kind := sink.Text("type"); {
	case kind == "values":
		return task.Ref{}, false
	case kind == "kafka":
		db = r.databaseAt(kind, sink.Text("properties.bootstrap.servers", "bootstrap-servers"), "")
		topic := sink.Text("topic")
		for entry := range strings.SplitSeq(sink.Text("sink.tableId-to-topic.mapping"), ";") {
			if tables, name, ok := strings.Cut(entry, ":"); ok && topic == "" && r.anyOf(sink.Line, flinkPatterns(tables)).MatchString(id) {
				topic = strings.TrimSpace(name)
			}
		}
		id = cmp.Or(topic, id)
	case sink.Text("jdbc-url", "url") != "":
		db = r.connect("mysql", sink.Text("jdbc-url", "url"))
	case kind == "doris" || kind == "starrocks":
		db = r.frontend(sink.Text("fenodes", "load-url"), "", "")
	case kind == "elasticsearch":
		db = r.databaseAt(kind, element(commaList(sink.Text("hosts")), 0), "")
	case slices.Contains([]string{"paimon", "iceberg", "hudi", "fluss", "maxcompute"}, kind):
		db = r.databaseAt(kind, sink.Text("bootstrap.servers"), "")
	default:
		r.problem(sink.LineOf("type"), problem.SinkUnknown.New(kind))
		return task.Ref{}, false
	}
	return r.table(sink.LineOf("type"), db, id)
}
