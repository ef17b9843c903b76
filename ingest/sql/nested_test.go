package sql

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// fieldsText is lineageText with the fields of outputs in their place. A plus marks the sources that keep their fields,
// and a minus the fields that they lose.
func fieldsText(a *Analysis) string {
	var flows []*Target
	for _, t := range a.Flows {
		flow := *t
		flow.Outputs = nil
		for _, o := range t.Outputs {
			if o.Fields == nil {
				o.Fields = []OutputField{{Sources: o.Sources, MaskedBy: o.MaskedBy}}
			}
			for _, f := range o.Fields {
				sources := slices.Clone(f.Sources)
				for i := range sources {
					if sources[i].KeepsFields {
						sources[i].Column += "+"
					}
					for _, path := range f.Sources[i].RemovedFields() {
						sources[i].Column += " -" + path
					}
				}
				name := strings.TrimSuffix(o.Name+"."+f.Path, ".")
				flow.Outputs = append(flow.Outputs, Output{Name: name, Sources: sources, MaskedBy: f.MaskedBy})
			}
		}
		flows = append(flows, &flow)
	}
	return lineageText(a, flows)
}

func TestNestingPastTheLimitsIsReportedAndKeepsTheSource(t *testing.T) {
	ctes, views := "WITH w0 AS (SELECT s FROM t)", "CREATE TEMPORARY VIEW w0 AS SELECT s FROM t;"
	for i := range 60 {
		ctes += fmt.Sprintf(", w%d AS (SELECT struct(s AS a, s AS b) AS s FROM w%d)", i+1, i)
		views += fmt.Sprintf("CREATE TEMPORARY VIEW w%d AS SELECT struct(s AS a, s AS b) AS s FROM w%d;", i+1, i)
	}
	for name, text := range map[string]string{
		"constructors":   "SELECT " + strings.Repeat("struct(", 100) + "s" + strings.Repeat(" AS a)", 100) + " FROM t",
		"subscripts":     "SELECT s" + strings.Repeat("['a']", 4000) + " FROM t",
		"path":           "SELECT get_json_object(s, '$" + strings.Repeat(".a", 50_000) + "') FROM t",
		"doubling CTEs":  ctes + " SELECT s FROM w60",
		"doubling views": views + " SELECT s FROM w60",
	} {
		a := Analyze(text, Options{Dialect: "spark"})
		isLimit := func(u Unresolved) bool { return strings.Contains(u.Reason, "not told apart") }
		if a.TimedOut || !slices.ContainsFunc(a.Unresolved, isLimit) {
			t.Errorf("%s: timed out: %t; unresolved: %v", name, a.TimedOut, a.Unresolved)
		}
		sources := a.Flows[len(a.Flows)-1].Outputs[0].Sources
		if len(sources) != 1 || sources[0].Table.Name != "t" || sources[0].KeepsFields {
			t.Errorf("%s: the sources are %v", name, sources)
		}
	}
}

func TestFieldsOfACatalogAreMatchedByPosition(t *testing.T) {
	schema := Schema{"t": {"legs", "legs.stop", "legs.fare"}, "o": {"s", "s.a", "s.b", "n"}}
	a := Analyze("INSERT INTO o SELECT ROW(y, x), y FROM t, UNNEST(legs) u(x, y)",
		Options{Dialect: "trino", Catalog: schema})
	want := `INSERT o from t
  s.a <- t.legs.fare+ TRANSFORMATION
  s.b <- t.legs.stop+ TRANSFORMATION
  n <- t.legs.fare+ TRANSFORMATION
`
	if got := fieldsText(a); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
