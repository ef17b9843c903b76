package linked

import (
	"slices"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
)

func table(name string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: name}
}

// links has aliases from the first name to the second. The table c was renamed to d.
type links [][2]string

func (l links) ends(id graph.ID, side int) (ids []graph.ID) {
	for _, alias := range l {
		if table(alias[side]).ID() == id {
			ids = append(ids, table(alias[1-side]).ID())
		}
	}
	return ids
}

func (l links) AliasTargets(from graph.ID) ([]graph.ID, error) { return l.ends(from, 0), nil }
func (l links) AliasSources(to graph.ID) ([]graph.ID, error)   { return l.ends(to, 1), nil }

func (l links) Deletions(id graph.ID) (plan.Deletions, error) {
	if id != table("c").ID() {
		return nil, nil
	}
	return plan.Deletions{{Dropped: 1}, {Dropped: 2, RenamedTo: table("d")}}, nil
}

func TestNamesFollowLinksBothWays(t *testing.T) {
	got, err := Names(links{{"a", "b"}, {"b", "a"}, {"c", "b"}, {"x", "y"}}, []graph.ID{table("a").ID(), {}})
	want := []graph.ID{table("a").ID(), table("b").ID(), table("c").ID(), table("d").ID()}
	if !slices.Equal(got, want) {
		t.Errorf("got %v and %v, want %v", got, err, want)
	}
}
