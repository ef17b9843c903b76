package sql

import (
	"fmt"
	"testing"
)

func TestFormulas(t *testing.T) {
	for query, want := range map[string]string{
		`select x from (select a * b as x, a + 1 as other from t) s`:                                          `[{x a * b}]`,
		`with c as (select k, sum(a) as n from t group by k) select coalesce(c.n, 0) as x from c`:             `[{x coalesce(c.n, 0)} {n sum(a)}]`,
		`select x from old union select count(*) from t`:                                                      `[{ count(*)}]`,
		`select * from (select max(a) - min(a) as x from t) s`:                                                `[{x max(a) - min(a)}]`,
		`select x from (select (a) as x, row_number() over (order by b) as latest from t) s where latest = 1`: `[]`,
	} {
		o := Options{Dialect: "postgres"}
		a := Analyze("create table result as "+query, o)
		if got := fmt.Sprint(a.Formulas(a.Clip(a.Targets[0], 0, o))); got != want {
			t.Errorf("%s: got %s, want %s", query, got, want)
		}
	}
}
