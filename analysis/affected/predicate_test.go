package affected

import (
	"testing"

	"headwater/ingest/sql/syntax"
)

func TestEvaluate(t *testing.T) {
	japan, week := Condition{Values: []string{"JP"}}, Condition{From: "2026-03-01", To: "2026-03-07"}
	for _, c := range []struct {
		scope     Condition
		predicate string
		want      truth
	}{
		{japan, "c = 'US'", never},
		{japan, "'JP' <> c", never},
		{japan, "c NOT IN ('US', 'JP')", never},
		{japan, "c = 'US' OR c = 'DE'", never},
		{japan, "c IN ('US', 'JP')", sometimes},
		{japan, "c = 'jp '", undecided},
		{japan, "c > 'KR'", undecided},
		{japan, "c = '${country}'", undecided},
		{japan, "c = 'US' OR c IS NULL", undecided},
		{japan, "c = 'US' OR current_user = 'ann'", undecided},
		{japan, "lower(c) = 'us'", undecided},
		{week, "c > '2026-03-07'", undecided}, // it may have times
		{week, "c > '2026-03-08'", never},
		{week, "DATE '2026-03-01' > c", never},
		{week, "c NOT BETWEEN '2026-02-01' AND '2026-03-08'::date", never},
		{week, "c >= '2026-03-07'", sometimes},
		{week, "c <> '2026-03-03'", sometimes},
		{week, "c > '2026-03-07 10:00:00'", undecided},
		{week, "c > 20260307", undecided},
		{Condition{Values: []string{"9"}}, "c > 10", never},
		{Condition{Values: []string{"9"}}, "c > '10'", undecided},
		{Condition{Values: []string{"1"}}, "c = 1.0", sometimes},
		{Condition{Values: []string{"true"}}, "c = 't'", undecided},
	} {
		statement := syntax.Parse("SELECT 1 FROM t WHERE "+c.predicate, syntax.Lookup("postgres")).Statements[0]
		where := statement.Body.(*syntax.QueryStatement).Query.Body.(*syntax.Select).Where
		if got := c.scope.evaluate(where); got != c.want {
			t.Errorf("c%s and %s: got %d, want %d", c.scope, c.predicate, got, c.want)
		}
	}
}
