package derive

import (
	"testing"

	"headwater/graph"
)

func TestTableUnderAShortAndALongerName(t *testing.T) {
	store := func(name string) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Namespace: "mssql://db:1433", Name: "shop.dbo." + name}
	}
	c := &graph.Content{
		Dialect: "tsql", Reads: []graph.Dataset{{Name: store("a")}, {Name: store("b")}},
		SQL: `SELECT v INTO live FROM a; SELECT v INTO stage FROM b;
			EXEC sp_rename 'dbo.live', 'old'; EXEC sp_rename 'dbo.stage', 'live'`,
	}
	noColumns := func(graph.Name) ([]string, bool) { return nil, false }
	derived, _ := new(Deriver).Content(graph.Name{Kind: graph.ProcessKind, Name: "swap"}, c, noColumns, nil)
	sources := map[graph.Name][]graph.Name{}
	for _, w := range derived.Writes {
		w.Lineage.EachSource(func(s *graph.Source) { sources[w.Name] = append(sources[w.Name], s.Name) })
	}
	for table, source := range map[string]string{"live": "b", "old": "a"} {
		if got := sources[store(table)]; len(got) != 1 || got[0] != store(source).Of("v") {
			t.Errorf("%s has the sources %v, want %s", table, got, source)
		}
	}
}
