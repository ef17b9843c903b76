package audit

import (
	"strings"
	"testing"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/internal/scanned"
	"headwater/ingest/querylog"
)

func TestOrderOfEvidence(t *testing.T) {
	const insert = "INSERT INTO totals SELECT id FROM orders"
	const inApp = `INSERT INTO totals SELECT id FROM "shop"."app".orders`
	const twice = "shop.public.totals shop.public.orders shop.app.orders"
	const guess = " is a guess: 2 schemas have orders, and the log has no search path"
	mysql := querylog.Query{Namespace: "mysql://db:3306", Database: "shop"}
	assumed := querylog.Query{Namespace: "mysql://db:3306", Database: "shop", AssumedDatabase: true}
	postgres := querylog.Query{Namespace: "postgres://db:5432", Database: "shop", User: "ann"}
	clerk := querylog.Query{Namespace: postgres.Namespace, Database: "shop", User: "clerk"}
	redshift := querylog.Query{Namespace: "redshift://db:5439", Database: "shop"}
	snowflake := querylog.Query{Namespace: "snowflake://o-a", Database: "D", Schema: "S"}
	mssql := querylog.Query{Namespace: "mssql://db:1433", Database: "shop"}
	const doubt = ": it may be in another schema or database because of "
	bigQuery := func(destination string, tables ...string) querylog.Query {
		return querylog.Query{Namespace: "bigquery", Database: "p", Destination: destination, Tables: tables}
	}
	for name, c := range map[string]struct {
		query querylog.Query
		// statements has a query in each line. want is the SQL of the last run, followed by its unknown tables.
		catalog, statements, want string
	}{
		"unscanned_path": {redshift, "", "SET search_path = a, b\n" + insert, "SET search_path = a, b;\n" + insert +
			" shop.a.totals" + doubt + "a search path with several schemas, none of which is known to have it"},
		"computed_path": {postgres, "", "SELECT set_config('search_path', $1, false)\n" + insert,
			"SET search_path = '?';\n" + insert + " shop.public.totals" + doubt + "a computed search path"},
		"other_user": {mssql, "", "EXECUTE AS USER = 'x'\n" + insert,
			insert + " shop.dbo.totals" + doubt + "EXECUTE AS"},
		"reverted":      {mssql, "", "EXECUTE AS USER = 'x'\nSET NOCOUNT ON\nREVERT\n" + insert, insert},
		"no_namesakes":  {mssql, "shop.dbo.totals shop.dbo.orders", "EXECUTE AS USER = 'x'\n" + insert, insert},
		"logged_schema": {snowflake, "", "CREATE SCHEMA IF NOT EXISTS n\n" + insert, insert},
		"altered_session": {snowflake, "", "ALTER SESSION SET SEARCH_PATH = 'x'\n" + insert,
			insert + " D.S.TOTALS" + doubt + "ALTER SESSION SET SEARCH_PATH"},
		"catalog_in_a_string": {querylog.Query{Namespace: "databricks://w"}, "", "USE CATALOG 'c'\n" + insert,
			"USE CATALOG 'c';\n" + insert},
		"many_roles": {snowflake, "", "USE D.S\nUSE SCHEMA S\nUSE ROLE a\nUSE ROLE b\nUSE ROLE c\n" + insert,
			"USE D.S;\nUSE SCHEMA S;\nUSE ROLE b;\nUSE ROLE c;\n" + insert},
		"log_before_use":     {mysql, "", "USE staging\n" + insert, insert},
		"use_that_agrees":    {mysql, "", "USE shop\n" + insert, "USE shop;\n" + insert},
		"use_within_a_query": {mysql, "", "USE staging\nUSE staging; " + insert, "USE staging;\n" + insert},
		"use_before_default": {assumed, "shop.orders", "USE staging\n" + insert, "USE staging;\n" + insert},
		"logged_and_new":     {mysql, "shop.orders", insert, insert},
		"default_and_new":    {assumed, "shop.orders", insert, insert + " shop.totals"},
		"default_schema":     {postgres, "shop.public.totals shop.app.orders", insert, insert + " shop.public.orders"},
		"unscanned_database": {postgres, "crm.app.orders", insert, insert},
		"created_by_the_log": {postgres, "shop.public.orders", "CREATE TABLE totals (id int)\n" + insert, insert},
		"search_path": {postgres, "shop.app.orders", "SET search_path = app\n" + insert,
			"SET search_path = app;\n" + insert},
		"set_config": {postgres, "shop.app.orders", "SELECT set_config('search_path', 'app', false)\n" + insert,
			"SET search_path = app;\n" + insert},
		"schema_of_the_user": {postgres, "shop.public.totals shop.public.orders shop.ann.orders", insert,
			`INSERT INTO totals SELECT id FROM "shop"."ann".orders shop.ann.orders` + guess},
		"namesakes": {postgres, twice, insert, insert + " shop.public.orders" + guess},
		"role":      {postgres, twice, "SET ROLE 'app'\n" + insert, inApp + " shop.app.orders" + guess},
		"second_on_the_path": {postgres, "shop.public.totals shop.app.orders",
			"SET search_path = public, app\n" + insert,
			"SET search_path = public, app;\n" + inApp},
		"failed_transaction": {clerk, twice, "BEGIN\nSET search_path = x\nSELECT 1/0\nCOMMIT\n" + insert, inApp},
		"savepoint": {clerk, twice,
			"BEGIN\nSAVEPOINT s\nSET search_path = x\nROLLBACK TO s\n" + insert, inApp},
		"local_without_transaction": {clerk, twice, "SET LOCAL search_path = x\n" + insert, inApp},
		"temporary_under_another_path": {postgres, twice,
			"SET search_path = app\nCREATE TEMP TABLE t AS SELECT id FROM orders\nRESET ALL\n" +
				"INSERT INTO totals TABLE t",
			`CREATE TEMP TABLE t AS SELECT id FROM "shop"."app".orders;` + "\nINSERT INTO totals TABLE t"},
		"path_of_the_role": {clerk, "shop.public.totals shop.public.orders shop.app.orders", insert,
			`INSERT INTO totals SELECT id FROM "shop"."app".orders`},
		"session_before_role": {clerk, "shop.public.totals shop.public.orders shop.app.orders",
			"SET search_path = public\n" + insert, "SET search_path = public;\n" + insert},
		"not_on_the_path": {clerk, "shop.public.totals shop.old.orders", insert, insert + " shop.public.orders"},
		"short_and_spelled": {
			querylog.Query{Namespace: "snowflake://o-a", Database: "D", Schema: "S", Tables: []string{"D.PUBLIC.O"}},
			"",
			"INSERT INTO s.t SELECT 0 FROM o, public.o p", `INSERT INTO s.t SELECT 0 FROM "D"."PUBLIC".o, public.o p`},
		"source_of_a_dictionary": {querylog.Query{Namespace: "clickhouse://db:9000", Database: "shop"}, "",
			"CREATE DICTIONARY d (id Int8) SOURCE(CLICKHOUSE(TABLE 'orders' USER 'ann'))",
			"CREATE DICTIONARY d (id Int8) SOURCE(CLICKHOUSE(TABLE 'orders' USER '?'))"},
		"temporary": {postgres, "shop.public.totals shop.public.a",
			"CREATE TEMP TABLE orders AS SELECT id FROM a\n" + insert,
			"CREATE TEMP TABLE orders AS SELECT id FROM a;\n" + insert},
		"table_behind_a_view": {bigQuery("p.dw.totals", "p.raw.orders"), "", insert,
			"INSERT INTO `p`.`dw`.totals SELECT id FROM `p`.`dw`.orders"},
		"names_that_differ_in_case": {bigQuery("p.d.items", "p.d.Items"), "",
			"INSERT INTO p.d.items SELECT x FROM Items", "INSERT INTO p.d.items SELECT x FROM `p`.`d`.Items"},
		"listed_namesakes": {bigQuery("", "p.a.orders", "p.b.orders"), "",
			"INSERT INTO a.t SELECT id FROM orders, a.orders o",
			"INSERT INTO a.t SELECT id FROM `p`.`b`.orders, a.orders o"},
		"created_schema": {querylog.Query{Namespace: "snowflake://o-a"}, "",
			"CREATE DATABASE g\nCREATE SCHEMA n\nCREATE DATABASE ROLE r\n" + insert,
			"USE DATABASE g;\nUSE SCHEMA n;\n" + insert},
		"default_dataset": {bigQuery(""), "", "SET @@dataset_id = 'd'\n" + insert,
			"SET @@dataset_id = 'd';\n" + insert},
		"other_project": {bigQuery("q.dw.t", "q.dw.orders"), "", "INSERT INTO dw.t SELECT id FROM `dw.orders`",
			"INSERT INTO `q`.dw.t SELECT id FROM `q`.`dw.orders`"},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLog()
			var tables scanned.Tables
			for table := range strings.FieldsSeq(c.catalog) {
				tables.Add(graph.Name{Kind: graph.DataStoreKind, Namespace: c.query.Namespace, Name: table})
			}
			tables.AddSearchPath(ingest.SearchPath{Database: "shop", Role: "clerk", Schemas: []string{"$user", "app",
				"public"}})
			l.UseCatalogs(func(string) scanned.Tables { return tables })
			var got string
			for statement := range strings.SplitSeq(c.statements, "\n") {
				q := c.query
				q.Time, q.Statement = l.next(q).Time, statement
				if statement == "SELECT 1/0" {
					q.State = querylog.Failed
				}
				for _, d := range l.decode(&q).Deltas {
					if d.Content.SQL != "" {
						got = d.Content.SQL
					}
					for _, tag := range d.Content.Facts.Tags {
						got += " " + tag.Value
					}
				}
			}
			if got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestDefinitionOfARoutineIsUnderstood(t *testing.T) {
	for _, text := range []string{"create procedure p() language sql as '?'",
		"CREATE OR REPLACE FUNCTION f() RETURNS int AS '?' LANGUAGE sql"} {
		if s := last(newLog().statements(database{dialect: "postgres"}, text)); !s.problem.IsZero() {
			t.Errorf("%s: %s", text, s.problem)
		}
	}
}
