package reports

import (
	"reflect"
	"testing"

	"headwater/analysis/report"
	"headwater/graph/snapshot"
)

type keyedList struct{ report.List }

func (l keyedList) Key(row int) (snapshot.Node, string) { return snapshot.None, l.List[row].Kind }

func TestCountedRowsGiveTheSamePages(t *testing.T) {
	var rows keyedList
	for _, kind := range "abaacbab" {
		rows.List = append(rows.List, report.Row{Subject: report.Subject{Kind: string(kind), Namespace: string(kind)}})
	}
	plain := report.Report{Rows: rows, Kinds: []report.Kind{{Name: "a"}, {Name: "b", Finding: true}, {Name: "c"}}}
	counted := plain
	counted.Rows = withCounts(rows)
	for _, q := range []report.Query{
		{}, {Limit: 2}, {Limit: 20}, {Offset: 1, Limit: 1, Kinds: []string{"b", "c"}},
		{Limit: 1, Namespace: "b"}, {Limit: 2, Sort: "kind"},
	} {
		want, _ := plain.Select(q)
		if got, err := counted.Select(q); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%+v: got %+v, %v; want %+v", q, got, err, want)
		}
	}
}
