package jobstate

import (
	"slices"
	"testing"

	"headwater/graph"
)

func table(name string) graph.ID {
	return graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: name}.ID()
}

func TestFlowsHaveTheStateOfTheirVariants(t *testing.T) {
	a, b, x, y, view := table("a"), table("b"), table("x"), table("y"), table("view")
	job := Job{views: []graph.ID{view}, Variants: []Variant{
		{Reads: []graph.ID{a}, Writes: []graph.ID{x}},
		{Reads: []graph.ID{a, b}, Writes: []graph.ID{y, view}, State: State{Activity: graph.OneOff, LastRun: 7}},
	}}
	for name, c := range map[string]struct {
		from, to graph.ID
		want     graph.Activity
	}{
		"recurring": {a, x, graph.Active}, "one_off": {a, y, graph.OneOff}, "any_output": {a, graph.ID{}, graph.Active},
		"column": {b.Column("c"), y.Column("c"), graph.OneOff}, "view": {b, view, graph.Active},
	} {
		if got := job.Flow(c.from, c.to).Activity; got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
	if got := job.WrittenWith([]graph.ID{x, y, view}, a, []graph.ID{y}); !slices.Equal(got, []graph.ID{y, view}) {
		t.Errorf("written with y: %v", got)
	}
}
