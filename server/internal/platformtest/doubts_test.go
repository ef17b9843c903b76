package platformtest

import (
	"net/http"
	"strings"
	"testing"

	"headwater/internal/testkit/servertest"
)

func TestDoubtsSurviveRestarts(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	servertest.Post(t, s.url, `[{"task": {"namespace": "night", "id": "load", "database": {"namespace": "mysql://db:3306"},
		"sql": "insert into mart.ages select born from hr.staff; frobnicate mart.ages"}}]`)
	s.send(request{method: http.MethodPut, path: "/api/v1/sources/scripts?wait=applied", body: `{"kind": "folder", "items": [],
		"problems": [{"where": "mart/ages.sql", "reason": "the file is binary", "unread": true}]}`})
	check := func(when string) {
		until(t, func() string {
			a := servertest.PostQuery(t, s.url, `{ lineage(of: {name: "mart.ages"}, direction: UPSTREAM) { doubts { kind } } }`)
			if !strings.Contains(a, `[{"kind":"PARTLY_UNDERSTOOD"},{"kind":"UNREAD"}]`) {
				return when + ": " + a
			}
			return ""
		})
	}
	check("at first")
	s.restart()
	check("after a restart")
}

func TestStatementsThatFillWholeSchemasDoubtTheirTables(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ namespace, sql, inside, outside string }{
		{"postgres://db:5432", "import foreign schema far from server s into near", "lib.near.t", "lib.far.t"},
		{"snowflake://acme-main", "undrop schema old", "LIB.OLD.T", "LIB.OLDER.T"},
		{"snowflake://acme-main", "use database shop; undrop schema old", "SHOP.OLD.T", "LIB.OLD.T"},
		{"snowflake://acme-main", "undrop database shop", "SHOP.A.T", "LIB.SHOP.T"},
		{"mssql://db:1433", "restore database [shop] from disk = 'shop.bak'", "shop.dbo.t", "lib.shop.t"},
	} {
		s := newSite(t)
		for id, sql := range map[string]string{
			"fill": c.sql, "read": "insert into " + c.outside + " (x) select x from lib.raw.t",
			"other": "insert into lib.mart.t (x) select x from " + c.inside,
		} {
			task := taskInLibrary("jobs", id, c.namespace, sql)
			res, err := http.Post(s.url+task.path, "application/json", strings.NewReader(task.body)) // it warns
			if err != nil {
				t.Fatal(err)
			}
			res.Body.Close()
		}
		s.settle()
		const query = `{ lineage(of: {namespace: %q, name: %q}, direction: UPSTREAM) { certain } }`
		s.expect("certain:false", query, c.namespace, c.inside)
		s.expect("certain:true", query, c.namespace, c.outside)
	}
}
