package affected

import (
	"testing"

	"headwater/graph/view"
)

func TestReadersOfAPartitionAreAffectedByItsTable(t *testing.T) {
	m := newModel(t, "CREATE TABLE t (id int, c int)", "CREATE VIEW v AS SELECT c FROM t_2026",
		"CREATE VIEW w AS SELECT id FROM t_2026", "CREATE VIEW x AS SELECT c FROM t_other")
	id := tableName("t").ID()
	table := m.nodes[id]
	table.Partitions = []view.Partition{{Name: "t_2026"}, {Name: "t_2025"}}
	m.nodes[id] = table

	for _, c := range []struct {
		column string
		change Change
		want   string
	}{
		{"c", Drop, "v NAMES_COLUMN"},
		{"c", Data, "v VALUES"},
		{"", Drop, "v INPUT_GONE, w INPUT_GONE"},
		{"", Rename, ""},
	} {
		name := tableName("t#" + c.column)
		root := view.Node{ID: name.ID(), Name: name}
		root.Name.Namespace = "postgres://db:5432"
		r, err := Analyze(t.Context(), m, Options{Change: c.change, Roots: []view.Node{root}, SQL: m.deriver})
		if err != nil {
			t.Fatal(err)
		}
		if got := causes(r); got != c.want {
			t.Errorf("%v of %q affects %q, want %q", c.change, c.column, got, c.want)
		}
	}
}
