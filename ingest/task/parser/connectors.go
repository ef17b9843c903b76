package parser

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/task"
	"headwater/internal/problem"
)

var debeziumClass = regexp.MustCompile(`^io\.debezium\.connector\.(\w+)\.`)

// connectSource returns what a source reads. The ids are the topics.
func (r *reader) connectSource(c connector) (streams []stream) {
	prefix := c.Text("topic.prefix")
	switch class := lastPart(c.class); {
	case debeziumClass.MatchString(c.class):
		return r.debezium(c, debeziumClass.FindStringSubmatch(c.class)[1])
	case class == "JdbcSourceConnector":
		db := asUser(r.connect("", c.Text("connection.url")), c.Text("connection.user", "connection.username"))
		if database, _, _ := strings.Cut(db.Schema, "."); c.Text("schema.pattern") != "" && hasSchemas(db) {
			db.Schema = strings.TrimPrefix(database+"."+c.Text("schema.pattern"), ".")
		}
		if query := c.Text("query"); query != "" {
			return []stream{{r.query(c.LineOf("query"), db, query), prefix}}
		}
		line, names := c.LineOf("table.whitelist", "connection.url"), commaList(c.Text("table.whitelist"))
		if patterns := commaList(c.Text("table.include.list")); patterns != nil {
			for _, s := range r.capture(line, db, patterns, nil) {
				names = append(names, s.id)
			}
		} else if names == nil {
			names = r.allTables(line, db)
		}
		for _, name := range names {
			if from, ok := r.table(line, db, name); ok && !slices.Contains(commaList(c.Text("table.blacklist")), name) {
				streams = append(streams, stream{r.readAll(from), prefix + lastPart(name)})
			}
		}
	case class == "MongoSourceConnector":
		db := r.databaseAt("mongodb", c.Text("connection.uri"), "")
		pattern := cmp.Or(c.Text("database"), ".*") + `\.` + cmp.Or(c.Text("collection"), ".*")
		db.Schema = ""
		for _, s := range r.capture(c.LineOf("collection", "database"), db, []string{pattern}, nil) {
			parts := strings.Fields(prefix + " " + strings.Replace(s.id, ".", " ", 1) + " " + c.Text("topic.suffix"))
			streams = append(streams, stream{s.rows, strings.Join(parts, cmp.Or(c.Text("topic.separator"), "."))})
		}
	case class == "DatagenConnector":
		return []stream{{id: c.Text("kafka.topic")}}
	case strings.HasPrefix(class, "FileStreamSource"):
		if from, ok := r.location(c.LineOf("file"), "file", c.Text("file")); ok {
			return []stream{{r.readAll(from).opaque(), c.Text("topic")}}
		}
	default:
		r.problem(c.LineOf("connector.class"), problem.ConnectorUnsupported.New(c.class))
		if topic := c.Text("kafka.topic", "topic"); topic != "" {
			return []stream{{id: topic}}
		}
	}
	return streams
}

func (r *reader) debezium(c connector, system string) (streams []stream) {
	// list returns the patterns of a setting under its present and its former name.
	list := func(of, verb string) []string {
		return commaList(c.Text(of+"."+verb+".list", of+"."+map[string]string{"include": "whitelist", "exclude": "blacklist"}[verb]))
	}
	line := c.LineOf("table.include.list", "table.whitelist", "collection.include.list", "connector.class")
	prefix := c.Text("topic.prefix", "database.server.name", "mongodb.name")
	outer, inner := "schema", "table"
	switch system {
	case "mongodb":
		outer, inner = "database", "collection"
	case "mysql", "mariadb":
		outer = "database"
	}
	patterns := list(inner, "include")
	if patterns == nil {
		for _, name := range list(outer, "include") {
			patterns = append(patterns, name+`\..*`)
		}
	}
	if patterns == nil {
		patterns = []string{".*"}
	}
	excluded, outerExcluded := r.anyOf(line, list(inner, "exclude")), r.anyOf(line, list(outer, "exclude"))
	included, dropped := r.anyOf(line, list("column", "include")), r.anyOf(line, list("column", "exclude"))
	databases := commaList(c.Text("database.names"))
	if databases == nil {
		databases = []string{c.Text("database.pdb.name", "database.dbname")}
	}
	for _, database := range databases {
		db := r.database(system, c.Text("database.hostname"), c.Text("database.port"), database)
		if system == "mongodb" {
			db.Namespace = r.databaseAt(system, c.Text("mongodb.connection.string", "mongodb.hosts"), "").Namespace
		}
		for _, s := range r.capture(line, db, patterns, nil) {
			if excluded.MatchString(s.id) || outerExcluded.MatchString(strings.TrimSuffix(s.id, "."+lastPart(s.id))) {
				continue
			}
			for _, name := range s.names() {
				if full := s.id + "." + name; dropped.MatchString(full) || list("column", "include") != nil && !included.MatchString(full) {
					s.rows = s.without([]string{name})
				}
			}
			for _, setting := range c.Members() {
				if !strings.HasPrefix(setting.Key, "column.mask.") {
					continue
				}
				masked := r.anyOf(setting.Line, commaList(setting.String()))
				for _, name := range s.names() {
					if masked.MatchString(s.id + "." + name) {
						s.rows = s.with(name, s.computed(name, "mask", true))
					}
				}
			}
			if c.Get("database.names") != nil {
				s.id = database + "." + s.id
			}
			streams = append(streams, stream{s.rows, prefix + "." + s.id})
		}
	}
	return streams
}

// pairs returns the entries of a list like a:b,c:d.
func pairs(list, separator string) map[string]string {
	entries := map[string]string{}
	for _, entry := range commaList(list) {
		if key, value, ok := strings.Cut(entry, separator); ok {
			entries[strings.TrimSpace(key)] = strings.TrimSpace(value)
		}
	}
	return entries
}

var notInIdentifier = regexp.MustCompile(`\W`)

// connectSink reports whether a sink writes to a known data store.
func (r *reader) connectSink(c connector, s stream) bool {
	line, name := c.LineOf("table.name.format", "connector.class"), s.id
	var db task.Database
	switch class := lastPart(c.class); class {
	case "JdbcSinkConnector":
		if strings.HasPrefix(c.class, "io.debezium.") {
			name = strings.ReplaceAll(name, ".", "_")
		}
		db = asUser(r.connect("", c.Text("connection.url")), c.Text("connection.user", "connection.username"))
		name = strings.ReplaceAll(cmp.Or(c.Text("table.name.format", "collection.name.format"), "${topic}"), "${topic}", name)
		if names := commaList(c.Text("fields.whitelist", "field.include.list")); names != nil {
			s.rows = r.selected(line, s.rows, names)
		}
	case "S3SinkConnector", "GcsSinkConnector", "HdfsSinkConnector", "Hdfs3SinkConnector":
		root := c.Text("hdfs.url", "store.url")
		if bucket := c.Text("s3.bucket.name", "gcs.bucket.name"); bucket != "" {
			root = strings.ToLower(strings.TrimSuffix(class, "SinkConnector")) + "://" + bucket
		}
		to, ok := r.location(line, "", strings.TrimRight(root, "/")+"/"+path.Join(cmp.Or(c.Text("topics.dir"), "topics"), name))
		if ok {
			r.writeByName(line, s.rows, to)
		}
		return ok
	case "ElasticsearchSinkConnector", "OpensearchSinkConnector":
		db, name = r.databaseAt("elasticsearch", element(commaList(c.Text("connection.url")), 0), ""), strings.ToLower(name)
	case "MongoSinkConnector":
		db, name = r.databaseAt("mongodb", c.Text("connection.uri"), c.Text("database")), cmp.Or(c.Text("collection"), name)
		name = db.Schema + "." + name
	case "BigQuerySinkConnector":
		dataset := cmp.Or(c.Text("defaultDataset"), pairs(c.Text("datasets"), "=")[".*"])
		db = task.Database{Namespace: "bigquery", Schema: c.Text("project") + "." + dataset}
		if name = cmp.Or(pairs(c.Text("topic2TableMap"), ":")[name], name); c.Text("sanitizeTopics") == "true" {
			name = notInIdentifier.ReplaceAllString(name, "_")
		}
		name = strings.Replace(name, ":", ".", 1)
	case "SnowflakeSinkConnector":
		account := strings.TrimSuffix(c.Text("snowflake.url.name"), ":443")
		db = r.databaseAt("snowflake", account, c.Text("snowflake.database.name")+"."+c.Text("snowflake.schema.name"))
		if name = cmp.Or(pairs(c.Text("snowflake.topic2table.map"), ":")[name], name); notInIdentifier.MatchString(name) {
			r.problem(line, problem.HashedTableName.New(name))
			return false
		}
		s.rows = r.snowflakeRecord(c, s.rows, tableIn(db, name))
	case "ClickHouseSinkConnector":
		db = r.database("clickhouse", c.Text("hostname"), "", cmp.Or(c.Text("database"), "default"))
		name = cmp.Or(pairs(c.Text("topic2TableMap"), "=")[name], name)
	case "DorisSinkConnector":
		db = r.frontend(c.Text("doris.urls"), c.Text("doris.query.port"), c.Text("doris.database"))
		name = cmp.Or(pairs(c.Text("doris.topic2table.map"), ":")[name], name)
	case "StarRocksSinkConnector":
		db = r.frontend(c.Text("starrocks.http.url"), "", c.Text("starrocks.database.name"))
		name = cmp.Or(pairs(c.Text("starrocks.topic2table.map"), ":")[name], name)
	default:
		r.problem(line, problem.ConnectorUnsupported.New(c.class))
		return false
	}
	to, ok := r.table(line, db, name)
	if ok {
		r.writeByName(line, s.rows, to)
	}
	return ok
}

// snowflakeRecord returns the columns that Snowflake's sink writes. Unless the table has a schema, one has the whole record.
func (r *reader) snowflakeRecord(c connector, rs rows, table task.Ref) rows {
	const content = "RECORD_CONTENT"
	if known := r.readAll(table); c.Text("snowflake.enable.schematization") == "true" || known.columns != nil && known.index(content) < 0 {
		return rs.renamed(strings.ToUpper)
	}
	record := task.Column{Name: content}
	for _, name := range rs.names() {
		record.From = append(record.From, rs.computed(name, "record", false)...)
	}
	if rs.columns != nil {
		rs.columns = []task.Column{record}
	}
	return rs
}
