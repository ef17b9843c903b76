package dbcatalog

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/internal/clickhouse"
	"headwater/ingest/internal/httpsql"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/task"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// clickHouseSystemSchemas are the databases that ClickHouse has of its own.
var clickHouseSystemSchemas = []string{"system", "information_schema", "INFORMATION_SCHEMA"}

// A clickHouseServer reads the databases of a server.
type clickHouseServer struct {
	*catalog
	engine
	// database is the one that the URL names, or empty.
	database string
	// backed are the tables whose rows are elsewhere. names has the database and the name of all tables, and targets the names of
	// those that materialized views fill.
	backed  []backedTable
	names   map[*metadata.DataStore][2]string
	targets map[string]bool
	// hiding has the settings that are off, and so keep the tables of other systems out of system.tables.
	hiding []string
}

type backedTable struct {
	*metadata.DataStore
	*clickhouse.Backing
}

const dictionaryKind = "DICTIONARY"

// openClickHouse returns the server of a URL. It connects to nothing.
func openClickHouse(u *url.URL, c *catalog) (*clickHouseServer, error) {
	ports := httpPorts{plain: "8123", secure: "8443", instead: map[string]string{"9000": "8123", "9440": "8443"}}
	server, err := httpServer(u, ports, "CLICKHOUSE_PASSWORD", "cluster", historyOption)
	if err != nil {
		return nil, err
	}
	server.User = cmp.Or(server.User, os.Getenv("CLICKHOUSE_USER"), "default")
	c.setServer("clickhouse", server.Address)
	s := &clickHouseServer{catalog: c, engine: engine{Client: httpsql.ClickHouse(server)}, database: strings.Trim(u.Path, "/")}
	s.names, s.targets = map[*metadata.DataStore][2]string{}, map[string]bool{}
	_, err = historyOf(u)
	return s, err
}

// checkOverflow returns an error if the user's settings have the server cut results, which then look whole.
func (s *clickHouseServer) checkOverflow(ctx context.Context) error {
	rows, err := s.rows(ctx, "SELECT name FROM system.settings WHERE value = 'break' AND match(name, '^(result|read|timeout|sort)_overflow_mode')", 1)
	if len(rows) > 0 {
		return fmt.Errorf("the user has %s = 'break', with which the server cuts results without an error; set it to 'throw'", rows[0][0])
	}
	return err
}

// reads reports whether a database is to be read.
func (s *clickHouseServer) reads(database string) bool {
	if s.database != "" && len(s.patterns) == 0 {
		return database == s.database
	}
	return s.selects(database, slices.Contains(clickHouseSystemSchemas, database))
}

// readClickHouse reads a server by its HTTP interface, with two queries for each database.
func readClickHouse(ctx context.Context, u *url.URL, c *catalog) error {
	s, err := openClickHouse(u, c)
	if err != nil {
		return err
	}
	defer s.Close()
	if err := s.checkOverflow(ctx); err != nil {
		return err
	}
	const off = "SELECT name FROM system.settings WHERE value = '0' AND name IN ('" + showLakes + "', '" + showRemote + "')"
	if err := s.each(ctx, off, 1, func(row []string) { s.hiding = append(s.hiding, row[0]) }); err != nil {
		return err
	}
	const databases = "SELECT name, engine_full FROM system.databases"
	rows, err := s.rows(ctx, databases+s.settingsFor(lakeEngine), 2)
	if httpsql.IsRefusal(err) { // a user with readonly = 1 may change no setting
		rows, err = s.rows(ctx, databases, 2)
	}
	if err != nil {
		return err
	}
	engines := map[string]string{}
	for _, row := range rows {
		if s.reads(row[0]) {
			engines[row[0]], c.matched = row[1], true
		}
	}
	if !c.matched && s.database != "" && len(c.patterns) == 0 {
		return errors.New("the database does not exist, or the user lacks the SHOW privilege on it")
	}
	grants, err := s.rows(ctx, "SHOW GRANTS FINAL", 1)
	if err != nil { // old versions lack FINAL, which adds the grants of roles
		grants = nil
	}
	err = c.readDatabases(slices.Collect(maps.Keys(engines)), func(database string) error {
		if !showsAllTables(grants, database) {
			c.noteHiding(database)
		}
		backed := len(s.backed)
		err := s.read(ctx, database, engines[database])
		if err != nil {
			s.backed = s.backed[:backed]
		}
		return err
	})

	// Only now are all tables known that a pattern may match, or that a materialized view fills.
	s.dropOtherClusters(ctx)
	for _, t := range s.backed {
		s.addBacking(t)
	}
	return err
}

// dropOtherClusters takes the Distributed tables whose rows are on other servers out of s.backed, and gives them a
// doubt. If the server does not list a cluster, the sign is that it lacks the underlying table.
func (s *clickHouseServer) dropOtherClusters(ctx context.Context) {
	if !slices.ContainsFunc(s.backed, func(t backedTable) bool { return t.Cluster != "" }) {
		return
	}
	isMember, isRead := map[string]bool{}, map[string]bool{}
	const clusters = "SELECT cluster, max(is_local) FROM system.clusters GROUP BY cluster"
	_ = s.each(ctx, clusters, 2, func(row []string) { isMember[row[0]] = row[1] != "0" }) // it needs a further grant
	for t, name := range s.names {
		isRead[t.Name], isRead[name[0]] = true, true
	}
	s.backed = slices.DeleteFunc(s.backed, func(t backedTable) bool {
		if t.Cluster == "" {
			return false
		}
		isLocal, isListed := isMember[t.Cluster]
		if table := t.Stores[0].Name; !isListed {
			isLocal = isRead[table] || !isRead[naming.Parts(table)[0]]
		}
		if !isLocal {
			s.noteUnknownSource(t.DataStore, problem.EngineSkipped.New("Distributed("+t.Cluster+")"))
			s.unreadParts[len(s.unreadParts)-1].Mentions.Add(mention.Named(t.Name, mention.Reads)) // inserts go there
		}
		return !isLocal
	})
}

const (
	lakeEngine            = "DataLakeCatalog"
	showLakes, showRemote = "show_data_lake_catalogs_in_system_tables", "show_remote_databases_in_system_tables"
)

// settingsFor returns the clause with which the system's tables show a database with an engine, or an empty string if they do anyway.
func (s *clickHouseServer) settingsFor(engine string) string {
	var needed []string
	isRemote := strings.HasPrefix(engine, "MySQL") || strings.HasPrefix(engine, "PostgreSQL")
	for _, name := range s.hiding {
		if strings.HasPrefix(engine, lakeEngine) || isRemote && name == showRemote {
			needed = append(needed, name+" = 1")
		}
	}
	if needed == nil {
		return ""
	}
	return " SETTINGS " + strings.Join(needed, ", ")
}

// hiddenArguments matches a call whose data the server has hidden with its key.
var hiddenArguments = regexp.MustCompile(`(?i)crypt\w*\([^()]*'\[HIDDEN\]'`)

// viewTarget matches the table into which a materialized view writes, as the server prints it.
var viewTarget = regexp.MustCompile(`^CREATE MATERIALIZED VIEW [^(]*? TO (\S+)`)

func (s *clickHouseServer) read(ctx context.Context, database, databaseEngine string) error {
	where, settings := " WHERE database = "+httpsql.QuoteEscaped(database), s.settingsFor(databaseEngine)
	rows, err := s.rows(ctx, "SELECT name, engine, engine_full, comment, "+
		"if(engine LIKE '%View' OR engine = 'Dictionary' OR engine LIKE '%MergeTree', create_table_query, '') "+
		"FROM system.tables"+where+settings, 5)
	if err != nil {
		return err
	}
	tables := map[string]*metadata.DataStore{}
	for _, row := range rows {
		// The inner table of a materialized view is that view, and temporary ones are there during a refresh.
		if name := row[0]; !strings.HasPrefix(name, ".inner") && !strings.HasPrefix(name, ".tmp") {
			tables[name] = s.addTable(s.name(database, name), tableKind, row[3], "")
			s.names[tables[name]] = [2]string{database, name}
		}
	}
	err = s.each(ctx, "SELECT table, name, type, comment, default_kind, default_expression FROM system.columns"+where+" ORDER BY table, position"+settings, 6,
		func(row []string) {
			if t := tables[row[0]]; t != nil {
				t.Columns = append(t.Columns, metadata.Column{Name: row[1], Type: row[2], Description: row[3]})
				s.noteComputed(t, row[1], row[4], row[5])
			}
		})
	if err != nil {
		return err
	}

	for _, row := range rows {
		t, engine, statement := tables[row[0]], row[1], row[4]
		if t == nil {
			continue
		}
		if strings.HasSuffix(engine, "MergeTree") {
			addMergeTreeParts(t, statement)
		}
		backing, err := clickhouse.OfDatabase(databaseEngine, row[0])
		switch {
		case backing != nil || err != nil:
		case strings.HasSuffix(engine, "View"):
			s.addClickHouseView(t, engine, statement, database)
			continue
		case strings.HasPrefix(statement, "CREATE DICTIONARY"):
			t.Kind = dictionaryKind
			backing, err = clickhouse.OfDictionary(database, statement)
		default:
			backing, err = clickhouse.OfTable(database, cmp.Or(row[2], engine))
		}
		if t.Kind == tableKind && (backing != nil || err != nil) {
			t.Tags = map[string]string{"engine": engine}
			if !strings.HasPrefix(engine, "Materialized") && !strings.HasPrefix(databaseEngine, "Materialized") {
				t.Kind = viewKind // it has no rows of its own
			}
		}
		if err != nil {
			s.noteUnknownSource(t, problem.Of(err))
		} else if backing != nil {
			s.backed = append(s.backed, backedTable{t, backing})
		}
	}
	return nil
}

func (s *clickHouseServer) addClickHouseView(t *metadata.DataStore, engine, statement, database string) {
	if t.Kind = viewKind; engine == "MaterializedView" {
		t.Kind = materializedViewKind
	}
	if statement == "" {
		s.unread(t.Name, problem.ViewNeedsShowColumns.New())
		return
	}
	if m := viewTarget.FindStringSubmatch(statement); m != nil {
		s.targets[strings.ReplaceAll(m[1], "`", "")] = true
	}
	var problems []problem.Value
	if hiddenArguments.MatchString(statement) {
		problems = []problem.Value{problem.ArgumentsHidden.New()}
		s.unreadParts = append(s.unreadParts, unreadOfText(t.Name, ingest.Problem{}.
			Because(problems[0]), statement, mention.BrokenSQL))
	}
	s.addView(t, statement, "clickhouse", database, problems...)
}

// noteUnknownSource records that what flows into a data store is missing.
func (c *catalog) noteUnknownSource(t *metadata.DataStore, reason problem.Value) {
	u := ingest.Unread{Where: t.Name}.Because(reason)
	u.Mentions.Add(mention.Named(t.Name, mention.Writes))
	c.unreadParts = append(c.unreadParts, u)
	c.problems = append(c.problems, ingest.Problem{Where: t.Name}.Because(reason))
}

var identifier = regexp.MustCompile(`[\pL_][\pL\d_]*`)

// noteComputed adds an unread part for a column that is computed from others of its table, which is no flow.
func (s *clickHouseServer) noteComputed(t *metadata.DataStore, column, kind, expression string) {
	if kind != "MATERIALIZED" && kind != "ALIAS" {
		return
	}
	s.noteExpression(t, column, expression)
}

// addBacking adds the tasks that bring the rows of a table or a dictionary from where they are, and that pass on what is inserted.
func (s *clickHouseServer) addBacking(t backedTable) {
	in := task.Task{ID: t.Name + viewSuffix, Type: strings.ToLower(viewKind), Description: "The engine " + t.Tags["engine"] + " reads these rows."}
	if t.Kind == dictionaryKind {
		in = task.Task{ID: t.Name + " (dictionary)", Type: strings.ToLower(dictionaryKind)}
	}
	if t.Query != "" {
		namespace := cmp.Or(t.In.Namespace, s.namespace)
		in.Namespace, in.SQL, in.Outputs = s.namespace, t.Query, []task.Dataset{{Ref: t.Ref}}
		in.Dialect, in.Database = naming.PlatformOf(namespace).Dialect, task.Database{Namespace: namespace, Schema: t.In.Name}
		if in.Dialect == "postgres" {
			in.Database.Schema += ".public"
		}
		s.tasks = append(s.tasks, &in)
		return
	}
	stores := s.storesOf(t)
	if len(stores) == 0 {
		return
	}

	// A topic that a materialized view fills is not also the source of that table.
	isFilled := s.targets[s.names[t.DataStore][0]+"."+s.names[t.DataStore][1]]
	if !isFilled || t.Tags["engine"] != "Kafka" {
		s.addTask(copyTask(in, t.Columns, stores, t.Ref), "")
	}
	if isFilled || t.PassesInserts {
		out := task.Task{ID: t.Name + " (inserts)", Type: in.Type, Description: "The engine " + t.Tags["engine"] + " passes on the rows that are inserted."}
		s.addTask(copyTask(out, t.Columns, []metadata.Ref{t.Ref}, stores[0]), "")
	}
}

// storesOf returns the data stores that have the rows of a table.
func (s *clickHouseServer) storesOf(t backedTable) (stores []metadata.Ref) {
	for _, store := range t.Stores {
		stores = append(stores, metadata.Ref{Namespace: cmp.Or(store.Namespace, s.namespace), Name: store.Name})
	}
	for i := 0; t.Pattern != nil && i < len(s.tables); i++ {
		other := s.tables[i]
		if name := s.names[other]; other != t.DataStore && t.Pattern.Database.MatchString(name[0]) && t.Pattern.Table.MatchString(name[1]) {
			stores = append(stores, other.Ref)
		}
	}
	slices.SortFunc(stores, func(a, b metadata.Ref) int { return cmp.Compare(a.Name, b.Name) })
	return stores
}

// copyTask completes a task that copies some columns by their names.
func copyTask(t task.Task, columns []metadata.Column, from []metadata.Ref, to metadata.Ref) task.Task {
	out := task.Dataset{Ref: to}
	for _, c := range columns {
		column := task.Column{Name: c.Name}
		for _, source := range from {
			column.From = append(column.From, task.Source{Ref: source, Column: c.Name})
		}
		out.Columns = append(out.Columns, column)
	}
	for _, source := range from {
		t.Inputs = append(t.Inputs, task.Dataset{Ref: source})
	}
	t.Outputs = []task.Dataset{out}
	return t
}
