package dbcatalog

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/metadata"
)

// readDependents adds the foreign keys and generated columns that need the columns of a database. Unlike PostgreSQL,
// MySQL refuses to drop a column on either side of a foreign key.
func (s *mysqlServer) readDependents(ctx context.Context, database string, tables mysqlTables) {
	rows, err := s.query(ctx, `SELECT constraint_name, table_schema, table_name, column_name,
			referenced_table_schema, referenced_table_name, referenced_column_name
		FROM information_schema.key_column_usage
		WHERE referenced_table_name IS NOT NULL AND ? IN (table_schema, referenced_table_schema)`, database)
	s.noteFailure(database, "foreign keys", err)
	for _, row := range rows {
		from, to := s.name(row[1], row[2]), s.name(row[4], row[5])
		key := metadata.Dependent{Kind: foreignKeyKind, Name: row[0] + " on table " + from, Own: true}
		if row[1] == database {
			addDependent(tables[row[2]], key, row[3])
		}
		if row[4] == database {
			key.Own = from == to
			addDependent(tables[row[5]], key, row[6])
		}
	}

	rows, err = s.query(ctx, `SELECT table_name, column_name, generation_expression FROM information_schema.columns
		WHERE table_schema = ? AND generation_expression <> ''`, database)
	s.noteFailure(database, "generated columns", err)
	for _, row := range rows {
		s.noteExpression(tables[row[0]], row[1], row[2])
	}
	s.noteFailure(database, "keys and constraints", s.readObstacles(ctx, database, tables))
}

// These select a table, the name of a part of it, and the expression with the columns that cannot be dropped.
const (
	mysqlPartitionKeys = `SELECT DISTINCT table_name, '', concat_ws(', ', partition_expression, subpartition_expression)
		FROM information_schema.partitions WHERE table_schema = ? AND partition_name IS NOT NULL`
	mysqlFunctionalIndexes = `SELECT table_name, concat('index ', index_name), expression
		FROM information_schema.statistics WHERE table_schema = ? AND expression IS NOT NULL`
	mysqlDefaults = `SELECT table_name, concat('the default of ', column_name), column_default
		FROM information_schema.columns WHERE table_schema = ? AND instr(column_default, char(96)) > 0`
	mysqlChecks = `SELECT t.table_name, concat('constraint ', c.constraint_name), c.check_clause
		FROM information_schema.table_constraints t JOIN information_schema.check_constraints c
			USING (constraint_schema, constraint_name) WHERE constraint_schema = ? AND t.constraint_type = 'CHECK'`
	mariaDBChecks = `SELECT table_name, concat('constraint ', constraint_name), check_clause
		FROM information_schema.check_constraints WHERE constraint_schema = ?`
	mariaDBUniqueKeys = `SELECT table_name, concat('index ', index_name),
			group_concat(concat(char(96 USING utf8), column_name, char(96 USING utf8)))
		FROM information_schema.statistics WHERE table_schema = ? AND non_unique = 0 GROUP BY table_name, index_name`
)

// readObstacles adds what else keeps the server from dropping a column. A constraint on one column is dropped with it,
// and MySQL takes a column out of any ordinary index.
func (s *mysqlServer) readObstacles(ctx context.Context, database string, tables mysqlTables) error {
	version, err := s.query(ctx, "SELECT version()")
	if err != nil {
		return err
	}
	constraints, others := []string{mysqlChecks}, []string{mysqlPartitionKeys, mysqlDefaults, mysqlFunctionalIndexes}
	if len(version) > 0 && strings.Contains(version[0][0], "MariaDB") {
		constraints, others = []string{mariaDBChecks, mariaDBUniqueKeys}, others[:2]
	}
	for _, statement := range slices.Concat(constraints, others) {
		rows, err := s.query(ctx, statement, database)
		if err != nil && !lacksFeature.MatchString(err.Error()) {
			return err
		}
		for _, row := range rows {
			t := tables[row[0]]
			switch columns := columnsIn(t, row[2], "mysql"); {
			case statement == mysqlPartitionKeys:
				addKey(t, partitionKey, columns...)
			case len(columns) > 1 || slices.Contains(others, statement):
				addObstacle(t, row[1], columns...)
			}
		}
	}
	return nil
}

// lacksFeature matches the errors of the versions before checks and functional indexes.
var lacksFeature = regexp.MustCompile(`(?i)unknown (table 'check_constraints'|column 'expression')`)
