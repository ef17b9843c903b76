package temporary

import (
	"slices"
	"testing"

	"headwater/graph"
)

func TestFieldsPassThrough(t *testing.T) {
	copyOf := func(table, path string) []graph.Source {
		return []graph.Source{{Name: tableName(table).Of(path), Kinds: graph.Identity}}
	}
	behind := &graph.Lineage{Columns: []graph.ColumnLineage{
		{Column: "packed.home", Inputs: copyOf("raw", "address")}, {Column: "packed.id", Inputs: copyOf("raw", "id")},
	}}
	for read, want := range map[string][]string{
		"packed":           {"out.home address", "out.id id"},
		"packed.home.city": {"out address.city"},
	} {
		sources, fields := through("out", copyOf("tmp", read)[0], behind)
		var got []string
		for _, c := range append(fields, graph.ColumnLineage{Column: "out", Inputs: sources}) {
			for _, s := range c.Inputs {
				got = append(got, c.Column+" "+s.Name.Column)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("a copy of %s has the flows %q, want %q", read, got, want)
		}
	}
}
