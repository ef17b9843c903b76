package dbcatalog

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strings"

	mssql "github.com/microsoft/go-mssqldb"

	"headwater/ingest"
	"headwater/ingest/internal/httpsql"
	"headwater/ingest/internal/procedures"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
	"headwater/internal/dbconn"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// A sqlServer reads the databases of an instance.
type sqlServer struct {
	*catalog
	engine
}

// readSQLServer reads an instance, with six queries for each database.
func readSQLServer(ctx context.Context, u *url.URL, c *catalog) error {
	if err := checkOptions(u, []string{"tls", "instance"}); err != nil {
		return err
	}
	options, ok := map[string]url.Values{
		"":            {"encrypt": {"true"}, "TrustServerCertificate": {"true"}},
		"skip-verify": {"encrypt": {"true"}, "TrustServerCertificate": {"true"}},
		"true":        {"encrypt": {"true"}},
		"strict":      {"encrypt": {"strict"}},
		"false":       {"encrypt": {"disable"}},
	}[u.Query().Get("tls")]
	if !ok {
		return errors.New("the option tls must be true, strict, skip-verify or false")
	}
	user, password := credentialsOf(u)
	password = cmp.Or(password, os.Getenv("SQLCMDPASSWORD"))
	if err := dbconn.CheckPassword(u, password, "tls=skip-verify"); err != nil {
		return err
	}
	database, instance, host := strings.Trim(u.Path, "/"), u.Query().Get("instance"), dbconn.HostAndPort(u, "1433")
	if instance != "" && u.Port() == "" { // the browser service knows its port
		host = u.Hostname()
		c.setServer("mssql", host+`\`+instance)
	}
	c.setServer("mssql", host)
	options.Set("database", database)
	options.Set("app name", "headwater")
	connector, err := mssql.NewConnector((&url.URL{Scheme: "sqlserver", User: url.UserPassword(user, password), Host: host, Path: instance, RawQuery: options.Encode()}).String())
	if err != nil {
		return errors.New("the URL is not valid")
	}
	s := &sqlServer{catalog: c}
	s.engine, err = driverClient{sql.OpenDB(connector), password, func(err error) (string, bool) {
		e, ok := errors.AsType[mssql.Error](err)
		var all []string // the last may only say that signing in has failed
		for _, part := range e.All {
			all = append(all, part.Message)
		}
		return cmp.Or(strings.Join(all, " "), e.Message), ok
	}}.connect(ctx)
	defer s.Close()
	if err != nil {
		return err
	}
	return s.read(ctx, database)
}

// read reads the database with a name, or else all.
func (s *sqlServer) read(ctx context.Context, only string) error {
	statement := "SELECT name, HAS_DBACCESS(name) FROM sys.databases WHERE name NOT IN ('master', 'model', 'msdb', 'tempdb') AND source_database_id IS NULL"
	if only != "" {
		statement = "SELECT DB_NAME(), 1"
	}
	var databases []string
	if err := s.each(ctx, statement, 2, func(row []string) {
		if row[1] == "1" {
			databases = append(databases, row[0])
		} else {
			s.partial = true
			s.unread(row[0], problem.DatabaseOffline.New())
		}
	}); err != nil {
		return err
	}
	if databases == nil {
		return errors.New("the user can connect to no database from here; name one in the URL")
	}

	// Azure SQL Database has no linked servers, and may lack their view.
	const servers = "IF OBJECT_ID('sys.servers') IS NOT NULL " +
		"EXEC('SELECT name, provider, data_source, catalog, server_id FROM sys.servers WHERE is_linked = 1 OR server_id = 0')"
	s.linkedServers = map[string]bool{}
	s.noteFailure("sys.servers", "linked servers", s.each(ctx, servers, 5, func(row []string) {
		s.linkedServers[strings.ToLower(row[0])] = true
		if row[4] == "0" { // the server itself
			s.addLink("mssql", row[0], link{namespace: s.namespace})
		} else if strings.HasPrefix(row[1], "SQLNCLI") || strings.HasPrefix(row[1], "MSOLEDBSQL") || row[1] == "SQLOLEDB" {
			if row[2] == "" { // provider_string has the server then, but may have a password too
				s.linkedServers[strings.ToLower(row[0])] = false
				return
			}
			namespace, _ := naming.Namespace("mssql://" + row[2])
			s.addLink("mssql", row[0], link{namespace: namespace, database: row[3]})
		} else {
			s.guesses = append(s.guesses, fmt.Sprintf("the linked server %s has the provider %s, and its tables are named like those of a SQL Server", row[0], row[1]))
		}
	}))
	return s.readDatabases(databases, func(name string) error { return s.readDatabase(ctx, name) })
}

// These select from the catalog of the database that is their verb.
const (
	sqlServerObjects = `SELECT o.object_id, s.name, o.name, RTRIM(o.type), CAST(p.value AS nvarchar(max)), m.definition, y.base_object_name
FROM %[1]s.sys.objects o JOIN %[1]s.sys.schemas s ON s.schema_id = o.schema_id
LEFT JOIN %[1]s.sys.sql_modules m ON m.object_id = o.object_id LEFT JOIN %[1]s.sys.synonyms y ON y.object_id = o.object_id
LEFT JOIN %[1]s.sys.triggers t ON t.object_id = o.object_id
LEFT JOIN %[1]s.sys.extended_properties p ON p.class = 1 AND p.major_id = o.object_id AND p.minor_id = 0 AND p.name = 'MS_Description'
WHERE o.is_ms_shipped = 0 AND o.type IN ('U', 'ET', 'V', 'P', 'PC', 'FN', 'IF', 'TF', 'FS', 'FT', 'TR', 'TA', 'SN') AND COALESCE(t.is_disabled, 0) = 0`

	sqlServerColumns = `SELECT c.object_id, c.name, t.name, c.max_length, c.precision, c.scale, CAST(p.value AS nvarchar(max)), x.definition, %[2]s
FROM %[1]s.sys.columns c JOIN %[1]s.sys.objects o ON o.object_id = c.object_id LEFT JOIN %[1]s.sys.types t ON t.user_type_id = c.user_type_id
LEFT JOIN %[1]s.sys.computed_columns x ON x.object_id = c.object_id AND x.column_id = c.column_id
LEFT JOIN %[1]s.sys.extended_properties p ON p.class = 1 AND p.major_id = c.object_id AND p.minor_id = c.column_id AND p.name = 'MS_Description'
WHERE o.is_ms_shipped = 0 AND o.type IN ('U', 'ET', 'V') ORDER BY c.object_id, c.column_id`

	// sqlServerKeys has a row for each column on either side of a foreign key: it can't be dropped.
	sqlServerKeys = `SELECT c.object_id, c.name, k.name, s.name, o.name, k.parent_object_id
FROM %[1]s.sys.foreign_keys k JOIN %[1]s.sys.foreign_key_columns f ON f.constraint_object_id = k.object_id
JOIN %[1]s.sys.objects o ON o.object_id = k.parent_object_id JOIN %[1]s.sys.schemas s ON s.schema_id = o.schema_id
JOIN %[1]s.sys.columns c ON c.object_id = f.parent_object_id AND c.column_id = f.parent_column_id
	OR c.object_id = f.referenced_object_id AND c.column_id = f.referenced_column_id`

	// sqlServerObstacles has the other parts of a table that keep a column from being dropped, with its name or with an
	// expression. A clustered columnstore index has whatever columns there are.
	sqlServerObstacles = `SELECT i.object_id, COALESCE('index ' + i.name, 'the partition key') COLLATE DATABASE_DEFAULT,
	CONCAT(QUOTENAME(c.name) COLLATE DATABASE_DEFAULT, ' ', i.filter_definition COLLATE DATABASE_DEFAULT)
FROM %[1]s.sys.indexes i JOIN %[1]s.sys.index_columns x ON x.object_id = i.object_id AND x.index_id = i.index_id
JOIN %[1]s.sys.columns c ON c.object_id = x.object_id AND c.column_id = x.column_id
WHERE i.is_hypothetical = 0 AND (i.type <> 5 OR x.partition_ordinal > 0)
UNION ALL SELECT s.object_id, 'statistics ' + s.name, QUOTENAME(c.name)
FROM %[1]s.sys.stats s JOIN %[1]s.sys.stats_columns x ON x.object_id = s.object_id AND x.stats_id = s.stats_id
JOIN %[1]s.sys.columns c ON c.object_id = x.object_id AND c.column_id = x.column_id WHERE s.user_created = 1
UNION ALL SELECT d.parent_object_id, 'constraint ' + d.name, QUOTENAME(c.name) FROM %[1]s.sys.default_constraints d
JOIN %[1]s.sys.columns c ON c.object_id = d.parent_object_id AND c.column_id = d.parent_column_id
UNION ALL SELECT parent_object_id, 'constraint ' + name, definition FROM %[1]s.sys.check_constraints`

	sqlServerRight = `SELECT HAS_PERMS_BY_NAME(%[1]s, 'DATABASE', 'VIEW DEFINITION')`

	// sqlServerDenials finds a DENY of VIEW DEFINITION or CONTROL on an object or a schema.
	sqlServerDenials = `SELECT TOP 1 1 FROM %[1]s.sys.database_permissions
WHERE state = 'D' AND type IN ('VW', 'CL') AND class IN (1, 3) AND major_id > 0`
)

// sqlServerRoutines has the types of tasks by those of objects. The last four are written for .NET.
var sqlServerRoutines = map[string]string{
	"P": "procedure", "FN": "function", "IF": "function", "TF": "function", "TR": "trigger",
	"PC": "procedure", "FS": "function", "FT": "function", "TA": "trigger",
}

func bracketed(identifiers ...string) string {
	parts := make([]string, len(identifiers))
	for i, s := range identifiers {
		parts[i] = "[" + strings.ReplaceAll(s, "]", "]]") + "]"
	}
	return strings.Join(parts, ".")
}

func (s *sqlServer) readDatabase(ctx context.Context, database string) error {
	// Without the right, objects are missing and no error says so.
	right, err := s.rows(ctx, fmt.Sprintf(sqlServerRight, "N'"+strings.ReplaceAll(bracketed(database), "'", "''")+"'"), 1)
	if err != nil {
		return err
	}
	if len(right) != 1 || right[0][0] != "1" {
		s.partial = true
		s.unread(database, problem.DatabaseDefinitionsHidden.New())
	}

	// A denial prevails over that right. It may be for any role that the user has.
	if denials, err := s.rows(ctx, fmt.Sprintf(sqlServerDenials, bracketed(database)), 1); err != nil || len(denials) > 0 {
		s.noteHiding(database)
	}
	objects, err := s.rows(ctx, fmt.Sprintf(sqlServerObjects, bracketed(database)), 7)
	if err != nil {
		return err
	}
	exists, tables, firstTask := map[string]bool{}, map[string]*metadata.DataStore{}, len(s.tasks)
	objects = slices.DeleteFunc(objects, func(row []string) bool {
		exists[s.name(database, row[1], row[2])] = true
		return !s.selectsInAnyCase(row[1], false) && !s.selectsInAnyCase(database+"."+row[1], false)
	})
	for _, row := range objects {
		if kind := map[string]string{"U": tableKind, "ET": tableKind, "V": viewKind}[row[3]]; kind != "" {
			tables[row[0]] = s.addTable(s.name(database, row[1], row[2]), kind, row[4], "")
		}
		s.matched = true
	}
	addColumn := func(row []string) {
		if t := tables[row[0]]; t != nil {
			s.addColumn(t, metadata.Column{Name: row[1], Type: sqlServerType(row[2], row[3], row[4], row[5]), Description: row[6]}, row[8] == "1")
			s.noteExpression(t, row[1], row[7])
		}
	}
	err = s.each(ctx, fmt.Sprintf(sqlServerColumns, bracketed(database), "CAST(c.is_hidden AS int)"), 9, addColumn)
	if httpsql.IsRefusal(err) && strings.Contains(err.Error(), "is_hidden") { // it is there since SQL Server 2016
		err = s.each(ctx, fmt.Sprintf(sqlServerColumns, bracketed(database), "0"), 9, addColumn)
	}
	if err != nil {
		return err
	}
	err = s.each(ctx, fmt.Sprintf(sqlServerKeys, bracketed(database)), 6, func(row []string) {
		name := row[2] + " on table " + s.name(database, row[3], row[4])
		key := metadata.Dependent{Kind: foreignKeyKind, Name: name, Own: row[0] == row[5]}
		addDependent(tables[row[0]], key, row[1])
	})
	s.noteFailure(database, "foreign keys", err)
	err = s.each(ctx, fmt.Sprintf(sqlServerObstacles, bracketed(database)), 3, func(row []string) {
		addObstacle(tables[row[0]], row[1], columnsIn(tables[row[0]], row[2], "tsql")...)
	})
	s.noteFailure(database, "indexes and constraints", err)
	for _, row := range objects {
		s.addObject(database, tables[row[0]], row)
	}

	// A name without a schema is in that of the object, or else in dbo.
	s.completeTasks(firstTask, func(schema, table string) string {
		if !exists[schema+"."+s.name(table)] && exists[s.name(database, "dbo", table)] {
			return bracketed("dbo", table)
		}
		return ""
	})
	return nil
}

// addObject adds what a row of sqlServerObjects has beyond a table, which is nil for other objects.
func (s *sqlServer) addObject(database string, table *metadata.DataStore, row []string) {
	name, schema, definition := []string{database, row[1], row[2]}, s.name(database, row[1]), row[5]
	kind := sqlServerRoutines[row[3]]
	t := task.Task{ID: s.name(name...) + " (" + kind + ")", Type: kind, Description: row[4]}
	switch {
	case row[3] == "V":
		s.addViewOf(table, name, queryIn(definition), "tsql", schema, bracketed)
	case row[3] == "SN":
		s.addAlias(s.ref(name...), s.target(database, row[6]))
		if reason := s.hiddenServer(naming.Parts(row[6])); !reason.IsZero() {
			u := ingest.Unread{Where: s.name(name...)}.Because(reason)
			u.Mentions.Add(mention.Named(s.target(database, row[6]).Name, mention.Reads|mention.Writes))
			s.unreadParts = append(s.unreadParts, u)
			s.problems = append(s.problems, ingest.Problem{Where: u.Where}.Because(reason))
		}
	case kind == "":
	case slices.Contains([]string{"PC", "FS", "FT", "TA"}, row[3]):
		s.addForeignRoutine(t, ".NET", "", schema)
	case definition == "":
		s.unread(t.ID, problem.DefinitionEncrypted.New(kind))
	default:
		t.SQL, t.Dialect = withCurrentName(definition, row[1], row[2]), "tsql"
		s.addTask(t, schema)
	}
}

// withCurrentName returns the definition of a routine with the name that it has now. sp_rename and ALTER SCHEMA leave the old one in the text.
func withCurrentName(definition, schema, name string) string {
	routines := procedures.Read(definition, syntax.Lookup("tsql")).Routines
	if len(routines) == 0 {
		return definition
	}
	old := routines[0]
	if strings.EqualFold(old.Last(), name) && (len(old.Parts) == 1 || strings.EqualFold(old.Parts[0], schema)) {
		return definition
	}
	return definition[:old.Start] + bracketed(schema, name) + definition[old.End:]
}

// target returns what a synonym in a database stands for, given a name of up to four parts.
func (s *sqlServer) target(database, name string) metadata.Ref {
	parts := defaultSchemaOf("mssql", naming.Parts(name))
	to := link{s.namespace, database, "dbo"}
	if len(parts) == 4 {
		namespace, _ := naming.Namespace("mssql://" + parts[0])
		to, parts = cmp.Or(s.links[namespace], link{namespace: namespace}), parts[1:]
	}
	return to.table(slices.DeleteFunc(parts, func(part string) bool { return part == "" }))
}

// sqlServerType returns a type with its length, which the catalog has in bytes, or with its precision and scale.
func sqlServerType(name, length, precision, scale string) string {
	switch {
	case name == "decimal" || name == "numeric":
		return name + "(" + precision + "," + scale + ")"
	case !strings.HasSuffix(name, "char") && !strings.HasSuffix(name, "binary"):
		return name
	case length == "-1":
		return name + "(max)"
	case name[0] == 'n':
		return fmt.Sprintf("%s(%d)", name, int(numberOf(length))/2)
	}
	return name + "(" + length + ")"
}
