package sql

import (
	"strings"
	"testing"
	"testing/synctest"

	"headwater/internal/budget"
)

// No time passes in a bubble while the analysis works, so only the steps can end it.
func TestAnalysisEndsAfterItsSteps(t *testing.T) {
	const n = 16_000
	columns, tables := numbered("c%d, ", n)+"a", "t"+numbered(", t%d", n)
	for name, costly := range map[string]string{
		"unqualified names": "SELECT " + columns + " FROM " + tables,
		"qualified names":   "SELECT " + numbered("t%d.a, ", n) + "1 FROM " + tables,
		"USING":             "SELECT 1 FROM t JOIN u USING (" + columns + ")",
		"EXCEPT":            "SELECT * EXCEPT (" + columns + ") FROM (SELECT " + numbered("d%d, ", n) + "a FROM t) x",
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				script := "INSERT INTO a SELECT x FROM s; " + costly + "; INSERT INTO b SELECT x FROM s"
				a := Analyze(script, Options{Dialect: "spark"})
				if !a.TimedOut || len(a.Statements) != 2 {
					t.Fatalf("cut: %t, after %d statements; want a cut in the second", a.TimedOut, len(a.Statements))
				}
				if last := a.Unresolved[len(a.Unresolved)-1]; !strings.Contains(last.Reason, budget.SQLSteps.String()) {
					t.Errorf("the reason is %q", last.Reason)
				}
			})
		})
	}
}
