package sql

import (
	"strings"
	"testing"
)

func TestRowClauses(t *testing.T) {
	const joined = " from p left join (select id, x from e where k = 1) a on a.id = p.id"
	// The clauses are those of the first column. Brackets mark what is not on its path, and a bar ends a block.
	for _, c := range []struct{ sql, want string }{
		{"select a from t where b > 1 -- why\n and /* too */ c = '--  x' group by a", "b > 1 and c = '--  x' by a"},
		{"select count(*) n from (select distinct a from t) s", ""},
		{"select t.day, concat(a, ',') as pair from t group by 1, 2 having sum(b) > 1", "by t.day, pair sum(b) > 1"},
		{"select a, t.*, b from t group by 1, 2, 3", "by a, 2, 3"},
		{"with c as (select a from t where b) select a from c where d union select a from u where e", "c:b | d | e"},
		{"select p.v, a.x" + joined, "[a:k = 1]"},
		{"select a.x" + joined, "a:k = 1"},
		{"select p.v" + joined + " where a.x > 0", "a:k = 1 | a.x > 0"},
		{"select sum(p.v) s" + joined, "a:k = 1"},
		{"select count(*) n" + joined, "a:k = 1"},
		{"select q.v" + joined + " left join q on q.x = a.x", "a:k = 1"},
		{"select p.v" + joined + " left join q on q.x = a.x", "[a:k = 1]"},
		{"select p.v" + joined + " union all select v from q", "[a:k = 1]"},
		{"select p.v from p join (select id from e where k) a on a.id = p.id", "a:k"},
		{"select a.x from p left join (select * from e where k) a on a.id = p.id", "a:k"},
		{"with p as (select id, v from t where b), a as (select id from p where v) " +
			"select p.v from p left join a on a.id = p.id", "p:b | [a:v]"},
		{"select a from t pivot (avg(v) for k in ('a' as a, 'b'))", "PIVOT FOR k IN ('a' as a)"},
		{"select a + c x from t pivot (avg(v) for k in ('a', 'b', 'c'))", "PIVOT FOR k IN ('a', 'c')"},
		{"select g from (select g, k, v from t) pivot (avg(v) for k in ('a', 'b'))", "PIVOT FOR k IN ('a', 'b')"},
		{"select v, (select max(x) from e where e.k) m from p", "[(subquery):e.k]"},
		{"select (select max(x) from e where e.k) m from p", "(subquery):e.k"},
	} {
		a := Analyze(c.sql, Options{Dialect: "duckdb"})
		clauses := a.RowClauses(a.Clip(a.Flows[0], 0, Options{}))
		var parts []string
		for i, x := range clauses {
			if i > 0 && x.Block != clauses[i-1].Block {
				parts = append(parts, "|")
			}
			text := strings.TrimPrefix(x.Query+":"+x.Text, ":")
			if x.Groups {
				text = "by " + text
			}
			if !x.OnPath {
				text = "[" + text + "]"
			}
			parts = append(parts, text)
		}
		if got := strings.Join(parts, " "); got != c.want {
			t.Errorf("%s\ngot  %s\nwant %s", c.sql, got, c.want)
		}
	}
}
