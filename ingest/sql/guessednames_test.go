package sql

import (
	"strings"
	"testing"
)

func TestGuessedTables(t *testing.T) {
	const (
		query    = "\nSELECT 1 FROM t, s.u, c.s.v"
		certain  = "t s.u c.s.v"
		ofSchema = "t? s.u c.s.v"
		ofBoth   = "t? s.u? c.s.v"
		inA      = "a.t s.u c.s.v"
		maybeInA = "a.t? s.u c.s.v"
		setter   = "CREATE PROCEDURE p() AS $$ BEGIN SET search_path = a; END $$ LANGUAGE plpgsql;"
	)
	for _, c := range []struct{ dialect, before, want string }{
		// Harmless settings.
		{"hive", "SET hive.exec.dynamic.partition=true; SET mapreduce.job.queuename=q; SET database=x;", certain},
		{"hive", "SET hivevar:schema=x; SET hive.cli.print.current.db=true; SET; SET -v; RESET;", certain},
		{"spark", "SET spark.databricks.delta.schema.autoMerge.enabled=true; SET TIME ZONE 'UTC';", certain},
		{"spark", "SET spark.sql.catalog.ice.type=hive; SET my.catalog=x; SET spark.sql.defaultCatalog;", certain},
		{"flink", "SET 'table.exec.state.ttl' = '1h'; USE MODULES hive, core;", certain},
		{"tsql", "SET NOCOUNT ON; SET XACT_ABORT ON; SET @schema = 'x'; IF @x = 1 EXEC('USE d');", certain},
		{"snowflake", "USE WAREHOUSE w; USE ROLE r; USE SECONDARY ROLES ALL; SET schema = 'x';", certain},
		{"snowflake", "ALTER SESSION SET TIMEZONE = 'UTC', QUERY_TAG = 'schema=1'; CREATE DATABASE ROLE r;", certain},
		{"oracle", "ALTER SESSION ENABLE PARALLEL DML; ALTER SESSION SET NLS_DATE_FORMAT = 'YYYY';", certain},
		{"oracle", "DECLARE conn int; BEGIN conn := 1; END;\n/", certain},
		{"postgres", "SET work_mem = '1GB'; SET TIME ZONE 'UTC'; SET ROLE r; SET app.schema = 'x';", certain},
		{"postgres", "SET check_function_bodies = false; SELECT set_config('app.x', f(), false);", certain},
		{"duckdb", "SET threads = 4; SET motherduck_token = 'x'; SET VARIABLE schema = 'x';", certain},
		{"mysql", "SET NAMES utf8; SET foreign_key_checks = 0;", certain},
		{"postgres", setter, certain},

		// Statements that are followed.
		{"oracle", "ALTER SESSION SET CURRENT_SCHEMA = a;", inA},
		{"db2", "SET CURRENT SCHEMA = 'a';", inA},
		{"snowflake", "CREATE OR REPLACE SCHEMA a CLONE b;", inA},
		{"snowflake", "CREATE DATABASE d; CREATE SCHEMA a;", "d.a.t d.s.u c.s.v"},
		{"snowflake", "CREATE SCHEMA IF NOT EXISTS a; USE /* it */ SCHEMA a; CREATE SCHEMA IF NOT EXISTS a;", inA},
		{"snowflake", "SET x = 'a'; USE SCHEMA IDENTIFIER($x);", inA},
		{"tsql", "EXECUTE AS USER = 'x'; REVERT;", certain},
		{"postgres", "SET search_path = a; BEGIN; SET search_path = b; ROLLBACK;", inA},
		{"postgres", "CREATE TABLE a.t (x int); SET search_path = b, a;", inA},
		{"postgres", "SET novelty = 1; CREATE TEMP TABLE t (x int);", "t s.u? c.s.v"},

		// Statements that cast a doubt.
		{"postgres", "SELECT set_config('search_path', f(), false);", ofSchema},
		{"postgres", "SELECT 1, set_config('search_path', 'a', false);", ofSchema},
		{"postgres", "DO $$ BEGIN EXECUTE format('SET search_path = %I', f()); END $$;", ofSchema},
		{"postgres", "DO $$ BEGIN IF f() THEN SET search_path = a; END IF; END $$;", maybeInA},
		{"postgres", "\\if :x\nSET search_path = a;\n\\endif", maybeInA},
		{"postgres", "SET search_path = a; ROLLBACK;", maybeInA},
		{"postgres", setter + "CALL p();", ofSchema},
		{"postgres", `\connect other`, ofBoth},
		{"postgres", "SET novelty = 1;", ofBoth},
		{"redshift", "SET search_path = a, b;", maybeInA},
		{"tsql", "IF @x = 1 USE d;", "d.t? d.s.u? c.s.v"},
		{"tsql", "EXECUTE AS USER = 'x';", ofSchema},
		{"snowflake", "CREATE SCHEMA IF NOT EXISTS a;", ofSchema},
		{"snowflake", "CREATE DATABASE IF NOT EXISTS d;", ofBoth},
		{"snowflake", "ALTER SESSION SET SEARCH_PATH = 'b'; USE SCHEMA a;", maybeInA},
		{"snowflake", "USE SCHEMA IDENTIFIER(a);", maybeInA},
		{"oracle", "ALTER SESSION SET CONTAINER = p;", ofSchema},
		{"oracle", "CONNECT ann/secret@db", ofSchema},
		{"bigquery", "SET @@dataset_id = f();", ofSchema},
		{"spark", "SET spark.sql.defaultCatalog=ice;", ofBoth},
		{"doris", "SWITCH ice;", ofBoth},
	} {
		a := Analyze(c.before+query, Options{Dialect: c.dialect})
		marks := map[*Table]string{}
		for _, u := range a.Unresolved {
			if u.IsGuessedTable() && !strings.Contains(u.Reason, "secret") {
				marks[u.Candidates[0]] = "?"
			}
		}
		var names []string
		for _, table := range a.Statements[len(a.Statements)-1].Inputs {
			names = append(names, table.String()+marks[table])
		}
		if got := strings.Join(names, " "); got != c.want {
			t.Errorf("%s: after %s got %q, want %q", c.dialect, c.before, got, c.want)
		}
	}
}
