package affected

import (
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
)

func TestANewTypeBreaksComparisonsWithLiterals(t *testing.T) {
	const fine, breaks, mayBreak = "fine", "breaks", "may break"
	for _, c := range []struct{ dialect, to, condition, want string }{
		{"postgres", "text", "c = 5", breaks},
		{"postgres", "text", "-5 <> c", breaks},
		{"postgres", "text", "c NOT IN (1, 2)", breaks},
		{"postgres", "text", "c IS DISTINCT FROM 5", breaks},
		{"postgres", "text", "CASE c WHEN 1 THEN true END", breaks},
		{"postgres", "text", "c >= DATE '2026-03-01'", breaks},
		{"postgres", "text", "c = '5'", fine},
		{"postgres", "text", "c = NULL OR id = 5", fine},
		{"postgres", "text", "CAST(c AS int) = 5", fine},
		{"postgres", "text", "CASE WHEN id = 1 THEN c END = 'a'", fine},
		{"postgres", "int", "c = 'paid'", breaks},
		{"postgres", "int", "c IN ('1', '')", breaks},
		{"postgres", "int", "c BETWEEN '1' AND '5'", fine},
		{"postgres", "int", "c = '${status}'", fine},
		{"postgres", "date", "c > 20260301", breaks},
		{"postgres", "date", "c <> 'unknown'", breaks},
		{"postgres", "date", "c BETWEEN '2026-03-01' AND 'today'", fine},
		{"duckdb", "text", "c = 5", fine},
		{"duckdb", "text", "c > 5", breaks},
		{"clickhouse", "Date", "c > 20260301", breaks},
		{"clickhouse", "Date32", "c IN (5, 6)", fine},
		{"clickhouse", "DateTime64(3)", "c > 5", fine},
		{"trino", "date", "c = '2026-03-01'", breaks},
		{"bigquery", "int64", "c = '5'", breaks},
		{"bigquery", "date", "c = '2026-03-01'", fine},
		{"hive", "int", "c = 'paid'", mayBreak},
		{"hive", "int", "c = '5'", fine},
	} {
		// The old type is of no family, so each new one is a change.
		m := newModel(t, "CREATE TABLE t (id int, c blob)")
		job := graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: "view"}
		m.nodes[job.ID()] = view.Node{ID: job.ID(), Name: job}
		sql := "CREATE VIEW v AS SELECT id FROM t WHERE " + c.condition
		m.add(t, job, "task", &graph.Content{SQL: sql, Dialect: c.dialect})

		got := fine
		for _, e := range m.analyze(t.Context(), t, "t#c", Options{Change: Retype, To: c.to}).Entries {
			if e.Effect != Breaks {
				continue
			}
			got = map[bool]string{true: breaks, false: mayBreak}[e.Doubt() == ""]
			if !strings.Contains(e.Reason(), c.condition) {
				t.Errorf("the reason does not quote %s: %s", c.condition, e.Reason())
			}
		}
		if got != c.want {
			t.Errorf("%s in %s, as %s: %s, want %s", c.condition, c.dialect, c.to, got, c.want)
		}
	}
}
