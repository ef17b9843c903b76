package plan

import (
	"testing"

	"headwater/graph"
)

func TestFilterDoesNotHideColumnOfUnknownKind(t *testing.T) {
	in, out := graph.Name{Kind: graph.DataStoreKind, Name: "in"}, graph.Name{Kind: graph.DataStoreKind, Name: "out"}
	for fare, want := range map[graph.Kinds]graph.Kinds{0: 0, graph.Join: graph.Join | graph.Filter} {
		inputs := []graph.Source{{Name: in.Of("fare"), Kinds: fare}, {Name: in.Of("id"), Kinds: graph.Filter}}
		content := graph.Content{Writes: []graph.Dataset{{Name: out, Lineage: &graph.Lineage{Inputs: inputs}}}}
		row := graph.Row{Layer: graph.TableLayer, Dir: graph.Downstream, Node: in.ID()}
		if got := Derive(out, "trace", &content).Flows[row]; len(got) != 1 || got[0].Kinds != want {
			t.Errorf("with a column of the kinds %q: got %v, want %q", fare, got, want)
		}
	}
}
