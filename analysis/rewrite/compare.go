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
	case "spark", "mysql", "doris", "bigquery": // in Snowflake and Vertica, LIKE would share sequences
		create = "CREATE TABLE %[1]s LIKE %[2]s;\n"
	case "postgres":
		return dropTable(d, "TABLE", to) + copyPostgresTable(from, to, empty)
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

// postgresCopy creates a table like another, and gives it sequences of its own that continue where those of the original are.
// It is one statement, so that no failure can leave a table whose defaults advance the original's sequences.
const postgresCopy = `DECLARE
  original regclass := %[4]s;
  shadow regclass;
  c record;
  own text;
BEGIN
  CREATE TABLE %[1]s (LIKE %[2]s
    INCLUDING DEFAULTS INCLUDING CONSTRAINTS INCLUDING INDEXES INCLUDING IDENTITY INCLUDING GENERATED);
  shadow := %[3]s;
  FOR c IN
    SELECT a.attname, s.*, t.relnamespace::regnamespace AS namespace
    FROM pg_attrdef f
    JOIN pg_class t ON t.oid = f.adrelid
    JOIN pg_attribute a ON a.attrelid = f.adrelid AND a.attnum = f.adnum
    JOIN pg_depend d ON d.classid = 'pg_attrdef'::regclass AND d.objid = f.oid AND d.refclassid = 'pg_class'::regclass
    JOIN pg_sequence s ON s.seqrelid = d.refobjid
    WHERE f.adrelid = shadow
  LOOP
    own := format('%%s.shadow_%%s_%%s_seq', c.namespace, shadow::oid, c.seqrelid);
    EXECUTE format('CREATE SEQUENCE IF NOT EXISTS %%s INCREMENT %%s MINVALUE %%s MAXVALUE %%s START %%s OWNED BY %%s.%%I',
      own, c.seqincrement, c.seqmin, c.seqmax, c.seqstart, shadow, c.attname);
    EXECUTE format('SELECT setval(%%L, last_value, is_called) FROM %%s', own, c.seqrelid::regclass);
    EXECUTE format('ALTER TABLE %%s ALTER %%I SET DEFAULT %%s', shadow, c.attname, (
      SELECT replace(pg_get_expr(adbin, adrelid), quote_literal(c.seqrelid::regclass), quote_literal(own))
      FROM pg_attrdef JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum
      WHERE adrelid = shadow AND attname = c.attname));
  END LOOP;
  FOR c IN SELECT attname FROM pg_attribute WHERE attrelid = shadow AND attidentity <> '' LOOP
    EXECUTE format('SELECT setval(%%L, last_value, is_called) FROM %%s',
      pg_get_serial_sequence(shadow::text, c.attname), pg_get_serial_sequence(original::text, c.attname));
  END LOOP;
`

// postgresFill copies the rows in the block of postgresCopy. Generated columns accept no values.
const postgresFill = `  EXECUTE (
    SELECT format('INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT %s FROM %s', shadow, list, list, original)
    FROM (SELECT string_agg(quote_ident(attname), ', ') AS list FROM pg_attribute
      WHERE attrelid = shadow AND attnum > 0 AND attgenerated = '') l);
`

func copyPostgresTable(from, to tableName, empty bool) string {
	body := fmt.Sprintf(postgresCopy, to, from, stringLiteral(to.String()), stringLiteral(from.String()))
	if !empty {
		body += postgresFill
	}
	tag := "$$"
	for strings.Contains(body, tag) {
		tag = "$q" + tag[1:]
	}
	return "DO " + tag + "\n" + body + "END " + tag + ";\n"
}

// compareColumns returns a query for the columns of a table that its shadow lacks, or has with another type or position. It
// returns "" for dialects in which no such query is known.
func compareColumns(d *syntax.Dialect, from, to tableName) string {
	var side string
	switch d.Name {
	case "duckdb":
		side = "SELECT name AS changed_column, type AS old_type, cid + 1 AS old_position FROM pragma_table_info(%s)"
	case "postgres":
		side = "SELECT attname AS changed_column, format_type(atttypid, atttypmod) AS old_type, rank() OVER (ORDER BY attnum) AS old_position\n" +
			"FROM pg_attribute WHERE attrelid = %s::regclass AND attnum > 0 AND NOT attisdropped"
	default:
		return ""
	}
	return fmt.Sprintf(side+"\nEXCEPT\n"+side+";\n", stringLiteral(from.String()), stringLiteral(to.String()))
}
