package change

import (
	"testing"

	"headwater/graph"
	"headwater/graph/view"
)

func TestCompareSQL(t *testing.T) {
	const before = "insert overwrite table t partition (dt = '2026-03-01') select a.id, a.x * 1.19 as gross, a.y from s a where a.dt = '20260301' and hour = 7"
	for _, c := range []struct{ name, after, want string }{
		{"the next day", "insert overwrite table t partition (dt = '2026-03-02') select a.id, a.x * 1.19 as gross, a.y from s a where a.dt = '20260302' and hour = 11", ""},
		{"formatting", "INSERT OVERWRITE TABLE t PARTITION (dt = '2026-03-01')\n-- why\nSELECT a.id, a.x*1.19 AS gross, a.y FROM s a WHERE a.dt = '20260301' AND hour = 7", ""},
		{"alias", "insert overwrite table t partition (dt = '2026-03-01') select b.id, b.x * 1.19 as gross, b.y from s b where b.dt = '20260301' and hour = 7",
			"has new SQL that produces the same result"},
		{"constant", "insert overwrite table t partition (dt = '2026-03-02') select a.id, a.x * 1.2 as gross, a.y from s a where a.dt = '20260302' and hour = 7",
			"has new SQL that changes the column gross"},
		{"filter", before + " and a.y > 0", "has new SQL that selects different rows"},
		{"columns", "insert overwrite table t partition (dt = '2026-03-01') select a.id, a.x * 1.19 as gross, a.z from s a where a.dt = '20260301' and hour = 7",
			"has new SQL that no longer writes the column y, and adds the column z"},
		{"no SQL", "print(1)", "has new SQL that could not be parsed"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got, _ := compareMeanings(meaningOf(t.Context(), before, "hive", nil), meaningOf(t.Context(), c.after, "hive", nil)); got.Evidence != c.want {
				t.Errorf("got %q, want %q", got.Evidence, c.want)
			}
		})
	}
}

func TestChangeHasTheNamesOfColumnsFilledByPosition(t *testing.T) {
	columns := func(table string) []string { return map[string][]string{"t": {"id", "segment"}}[table] }
	for after, want := range map[string]string{
		"insert into s.t select id, b as tier from u":                "has new SQL that changes the column segment",
		"insert into s.t select id, a as tier from u":                "has new SQL that produces the same result",
		"insert into s.t (segment, id) select a, id as other from u": "has new SQL that produces the same result",
	} {
		was := meaningOf(t.Context(), "insert into s.t select id, a as level from u", "postgres", columns)
		if got, _ := compareMeanings(was, meaningOf(t.Context(), after, "postgres", columns)); got.Evidence != want {
			t.Errorf("%s: got %q, want %q", after, got.Evidence, want)
		}
	}
}

func TestCompareFacts(t *testing.T) {
	was := graph.Facts{Tags: []graph.Tag{{Name: "tier", Value: "gold"}}, Columns: []graph.Field{{Path: "ID", Type: "int"}, {Path: "email"}, {Path: "n", Type: "INT"}}}
	now := graph.Facts{
		Description: "Users", Tags: []graph.Tag{{Name: "pii", Column: "mail"}, {Name: "lineage-incomplete"}},
		Columns: []graph.Field{{Path: "id", Type: "bigint"}, {Path: "mail"}, {Path: "n", Type: "integer"}},
	}
	want := []string{
		"lost the column email; changed the type of the column id (int to bigint); gained the column mail",
		"lost the tag tier=gold; gained the tag pii on mail",
		"has a new description",
	}
	got := compareFacts(&view.Node{Facts: was}, &view.Node{Facts: now})
	for i := range want {
		if len(got) != len(want) || got[i].Evidence != want[i] || got[i].Harms() != (i == 0) {
			t.Fatalf("got %+v, want %q", got, want)
		}
	}
	if got := compareFacts(&view.Node{}, &view.Node{Facts: graph.Facts{Columns: now.Columns}}); len(got) > 0 {
		t.Errorf("a schema that becomes known: %+v", got)
	}
	statement := graph.Facts{Kind: "QUERY", Description: "From a query log."}
	if got := compareFacts(&view.Node{Facts: statement}, &view.Node{Facts: graph.Facts{Kind: "AIRFLOW"}}); len(got) > 0 {
		t.Errorf("a statement that is merged into its job: %+v", got)
	}
}
