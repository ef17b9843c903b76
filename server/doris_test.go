package server

import (
	"slices"
	"strings"
	"testing"
)

func TestDorisEventOfTheManual(t *testing.T) {
	s, _ := startRegion(t, regionConfigForTest(t))
	s.send(jsonExamples(t, "integrations/doris.md")...)
	var got []string
	for _, column := range []string{"city", "label", "fees", "place"} {
		got = append(got, s.edges("mysql://fe.example:9030 mart.city_fees#"+column, "UPSTREAM")...)
	}
	slices.Sort(got)
	want := []string{
		"lib.loans#fee -> mart.city_fees SORT",
		"lib.loans#fee -> mart.city_fees#fees AGGREGATION",
		"lib.loans#fee -> mart.city_fees#place WINDOW",
		"lib.loans#late -> mart.city_fees#fees CONDITIONAL",
		"lib.loans#reader_id -> mart.city_fees JOIN",
		"lib.loans#state -> mart.city_fees FILTER",
		"lib.readers#city -> mart.city_fees GROUP_BY",
		"lib.readers#city -> mart.city_fees#city IDENTITY",
		"lib.readers#city -> mart.city_fees#label TRANSFORMATION",
		"lib.readers#id -> mart.city_fees JOIN",
	}
	if got = slices.Compact(got); !slices.Equal(got, want) {
		t.Errorf("the flows are\n%s", strings.Join(got, "\n"))
	}
	answer := s.ask(`{ lineage(of: ` + refTo("mysql://fe.example:9030 mart.city_fees#label") + `, direction: UPSTREAM,
		dependencies: [TRANSFORMATION]) { edges { sources { expression process { name kind } } } } }`)
	if !strings.Contains(answer, `{"expression":"upper(city)","process":{"name":"insert.mart.city_fees","kind":"DORIS"}}`) {
		t.Error(answer)
	}
}
