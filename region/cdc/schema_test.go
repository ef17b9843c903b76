package cdc

import (
	"context"
	"fmt"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

// A countingReader counts the views that are opened.
type countingReader struct {
	view.Reader
	views int
}

func (r *countingReader) View(ctx context.Context, at view.At) (view.View, error) {
	r.views++
	return r.Reader.View(ctx, at)
}

func TestOutputsOfARunShareTheirViewsOfThePast(t *testing.T) {
	const outputs, second = 20, int64(2 * time.Hour)
	store := graphtest.NewModel("eu")
	var edits []plan.EditedSchema
	for i, column := range []string{"old", "new"} {
		d := graph.Delta{
			Subject: graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "etl", Name: "copy"},
			Origin:  "openlineage", Run: column, State: graph.Completed, Time: int64(i+1) * int64(time.Hour),
		}
		for n := range outputs + i { // the first schema of the last output is no change
			name := graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "db", Name: fmt.Sprint("t", n)}
			schema := graph.Facts{Columns: []graph.Field{{Path: column, Ordinal: 1}}}
			d.Content.Writes = append(d.Content.Writes, graph.Dataset{Name: name, Facts: schema})
			edits = append(edits, plan.EditedSchema{Node: name.ID(), From: second})
		}
		graphtest.Feed(t, store, d)
	}
	reader := &countingReader{Reader: store}
	changes, err := schemaChanges(t.Context(), reader, edits)
	if err != nil || len(changes) != outputs || reader.views != 2 {
		t.Fatalf("%d changes from %d views; %v", len(changes), reader.views, err)
	}
	if c := changes[0]; c.Added[0].Path != "new" || c.Removed[0].Path != "old" {
		t.Errorf("got %+v", c)
	}
}
