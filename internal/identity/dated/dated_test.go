package dated

import (
	"slices"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/internal/fieldpath"
)

func TestReplace(t *testing.T) {
	for name, want := range map[string]string{
		"visits/2026/12/30":       "visits/{date} 2026-12-30",
		"visits/2026/12/30/07":    "visits/{hour} 2026-12-30T07",
		"visits/2026/12/30/77":    "visits/{date}/77 2026-12-30",
		"out/fees_2026-12-30.csv": "out/fees_{date}.csv 2026-12-30",
		"logs-2026.12.30":         "logs-{date} 2026-12-30",
		"fees_202612":             "fees_{month} 2026-12",
		"dump_20261230_071500":    "dump_{time} 2026-12-30T07:15:00",
		"2026/12/fees_20261230":   "{month}/fees_{date} 2026-12-30",
	} {
		if pattern, date, _ := Replace(name); pattern+" "+date.Partition != want {
			t.Errorf("%s: got %s %s, want %s", name, pattern, date.Partition, want)
		}
	}
	const others = "orders_2019 t_20261301 t_2026-02-30 t_120261230 t_202612301 store_200101 t_2019_2020 20"
	for name := range strings.FieldsSeq(others) {
		if pattern, _, ok := Replace(name); ok {
			t.Errorf("%s has the pattern %s", name, pattern)
		}
	}
}

func TestEvidence(t *testing.T) {
	for list, want := range map[string]bool{
		"20260101 20260102 20260102":          false,
		"20260101 20200101 20260102 20260103": true,
		"20240101 20250101 20260101":          false,
		"2024-01-01 2025-01-01 2026-01-01":    true,
		"202607 202608 202609":                true,
	} {
		names := strings.Fields(list)
		for first := range names {
			var e Evidence
			got := false
			for _, name := range slices.Concat(names[first:], names[:first]) {
				_, date, _ := Replace(name)
				got = got || e.Add(date)
			}
			if got != want {
				t.Errorf("%s, beginning at %d: got %v", list, first, got)
			}
		}
	}
}

func table(name string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: name}
}

func TestFoldKeepsTheSourcesOfAllDates(t *testing.T) {
	from := func(name string) *graph.Lineage { return &graph.Lineage{Inputs: []graph.Source{{Name: table(name)}}} }
	writes := Fold(graph.Delta{Content: graph.Content{Writes: []graph.Dataset{
		{Name: table("t_20260102"), Lineage: from("a"), Lifecycle: "CREATE"},
		{Name: table("t_20260103"), Lineage: from("b")},
		{Name: table("t_20260101"), Lifecycle: graph.LifecycleDrop},
	}}}, func(n graph.Name) graph.Name {
		pattern, _, _ := Split(n)
		return pattern
	}).Content.Writes
	if len(writes) != 1 || writes[0].Lifecycle != "" || len(writes[0].Lineage.Inputs) != 2 {
		t.Errorf("got %+v", writes)
	}
}

func TestRenamedDatePassesOnItsColumns(t *testing.T) {
	renamed := graph.Dataset{Name: table("now"), Lifecycle: graph.LifecycleRename, RenamedFrom: table("t_20260102")}
	d := Fold(graph.Delta{Content: graph.Content{Writes: []graph.Dataset{renamed}}}, func(n graph.Name) graph.Name {
		if pattern, _, ok := Split(n); ok {
			return pattern
		}
		return n
	})
	want := []graph.Source{fieldpath.Star{}.Source(table("t_{date}"))}
	if l := d.Content.Writes[0].Lineage; l == nil || !l.Complete || !slices.Equal(l.Inputs, want) {
		t.Errorf("got %+v", l)
	}
}

func TestObserveKeepsOtherFacets(t *testing.T) {
	u := Use{Pattern: table("t_{date}"), Read: []string{"2026-01-02", "2026-01-01", "2026-01-02"}}
	got := u.Observe(u.Observe([]graph.Observation{{Name: u.Pattern, Facets: []byte(`{"a":1}`)}}))
	if len(got) != 1 || string(got[0].Facets) != `{"readPartitions":["2026-01-01","2026-01-02"],"a":1}` {
		t.Errorf("got %s", got)
	}
}
