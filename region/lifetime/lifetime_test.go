package lifetime

import (
	"testing"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

func TestWriterOfAReplacedTableIsMoved(t *testing.T) {
	table := func(name string) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: name}
	}
	store := graphtest.NewModel("local")
	var reports []graph.Delta
	for i, job := range []string{"first", "second"} {
		reports = append(reports, graph.Delta{
			Subject: graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: job},
			Origin:  "openlineage", Run: job, State: graph.Completed, Time: int64(i+1) * 1e15,
			Content: graph.Content{
				Reads:  []graph.Dataset{{Name: table(job)}},
				Writes: []graph.Dataset{{Name: table("t"), Lifecycle: "CREATE"}},
			},
		})
		graphtest.Feed(t, store, reports[i])
	}
	v, err := store.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = v.Close() }() // it was only read
	h, err := view.HistoryOf(t.Context(), v, table("t").ID(), 10)
	if err != nil {
		t.Fatal(err)
	}
	c, err := Conclude(h, nil, false)
	if moved := c.Bindings[reports[0].Key()]; err != nil || len(moved) != 1 || moved[0].To.Name != "t (of jobs first)" {
		t.Errorf("the bindings are %v, and the error is %v", c.Bindings, err)
	}
}
