package notify

import (
	"log/slog"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/internal/testkit/graphtest"
)

func TestAnalyzingAgainIsNoChange(t *testing.T) {
	store, err := pebble.Open("graph",
		pebble.Options{Region: "eu", FS: vfs.NewMem(), Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()

	// Two runs are each revised a nanosecond later. Only the third changes the table.
	const hour = int64(time.Hour)
	columns := map[int64]string{hour: "wrong", hour + 1: "a", 2 * hour: "wrong", 2*hour + 1: "a", 3 * hour: "b"}
	table := graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "db", Name: "t"}
	for at, column := range columns {
		d := graph.Delta{Subject: table, Origin: "test", Time: at}
		facts := graph.Facts{Columns: []graph.Field{{Path: column, Ordinal: 1}}}
		d.Content.Writes = []graph.Dataset{{Name: table, Facts: facts}}
		graphtest.Feed(t, store, d)
	}
	e := detection{Detector: &Detector{Reader: store}, used: cache{updates: map[nodeUpdate]*updateChanges{}}}
	for at, column := range columns {
		c, err := e.changesOf(t.Context(), "rule", nodeUpdate{table.ID(), at})
		if err != nil || (len(c.facts) > 0) != (column == "b") {
			t.Errorf("at %d: %+v, %v", at, c, err)
		}
	}
}
