package audit

import (
	"slices"
	"strings"
	"testing"

	"headwater/ingest/sql/syntax"
)

func TestTraits(t *testing.T) {
	for _, c := range []struct{ dialect, sql, want string }{
		{"postgres", "SELECT a FROM t", "rows"},
		{"postgres", "WITH n AS (INSERT INTO t SELECT a FROM u RETURNING a) SELECT a FROM n", "rows writes"},
		{"postgres", "CREATE TABLE t (a int)", "writes"},
		{"postgres", "GRANT SELECT ON t TO ann", ""},
		{"postgres", "CREATE FUNCTION f() RETURNS int LANGUAGE plpgsql AS '?'", "routine"},
		{"postgres", "ALTER TABLE t RENAME TO u", "moves"},
		{"postgres", "ALTER TABLE t RENAME COLUMN a TO b", ""},
		{"snowflake", "SELECT object_construct(*) FROM t", "rows whole"},
		{"snowflake", "SELECT count(*) FROM t", "rows"},
		{"snowflake", "SELECT a FROM t, TABLE(flatten(b))", "rows"},
		{"snowflake", "SELECT a FROM TABLE(fees(0))", "rows hides"},
		{"bigquery", "SELECT to_json_string(struct(t.*)) FROM t", "rows whole"},
		{"bigquery", "BEGIN CALL ds.fill(); END", "writes calls"},
		{"bigquery", "EXECUTE IMMEDIATE q", "calls"},
		{"clickhouse", "INSERT INTO t SELECT COLUMNS('?') FROM s3('?')", "rows writes whole hides files"},
	} {
		x := traitsOf(syntax.Parse(c.sql, syntax.Lookup(c.dialect)).Statements[0])
		var got []string
		for name, has := range map[string]bool{
			"rows": x.movesRows, "writes": x.mayWrite, "routine": x.definesRoutine, "calls": x.callsRoutine,
			"moves": x.onlyMoves, "whole": x.takesWholeRows, "hides": x.mayHideTables(), "files": x.readsFiles(),
		} {
			if has {
				got = append(got, name)
			}
		}
		if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(strings.FieldsSeq(c.want))) {
			t.Errorf("%s: got %q, want %q", c.sql, got, c.want)
		}
	}
}
