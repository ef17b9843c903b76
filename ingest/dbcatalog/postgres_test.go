//go:build unix

package dbcatalog

import (
	"database/sql"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/testkit/dbtest"
)

func TestPostgres(t *testing.T) {
	s := dbtest.StartPostgres(t)
	dbtest.Execute(t, s.Postgres("postgres"), "CREATE DATABASE shop", "CREATE USER reader PASSWORD '"+password+"'")
	shop := s.Postgres("shop")
	dbtest.Execute(t, shop, readFile(t, "testdata/postgres.sql"))
	address := "127.0.0.1:" + s.Port
	server, tunnel := "postgres://reader:"+escaped+"@"+address, Options{Namespace: "postgresql://DB"}
	listing := scan(t, server+"/shop", tunnel)

	t.Run("user_without_privileges_reads_all", func(t *testing.T) { golden(t, "postgres", listing) })
	t.Run("sources_of_views_equal_view_column_usage", func(t *testing.T) { compareViews(t, shop, listing) })
	t.Run("equal_catalogs_give_equal_bytes", func(t *testing.T) {
		dbtest.Execute(t, shop, "COMMENT ON TABLE customers IS 'People who buy'", "ALTER TABLE customers SET (fillfactor = 90)", "ANALYZE")
		if !reflect.DeepEqual(scan(t, server+"/shop", tunnel), listing) {
			t.Error("the listings differ")
		}
	})
	t.Run("password_from_environment", func(t *testing.T) {
		t.Setenv("PGPASSWORD", password)
		if got := decode(t, scan(t, "postgresql://reader@"+address+"/shop", Options{})).tables[0].Namespace; got != "postgres://"+address {
			t.Errorf("the namespace is %s", got)
		}
	})
	t.Run("password_from_file", func(t *testing.T) {
		t.Setenv("PGPASSFILE", filepath.Join(t.TempDir(), "pgpass"))
		check(t, os.WriteFile(os.Getenv("PGPASSFILE"), []byte(address+":shop:reader:"+password), 0o600))
		scan(t, "postgres://reader@"+address+"/shop", Options{})
	})
	t.Run("schemas", func(t *testing.T) {
		for _, item := range scan(t, server+"/shop", Options{Schemas: []string{"ma*"}}).Items {
			if !strings.HasPrefix(item.Where, "shop.mart.") {
				t.Errorf("listed %s", item.Where)
			}
		}
		if l := scan(t, server+"/shop", Options{Schemas: []string{"nothing"}}); len(l.Items) != 0 || len(l.Problems) != 1 {
			t.Errorf("got %v", l)
		}
	})
	t.Run("search_paths", func(t *testing.T) {
		dbtest.Execute(t, shop, "CREATE USER ann", "ALTER ROLE ann SET search_path = public",
			`ALTER ROLE ann IN DATABASE shop SET search_path = "$user", gone, "Sales", mart`)
		want := []ingest.SearchPath{
			{Namespace: "postgres://db:5432", Database: "shop", Role: "ann", Schemas: []string{"$user", "Sales", "mart"}},
		}
		if got := scan(t, server+"/shop", tunnel).SearchPaths; !reflect.DeepEqual(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	})
	t.Run("foreign_table", func(t *testing.T) {
		dbtest.Execute(t, s.Postgres("postgres"), "CREATE DATABASE desk")
		dbtest.Execute(t, s.Postgres("desk"), "CREATE EXTENSION postgres_fdw",
			"CREATE SERVER crm FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host 'crm', dbname 'crm', fetch_size '10')",
			`CREATE FOREIGN TABLE people ("Mail" text) SERVER crm OPTIONS (table_name 'members')`)
		const want = `OPTIONS (host 'crm', dbname 'crm');
CREATE FOREIGN TABLE public.people ("Mail" text) SERVER crm OPTIONS (table_name 'members')`
		tasks := decode(t, scan(t, server+"/desk", Options{})).tasks
		if len(tasks) != 1 || !strings.HasSuffix(tasks[0].SQL, want) {
			t.Errorf("got %+v", tasks)
		}

		// What is behind a table of another wrapper is not known.
		dbtest.Execute(t, s.Postgres("desk"), "DROP FOREIGN TABLE people", "CREATE EXTENSION file_fdw",
			"CREATE SERVER files FOREIGN DATA WRAPPER file_fdw",
			"CREATE FOREIGN TABLE people (mail text) SERVER files OPTIONS (filename '/in/people.csv')")
		if tasks = decode(t, scan(t, server+"/desk", Options{})).tasks; len(tasks) != 1 || tasks[0].Problems == nil {
			t.Errorf("got %+v", tasks)
		}
		dbtest.Execute(t, s.Postgres("postgres"), "DROP DATABASE desk WITH (FORCE)")
	})
	t.Run("objects_of_extensions_that_have_lineage", func(t *testing.T) {
		dbtest.Execute(t, s.Postgres("postgres"), "CREATE DATABASE maps")
		dbtest.Execute(t, s.Postgres("maps"), "CREATE EXTENSION pg_buffercache",
			"CREATE TABLE zones (id int); CREATE TABLE idle (id int); CREATE TABLE stops (id int)",
			"CREATE VIEW all_zones AS SELECT id FROM zones; CREATE VIEW mine AS SELECT id FROM all_zones",
			"CREATE FUNCTION copy() RETURNS trigger LANGUAGE plpgsql AS "+
				"'BEGIN INSERT INTO zones VALUES (NEW.id); RETURN NEW; END'",
			"CREATE TRIGGER copying AFTER INSERT ON stops FOR EACH ROW EXECUTE FUNCTION copy()",
			"CREATE FUNCTION top() RETURNS int LANGUAGE sql AS 'SELECT max(id) FROM zones'",
			"CREATE FUNCTION low() RETURNS int LANGUAGE sql AS 'SELECT min(id) FROM zones'",
			"CREATE VIEW tops AS SELECT top()")
		for _, object := range []string{
			"TABLE zones", "TABLE idle", "VIEW all_zones", "FUNCTION copy", "FUNCTION top", "FUNCTION low",
		} {
			dbtest.Execute(t, s.Postgres("maps"), "ALTER EXTENSION pg_buffercache ADD "+object)
		}
		var got []string
		for _, item := range scan(t, server+"/maps", Options{}).Items {
			got = append(got, strings.TrimPrefix(item.Where, "maps.public."))
		}
		const want = "all_zones mine stops stops.copying top() tops zones"
		if got := strings.Join(slices.Compact(slices.Sorted(slices.Values(got))), " "); got != want {
			t.Errorf("listed %s, want %s", got, want)
		}
		dbtest.Execute(t, s.Postgres("postgres"), "DROP DATABASE maps WITH (FORCE)")
	})
	t.Run("errors", func(t *testing.T) {
		wantError(t, "postgres://reader:s3cret@"+address+"/shop", "password authentication failed")
		wantError(t, server+"/shoe", `database "shoe" does not exist`)
	})
	t.Run("closed_database_makes_listing_partial", func(t *testing.T) {
		dbtest.Execute(t, shop, "CREATE DATABASE closed", "REVOKE CONNECT ON DATABASE closed FROM PUBLIC")
		l := scan(t, server, tunnel)
		if !l.Partial || !reflect.DeepEqual(l.Items, listing.Items) || !strings.Contains(l.Problems[0].String(), "closed: ") {
			t.Errorf("partial %v, %d items, problems %v", l.Partial, len(l.Items), l.Problems)
		}
	})
	t.Run("view_of_locked_table_is_unread", func(t *testing.T) {
		tx, err := shop.Begin()
		check(t, err)
		defer tx.Rollback()
		_, err = tx.Exec(`LOCK TABLE "Sales"."ORDERS"`)
		check(t, err)
		l := scan(t, server+"/shop", tunnel)
		unread := slices.DeleteFunc(l.Problems, func(p ingest.Problem) bool { return !p.Unread })
		if len(unread) != 1 || unread[0].Where != `shop.Sales."by.day"` || len(l.Items) != len(listing.Items)-1 {
			t.Errorf("%d items, unread %v", len(l.Items), unread)
		}
	})
}

// TestPostgresSample checks the views of the schema in the file HEADWATER_POSTGRES_SCHEMA, and logs its listing.
func TestPostgresSample(t *testing.T) {
	file := os.Getenv("HEADWATER_POSTGRES_SCHEMA")
	if file == "" {
		t.Skip("HEADWATER_POSTGRES_SCHEMA is not set")
	}
	s := dbtest.StartPostgres(t)
	db := s.Postgres("postgres")
	dbtest.Execute(t, db, readFile(t, file))
	listing := scan(t, "postgres://postgres@/postgres?host="+s.Dir+"&port="+s.Port, Options{})
	t.Log(describe(t, listing))
	compareViews(t, db, listing)
}

// compareViews compares the columns that each view depends on with what PostgreSQL has recorded.
func compareViews(t *testing.T, db *sql.DB, listing ingest.Listing) {
	c := decode(t, listing)
	names := catalog{namespace: c.tables[0].Namespace}
	var got, want []string
	// The second query is view_column_usage for materialized views, which that leaves out.
	rows, err := db.Query(`
		SELECT current_database(), view_schema::text, view_name::text, table_schema::text, table_name::text, column_name::text
		FROM information_schema.view_column_usage WHERE view_schema NOT IN ('pg_catalog', 'information_schema')
		UNION
		SELECT current_database(), vn.nspname, v.relname, tn.nspname, t.relname, a.attname
		FROM pg_class v JOIN pg_rewrite r ON r.ev_class = v.oid
			JOIN pg_depend d ON d.classid = 'pg_rewrite'::regclass AND d.objid = r.oid AND d.refclassid = 'pg_class'::regclass
			JOIN pg_class t ON t.oid = d.refobjid JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum = d.refobjsubid
			JOIN pg_namespace vn ON vn.oid = v.relnamespace JOIN pg_namespace tn ON tn.oid = t.relnamespace
		WHERE t.oid <> v.oid AND 'm' IN (v.relkind, t.relkind)`)
	check(t, err)
	for rows.Next() {
		var database, viewSchema, view, schema, table, column string
		check(t, rows.Scan(&database, &viewSchema, &view, &schema, &table, &column))
		want = append(want, names.name(database, viewSchema, view)+" ← "+names.name(database, schema, table)+"#"+column)
	}
	check(t, rows.Err())
	views := 0
	for _, job := range c.tasks {
		if !strings.HasSuffix(job.Type, "view") {
			continue
		}
		views++
		for _, w := range c.lineage(job).Writes {
			sources, known := w.Lineage.Inputs, c.columns[w.Name.ID()]
			for _, column := range w.Lineage.Columns {
				if sources = append(sources, column.Inputs...); !slices.Contains(known, column.Column) {
					t.Errorf("%s has no column %s", job.ID, column.Column)
				}
			}
			for _, s := range slices.DeleteFunc(sources, func(s graph.Source) bool { return s.Name.Column == "" }) {
				column, _, _ := strings.Cut(s.Name.Column, ".") // PostgreSQL does not record the fields of a column
				got = append(got, w.Name.Name+" ← "+s.Name.Name+"#"+column)
			}
		}
	}
	slices.Sort(got)
	slices.Sort(want)
	if diff := cmp.Diff(want, slices.Compact(got)); diff != "" || len(want) == 0 {
		t.Errorf("-PostgreSQL +headwater:\n%s", diff)
	}
	t.Logf("%d views use %d columns", views, len(want))
}
