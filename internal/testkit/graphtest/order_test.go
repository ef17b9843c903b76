package graphtest

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// allAnswers returns everything that readers can see about all nodes, now and in the past.
func allAnswers(t *rapid.T, m *Model, r *Random) string {
	ctx := context.Background()
	var b strings.Builder
	for _, asOf := range []time.Time{{}, time.Unix(0, r.Now+700e9), time.Unix(0, r.Now+1500e9)} {
		v, err := m.View(ctx, view.At{AsOf: asOf})
		if err != nil {
			t.Fatal(err)
		}
		ids := r.IDs()
		text, err := nodesText(ctx, v, ids)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintf(&b, "as of %v\n%s\n", asOf, text)
		for _, id := range ids {
			if id.IsColumn() {
				continue
			}
			for g := graph.DataStores; g <= graph.Processes; g++ {
				text, err := lineageText(ctx, v, walk.LineageQuery{Root: id, Direction: graph.Both, Granularity: g,
					Depth: 1})
				if err != nil {
					t.Fatal(err)
				}
				fmt.Fprintf(&b, "%s %d\n%s", id, g, text)
			}
		}
		if err := v.Close(); err != nil {
			t.Fatal(err)
		}
	}
	return b.String()
}

func TestAnyOrderGivesSameGraph(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := NewRandom(rapid.Uint64().Draw(t, "seed"))
		deltas := make([]graph.Delta, rapid.IntRange(2, 25).Draw(t, "deltas"))
		for i := range deltas {
			deltas[i] = r.Delta()
		}
		again := rapid.Permutation(append(deltas[:len(deltas):len(deltas)],
			rapid.SliceOfN(rapid.SampledFrom(deltas), 0, 5).Draw(t, "repeated")...)).Draw(t, "order")
		feed := func(ds []graph.Delta) string {
			m := NewModel("local")
			f := Feeder{Region: "local"}
			for _, d := range ds {
				if err := f.Feed(context.Background(), []view.Store{m}, d); err != nil {
					t.Fatal(err)
				}
			}
			return allAnswers(t, m, r)
		}
		if a, b := feed(deltas), feed(again); a != b {
			t.Fatalf("%d deltas in a different order (-first +second):\n%s", len(deltas),
				cmp.Diff(strings.Split(a, "\n"), strings.Split(b, "\n")))
		}
	})
}
