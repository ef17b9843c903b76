package powerquery

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/bi"
	"headwater/ingest/metadata"
	"headwater/internal/problem"
)

// A place is a server, a file or a service, with the names that navigation has added. It becomes a table when it is used as one.
type place struct {
	// database is set for a server, location for a file or a URL, and service for what only a connector knows.
	database          *bi.Database
	location, service string
	path              []string
	// isFolder is set if its rows are files.
	isFolder bool
	problem  problem.Value
}

// arguments are those of a call. One that is missing is an unknown constant.
type arguments struct {
	*Document
	list
}

func (a arguments) at(i int) value {
	if i >= len(a.list) {
		return unknown{}
	}
	return a.force(a.list[i])
}

func (a arguments) text(i int) string {
	t, _ := a.at(i).(text)
	return string(t)
}

// option returns a text in any record among the arguments.
func (a arguments) option(name string) string {
	for i := range a.list {
		if r, ok := a.at(i).(record); ok && r[name] != nil {
			t, _ := a.force(r[name]).(text)
			return cmp.Or(string(t), unknownPart)
		}
	}
	return ""
}

// texts returns a text, or those in a list. ok is false if any is not known.
func (d *Document) texts(v value) (all []string, ok bool) {
	items, isList := v.(list)
	if !isList {
		items = known(v)
	}
	for _, item := range items {
		t, isText := d.force(item).(text)
		if !isText {
			return nil, false
		}
		all = append(all, string(t))
	}
	return all, true
}

func sortedNames(r record) []string { return slices.Sorted(maps.Keys(r)) }

// servers has the platforms of the functions that take a server, and whether their second argument is a database.
var servers = map[string]struct {
	platform    string
	hasDatabase bool
}{
	"Sql.Database": {"mssql", true}, "Sql.Databases": {"mssql", false}, "PostgreSQL.Database": {"postgres", true},
	"MySQL.Database": {"mysql", true}, "MariaDB.Contents": {"mysql", true}, "AmazonRedshift.Database": {"redshift", true},
	"DB2.Database": {"db2", true}, "Vertica.Database": {"vertica", true}, "Oracle.Database": {"oracle", false},
	"Teradata.Database": {"teradata", false}, "Snowflake.Databases": {"snowflake", false}, "SapHana.Database": {"hana", false},
	"Databricks.Catalogs": {"databricks", false}, "DatabricksMultiCloud.Catalogs": {"databricks", false}, "Databricks.Contents": {"databricks", false},
	"GoogleBigQuery.Database": {"bigquery", false}, "GoogleBigQueryAad.Database": {"bigquery", false}, "Impala.Database": {"hive", false},
	"ClickHouse.Database": {"clickhouse", false}, "StarburstPresto.Contents": {"trino", false}, "StarburstAad.Contents": {"trino", false},
}

var (
	fileFunctions   = strings.Fields("File.Contents Web.Contents Web.BrowserContents OData.Feed AzureStorage.BlobContents AzureStorage.DataLakeContents GoogleSheets.Contents")
	folderFunctions = strings.Fields("Folder.Files Folder.Contents SharePoint.Files SharePoint.Contents AzureStorage.Blobs AzureStorage.DataLake Hdfs.Files")
	// formats read the content of a file.
	formats = strings.Fields(`Csv.Document Excel.Workbook Json.Document Parquet.Document Xml.Tables Xml.Document Pdf.Tables Web.Page Html.Table
		Access.Database Lines.FromBinary Binary.Buffer Binary.Decompress Text.FromBinary`)
	// libraries are the modules of M that compute values. Any other one is a connector.
	libraries = strings.Fields(`Binary BinaryFormat Byte Character Combiner Comparer Currency Date DateTime DateTimeZone Decimal Diagnostics Double
		Duration Error Expression Function Guid Int8 Int16 Int32 Int64 Json Lines List Logical Number Percentage Record Replacer Single Splitter Text
		Time Type Uri Value`)
	inConnection = regexp.MustCompile(`(?i)(?:^|;)\s*(?:dsn|server|data source)\s*=\s*([^;]+)`)
)

func (d *Document) callBuiltin(name string, a arguments) value {
	module, _, _ := strings.Cut(name, ".")
	switch server, isServer := servers[name]; {
	case name == "ClickHouse.Database" && len(a.list) > 1 && a.list[1].expr != nil && a.list[1].kind == constantKind && a.list[1].expr.text != "null":
		return d.connect(server.platform, a.text(0)+":"+a.list[1].expr.text, a.text(2))
	case isServer:
		database := ""
		if server.hasDatabase {
			database = a.text(1)
		}
		return d.connect(server.platform, a.text(0), database).query(a.option("Query"))
	case module == "Odbc" || module == "OleDb":
		p := d.connect("", "", inConnection.FindStringSubmatch(a.text(0) + ";dsn=ODBC")[1])
		return p.query(cmp.Or(a.text(1), a.option("Query")))
	case name == "Python.Execute" || name == "R.Execute":
		return opaque(d.tableOf(d.computedFrom(a.list)), problem.PowerQueryScript.New(module))
	case name == "Value.NativeQuery":
		if p, ok := a.at(0).(place); ok && p.database != nil {
			return p.query(cmp.Or(a.text(1), unknownPart))
		}
		return opaque(d.tableOf(a.at(0)), problem.NativeQuerySkipped.New())
	case slices.Contains(fileFunctions, name), slices.Contains(folderFunctions, name):
		if a.text(0) == "" && len(d.sourcesOf(a.at(0)).Sources) > 0 {
			return opaque(d.tableOf(a.at(0)), problem.AddressFromData.New())
		}
		location := cmp.Or(strings.TrimSpace(a.text(0)), unknownPart)
		if relative := a.option("RelativePath"); relative != "" {
			location = strings.TrimSuffix(location, "/") + "/" + strings.TrimPrefix(relative, "/")
		}
		return place{location: location, isFolder: slices.Contains(folderFunctions, name)}
	case slices.Contains(formats, name):
		return d.contentOf(a.at(0))
	case module == "Table" || name == "#table" || name == "Record.ToTable":
		return d.callOnTable(strings.TrimPrefix(name, "Table."), a)
	case name == "Text.From" || name == "Text.Trim" || name == "Uri.EscapeDataString":
		if t, ok := a.at(0).(text); ok {
			return t
		}
	case name == "Text.Combine":
		if parts, ok := d.texts(a.at(0)); ok && len(strings.Join(parts, a.text(1))) < maxText {
			return text(strings.Join(parts, a.text(1)))
		}
	case name == "Value.ReplaceType" || name == "Value.ReplaceMetadata" || name == "List.Buffer":
		return a.at(0)
	case name == "Record.Field" && a.text(1) != "":
		return d.field(a.at(0), a.text(1))
	case !slices.Contains(libraries, module) && name[0] != '#':
		if from := d.sourcesOf(a.at(0)); len(from.Sources)+len(from.Problems) > 0 { // it is no connector, but works on one's data
			return opaque(&table{tables: from}, problem.PowerQueryFunction.New(name))
		}
		return service(module, a)
	}
	return d.computedFrom(a.list)
}

// connect returns the place that is a server.
func (d *Document) connect(platform, host, database string) place {
	name := cmp.Or(database, platform)
	if platform == "oracle" {
		host, database, _ = strings.Cut(strings.TrimPrefix(host, "//"), "/")
	}
	if host = strings.Replace(strings.TrimPrefix(host, "tcp:"), ",", ":", 1); platform == "bigquery" || strings.Contains(host, unknownPart) || strings.Contains(host, "${") {
		host = ""
	}
	if rest, isLocal := strings.CutPrefix(strings.Replace(host, "(local)", ".", 1), "."); isLocal {
		host = "localhost" + rest
	}
	if platform == "" {
		database = ""
	}
	return place{database: new(d.databases.Open(name, platform, host, database))}
}

// query returns the table of some SQL at a place, or the place if the SQL is empty.
func (p place) query(sql string) value {
	if sql == "" {
		return p
	}
	database := *p.database
	if len(p.path) > 0 {
		database.Path = strings.Join(p.path, ".")
	}
	return ofRelation(database.Query(sql, nil))
}

// service returns the place for a connector that is not known: the data store has its name, and those of the navigation.
func service(module string, a arguments) place {
	address := a.text(0)
	if _, rest, isURL := strings.Cut(address, "://"); isURL {
		address = rest
	}
	address, _, _ = strings.Cut(address, "/")
	if address = address[strings.LastIndexByte(address, '@')+1:]; strings.ContainsAny(address, " \n;=?") || strings.Contains(address, unknownPart) {
		address = ""
	}
	p := place{service: strings.TrimSuffix(strings.ToLower(module)+"://"+address, "://")}
	hasQuery := a.option("Query") != ""
	for i := range a.list {
		hasQuery = hasQuery || strings.ContainsAny(a.text(i), "|\n") || strings.Contains(a.text(i), unknownPart) && i > 1
		if name := a.text(i); i > 0 && name != "" && !strings.ContainsAny(name, " \n|;=") && !strings.Contains(name, unknownPart) {
			p.path = append(p.path, name)
		}
	}
	if hasQuery {
		p.problem = problem.ConnectorQuerySkipped.New(module)
	}
	return p
}

// contentOf returns what a function makes of the bytes of a file.
func (d *Document) contentOf(v value) value {
	if p, ok := v.(place); ok {
		p.isFolder = false
		return p
	}

	// The content of each file in a folder is a column of that.
	sources := d.sourcesOf(v)
	if len(sources.Sources) == 1 && sources.Sources[0].Column == "Content" {
		s := sources.Sources[0]
		return place{service: s.Namespace, path: []string{s.Name}, problem: problem.Both.Join(sources.Problems)}
	}
	return unknown{sources}
}

// navigate returns the place that a key selects in another.
func (d *Document) navigate(p place, key value) value {
	r, _ := key.(record)
	named := arguments{d, known(r)}
	if p.isFolder && named.option("Name") == "" {
		return row{d.tableOf(p)}
	}
	if folder := named.option("Folder Path"); folder != "" {
		p.location = folder
	}
	p.path = slices.Clone(p.path)
	for _, name := range []string{
		named.option("Catalog"), named.option("Schema"),
		cmp.Or(named.option("Item"), named.option("Name"), named.option("Id"), named.option("entity"), named.option("name"), named.option("Title")),
	} {
		if name != "" {
			p.path = append(p.path, name)
		}
	}
	return p
}

// tableOf returns any value as a table.
func (d *Document) tableOf(v value) *table {
	switch v := v.(type) {
	case *table:
		return v
	case row:
		return v.table
	case place:
		return v.table()
	}
	sources := d.sourcesOf(v)
	return &table{column: func(string) bi.Value { return sources }, tables: sources}
}

// fileColumns are those of the table of a folder.
var fileColumns = []string{"Content", "Name", "Extension", "Date accessed", "Date modified", "Date created", "Attributes", "Folder Path"}

func (p place) table() *table {
	var store bi.Store
	switch {
	case p.database != nil && len(p.path) == 0:
		return ofRelation(bi.Missing(problem.PowerQueryTableUnknown.New()))
	case p.database != nil:
		t := ofRelation(p.database.Table(p.path...))
		t.isOfDatabase = true
		return t
	case p.service != "":
		store.Ref = metadata.Ref{Namespace: p.service, Name: cmp.Or(strings.Join(p.path, "/"), "(all)")}
	default:
		store = bi.FileAt(strings.TrimRight(p.location, `/\`), strings.Join(p.path, "/"))
	}
	store.Problem = p.problem
	t := ofRelation(store)
	if p.isFolder {
		t.names, t.folder = fileColumns, store.Ref
	}
	return t
}
