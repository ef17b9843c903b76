package view

import (
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
)

func TestDeclaredFields(t *testing.T) {
	const writer, reader = plan.RankWriter, plan.RankReader
	report := func(rank uint8, columns string) ReportedFacts {
		p := ReportedFacts{Rank: rank}
		for i, column := range strings.Fields(columns) {
			path, typ, _ := strings.Cut(column, "=")
			p.Facts.Columns = append(p.Facts.Columns, graph.Field{Path: path, Type: typ, Ordinal: i + 1})
		}
		return p
	}
	for name, c := range map[string]struct {
		first, second ReportedFacts
		want          string
	}{
		"a type":          {report(writer, "m=struct<b:int,a:int> id"), report(reader, ""), "m m.b m.a id"},
		"a lesser report": {report(writer, "m id"), report(reader, "m m.a gone gone.x"), "m m.a id"},
		"a dropped field": {report(writer, "m=struct<a:int>"), report(reader, "m m.a m.b"), "m m.a"},
		"pruning readers": {report(reader, "m=struct<a:int>"), report(reader, "m=struct<b:int>"), "m m.a m.b"},
		"Spark's arrays":  {report(writer, "m"), report(reader, "m m._element m._element.a"), "m m.a"},
		"a flat name":     {report(writer, "id"), report(reader, "a.b"), "id"},
	} {
		store := &Node{ID: graph.Name{Kind: graph.DataStoreKind, Name: "t"}.ID()}
		c.first.From = 1
		reports := []*Reports{{Facts: []ReportedFacts{c.second, c.first}}}
		n, _ := MergeReports(store, reports, store.ID, WantColumns)
		var paths []string
		for _, f := range n.AllColumns() {
			if field, ok := MergeReports(store, reports, store.ID.Column(f.Path), 0); ok {
				paths = append(paths, field.Name.Column)
			}
		}
		if got := strings.Join(paths, " "); got != c.want || len(n.Facts.Columns) != len(c.first.Facts.Columns) {
			t.Errorf("%s: got %q with the columns %v, want %q", name, got, n.Facts.Columns, c.want)
		}
	}
}
