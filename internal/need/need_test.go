package need

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/application"
	"headwater/ingest/metadata"
)

func TestUnitOf(t *testing.T) {
	for origin, want := range map[string]string{
		"task":                          "",
		"openlineage/spark":             "",
		"trace/0a1b":                    "trace/0a1b",
		"trace/0a1b/coarse":             "trace/0a1b",
		"marked/0a1b":                   "trace/0a1b",
		"api/0a1b":                      "api/0a1b",
		graph.DerivedOrigin("api/0a1b"): "api/0a1b",
	} {
		if got := UnitOf(graph.Key{Origin: origin}).Operation; got != want {
			t.Errorf("%s belongs to the operation %q, want %q", origin, got, want)
		}
	}
}

func TestMayRead(t *testing.T) {
	for text, want := range map[string]bool{
		"select FEE from loans":           true,
		"select * from loans":             true,
		"select ${columns} from loans":    true,
		"select a from loans l (a, b, c)": true,
		"select day from loans":           false,
	} {
		if MayRead(text, "fee") != want {
			t.Errorf("%s: want %v", text, want)
		}
	}
}

func TestHeld(t *testing.T) {
	store := &view.Node{Observed: map[string][]byte{
		metadata.TestsFacet: []byte(`{"tests": [{"name": "unique_id", "column": "id"}]}`),
		metadata.DependentsFacet: []byte(`{"objects": [{"kind": "FOREIGN_KEY", "name": "of_loan", "columns": ["ID"]},
			{"kind": "RULE", "name": "audit", "columns": ["fee"]}]}`),
	}}
	describe := func(path string) string {
		var list []string
		for _, n := range Held(store, path) {
			list = append(list, strings.TrimSpace(fmt.Sprint(n.Kind, " ", n.Name, " ", n.Doubt.String())))
		}
		return strings.Join(list, ", ")
	}
	for path, want := range map[string]string{
		"":    "TEST unique_id, FOREIGN_KEY of_loan, DATABASE_OBJECT audit",
		"id":  "TEST unique_id, FOREIGN_KEY of_loan",
		"fee": "DATABASE_OBJECT audit",
		"day": "",
	} {
		if got := describe(path); got != want {
			t.Errorf("%q is needed by %q, want %q", path, got, want)
		}
	}

	store.Observed[metadata.DependentsFacet] = fmt.Appendf(nil, "%q", graph.Withheld)
	if got := describe("day"); !strings.Contains(got, "permission") {
		t.Errorf("withheld dependents give %q, want a doubt", got)
	}
}

func TestCallsAreAveragedOverTheDaysObserved(t *testing.T) {
	today := time.Date(2026, 3, 10, 9, 0, 0, 0, time.UTC)
	days := []application.Day{
		{Date: "2026-01-01", Calls: 900}, {Date: "2026-03-07", Calls: 50}, {Date: "2026-03-10", Calls: 10},
	}
	for _, c := range []struct {
		usage Usage
		want  string
	}{
		{Usage{days: days[1:], since: today.AddDate(0, 0, -3)}, "15 4 true"},
		{Usage{days: days, since: today.AddDate(0, -3, 0)}, "2 30 true"},
		{Usage{interval: 6 * time.Hour}, "4 0 true"},
	} {
		if got := fmt.Sprint(c.usage.PerDay(today)); got != c.want {
			t.Errorf("%+v: got %s, want %s", c.usage, got, c.want)
		}
	}
	if _, _, known := new(Usage).PerDay(today); known {
		t.Error("a job that has run once has a rate")
	}
}
