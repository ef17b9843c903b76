// Package connector names the topics, tables and files behind the tables and catalogs of Flink SQL, from their options.
package connector

import (
	"cmp"
	"regexp"
	"strings"

	"headwater/ingest/internal/address"
	"headwater/ingest/naming"
	"headwater/internal/problem"
)

// Options are those in the WITH clause of a table or a catalog.
type Options map[string]string

// text returns the value of the first of some options that has one. Flink before 1.11 put "connector." before their names.
func (o Options) text(keys ...string) string {
	for _, key := range keys {
		if value := strings.TrimSpace(cmp.Or(o[key], o["connector."+key])); value != "" {
			return value
		}
	}
	return ""
}

// Connector returns the name of a table's connector, or an empty string if it has none.
func (o Options) Connector() string {
	return strings.ToLower(strings.TrimSpace(cmp.Or(o["connector"], o["connector.type"])))
}

// A Store is a data store outside of Flink.
type Store struct {
	// Server is its namespace, or only the scheme if no host is named. It is empty for a file or folder, whose Name is its URL.
	Server string
	Name   string
}

// Parts returns the name of the store as SQL would qualify it. The dots in the name of a topic or an index separate nothing.
func (s Store) Parts() []string {
	if s.Server == "" || naming.PlatformOf(s.Server).Kind != "" {
		return []string{s.Name}
	}
	return strings.Split(s.Name, ".")
}

// IsTopic reports whether the store has messages, whose fields are not fixed.
func (s Store) IsTopic() bool { return naming.PlatformOf(s.Server).Kind == "TOPIC" }

// A Backing is what is behind a table of Flink.
type Backing struct {
	// Stores is empty if the connector makes its rows up, or discards them.
	Stores []Store
	// Doubt, unless empty, says why the stores may not be all, or not exact.
	Doubt problem.Value
}

// hostless names a server without a host by its scheme.
var hostless = address.Book{Server: func(scheme string) string { return scheme }}

// version matches the end of elasticsearch-7 and hbase-2.2, and that of the connectors of ChunJun: kafka-x.
var version = regexp.MustCompile(`-([\d.]+|x)$`)

// Behind returns what is behind a table with some options. table is its name in Flink, on which some connectors fall back. It
// returns an error if the connector is not known, or the options do not say which data store it is.
func Behind(table string, o Options) (Backing, error) {
	kind := version.ReplaceAllString(o.Connector(), "")
	var db address.Database
	names := []string{o.text("table-name", "table", "tableName")}
	isPattern := false
	database := o.text("database-name", "database")
	switch system, isCDC := strings.CutSuffix(kind, "-cdc"); {
	case kind == "datagen" || kind == "faker" || kind == "print" || kind == "blackhole" || kind == "values":
		return Backing{}, nil
	case kind == "kafka" || kind == "upsert-kafka":
		db, names = hostless.At("kafka", o.text("properties.bootstrap.servers"), ""), strings.Split(o.text("topic"), ";")
		if pattern := o.text("topic-pattern"); pattern != "" && o.text("topic") == "" {
			names, isPattern = []string{pattern}, true
		}
	case system == "mongodb":
		db = hostless.At(system, o.text("uri", "hosts"), "")
		names, isPattern = []string{qualified(database, o.text("collection"))}, isCDC
	case isCDC:
		system = cmp.Or(map[string]string{"tidb": "mysql"}[system], system)
		db = hostless.Named(system, o.text("hostname"), o.text("port"), "")
		schema := o.text("schema-name")
		if system == "sqlserver" && schema == "" && !strings.Contains(names[0], ".") {
			schema = "dbo"
		}
		names, isPattern = []string{qualified(database, qualified(schema, names[0]))}, true
	case kind == "jdbc":
		db = hostless.Connect("", o.text("url")).AsUser(o.text("username"))
	case kind == "doris":
		db, names = hostless.Frontend(o.text("fenodes"), "", ""), []string{o.text("table.identifier")}
		if url := o.text("jdbc-url"); url != "" {
			db = hostless.Connect("mysql", url)
		}
	case kind == "starrocks":
		db = hostless.Connect("mysql", o.text("jdbc-url"))
		db.Schema = cmp.Or(database, db.Schema)
	case kind == "clickhouse":
		db = hostless.At(kind, o.text("url"), database)
		db.Schema = cmp.Or(db.Schema, "default")
	case kind == "hbase": // the quorum of ZooKeeper is not how other tools name it
		db = hostless.Named(kind, "", "", "")
		names[0] = strings.TrimPrefix(names[0], "default:")
	case kind == "redis":
		db, names = hostless.Named(kind, o.text("host"), o.text("port"), ""), []string{cmp.Or(o.text("additional-key", "key", "table-name"), table)}
	case kind == "elasticsearch" || kind == "opensearch":
		first, _, _ := strings.Cut(o.text("hosts"), ";")
		db, names = hostless.At("elasticsearch", first, ""), []string{dynamicIndex.ReplaceAllString(o.text("index"), "$1*")}
	case kind == "filesystem" || kind == "hudi" || kind == "paimon" || kind == "delta":
		path := o.text("path", "table-path")
		if path == "" {
			return Backing{}, problem.ConnectorWithoutPath.New(kind)
		}
		return Backing{Stores: []Store{{Name: address.WithoutCredentials(path)}}}, nil
	case kind == "iceberg":
		c := inMetastore(kind, o.text("catalog-type"), o.text("uri"))
		db, names = c, []string{qualified(cmp.Or(o.text("catalog-database"), "default_database"), cmp.Or(o.text("catalog-table"), table))}
	default:
		return Backing{}, problem.ConnectorUnsupported.New(o.Connector())
	}
	return inDatabase(kind, db, names, isPattern)
}

// dynamicIndex matches a part of the name of an index that each row chooses: {day|yyyy-MM-dd}, but not a variable.
var dynamicIndex = regexp.MustCompile(`(^|[^$])\{[^}]*\}`)

// qualified puts a prefix before a name, unless one of them is empty.
func qualified(prefix, name string) string {
	if prefix == "" || name == "" {
		return name
	}
	return prefix + "." + name
}

// inDatabase returns the stores with some names, which are regular expressions if isPattern is set.
func inDatabase(kind string, db address.Database, names []string, isPattern bool) (b Backing, err error) {
	if db.Namespace == "" {
		return b, problem.ConnectorWithoutURL.New(kind)
	}
	for _, name := range names {
		if name = strings.TrimSpace(name); name == "" {
			continue
		}
		if isPattern {
			pattern := name
			if name = wildcards(pattern); strings.Contains(name, "*") {
				b.Doubt = problem.PatternAsName.New(pattern, name)
			}
		}
		b.Stores = append(b.Stores, Store{db.Namespace, db.Table(name)})
	}
	if b.Stores == nil {
		return b, problem.ConnectorWithoutTable.New(kind)
	}
	return b, nil
}

// variablePart matches the parts of a regular expression that match more than one text.
var variablePart = regexp.MustCompile(`((\[[^]]*\]|\([^)]*\)|\\+[dwS])([*+?]|\{[\d,]+\})?|\.([*+?]|\{[\d,]+\}))+`)

// wildcards returns a regular expression as a name, with a star for each part that varies.
func wildcards(pattern string) string {
	name := variablePart.ReplaceAllString(strings.TrimSuffix(strings.TrimPrefix(pattern, "^"), "$"), "*")
	if strings.Contains(name, "|") {
		return name[:strings.LastIndexByte(name[:strings.IndexByte(name, '|')], '.')+1] + "*"
	}
	return strings.ReplaceAll(name, `\`, "")
}
