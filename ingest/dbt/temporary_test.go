package dbt

import (
	"strings"
	"testing"

	"headwater/ingest/internal/models"
)

func TestModelIncludesItsTemporaryTables(t *testing.T) {
	const fill, query = "create temporary table s.tmp as select data from raw.events", "select data:gas from s.tmp"
	for _, c := range []struct {
		name, hook, want string
		hooksLeft        int
	}{
		{"run_query", fill, fill + "\n;\n" + query, 0},
		{"pre_hook", fill + "; insert into audit select * from s.tmp", fill + "\n;\n" + query, 1},
		{"pre_hook", "create temporary table other as select * from raw.events", query, 1},
		{"post_hook", fill, query, 1},
	} {
		m := models.Model{SQL: query, Lines: []int{7}, Hooks: []models.Hook{{Name: c.name, SQL: c.hook}}}
		includeTemporaries(&m, "snowflake")
		if m.SQL != c.want || len(m.Hooks) != c.hooksLeft || m.Lines[strings.Count(m.SQL, "\n")] != 7 {
			t.Errorf("%s %s: got %q with the lines %v and %d hooks", c.name, c.hook, m.SQL, m.Lines, len(m.Hooks))
		}
	}
}
