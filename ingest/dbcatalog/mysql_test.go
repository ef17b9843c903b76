//go:build unix

package dbcatalog

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/internal/testkit/dbtest"
)

func TestMariaDB(t *testing.T) {
	s, db := dbtest.StartMariaDB(t)
	dbtest.Execute(t, db, readFile(t, "testdata/mariadb.sql"),
		"CREATE USER reader IDENTIFIED BY '"+password+"'", "GRANT SELECT, SHOW VIEW, TRIGGER, EVENT ON *.* TO reader",
		"CREATE USER guest IDENTIFIED BY '"+password+"'", "GRANT SELECT, EXECUTE ON mart.* TO guest")
	address := "127.0.0.1:" + s.Port
	server, tunnel := "mariadb://reader:"+escaped+"@"+address, Options{Namespace: "mysql://db"}
	listing := scan(t, server, tunnel)

	t.Run("reads_all_databases", func(t *testing.T) { golden(t, "mariadb", listing) })
	t.Run("equal_catalogs_give_equal_bytes", func(t *testing.T) {
		dbtest.Execute(t, db, "INSERT INTO shop.customers (name) VALUES ('Ann')")
		t.Setenv("MYSQL_PWD", password)
		if !reflect.DeepEqual(scan(t, "mysql://reader@"+address, tunnel), listing) {
			t.Error("the listings differ")
		}
	})
	t.Run("database_of_URL_is_a_schema", func(t *testing.T) {
		one := scan(t, server+"/mart", Options{})
		if !reflect.DeepEqual(one, scan(t, server+"/shop", Options{Schemas: []string{"m*"}})) || len(one.Items) >= len(listing.Items) {
			t.Error("the listings differ")
		}
	})
	t.Run("a_column_has_a_dependent_if_it_cannot_be_dropped", func(t *testing.T) {
		const create = `CREATE OR REPLACE TABLE dock.t (k1 int, k2 int, u1 int, u2 int, single int UNIQUE, i1 int, i2 int,
			low int, high int, positive int CHECK (positive > 0), base int, next int DEFAULT (base + 1),
			note varchar(9) DEFAULT 'base', PRIMARY KEY (k1, k2), UNIQUE (u1, u2), INDEX (i1, i2), CHECK (low < high));
			CREATE OR REPLACE TABLE dock.p (day date, year int) PARTITION BY HASH (year(day))`
		dbtest.Execute(t, db, "CREATE DATABASE dock", create)
		for _, table := range decode(t, scan(t, server+"/dock", tunnel)).tables {
			for _, c := range table.Columns {
				needs := func(d metadata.Dependent) bool { return slices.Contains(d.Columns, c.Name) }
				_, err := db.Exec("ALTER TABLE " + table.Name + " DROP COLUMN " + c.Name)
				if slices.ContainsFunc(table.Dependents, needs) != (err != nil) {
					t.Errorf("dropping %s gives the error %v, and the dependents are %v", c.Name, err, table.Dependents)
				}
				if err == nil {
					dbtest.Execute(t, db, create)
				}
			}
		}
		dbtest.Execute(t, db, "DROP DATABASE dock")
	})
	t.Run("hidden_definitions_are_unread", func(t *testing.T) {
		l := scan(t, "mysql://guest:"+escaped+"@"+address, tunnel)
		for _, item := range scan(t, server+"/mart", tunnel).Items {
			listed := slices.ContainsFunc(l.Items, func(i ingest.Item) bool { return reflect.DeepEqual(i, item) })
			if !listed && !slices.ContainsFunc(l.Problems, func(p ingest.Problem) bool { return p.Unread && p.Where == item.Where }) {
				t.Errorf("%s has vanished: %v", item.Where, l.Problems)
			}
		}
	})
	t.Run("hidden_routines_and_damaged_tables_are_unread", func(t *testing.T) {
		dbtest.Execute(t, db, "CREATE DATABASE yard", "CREATE TABLE yard.good (id int)", "CREATE TABLE yard.bad (id int)", "FLUSH TABLES",
			"CREATE USER clerk IDENTIFIED BY '"+password+"'", "GRANT SELECT ON yard.* TO clerk")
		if err := os.WriteFile(filepath.Join(s.Dir, "data", "yard", "bad.frm"), []byte("garbage"), 0o600); err != nil {
			t.Fatal(err)
		}
		l := scan(t, "mysql://clerk:"+escaped+"@"+address+"/yard", tunnel)
		if len(l.Items) != 1 || len(l.Unread) != 2 || l.Unread[0].Where != "yard.bad" || l.Unread[1].Where != "the routines of yard" {
			t.Errorf("got %d items, and unread %+v", len(l.Items), l.Unread)
		}
	})
	t.Run("grants_that_hide_objects_are_listed", func(t *testing.T) {
		dbtest.Execute(t, db, "CREATE DATABASE my_crm", "CREATE TABLE my_crm.people (id int, mail text)",
			"CREATE USER temp IDENTIFIED BY '"+password+"'", "GRANT SELECT (id) ON my_crm.people TO temp",
			"GRANT EXECUTE, EVENT ON `my\\_c%`.* TO temp")
		l := scan(t, "mysql://temp:"+escaped+"@"+address+"/my_crm", tunnel)
		if !slices.Equal(l.Restricted, []string{"my_crm", "my_crm (trigger)"}) {
			t.Errorf("got %q", l.Restricted)
		}
		if got := string(l.Items[0].Body); !strings.Contains(got, `"partial":true`) {
			t.Errorf("a grant on one column gives %s", got)
		}
		if l := scan(t, "mysql://root@"+address+"/my_crm", tunnel); l.Restricted != nil {
			t.Errorf("root lacks %q", l.Restricted)
		}
	})
	// MySQL 8 has these names only among the columns. MariaDB also puts them into the definition.
	t.Run("views_list_their_columns", func(t *testing.T) {
		dbtest.Execute(t, db, "CREATE DATABASE named", "CREATE VIEW named.v (a, b) AS SELECT 1, 2")
		if c := decode(t, scan(t, server+"/named", tunnel)); len(c.tasks) != 1 || !strings.Contains(c.tasks[0].SQL, "(`a`, `b`) AS") {
			t.Errorf("got %v", c.tasks)
		}
	})
	t.Run("invisible_columns_are_not_in_the_schema", func(t *testing.T) {
		dbtest.Execute(t, db, "CREATE DATABASE partly", "CREATE TABLE partly.t (unseen int INVISIBLE, shown int)")
		got := string(scan(t, server+"/partly", tunnel).Items[0].Body)
		if !strings.Contains(got, "shown") || strings.Contains(got, "unseen") {
			t.Error(got)
		}
	})
	t.Run("errors", func(t *testing.T) {
		wantError(t, "mysql://reader:s3cret@"+address, "Access denied")
		wantError(t, server+"/shoe", "Unknown database 'shoe'")
	})
	// MariaDB stands in for StarRocks, whose information_schema it shares but for the tables that old versions lack too.
	t.Run("warehouse_reads_views_by_SHOW", func(t *testing.T) {
		c := decode(t, scan(t, "starrocks://reader:"+escaped+"@"+address+"/mart", Options{}))
		if len(c.tasks) != 1 || c.tasks[0].Namespace != "mysql://"+address || len(c.lineage(c.tasks[0]).Reads) != 2 {
			t.Errorf("got %v", c.tasks)
		}
	})
}

// TestMariaDBSample logs the listing of the schema in the file HEADWATER_MYSQL_SCHEMA, which must not use DELIMITER.
func TestMariaDBSample(t *testing.T) {
	file := os.Getenv("HEADWATER_MYSQL_SCHEMA")
	if file == "" {
		t.Skip("HEADWATER_MYSQL_SCHEMA is not set")
	}
	s, db := dbtest.StartMariaDB(t)
	dbtest.Execute(t, db, readFile(t, file))
	t.Log(describe(t, scan(t, "mysql://root@127.0.0.1:"+s.Port, Options{})))
}

func TestWithoutOwnCatalog(t *testing.T) {
	got := withoutOwnCatalog("SELECT `internal`.`dw`.`t`.`a` FROM `internal`.`dw`.`t`, `default_cluster:dw`.`u`, `internal`.`v`, `hive`.`ods`.`w`")
	if want := "SELECT `dw`.`t`.`a` FROM `dw`.`t`, `dw`.`u`, `internal`.`v`, `hive`.`ods`.`w`"; got != want {
		t.Errorf("got %s", got)
	}
}
