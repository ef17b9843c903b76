package rewrite

import (
	"strings"
	"testing"
)

// planText returns the files and the problems of a plan as one text.
func planText(t *testing.T, p *Plan, err error) (text string) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range p.Files {
		text += f.Text
	}
	for _, problem := range p.Problems {
		text += "problem: " + problem.Reason + "\n"
	}
	return text
}

func TestShadowFiles(t *testing.T) {
	suffix := ShadowOptions{Suffix: "_x"}
	for _, c := range []struct {
		name, dialect, sql, file string
		options                  ShadowOptions
		has, lacks               string
	}{
		{"own sequences", "postgres", "insert into t select * from src", "", suffix, "SET DEFAULT", "problem"},
		{"generated columns", "postgres", "delete from t", "", suffix, "INCLUDING IDENTITY INCLUDING GENERATED", "starts as a copy"},
		{"no shared defaults", "snowflake", "delete from t", "", suffix, "WHERE 1 = 0", "LIKE"},
		{"copy may hide a change", "postgres", "insert into t select * from src on conflict do nothing", "", suffix, "starts as a copy", "problem"},
		{"empty copy", "postgres", "insert into t select * from src", "", ShadowOptions{Suffix: "_x", Empty: true}, "DO $$", "OVERRIDING"},
		{"schema", "postgres", "delete from t", "", ShadowOptions{Schema: "sh"}, "CREATE SCHEMA IF NOT EXISTS sh;", "problem"},
		{"temporary without suffix", "postgres", "create temp table w (a int); delete from t", "", ShadowOptions{Schema: "sh"}, "table w_shadow", "sh.w"},
		{"renamed temporary", "postgres", "create temp table w (a int); alter table w rename to y; delete from y; delete from t", "", suffix, "delete from y_x", "compare y"},
		{"qualified temporary", "postgres", "create temp table w (a int); drop table pg_temp.w; delete from t", "", suffix, "drop table pg_temp.w_x", "LIKE pg_temp"},
		{"unreported table", "postgres", "delete from t; delete from u", "", suffix, "compare u\n-- The server does not know", "problem"},
		{"renamed table", "mysql", "rename table old to t", "", suffix, "FROM d.s.t_x a", "FROM d.s.old a"},
		{"dropped column", "postgres", "create table t as select id from src", "new.sql", suffix, "problem: the new SQL no longer writes its column a", "SELECT id, a"},
		{"types", "duckdb", "create table t as select a, id from src", "new.sql", suffix, "pragma_table_info('d.s.t_x')", "problem"},
		{"types unknown", "spark", "create table t as select a, id from src", "new.sql", suffix, "order of columns are not compared", "problem"},
	} {
		t.Run(c.name, func(t *testing.T) {
			out := table("d.s.t", "id", "a")
			out.Aliases = []string{"d.s.old"}
			task := &Task{Name: "job", SQL: c.sql, Dialect: c.dialect, File: c.file, Reads: []*Table{table("d.s.src")}, Writes: []*Table{out}}
			p, err := Shadow(task, nil, c.options)
			if text := planText(t, p, err); !strings.Contains(text, c.has) || strings.Contains(text, c.lacks) {
				t.Errorf("want %q and not %q in\n%s", c.has, c.lacks, text)
			}
		})
	}
}

func TestShadowOmitsDeclarations(t *testing.T) {
	in, out, view := table("s.src"), table("s.t"), table("s.v")
	root := &Task{Name: "job", Dialect: "duckdb", SQL: "insert into t select * from src", Reads: []*Table{in}, Writes: []*Table{out}}
	ddl := &Task{Name: "ddl", Dialect: "duckdb", Writes: []*Table{in, out, view},
		SQL: "create table src (a int);\ndrop table if exists t; create table t (a int);\ncreate view v as select * from t, src"}
	p, err := Shadow(root, []*Task{ddl}, ShadowOptions{Suffix: "_x"})
	check(t, ddl.SQL, outcome(t, p, err), "create view v_x as select * from t_x, src;")
	if text := planText(t, p, err); strings.Contains(text, "src_x") || !strings.Contains(text, "only declare s.src, s.t are omitted") {
		t.Errorf("want a note and no shadow of src in\n%s", text)
	}
}

func TestSwitchNotesMergedColumns(t *testing.T) {
	from := table("s.o", "id", "a")
	p, err := Switch(from, table("s.n"), []Mapping{{"a", "id"}}, []*Task{{Name: "job", SQL: "select a from o", Dialect: "postgres", Reads: []*Table{from}}})
	if text := planText(t, p, err); !strings.Contains(text, "Both id and a are mapped to id.") {
		t.Errorf("no note in\n%s", text)
	}
}
