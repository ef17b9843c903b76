package dbcatalog

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/httpsql"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

// A snowflakeAccount reads the databases of one.
type snowflakeAccount struct {
	*cloud
	client *httpsql.Snowflake
	// roots has the root tasks of task graph objects, and finalizers the object that a task finalizes.
	roots      map[string][]task.Name
	finalizers map[*task.Task]string
}

// creditPrice is what a credit of the Enterprise edition costs on demand in the USA, in dollars.
const creditPrice = 3

// openSnowflake returns the account of a URL. It connects to nothing.
func openSnowflake(u *url.URL, c *catalog) (*snowflakeAccount, error) {
	host := strings.ReplaceAll(u.Host, "_", "-")
	if !strings.Contains(host, ".snowflakecomputing.") {
		host += ".snowflakecomputing.com"
	}
	account, server, err := openCloud(u, c, host, creditPrice, "warehouse", "role", tagsOption, lineageOption)
	if err != nil {
		return nil, err
	}
	switch server.Secret = cmp.Or(server.Secret, os.Getenv("SNOWFLAKE_TOKEN")); {
	case server.Secret == "":
		return nil, errors.New("a secret is needed: a file with a private key or a programmatic access token, or SNOWFLAKE_TOKEN")
	case strings.Contains(server.Secret, "PRIVATE KEY-----"):
		if server.Tokens, err = httpsql.SnowflakeTokens(u.Hostname(), server.User, server.Secret, os.Getenv("PRIVATE_KEY_PASSPHRASE")); err != nil {
			return nil, err
		}
	}
	server.User = "" // a token names its own
	c.setServer("snowflake", u.Host)
	s := &snowflakeAccount{cloud: account, client: httpsql.NewSnowflake(server, account.options.Get("warehouse"), account.options.Get("role"))}
	s.Client, s.roots, s.finalizers = s.client, map[string][]task.Name{}, map[*task.Task]string{}
	return s, nil
}

// readSnowflake reads an account, with seven statements for each database and up to four for each schema.
func readSnowflake(ctx context.Context, u *url.URL, c *catalog) error {
	s, err := openSnowflake(u, c)
	if err != nil {
		return err
	}
	defer s.Close()
	c.noteHiding("") // each object has its own grants, and CREATE OR REPLACE drops them
	var databases []string
	if err := s.show(ctx, "DATABASES", func(value func(string) string) { databases = append(databases, value("name")) }); err != nil {
		return err
	}
	if err := s.readAll(databases, []string{"SNOWFLAKE", "SNOWFLAKE_SAMPLE_DATA"}, func(name string) error { return s.readDatabase(ctx, name) }); err != nil {
		return err
	}
	return s.readTags(ctx, `SELECT object_database, object_schema, object_name, column_name, tag_name, tag_value
		FROM snowflake.account_usage.tag_references WHERE object_deleted IS NULL AND domain IN ('TABLE', 'VIEW', 'COLUMN')`)
}

// maxShown is how many rows SHOW returns at most.
const maxShown = 10_000

// show calls f for each row of SHOW, with a function that returns a column by its name.
func (s *snowflakeAccount) show(ctx context.Context, what string, f func(value func(column string) string)) error {
	count := 0
	err := s.each(ctx, fmt.Sprintf("SHOW %s LIMIT %d", what, maxShown), anyColumns, func(row []string) {
		count++
		f(func(column string) string {
			if i := slices.Index(s.client.Names(), column); i >= 0 && i < len(row) {
				return row[i]
			}
			return ""
		})
	})
	if count >= maxShown {
		s.partial = true
		s.unread(what, problem.ListCut.New(maxShown))
	}
	return err
}

func (s *snowflakeAccount) readDatabase(ctx context.Context, database string) error {
	var schemas []string
	if err := s.each(ctx, "SELECT schema_name FROM "+doubleQuoted(database)+".information_schema.schemata", 1, func(row []string) {
		if s.readsSchema(database, row[0]) {
			schemas = append(schemas, row[0])
		}
	}); err != nil || schemas == nil {
		return err
	}
	if err := s.readSchemas(database, schemas, func(schema string) error { return s.readSchema(ctx, database, schema) }); err != nil {
		return err
	}
	for _, kind := range []struct {
		name string
		add  func(database, schema string, value func(string) string)
	}{{"DYNAMIC TABLES", s.addDynamicTable}, {"STREAMS", s.addStream}, {"TASKS", s.addScheduled}} {
		err := s.show(ctx, kind.name+" IN DATABASE "+doubleQuoted(database), func(value func(string) string) {
			if schema := value("schema_name"); slices.Contains(schemas, schema) {
				kind.add(database, schema, value)
			}
		})
		s.noteFailure(database, strings.ToLower(kind.name), err)
	}
	s.linkFinalizers()
	s.readRoutines(ctx, database, schemas)
	return nil
}

// eachOfTables is each for a statement about the columns of some tables. INFORMATION_SCHEMA refuses to return
// too much, without a documented limit, so the tables are then halved until it answers. condition selects them, or is empty for all.
func (s *snowflakeAccount) eachOfTables(ctx context.Context, statement, condition string, tables []string, f func(row []string)) error {
	err := s.each(ctx, statement+condition+" ORDER BY table_name, ordinal_position", 6, f)
	if !httpsql.IsRefusal(err) || !strings.Contains(err.Error(), "returned too much data") || len(tables) == 1 {
		return err
	}
	const maxListed = 1000 // it keeps the statement short
	for part := range slices.Chunk(tables, min((len(tables)+1)/2, maxListed)) {
		quoted := make([]string, len(part))
		for i, name := range part {
			quoted[i] = httpsql.QuoteEscaped(name)
		}
		if err := s.eachOfTables(ctx, statement, " AND table_name IN ("+strings.Join(quoted, ", ")+")", part, f); err != nil {
			return err
		}
	}
	return nil
}

func (s *snowflakeAccount) readSchema(ctx context.Context, database, schema string) error {
	from := func(view string) string {
		return " FROM " + doubleQuoted(database) + ".information_schema." + view + " WHERE table_schema = " + httpsql.QuoteEscaped(schema)
	}
	tables, hasViews := map[string]*metadata.DataStore{}, false
	if err := s.each(ctx, "SELECT table_name, table_type, comment, table_owner"+from("tables"), 4, func(row []string) {
		kind := cmp.Or(map[string]string{"VIEW": viewKind, "MATERIALIZED VIEW": materializedViewKind}[row[1]], tableKind)
		if !strings.Contains(row[1], "TEMPORARY") {
			tables[row[0]], hasViews = s.addTable(s.name(database, schema, row[0]), kind, row[2], row[3]), hasViews || kind != tableKind
		}
	}); err != nil || len(tables) == 0 {
		return err
	}
	columns := "SELECT table_name, column_name, data_type, comment, numeric_precision, numeric_scale" + from("columns")
	if err := s.eachOfTables(ctx, columns, "", slices.Sorted(maps.Keys(tables)), func(row []string) {
		if row[2] == "NUMBER" && row[4] != "" {
			row[2] += "(" + row[4] + "," + row[5] + ")"
		}
		if t := tables[row[0]]; t != nil {
			t.Columns = append(t.Columns, metadata.Column{Name: row[1], Type: row[2], Description: row[3]})
		}
	}); err != nil {
		return err
	}

	var queries map[string]string
	if hasViews {
		var err error
		queries, err = s.queriesOfViews(ctx, database, schema)
		s.noteFailure(s.name(database, schema), "views", err)
		hasViews = err == nil
	}
	for name, t := range tables {
		if s.cloud.tables[[3]string{database, schema, name}] = t; hasViews && t.Kind != tableKind {
			s.addViewOf(t, []string{database, schema, name}, queries[name], "snowflake", s.name(database, schema), doubleQuoted)
		}
	}
	return nil
}

// queriesOfViews returns them by name, for one schema. INFORMATION_SCHEMA has the text of a view only for its owner, and SHOW lacks
// that of a secure view.
func (s *snowflakeAccount) queriesOfViews(ctx context.Context, database, schema string) (map[string]string, error) {
	queries, someHidden := map[string]string{}, false
	if err := s.show(ctx, "VIEWS IN SCHEMA "+doubleQuoted(database, schema), func(value func(string) string) {
		queries[value("name")] = queryIn(value("text"))
		someHidden = someHidden || value("text") == ""
	}); err != nil || !someHidden {
		return queries, err
	}
	err := s.each(ctx, "SELECT table_name, view_definition"+fromAccountUsage("views", "table_catalog", database)+
		" AND table_schema = "+httpsql.QuoteEscaped(schema), 2, func(row []string) {
		queries[row[0]] = cmp.Or(queries[row[0]], queryIn(row[1]))
	})
	if httpsql.IsRefusal(err) { // each view without a query is reported
		return queries, nil
	}
	return queries, err
}

// fromAccountUsage returns the clauses that select the current objects of a database, whose name is in a column of a view.
func fromAccountUsage(view, column, database string) string {
	return " FROM snowflake.account_usage." + view + " WHERE deleted IS NULL AND " + column + " = " + httpsql.QuoteEscaped(database)
}

func (s *snowflakeAccount) addDynamicTable(database, schema string, value func(string) string) {
	name := [3]string{database, schema, value("name")}
	if t := s.cloud.tables[name]; t != nil {
		t.Kind, t.Tags = materializedViewKind, map[string]string{"type": "dynamic table", "target_lag": value("target_lag")}
		if clauses := refreshIn(value("text")); clauses != "" {
			s.addView(t, "CREATE DYNAMIC TABLE "+headOf(t, name[:], doubleQuoted)+"\n"+clauses, "snowflake", s.name(database, schema))
			return
		}
		s.addViewOf(t, name[:], queryIn(value("text")), "snowflake", s.name(database, schema), doubleQuoted)
	}
}

// refreshClause matches the first clause of a dynamic table that has more sources than a query, or has a statement in its place.
var refreshClause = regexp.MustCompile(`(?i)^(?:refresh\s+using|backfill\s+from)\b`)

// refreshIn returns the definition of a dynamic table from such a clause on, or an empty string.
func refreshIn(definition string) string {
	for part, rest := range outerParts(definition) {
		if strings.EqualFold(part, "as") {
			break
		}
		if refreshClause.MatchString(rest) {
			return rest
		}
	}
	return ""
}

// addStream adds a stream as a view of the table whose changes it has.
func (s *snowflakeAccount) addStream(database, schema string, value func(string) string) {
	t := s.addTable(s.name(database, schema, value("name")), viewKind, value("comment"), value("owner"))
	t.Tags = map[string]string{"type": "stream"}
	source := naming.Parts(value("table_name"))
	if len(source) != 3 || value("source_type") == "Stage" {
		s.unread(t.Name, problem.StreamSourceHidden.New())
		return
	}
	query := `SELECT *, NULL AS METADATA$ACTION, NULL AS METADATA$ISUPDATE, NULL AS METADATA$ROW_ID FROM ` + doubleQuoted(source...)
	s.addViewOf(t, []string{database, schema, value("name")}, query, "snowflake", s.name(database, schema), doubleQuoted)
}

// usingCron matches a schedule with its zone.
var usingCron = regexp.MustCompile(`(?i)^USING CRON\s+(.*\S)\s+(\S+)$`)

// addScheduled adds one of Snowflake's tasks.
func (s *snowflakeAccount) addScheduled(database, schema string, value func(string) string) {
	idOf := func(parts ...string) string { return s.name(parts...) + " (task)" }
	t := task.Task{ID: idOf(database, schema, value("name")), Type: "task", Description: value("comment"), Owner: value("owner")}
	t.SQL, t.Dialect, t.Tags = value("definition"), "snowflake", map[string]string{"state": value("state")}
	if value("schedule") != "" {
		t.Tags["schedule"] = value("schedule")
	}
	if m := usingCron.FindStringSubmatch(value("schedule")); m != nil && value("state") == "started" && !strings.Contains(m[1], "L") {
		t.Schedule, t.TimeZone = m[1], m[2]
	}
	var predecessors []string
	if text := value("predecessors"); text != "" && json.Unmarshal([]byte(text), &predecessors) != nil {
		t.Report(problem.PredecessorsUnknown.New())
	}
	var relations struct{ FinalizedRootTask, FinalizedGraph, TaskGraph string }
	if json.Unmarshal([]byte(value("task_relations")), &relations) == nil && relations.FinalizedRootTask != "" {
		predecessors = append(predecessors, relations.FinalizedRootTask)
	}
	for _, name := range predecessors {
		t.Upstream = append(t.Upstream, task.Name{Namespace: s.namespace, ID: idOf(naming.Parts(name)...)})
	}
	s.addTask(t, s.name(database, schema))
	if relations.TaskGraph != "" {
		s.roots[relations.TaskGraph] = append(s.roots[relations.TaskGraph], task.Name{Namespace: s.namespace, ID: t.ID})
	}
	if relations.FinalizedGraph != "" {
		s.finalizers[s.tasks[len(s.tasks)-1]] = relations.FinalizedGraph
	}
}

// linkFinalizers makes the finalizer of each task graph object wait for the root tasks of that.
func (s *snowflakeAccount) linkFinalizers() {
	for t, graph := range s.finalizers {
		t.Upstream = append(t.Upstream, s.roots[graph]...)
		if s.roots[graph] == nil {
			t.Report(problem.FinalizedTasksHidden.New(graph))
		}
	}
	clear(s.finalizers)
}

// parameterNames matches the names in a signature such as (DAY DATE, N NUMBER).
var parameterNames = regexp.MustCompile(`([(,] ?)(?:"[^"]*"|[\w$]+) `)

// readRoutines adds the procedures, functions and pipes of some schemas.
func (s *snowflakeAccount) readRoutines(ctx context.Context, database string, schemas []string) {
	from := " FROM " + doubleQuoted(database) + ".information_schema."
	for _, kind := range []string{"procedure", "function"} {
		columns := strings.ReplaceAll("SELECT ?_schema, ?_name, argument_signature, data_type, ?_language, ?_definition, comment, ?_owner", "?", kind)
		add := func(row []string) {
			schema, name, signature, body := row[0], row[1], row[2], row[5]
			t := task.Task{ID: s.name(database, schema, name) + parameterNames.ReplaceAllString(signature, "$1"), Type: kind, Description: row[6], Owner: row[7]}
			switch {
			case !slices.Contains(schemas, schema):
			case row[4] != "SQL" || body == "":
				if kind == "procedure" || row[4] == "SQL" { // a function in another language can't read tables
					s.addForeignRoutine(t, row[4], body, s.name(database, schema))
				}
			default:
				quoted := "$$\n" + body + "\n$$"
				if strings.Contains(body, "$$") {
					quoted = httpsql.QuoteEscaped(body)
				}
				t.SQL = fmt.Sprintf("CREATE %s %s%s RETURNS %s LANGUAGE SQL AS %s", strings.ToUpper(kind), doubleQuoted(database, schema, name), signature, row[3], quoted)
				t.Dialect = "snowflake"
				s.addTask(t, s.name(database, schema))
			}
		}

		// INFORMATION_SCHEMA hides some bodies. ACCOUNT_USAGE has them, up to two hours later.
		err := s.each(ctx, columns+fromAccountUsage(kind+"s", kind+"_catalog", database), 8, add)
		if httpsql.IsRefusal(err) {
			err = s.each(ctx, columns+from+kind+"s", 8, add)
		}
		s.noteFailure(database, kind+"s", err)
	}
	err := s.each(ctx, "SELECT pipe_schema, pipe_name, definition, comment, pipe_owner"+from+"pipes", 5, func(row []string) {
		if slices.Contains(schemas, row[0]) {
			t := task.Task{ID: s.name(database, row[0], row[1]) + " (pipe)", Type: "pipe", SQL: row[2], Dialect: "snowflake", Description: row[3], Owner: row[4]}
			s.addTask(t, s.name(database, row[0]))
		}
	})
	s.noteFailure(database, "pipes", err)
}
