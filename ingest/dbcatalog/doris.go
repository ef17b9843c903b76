package dbcatalog

import (
	"context"
	"errors"
	"regexp"
	"strings"

	"github.com/go-sql-driver/mysql"

	"headwater/ingest/metadata"
	"headwater/internal/problem"
)

var (
	// ownCatalog matches what Doris and StarRocks print before the databases that they store themselves.
	ownCatalog = regexp.MustCompile("`(?:internal|default_catalog)`\\.(`[^`]+`\\.`)|(`)default_cluster:")
	// unknownObject matches the errors of versions that lack a table or a function of the catalog.
	unknownObject = regexp.MustCompile(`(?i)unknown table|not find table|table .*(does not exist|is not found)`)
)

// readWarehouse reads the partitions, views and materialized views of Doris or StarRocks. Their functions are not SQL.
func (s *mysqlServer) readWarehouse(ctx context.Context, database string, tables mysqlTables) error {
	partitions := `SELECT table_name, partition_name FROM information_schema.partitions WHERE table_schema = ?`
	materialized := `SELECT Name, QuerySql FROM mv_infos('database' = ?)`
	if s.product == "starrocks" {
		partitions = `SELECT table_name, partition_name FROM information_schema.partitions_meta WHERE db_name = ?`
		materialized = `SELECT table_name, materialized_view_definition FROM information_schema.materialized_views WHERE table_schema = ?`
	}
	rows, err := s.query(ctx, partitions, database)
	if err := s.skipList(database, "partitions", err); err != nil {
		return err
	}
	tables.addPartitions(rows)
	rows, err = s.query(ctx, materialized, database)
	if err := s.skipList(database, "materialized views", err); err != nil {
		return err
	}
	for _, row := range rows {
		view, statement := tables[row[0]], row[1]
		if view == nil { // a synchronous materialized view is an index of its table
			continue
		}
		if !strings.HasPrefix(strings.ToUpper(statement), "CREATE ") {
			statement = createView(materializedViewKind, backquoted(".", database, row[0])+columnList(view), statement)
		}
		view.Kind = materializedViewKind
		s.addView(view, withoutOwnCatalog(statement), s.product, database)
	}
	for name, view := range tables {
		if view.Kind != viewKind {
			continue
		}
		if statement, err := s.showCreate(ctx, viewKind, database, name); err != nil {
			s.unread(view.Name, problem.ViewNotRead.New(err))
		} else {
			s.addView(view, withoutOwnCatalog(statement), s.product, database)
		}
	}
	return nil
}

// skipList handles the error of a query about all objects of a kind, which one broken object fails. If the server has answered, the
// rest of the database is still read. It is not known which objects are missing, so the listing is partial.
func (s *mysqlServer) skipList(database, what string, err error) error {
	if err == nil || unknownObject.MatchString(err.Error()) {
		return nil
	}
	if _, answered := errors.AsType[*mysql.MySQLError](err); !answered {
		return err
	}
	s.partial = true
	s.unread(database, problem.CategoryNotRead.New(what, err))
	return nil
}

// columnList returns the columns of a view as its definition lists them. Doris and MySQL 8 keep these names apart from the query.
func columnList(view *metadata.DataStore) string {
	var names []string
	for _, c := range view.Columns {
		if !strings.HasPrefix(c.Name, "__DORIS_") { // hidden columns
			names = append(names, c.Name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return " (" + backquoted(", ", names...) + ")"
}

// withoutOwnCatalog names the tables of a statement as clients do: database.table.
func withoutOwnCatalog(statement string) string {
	return ownCatalog.ReplaceAllString(statement, "$1$2")
}
