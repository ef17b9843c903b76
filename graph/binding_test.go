package graph

import (
	"fmt"
	"testing"
)

func TestBindingsOfColumns(t *testing.T) {
	store := func(name string) Name { return Name{Kind: DataStoreKind, Namespace: "db", Name: name} }
	own, old := store("t"), store("old")
	swapped := Fold(&Content{Writes: []Dataset{{Name: own, Lineage: &Lineage{Columns: []ColumnLineage{
		{Column: "a", Inputs: []Source{{Name: own.Of("b")}}}, {Column: "b", Inputs: []Source{{Name: own.Of("A.x")}}},
	}}}}})
	for _, c := range []struct {
		name, want string
		bindings   []Binding
	}{
		{"within the table", "t.b < t.was.x; t.was < t.b; ", []Binding{{Name: own.Of("a"), To: own.Of("was")}}},
		{"to another table", "t.a < t.b; t.b < old.a.x; ", []Binding{{Name: own.Of("a"), To: old.Of("a")}}},
		{"not yet", "t.a < t.b; t.b < t.A.x; ", []Binding{{Name: own.Of("a"), To: own.Of("was"), Since: 10}}},
		{"in the order of time", "old.b < old.was.x; old.was < old.b; ", []Binding{
			{Name: own, To: old, Since: 2}, {Name: own.Of("a"), To: own.Of("was"), Since: 1},
		}},
	} {
		got, w := "", swapped.Bound(c.bindings, 5).Writes[0]
		for _, column := range w.Lineage.Columns {
			source := column.Inputs[0].Name
			got += fmt.Sprintf("%s.%s < %s.%s; ", w.Name.Name, column.Column, source.Name, source.Column)
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
