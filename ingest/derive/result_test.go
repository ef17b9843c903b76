package derive

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"headwater/graph"
)

// describe returns what was derived, one fact a line.
func describe(c *graph.Content) string {
	if c == nil {
		return ""
	}
	var lines []string
	for i := range c.Reads {
		lines = append(lines, "reads "+c.Reads[i].Name.String())
	}
	for i := range c.Writes {
		w := &c.Writes[i]
		line := "writes " + w.Name.String()
		for _, f := range w.Facts.Columns {
			line += " " + f.Path
		}
		lines = append(lines, line)
		for _, column := range w.Lineage.Columns {
			for _, s := range column.Inputs {
				lines = append(lines, fmt.Sprintf("  %s ← %s %s: %s", column.Column, s.Name, s.Kinds, s.Expression))
			}
		}
		for _, s := range w.Lineage.Inputs {
			lines = append(lines, fmt.Sprintf("  ← %s %s", s.Name, s.Kinds))
		}
	}
	return strings.Join(lines, "\n")
}

func TestQueryResult(t *testing.T) {
	store := func(namespace, name string) graph.Dataset {
		return graph.Dataset{Name: graph.Name{Kind: graph.DataStoreKind, Namespace: namespace, Name: name}}
	}
	api := store("service://shop/sales", "orders") // named like a table that it reads
	file := store("s3://exports", "orders.csv")
	withSchema := file
	withSchema.Facts.Columns = []graph.Field{{Path: "id", Type: "bigint"}}
	created := store("postgres://db:5432", "shop.public.log")
	created.Facts.Columns = []graph.Field{{Path: "id", Type: "bigint"}, {Path: "source", Type: "text"}}
	database := graph.Database{Namespace: "postgres://db:5432", Schema: "shop.public"}
	orders := store("postgres://db:5432", "shop.public.orders")
	for _, c := range []struct {
		name, sql string
		database  graph.Database
		reads     []graph.Dataset
		writes    []graph.Dataset
		want      string
		covered   string // the outputs whose lineage is derived
	}{
		{"API over a database", "SELECT city, SUM(amount) AS revenue FROM orders JOIN archive.orders a USING (id) GROUP BY city", database,
			nil, []graph.Dataset{api}, `
reads postgres://db:5432 shop.public.orders
reads postgres://db:5432 shop.archive.orders
writes service://shop/sales orders city revenue
  city ← postgres://db:5432 shop.public.orders#city IDENTITY: city
  revenue ← postgres://db:5432 shop.public.orders#amount AGGREGATION: SUM(amount)
  ← postgres://db:5432 shop.public.orders#id JOIN
  ← postgres://db:5432 shop.archive.orders#id JOIN
  ← postgres://db:5432 shop.public.orders#city GROUP_BY
`, "orders"},
		{"table to file", "CREATE TEMP TABLE recent AS SELECT id FROM orders WHERE day > 3; SELECT id FROM recent", graph.Database{},
			[]graph.Dataset{orders}, []graph.Dataset{withSchema}, `
reads postgres://db:5432 shop.public.orders
writes s3://exports orders.csv
  id ← postgres://db:5432 shop.public.orders#id IDENTITY: id
  ← postgres://db:5432 shop.public.orders#day FILTER
`, "orders.csv"},
		{"only the last of several queries", "SELECT count(*) FROM checks; SELECT id FROM orders", database, nil, []graph.Dataset{file}, `
reads postgres://db:5432 shop.public.checks
reads postgres://db:5432 shop.public.orders
writes s3://exports orders.csv id
  id ← postgres://db:5432 shop.public.orders#id IDENTITY: id
`, "orders.csv"},
		{"beside a table that the script writes", "INSERT INTO log (id) SELECT id FROM orders; SELECT id FROM orders", database,
			nil, []graph.Dataset{store("postgres://db:5432", "shop.public.log"), file}, `
reads postgres://db:5432 shop.public.orders
writes postgres://db:5432 shop.public.log
  id ← postgres://db:5432 shop.public.orders#id IDENTITY: id
writes s3://exports orders.csv id
  id ← postgres://db:5432 shop.public.orders#id IDENTITY: id
`, "shop.public.log orders.csv"},
		{"created with columns whose types are reported", "CREATE TABLE log AS SELECT id, 'web' AS source FROM orders", database,
			nil, []graph.Dataset{created}, `
reads postgres://db:5432 shop.public.orders
writes postgres://db:5432 shop.public.log
  id ← postgres://db:5432 shop.public.orders#id IDENTITY: id
`, "shop.public.log"},
		{"not with two outputs that it may be", "SELECT id FROM orders", database, nil, []graph.Dataset{api, file}, `
reads postgres://db:5432 shop.public.orders
`, ""},
		{"not a setting", "SELECT id FROM orders; SELECT set_config('role', 'ann', false)", database,
			nil, []graph.Dataset{file}, `
reads postgres://db:5432 shop.public.orders
writes s3://exports orders.csv id
  id ← postgres://db:5432 shop.public.orders#id IDENTITY: id
`, "orders.csv"},
		{"not a prepared query that fills a table",
			"PREPARE q AS SELECT id FROM orders; CREATE TABLE log AS EXECUTE q", database, nil, []graph.Dataset{file}, `
reads postgres://db:5432 shop.public.orders
writes postgres://db:5432 shop.public.log id
  id ← postgres://db:5432 shop.public.orders#id IDENTITY: id
`, ""},
		{"a prepared query that is executed", "PREPARE q AS SELECT id FROM orders; EXECUTE q", database,
			nil, []graph.Dataset{file}, `
reads postgres://db:5432 shop.public.orders
writes s3://exports orders.csv id
  id ← postgres://db:5432 shop.public.orders#id IDENTITY: id
`, "orders.csv"},
		{"not without a query", "INSERT INTO log (id) SELECT id FROM orders", database, nil, []graph.Dataset{file}, `
reads postgres://db:5432 shop.public.orders
writes postgres://db:5432 shop.public.log
  id ← postgres://db:5432 shop.public.orders#id IDENTITY: id
`, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			var d Deriver
			subject := graph.Name{Kind: graph.ProcessKind, Namespace: "service://shop", Name: "sales"}
			content := graph.Content{SQL: c.sql, Database: c.database, Reads: c.reads, Writes: c.writes}
			known := func(n graph.Name) ([]string, bool) {
				columns := map[string][]string{"shop.public.orders": {"id", "city", "amount", "day"}, "shop.archive.orders": {"id"}}[n.Name]
				return columns, columns != nil
			}
			derived, _ := d.Content(subject, &content, known, nil)
			if got := describe(derived); got != strings.TrimSpace(c.want) {
				t.Errorf("got\n%s\nwant\n%s", got, c.want)
			}
			trace := d.Trace(subject, &content, nil, known)
			d.Covers(subject, &content)
			var covered []string
			for i := range content.Writes {
				w := &content.Writes[i]
				if w.Lineage != nil && w.Lineage.BySQL {
					covered = append(covered, w.Name.Name)
				}
				clips := trace.Clip(w.Name.ID(), "id")
				if found := len(clips) > 0; found != (slices.Contains(covered, w.Name.Name) && strings.Contains(c.want, "  id ←")) {
					t.Errorf("clips of %s: %v", w.Name, clips)
				}
			}
			if got := strings.Join(covered, " "); got != c.covered {
				t.Errorf("covered %q, want %q", got, c.covered)
			}
		})
	}
}

func TestDatabaseNames(t *testing.T) {
	for _, c := range []struct{ namespace, schema, table, want string }{
		{"postgres://db:5432", "shop.public", "ORDERS", "shop.public.orders"},
		{"postgres://db:5432", "shop.public", `"OrderItems"`, "shop.public.OrderItems"},
		{"postgres://db:5432", "shop", "orders", "shop.orders"},
		{"snowflake://acme-shop", "shop.public", "archive.orders", "SHOP.ARCHIVE.ORDERS"},
		{"mysql://db:3306", "shop", "Orders", "shop.Orders"},
		{"mysql://db:3306", "shop", "archive.ORDERS", "archive.ORDERS"},
		{"hive://meta:9083", "shop", "Orders", "shop.orders"},
		{"mssql://db:1433", "shop.dbo", "Orders", "shop.dbo.orders"},
		{"jdbc-thing", "", "orders", "orders"},
	} {
		subject := graph.Name{Kind: graph.ProcessKind, Namespace: "service://shop", Name: "sales"}
		content := graph.Content{SQL: "SELECT id FROM " + c.table, Database: graph.Database{Namespace: c.namespace, Schema: c.schema}}
		got, _ := new(Deriver).Content(subject, &content, nil, nil)
		if name := got.Reads[0].Name; name.Namespace != c.namespace || name.Name != c.want {
			t.Errorf("%s in %s %s is named %s, want %s", c.table, c.namespace, c.schema, name, c.want)
		}
	}
}
