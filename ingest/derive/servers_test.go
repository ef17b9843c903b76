package derive

import (
	"testing"

	"headwater/graph"
)

func TestStatementStaysOnItsServer(t *testing.T) {
	const staging = "postgres://staging:5432"
	store := func(namespace, name string) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Namespace: namespace, Name: name}
	}
	find := func([]string) (graph.Name, bool) { return store(staging, "d.s.totals"), true }
	for input, want := range map[string]string{
		"postgres://prod:5432": "postgres://prod:5432",
		"kafka://broker:9092":  staging,
	} {
		c := &graph.Content{Reads: []graph.Dataset{{Name: store(input, "d.s.orders")}}}
		got, _ := Naming{}.names(graph.Name{}, c, find).resolve([]string{"s", "totals"})
		if got != store(want, "d.s.totals") {
			t.Errorf("with an input on %s, the table is %s", input, got)
		}
	}
}
