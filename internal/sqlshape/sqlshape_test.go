package sqlshape

import "testing"

func TestShareStatement(t *testing.T) {
	const defined = "TRUNCATE mart.t;\nINSERT INTO mart.t (a) -- daily\nSELECT s.a + 1 AS a FROM app.s WHERE day = '{{ ds }}'"
	for other, want := range map[string]bool{
		`insert into "db"."mart"."t" ("a") select a + 0 a from s where day = '?'`: true,
		"select a + 2 as a from s where day = $1":                                 true,
		"truncate mart.t": false,
		"insert into mart.t (a) select a - 1 as a from app.s where day = '?'": false,
		"insert into mart.t (a) select a + 1 as a from app.u where day = '?'": false,
		"": false,
	} {
		a, b := []Script{Of(defined, "postgres")}, []Script{Of(other, "")}
		if ShareStatement(a, b, "t") != want || ShareStatement(b, a, "t") != want {
			t.Errorf("%s: want %t, with the shapes %q and %q", other, want, a, b)
		}
	}
	same := []Script{Of("insert into log select now()", "")}
	if ShareStatement(same, same, "t") {
		t.Error("a statement about another table counts")
	}
}

func TestDifferInValues(t *testing.T) {
	const sql = "select a * 2 from t where day = '2026-03-01' and s = 'paid' -- 1"
	for other, want := range map[string]bool{
		"select a * 2 from t where day = '2026-03-02' and s = 'paid' -- 2": false,
		"select a * 3 from t where day = '2026-03-01' and s = 'paid'":      true,
		"select a * 2 from t where day = '2026-03-01' and s = 'open'":      true,
		"select a * 2 from t where day = '${day}' and s = 'paid'":          false,
	} {
		if DifferInValues(sql, other) != want {
			t.Errorf("%s: want %t", other, want)
		}
	}
}
