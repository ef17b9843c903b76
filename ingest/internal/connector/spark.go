package connector

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/address"
	"headwater/internal/problem"
)

// sparkSystems has the platform of a data source of Spark by a word in its name, and that of a driver of JDBC by a word in its class.
var sparkSystems = []string{
	"kafka", "bigquery", "snowflake", "redshift", "mongo", "cassandra", "elasticsearch", "doris", "starrocks", "clickhouse",
	"postgres", "mysql", "mariadb", "sqlserver", "oracle", "sqlite", "db2", "teradata", "trino",
}

// SystemIn returns the platform that a text has as a word or a part of one, or an empty string.
func SystemIn(text string) string {
	text = strings.ToLower(text)
	if i := slices.IndexFunc(sparkSystems, func(system string) bool { return strings.Contains(text, system) }); i >= 0 {
		return sparkSystems[i]
	}
	return ""
}

// SparkDatabase returns the database that a data source of Spark connects to, and the table or topic there, which may be empty. The
// namespace is empty if the data source is for files, or is not known.
func SparkDatabase(book address.Book, format string, options Options) (db address.Database, table string) {
	o := lowered(options)
	table = o.text("dbtable", "table", "path")
	switch system := SystemIn(format); {
	case system == "kafka":
		return book.At(system, o.text("kafka.bootstrap.servers"), ""), o.text("topic", "subscribe")
	case system == "bigquery":
		if !strings.Contains(table, ".") {
			table = qualified(o.text("dataset"), table)
		}
		return book.Named(system, "", "", ""), strings.Replace(table, ":", ".", 1)
	case system == "snowflake":
		account := strings.TrimPrefix(o.text("sfurl", "host", "sfaccount"), "https://")
		name := qualified(o.text("sfdatabase", "database"), cmp.Or(o.text("sfschema", "schema"), "PUBLIC"))
		if o.text("sfdatabase", "database") == "" {
			name = ""
		}
		return book.Named(system, strings.TrimSuffix(strings.TrimRight(account, "/"), ".snowflakecomputing.com"), "", name), table
	case system == "mongo":
		uri := o.text("connection.uri", "uri", "spark.mongodb.read.connection.uri", "spark.mongodb.write.connection.uri")
		db = book.At("mongodb", uri, o.text("database"))
		return address.Database{Namespace: db.Namespace}, cmp.Or(qualified(db.Schema, o.text("collection")), db.Schema)
	case system == "cassandra":
		return book.Named(system, "", "", o.text("keyspace")), table
	case system == "elasticsearch" || strings.EqualFold(format, "es"):
		return book.Named("elasticsearch", o.text("es.nodes"), o.text("es.port"), ""), cmp.Or(o.text("es.resource"), table)
	case system == "doris":
		return book.Frontend(o.text("doris.fenodes"), "", ""), o.text("doris.table.identifier")
	case system == "starrocks":
		return book.Connect("mysql", o.text("starrocks.fe.jdbc.url")), o.text("starrocks.table.identifier")
	case system != "" && o.text("url") == "":
		return book.Named(system, o.text("host"), o.text("port"), o.text("database")), table
	case system != "" || strings.Contains(strings.ToLower(format), "jdbc"):
		// The name of a variable may tell the platform, too: ${postgres_url}.
		scheme := cmp.Or(system, SystemIn(o.text("driver")), SystemIn(o.text("url")), "sql")
		return book.Connect(scheme, o.text("url")).AsUser(o.text("user")), table
	}
	return db, ""
}

// lowered returns options with keys in lower case, since Spark ignores it.
func lowered(options Options) Options {
	o := make(Options, len(options))
	for key, value := range options {
		o[strings.ToLower(key)] = value
	}
	return o
}

// OfSpark returns the data store of a data source of Spark. It returns an error if its options name none.
func OfSpark(format string, options Options) (Store, error) {
	db, table := SparkDatabase(hostless, format, options)
	path := lowered(options).text("path")
	switch {
	case db.Namespace == "" && path != "":
		return Store{Name: address.WithoutCredentials(path)}, nil
	case db.Namespace == "":
		return Store{}, problem.SparkSourceUnsupported.New(format)
	case table == "" || strings.ContainsAny(table, "(,"):
		return Store{}, problem.SparkSourceWithoutTable.New(format)
	}
	return Store{db.Namespace, db.Table(table)}, nil
}

// fieldStart matches the name with which the definition of a field begins.
var fieldStart = regexp.MustCompile("^\\s*(?:`([^`]+)`|([\\pL\\w]+))(?:\\s*:|\\s+\\w)")

// FieldNames returns the outermost fields in a schema as Spark writes it: "id INT, name STRING", or that within STRUCT<>. It returns nil
// for anything else.
func FieldNames(schema string) (names []string) {
	schema = strings.TrimSpace(schema)
	const prefix = "struct<"
	if len(schema) > len(prefix) && strings.EqualFold(schema[:len(prefix)], prefix) {
		schema = schema[len(prefix) : len(schema)-1]
	}
	depth, start, isQuoted := 0, 0, false
	for i, c := range schema + "," {
		switch {
		case c == '`' || c == '\'':
			isQuoted = !isQuoted
		case isQuoted:
		case c == '<' || c == '(':
			depth++
		case c == '>' || c == ')':
			depth--
		case c == ',' && depth == 0:
			m := fieldStart.FindStringSubmatch(schema[start:i])
			if m == nil {
				return nil
			}
			names, start = append(names, m[1]+m[2]), i+1
		}
	}
	return names
}
