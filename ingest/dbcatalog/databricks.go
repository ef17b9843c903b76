package dbcatalog

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/derive"
	"headwater/ingest/internal/httpsql"
	"headwater/ingest/metadata"
	"headwater/ingest/task"
	"headwater/internal/dbconn"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// A databricksWorkspace reads the Unity Catalog of one.
type databricksWorkspace struct {
	*cloud
	client httpsql.Databricks
	// assumed has the tasks for which the catalog does not say where their short names are.
	assumed map[*task.Task]bool
}

// warehousePrice is what an hour of the smallest serverless warehouse costs in the USA, in dollars.
const warehousePrice = 2.8

// openDatabricks returns the workspace of a URL. It connects to nothing.
func openDatabricks(ctx context.Context, u *url.URL, c *catalog) (databricksWorkspace, error) {
	workspace, server, err := openCloud(u, c, u.Host, warehousePrice, "warehouse", tagsOption, lineageOption)
	s := databricksWorkspace{cloud: workspace, assumed: map[*task.Task]bool{}}
	if err != nil {
		return s, err
	}
	if server.User == "token" { // its drivers call the user of a token so
		server.User = ""
	}
	if server.Secret == "" && server.User == "" {
		server.Secret = os.Getenv("DATABRICKS_TOKEN")
	}
	if server.Secret == "" {
		server.User, server.Secret = cmp.Or(server.User, os.Getenv("DATABRICKS_CLIENT_ID")), os.Getenv("DATABRICKS_CLIENT_SECRET")
	}
	switch {
	case s.options.Get("warehouse") == "":
		return s, errors.New("the URL must have the ID of a SQL warehouse: ?warehouse=ID")
	case server.Secret == "":
		return s, errors.New("a secret is needed: a file with a token, or with the secret of the service principal in the URL; or DATABRICKS_TOKEN")
	case server.User != "":
		server.Tokens = httpsql.ClientTokens(ctx, server, "/oidc/v1/token", "all-apis")
	}
	c.setServer("databricks", u.Hostname())
	s.client = httpsql.NewDatabricks(server, path.Base(s.options.Get("warehouse"))) // it may be the warehouse's HTTP path
	s.Client = s.client
	return s, nil
}

// readDatabricks reads a workspace, with two statements for each catalog and two for each schema, and by pages of tables where that has views.
func readDatabricks(ctx context.Context, u *url.URL, c *catalog) error {
	s, err := openDatabricks(ctx, u, c)
	if err != nil {
		return err
	}
	defer s.Close()
	c.noteHiding("") // information_schema has only what the user has a privilege on
	var catalogs []string
	if err := s.each(ctx, "SELECT catalog_name FROM system.information_schema.catalogs", 1, func(row []string) { catalogs = append(catalogs, row[0]) }); err != nil {
		return err
	}
	if err := s.readAll(catalogs, []string{"system", "samples", "__databricks_internal"}, func(name string) error { return s.readCatalog(ctx, name) }); err != nil {
		return err
	}
	if len(s.only) == 0 && !slices.Contains(catalogs, "hive_metastore") && s.mayHaveLegacyTables(ctx) {
		s.noteSkipped("hive_metastore")
	}
	s.doubtAssumedNames()
	return s.readTags(ctx, `SELECT catalog_name, schema_name, table_name, '', tag_name, tag_value FROM system.information_schema.table_tags
UNION ALL SELECT catalog_name, schema_name, table_name, column_name, tag_name, tag_value FROM system.information_schema.column_tags`)
}

// mayHaveLegacyTables reports whether hive_metastore may have a table. A workspace that has turned it off refuses to
// list its schemas.
func (s databricksWorkspace) mayHaveLegacyTables(ctx context.Context) bool {
	schemas, err := s.rows(ctx, "SHOW SCHEMAS IN hive_metastore", 1)
	if err != nil {
		return !httpsql.IsRefusal(err)
	}
	return slices.ContainsFunc(schemas, func(row []string) bool {
		tables, err := s.rows(ctx, "SHOW TABLES IN "+inBackquotes("hive_metastore", row[0]), 3)
		return err != nil || len(tables) > 0
	})
}

func (s databricksWorkspace) readCatalog(ctx context.Context, catalog string) error {
	views := " FROM " + inBackquotes(catalog) + ".information_schema."
	var schemas []string
	if err := s.each(ctx, "SELECT schema_name"+views+"schemata", 1, func(row []string) {
		if s.readsSchema(catalog, row[0]) {
			schemas = append(schemas, row[0])
		}
	}); err != nil || schemas == nil {
		return err
	}
	if err := s.readSchemas(catalog, schemas, func(schema string) error { return s.readSchema(ctx, catalog, schema) }); err != nil {
		return err
	}
	const routines = `SELECT r.routine_schema, r.routine_name, r.routine_type, r.data_type, r.routine_definition, r.comment, r.routine_owner,
	concat_ws(', ', transform(array_sort(collect_list(struct(p.ordinal_position AS n, concat(p.parameter_name, ' ', p.full_data_type) AS text))), x -> x.text))
%[1]sroutines r LEFT JOIN (SELECT *%[1]sparameters) p ON p.specific_schema = r.specific_schema AND p.specific_name = r.specific_name
WHERE r.routine_body = 'SQL' GROUP BY 1, 2, 3, 4, 5, 6, 7`
	err := s.each(ctx, fmt.Sprintf(routines, views), 8, func(row []string) {
		kind, schema := strings.ToLower(row[2]), s.name(catalog, row[0])
		t := task.Task{ID: s.name(catalog, row[0], row[1]) + " (" + kind + ")", Type: kind, Description: row[5], Owner: row[6], Dialect: "spark"}
		head := "CREATE " + row[2] + " " + inBackquotes(catalog, row[0], row[1]) + "(" + row[7] + ")"
		switch {
		case !slices.Contains(schemas, row[0]):
			return
		case row[4] == "":
			s.addForeignRoutine(t, "sql", "", schema)
			return
		case kind == "procedure":
			t.SQL = head + " LANGUAGE SQL AS " + row[4]
		default:
			t.SQL = head + " RETURNS " + strings.TrimSuffix(row[3], "_TYPE") + " RETURN " + row[4]
		}
		s.addTask(t, schema)
		s.assumed[s.tasks[len(s.tasks)-1]] = true
	})
	s.noteFailure(catalog, "routines", err)
	return nil
}

// metricView is the type of a view that is defined in YAML.
const metricView = "metric view"

// noteMetricView casts a doubt on such a view and on its sources, each of which is a table or a query.
func (c *catalog) noteMetricView(view *metadata.DataStore, definition string) {
	p := ingest.Problem{Where: view.Name}.Because(problem.MetricViewSkipped.New())
	asSQL := "CREATE VIEW " + view.Name + " AS SELECT " + strings.ReplaceAll(definition, "source:", "FROM")
	c.problems, c.unreadParts = append(c.problems, p), append(c.unreadParts, unreadOfText(view.Name, p, asSQL, mention.BrokenSQL))
}

func (s databricksWorkspace) readSchema(ctx context.Context, catalog, schema string) error {
	from := func(view string) string {
		return " FROM " + inBackquotes(catalog) + ".information_schema." + view + " WHERE table_schema = " + httpsql.QuoteEscaped(schema)
	}
	tables, hasViews := map[string]*metadata.DataStore{}, false
	if err := s.each(ctx, "SELECT table_name, table_type, comment, table_owner, storage_path"+from("tables"), 5, func(row []string) {
		if strings.HasPrefix(row[0], "__materialization_") { // it has the rows of a materialized view or a streaming table
			return
		}
		t := s.addTable(s.name(catalog, schema, row[0]), tableKind, row[2], row[3])
		switch tables[row[0]] = t; row[1] {
		case viewKind, materializedViewKind:
			t.Kind, hasViews = row[1], true
		case "STREAMING_TABLE":
			t.Kind, t.Tags, hasViews = materializedViewKind, map[string]string{"type": "streaming table"}, true
		case "METRIC_VIEW":
			t.Kind, t.Tags, hasViews = viewKind, map[string]string{"type": metricView}, true
		case "EXTERNAL":
			t.Location = row[4]
		}
	}); err != nil || len(tables) == 0 {
		return err
	}
	if err := s.each(ctx, "SELECT table_name, column_name, full_data_type, comment"+from("columns")+" ORDER BY table_name, ordinal_position", 4, func(row []string) {
		if t := tables[row[0]]; t != nil {
			t.Columns = append(t.Columns, metadata.Column{Name: row[1], Type: row[2], Description: row[3]})
		}
	}); err != nil {
		return err
	}
	var listed map[string]httpsql.DatabricksTable
	var err error
	if hasViews {
		ctx, cancel := context.WithTimeout(ctx, warehouseTimeout)
		defer cancel()
		listed, err = s.client.Tables(ctx, catalog, schema)
		s.noteFailure(s.name(catalog, schema), "views", dbconn.Unreachable(err))
	}
	for name, t := range tables {
		s.cloud.tables[[3]string{catalog, schema, name}] = t
		switch view := listed[name]; {
		case err != nil, t.Kind == tableKind:
		case t.Tags["type"] == metricView:
			s.noteMetricView(t, view.Definition)
		default:
			current := s.currentSchemaOf(view)
			s.addViewOf(t, []string{catalog, schema, name}, view.Definition, "spark", cmp.Or(current, s.name(catalog, schema)), inBackquotes)
			if current == "" && view.Definition != "" {
				s.assumed[s.tasks[len(s.tasks)-1]] = true
			}
		}
	}
	return nil
}

// currentSchemaOf returns the catalog and the schema that were current when a view was made, or an empty string.
func (s databricksWorkspace) currentSchemaOf(view httpsql.DatabricksTable) string {
	catalog, schema := view.Properties["view.catalogAndNamespace.part.0"], view.Properties["view.catalogAndNamespace.part.1"]
	if catalog == "" {
		return ""
	}
	if catalog == "spark_catalog" {
		catalog = "hive_metastore"
	}
	return s.name(catalog, cmp.Or(schema, "default"))
}

// doubtAssumedNames adds a problem to each task with a short name that only its own schema completes, to a table that was not found.
func (s databricksWorkspace) doubtAssumedNames() {
	known := schemasOf(s.catalog.tables)
	for t := range s.assumed {
		step := &task.Step{SQL: t.SQL, Dialect: t.Dialect, Database: t.Database}
		a, names := new(derive.Deriver).Analyze(graph.Name{}, step.Content(), known.columnsOf)
		for _, r := range a.References {
			_, isStored := names.DataStore(r.Table)
			if isStored && !r.Table.Known && len(r.Name.Parts) < len(r.Table.Parts) && s.readsSchema(r.Table.Catalog, r.Table.Database) {
				t.Report(problem.ViewSchemaUncertain.New(r.Name.In(a.Text)))
			}
		}
		t.Problems, t.ProblemDetails = slices.Compact(t.Problems), slices.Compact(t.ProblemDetails)
	}
}
