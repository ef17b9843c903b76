package tableau

import (
	"cmp"
	"net"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/dashboard"
	"headwater/ingest/internal/bi"
	"headwater/ingest/metadata"
	"headwater/internal/problem"
)

// platforms has those for the classes of connections that are databases.
var platforms = map[string]string{
	"postgres": "postgres", "greenplum": "postgres", "aurora_postgres": "postgres", "redshift": "redshift",
	"mysql": "mysql", "mysql_odbc": "mysql", "mariadb": "mysql", "aurora": "mysql", "googlecloudsql": "mysql", "memsql": "mysql",
	"sqlserver": "mssql", "azure_sqldb": "mssql", "azure_sql_dw": "mssql", "oracle": "oracle", "db2": "db2", "teradata": "teradata",
	"vertica": "vertica", "snowflake": "snowflake", "bigquery": "bigquery", "presto": "trino", "athena": "athena", "databricks": "databricks",
	"hive": "hive", "hadoophive": "hive", "hortonworkshadoophive": "hive", "awshadoophive": "hive", "maprhadoophive": "hive", "impala": "hive",
	"spark": "hive", "clickhouse_jdbc": "clickhouse", "exasolution": "exasol", "saphana": "hana", "trino_jdbc": "trino",
}

// database returns that of a connection, or false if it is none.
func (s *dataSource) database(c *element) (bi.Database, bool) {
	if jdbc := dashboard.ParseConnection(c.get("jdbcurl")); jdbc.Namespace != "" {
		_, host, _ := strings.Cut(jdbc.Namespace, "://")
		name, schema, _ := strings.Cut(cmp.Or(jdbc.Path, c.get("dbname")), ".")
		d := s.databases.Open(name, jdbc.Scheme, host, name)
		d.Schema, d.InitialSQL = cmp.Or(c.get("schema"), schema), initialSQL(c)
		return d, true
	}
	platform := platforms[c.get("class")]
	if platform == "" {
		return bi.Database{}, false
	}
	host, name := c.get("server"), c.get("dbname")
	if port := c.get("port"); host != "" && port != "" && !strings.ContainsAny(host, `:,\`) {
		host = net.JoinHostPort(host, port)
	}
	switch platform {
	case "bigquery":
		host, name = cmp.Or(c.get("CATALOG"), c.get("project")), ""
	case "oracle":
		name = cmp.Or(c.get("service"), name)
	case "trino":
		name = cmp.Or(name, c.get("service"))
	}
	d := s.databases.Open(cmp.Or(name, c.get("class")), platform, host, name)
	d.InitialSQL = initialSQL(c)
	if d.HasCatalogs() || name == "" {
		d.Schema = c.get("schema")
	}
	return d, true
}

// parameterInSQL matches what custom SQL has in the place of a parameter.
var parameterInSQL = regexp.MustCompile(`<\[?Parameters\]?\.[^<>]*>`)

// doubled reverses how custom SQL is saved.
var doubled = strings.NewReplacer("<<", "<", ">>", ">")

// addRelation adds a relation and those within it by their names, and returns it. It is nil for one that only joins others.
func (s *dataSource) addRelation(e *element, to *object) (r bi.Relation) {
	var inner []bi.Relation
	for _, child := range e.all("relation") {
		inner = append(inner, s.addRelation(child, to))
	}
	c := cmp.Or(s.connections[e.get("connection")], s.connection)
	switch kind := e.get("type"); kind {
	case "table", "batch-union":
		r = s.table(c, e)
	case "text":
		d, ok := s.database(c)
		if r = bi.Missing(problem.CustomSQLSkipped.New(c.get("class"))); ok {
			r = d.Query(doubled.Replace(parameterInSQL.ReplaceAllString(e.text, "NULL")), nil)
		}
	case "union":
		r = union{slices.DeleteFunc(inner, func(r bi.Relation) bool { return r == nil }), e}
	case "pivot", "project":
		r = &computed{s, e}
	case "join", "collection":
		to.joins = append(to.joins, e.all("clause")...)
		return nil
	default:
		r = bi.Missing(problem.RelationTypeUnknown.New(kind))
	}
	name := e.get("name")
	if e.get("type") == "project" {
		name = cmp.Or(name, "Project")
	}
	s.connectionOf[name] = c
	s.relations[name], s.objectOf[name], to.relations = r, to, append(to.relations, r)
	return r
}

// table returns the relation of a table, a sheet or a file.
func (s *dataSource) table(c, e *element) bi.Relation {
	parts := partsOf(e.get("table"))
	last := parts[len(parts)-1]
	if d, ok := s.database(c); ok && e.get("type") == "table" {
		if d.Scheme == "bigquery" { // it has the project and the data set in one part
			parts = strings.FieldsFunc(strings.Join(parts, "."), func(r rune) bool { return r == '.' || r == ':' })
		}
		return d.Table(parts...)
	}
	file := cmp.Or(c.get("filename"), c.get("dbname"), c.get("server"))
	if pattern := e.first("database-filter", "expression", "expression").get("op"); e.get("type") == "batch-union" {
		folder := cmp.Or(c.get("directory"), path.Dir(strings.ReplaceAll(file, `\`, "/")))
		return bi.FileAt(path.Join(folder, cmp.Or(pattern, "*")), "")
	}
	switch class := c.get("class"); {
	case c.get("csvFile") != "": // the Data Interpreter has made a temporary copy of it
		return bi.FileAt(c.get("csvFile"), "")
	case class == "textscan":
		if at := strings.LastIndexByte(last, '#'); at >= 0 {
			last = last[:at] + "." + last[at+1:]
		}
		return bi.FileAt(path.Join(c.get("directory"), last), "")
	case class == "hyper" || class == "dataengine":
		store := bi.FileAt(file, strings.TrimPrefix(last, "Extract"))
		store.Problem = problem.OnlyExtract.New(s.title)
		return store
	case class == "excel-direct" || class == "excel" || class == "msaccess":
		return bi.FileAt(file, strings.TrimSuffix(strings.Trim(last, "'"), "$"))
	case class == "ogrdirect" || class == "semistructpassivestore-direct" || class == "pdf-direct" || class == "stat-direct":
		return bi.FileAt(path.Join(c.get("directory"), file), "")
	case strings.HasPrefix(class, "cloudfile") || class == "google-sheets":
		name := cmp.Or(c.get("cloudFileName"), c.get("filename")) + "/" + strings.TrimSuffix(strings.Trim(last, "'"), "$")
		return bi.Store{Ref: metadata.Ref{Namespace: cmp.Or(c.get("cloudFileProvider"), class), Name: name}}
	default:
		_, host, _ := strings.Cut("://"+c.get("server"), "://")
		host, _, _ = strings.Cut(strings.TrimPrefix(strings.TrimPrefix(host, "https://"), "http://"), "/")
		namespace := strings.TrimSuffix(cmp.Or(class, "tableau")+"://"+host[strings.LastIndexByte(host, '@')+1:], "://")
		store := bi.Store{Ref: metadata.Ref{Namespace: namespace, Name: cmp.Or(strings.Join(parts, "."), s.title)}}
		if last != "" && strings.Contains(strings.ToLower(initialSQL(c)), strings.ToLower(last)) {
			store.Problem = problem.InitialSQLSkipped.New(class)
		}
		return store
	}
}

// A union has the rows of several relations, whose columns are matched by name.
type union struct {
	members []bi.Relation
	element *element
}

func (u union) each(of func(bi.Relation) bi.Value) (v bi.Value) {
	for _, m := range u.members {
		v.Add(of(m), graph.Identity)
	}
	return v
}

func (u union) Column(name string) (v bi.Value) {
	for i, e := range u.element.all("relation") {
		columns := e.all("columns", "column")
		has := slices.ContainsFunc(columns, func(c *element) bool { return strings.EqualFold(c.get("name"), name) })
		isAdded := name == "Table Name" || name == "Sheet" || name == "Path"
		if i < len(u.members) && (has || len(columns) == 0 && !isAdded) {
			v.Add(u.members[i].Column(name), graph.Identity)
		}
	}
	return v
}

func (u union) Rows() bi.Value   { return u.each(bi.Relation.Rows) }
func (u union) Tables() bi.Value { return u.each(bi.Relation.Tables) }

// A computed relation is a pivot, or the merging of fields of a union. It has only the columns that it adds.
type computed struct {
	source  *dataSource
	element *element
}

func (c *computed) Column(name string) (v bi.Value) {
	for _, group := range c.element.all("groups", "group") {
		for _, field := range group.all("field") {
			if group.get("name") == name {
				v.Add(c.source.stored(partsOf(field.get("name")), c).Value, graph.Identity)
			}
		}
	}
	for _, binding := range c.element.all("bindings", "binding") {
		for _, u := range usesOf(binding.get("expression")) {
			if nameOf(binding.get("name")) == name {
				v.Add(c.source.stored(u.parts, c).Value, graph.Transformation)
			}
		}
	}
	return v
}

func (*computed) Rows() bi.Value   { return bi.Value{} }
func (*computed) Tables() bi.Value { return bi.Value{} }
