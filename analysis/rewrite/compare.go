package rewrite

import (
	"fmt"
	"strings"

	"headwater/ingest/sql/syntax"
)

// comparison returns a query for the rows that two relations do not have equally often. Nulls equal each other. Each relation
// is a table or a query in parentheses. With only set, other columns than the given ones are ignored. It returns "" if the
// dialect needs the columns and they are not known.
func comparison(d *syntax.Dialect, before, after string, columns []string, only bool) string {
	list := strings.Join(quoteAll(d, columns), ", ")
	if isDialect(d, "duckdb", "postgres", "spark", "trino", "hive", "flink", "db2") || d.Name == "ansi" && columns == nil {
		if !only || columns == nil {
			list = "*"
		}
		const side = "SELECT '%s' AS only_in, d.* FROM (\n  SELECT %s FROM %s a\n  EXCEPT ALL\n  SELECT %[2]s FROM %[4]s b\n) d"
		return fmt.Sprintf(side, "old", list, before, after) + "\nUNION ALL\n" + fmt.Sprintf(side, "new", list, after, before) + ";\n"
	}
	// Without EXCEPT ALL, each old row counts 1 and each new row -1.
	selected := list
	switch {
	case d.Name == "bigquery" && (!only || columns == nil): // it cannot group by arrays
		selected, list = "TO_JSON_STRING(a) AS whole_row", "whole_row"
	case d.Name == "snowflake" && columns == nil:
		selected, list = "ARRAY_CONSTRUCT(*) AS whole_row", "whole_row"
	case columns == nil:
		return ""
	}
	return fmt.Sprintf("SELECT %s, SUM(row_weight) AS old_minus_new FROM (\n  SELECT %s, 1 AS row_weight FROM %s a\n  UNION ALL\n"+
		"  SELECT %[2]s, -1 AS row_weight FROM %[4]s a\n) d\nGROUP BY %[1]s\nHAVING SUM(row_weight) <> 0;\n", list, selected, before, after)
}

const unknownColumns = "no query compares its results: the dialect has no EXCEPT ALL, and the server does not know the columns"

// dropTable returns the statement that drops a table or view if it exists, or "" if the dialect has none.
func dropTable(d *syntax.Dialect, object string, name tableName) string {
	if isDialect(d, "oracle", "db2", "teradata") {
		return ""
	}
	return fmt.Sprintf("DROP %s IF EXISTS %s;\n", object, name)
}

// copyTable returns the statements that create a table like another, with its rows unless empty is set. They keep partitions
// and keys where the dialect can.
func copyTable(d *syntax.Dialect, from, to tableName, empty bool) string {
	const fill = "INSERT INTO %[1]s SELECT * FROM %[2]s;\n"
	create, rows := "CREATE TABLE %[1]s AS SELECT * FROM %[2]s WHERE 1 = 0;\n", fill
	switch d.Name {
	case "hive":
		create, rows = "CREATE TABLE %[1]s LIKE %[2]s;\n", "SET hive.exec.dynamic.partition.mode=nonstrict;\n"+fill
	case "spark", "mysql", "doris", "snowflake", "bigquery", "vertica":
		create = "CREATE TABLE %[1]s LIKE %[2]s;\n"
	case "postgres":
		create = "CREATE TABLE %[1]s (LIKE %[2]s INCLUDING DEFAULTS INCLUDING INDEXES);\n"
	case "redshift":
		create = "CREATE TABLE %[1]s (LIKE %[2]s INCLUDING DEFAULTS);\n"
	case "clickhouse": // a copy of a Distributed table would write to the same shards
		create = "CREATE TABLE %[1]s ENGINE = MergeTree ORDER BY tuple() AS SELECT * FROM %[2]s WHERE 1 = 0;\n"
	case "tsql":
		create = "SELECT * INTO %[1]s FROM %[2]s WHERE 1 = 0;\n"
	case "db2", "teradata":
		create = "CREATE TABLE %[1]s AS (SELECT * FROM %[2]s) WITH NO DATA;\n"
	}
	if empty {
		rows = ""
	}
	return dropTable(d, "TABLE", to) + fmt.Sprintf(create+rows, to, from)
}
