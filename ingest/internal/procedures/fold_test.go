package procedures

import (
	"slices"
	"strings"
	"testing"

	"headwater/ingest/sql/syntax"
)

func TestFold(t *testing.T) {
	for _, c := range []struct {
		name, dialect, script, want string
		open                        bool
	}{
		{"replace", "tsql", "DECLARE @s varchar(99) = 'SELECT a FROM #' EXEC (REPLACE(@s, '#', 't'))", "N'SELECT a FROM t'", false},
		{"sum", "tsql", "DECLARE @i int = 1 SET @i = @i + 1 EXEC ('SELECT a FROM t' + @i)", "", true},
		{"output", "tsql", "DECLARE @t sysname = 't' EXEC pick @t OUTPUT EXEC ('SELECT a FROM ' + @t)", "", true},
		{"columns", "tsql", "EXEC ('SELECT ' + @list + ' FROM t')", "N'SELECT ${?} FROM t'", true},
		{"further clauses", "tsql", "EXEC ('SELECT a FROM t ' + @rest)", "N'SELECT a FROM t '", true},
		{"further letters", "tsql", "EXEC ('SELECT a FROM t' + @rest)", "", true},
		{"else", "oracle", "declare s long := 'x'; begin if a then s := 'delete t'; else s := 'delete u'; end if; execute immediate s; end;",
			"'delete t\n;\ndelete u'", false},
		{"case", "tsql", "EXEC ('DELETE ' + CASE @m WHEN 1 THEN 't' ELSE 'u' END)", "N'DELETE t\n;\nDELETE u'", false},
		{"case with an unknown branch", "tsql", "SET @t = CASE @m WHEN 1 THEN 't' ELSE @u END EXEC ('DELETE ' + @t)", "N'DELETE t'", true},
		{"case as a value", "tsql", "EXEC ('DELETE t WHERE a = ' + CASE @m WHEN 1 THEN '2' ELSE '3' END)", "N'DELETE t WHERE a = ${?}'", false},
		{"passed without a value", "oracle", "declare s long; begin pick(s); execute immediate 'delete t' || s; end;", "", true},
		{"set by another routine", "oracle", `create package body p as s long := 't';
			procedure a is begin execute immediate 'delete ' || s; end; procedure b is begin s := 'u'; end; end;`, "", true},
		{"positions", "postgres", "do $$ begin execute format('select %2$s from %1$I', 't', 'a'); end $$", `$folded$select a from "t" $folded$`, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			f, got := Fold(c.script, syntax.Lookup(c.dialect), nil), ""
			for _, e := range f.Edits {
				got += e.Text
			}
			if got != c.want || len(f.Open) > 0 != c.open {
				t.Errorf("got %q, open at %v", got, f.Open)
			}
		})
	}
}

func TestFoldKeepsItsLimits(t *testing.T) {
	for _, step := range []string{"SET @s = @s + @s\n", "SET @s = REPLACE(@s, 'a', @s)\n", "IF @x = 1 SET @s += 'b' ELSE SET @s += 'c'\n"} {
		f := Fold("DECLARE @s varchar(max) = 'SELECT a FROM aa'\n"+strings.Repeat(step, 500)+"EXEC (@s)", syntax.Lookup("tsql"), nil)
		if len(f.Edits) > 0 || len(f.Open) != 1 {
			t.Errorf("%s: got %d edits, open at %v", step, len(f.Edits), f.Open)
		}
	}
}

func TestApplyKeepsLines(t *testing.T) {
	text, lines := Apply("a\nb\nc\nd", nil, []Edit{{syntax.Span{Start: 2, End: 5}, "x"}, {Text: "y\n"}})
	if text != "y\na\nx\nd" || !slices.Equal(lines, []int{1, 1, 2, 4}) {
		t.Errorf("got %q, %v", text, lines)
	}
}

func FuzzScripts(f *testing.F) {
	f.Add("CREATE PROC p @t sysname AS DECLARE @s varchar = 'a', @u int IF @t = 1 SET @s += @t ELSE EXEC q 1, @a = 'b' INSERT t EXEC (@s)")
	f.Add("create package body s.p as c constant int := 1; procedure a(x int) is s long; begin s := 'a' || x; execute immediate s; end; end;")
	f.Add("create function f(a text) returns int as $$ begin for r in execute format('%I', a) loop call g(1); end loop; end $$; create synonym a for b")
	f.Fuzz(func(t *testing.T, script string) {
		for _, name := range []string{"tsql", "oracle", "postgres"} {
			o := Read(script, syntax.Lookup(name))
			for _, p := range o.Packages {
				Variables(p.Declarations.In(script), nil)
			}
			for _, table := range o.Tables {
				_ = table.In(script) // it must not panic
			}
			Apply(script, nil, Fold(script, syntax.Lookup(name), func(int32) []Call { return o.Calls }).Edits)
		}
	})
}
