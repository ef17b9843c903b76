package syntax

import "testing"

func TestFoldLiterals(t *testing.T) {
	for text, want := range map[string]string{
		"select a, 7 from t where b = 'ann' and c in (1, 2) -- ann":  "select a, 0 from t where b = '?' and c in ('?')",
		"select f(a, 7), b from t group by 1, g(b, 7), 2 limit 7, 7": "select f(a, 0), b from t group by 1, g(b, 0), 2 limit 0, 0",
		"select cast(7 as decimal(10, 2)), date '2026-01-01'":        "select cast(0 as decimal(10, 2)), date '?'",
		"copy t from '/data/t.csv' delimiter ';'":                    "copy t from '/data/t.csv' delimiter '?'",
		"select trim('x' from 'ann'), * from read_csv('s3://b/k')":   "select trim('?' from '?'), * from read_csv('s3://b/k')",
		"set search_path = 'eu', public":                             "set search_path = 'eu', public",
		"do $a$ begin perform 7 from t where b = 'ann'; end $a$":     "do $a$begin perform 0 from t where b = '?'; end$a$",
		"select ') where a = 'ann' and b = 'bob'":                    "select '?'",
		"select 'ann', a from t where b = 'bo":                       "select '?', a from t where b =",
		"alter user ann password 'secret'":                           "alter user ann password '?'",
	} {
		if got := FoldLiterals(text, Lookup("postgres")); got != want {
			t.Errorf("%s\ngot  %s\nwant %s", text, got, want)
		}
	}
}

func TestFoldLiteralsKeepsColumnsOfClickHouse(t *testing.T) {
	const kept = "select t.1, columns('^m'), joinGet('j', 'a', k), dictGetOrNull('d', 'a', "
	if got := FoldLiterals(kept+"'ann'), dictHas(d, 'ann'), 1.5 from e", Lookup("clickhouse")); got != kept+"'?'), dictHas(d, '?'), 0 from e" {
		t.Errorf("got %s", got)
	}
}

func TestFoldLiteralsKeepsTheNamesOfARename(t *testing.T) {
	const kept = "EXEC sys.sp_rename @objname = 'dw.t.a', @newname = 'b', @objtype = 'COLUMN' SELECT "
	if got := FoldLiterals(kept+"'ann'", Lookup("tsql")); got != kept+"'?'" {
		t.Errorf("got %s", got)
	}
}

func TestApplyIsSkippedWithAWarning(t *testing.T) {
	for _, text := range []string{"SELECT * EXCEPT a, COLUMNS('x') APPLY sum FROM t", "SELECT * APPLY (max) FROM t"} {
		if w := Parse(text, Lookup("clickhouse")).Statements[0].Warnings; len(w) != 1 || w[0].Reason != "the function of APPLY is not analyzed" {
			t.Errorf("%s: got %v", text, w)
		}
	}
}
