package derive

import (
	"testing"
	"testing/synctest"
	"time"

	"headwater/graph"
	"headwater/ingest/sql"
)

func TestTimedOutSQLIsCoarseAndMarked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		table := func(name string) []graph.Dataset {
			return []graph.Dataset{{Name: graph.Name{Kind: graph.DataStoreKind, Namespace: "hive://m", Name: name}}}
		}
		job := graph.Name{Kind: graph.ProcessKind, Namespace: "etl", Name: "load"}
		c := &graph.Content{SQL: "DROP TABLE d.b; CREATE TABLE d.b AS SELECT x FROM d.a", Reads: table("d.a"), Writes: table("d.b")}
		var d Deriver
		d.Covers(job, c)
		got, _ := d.Content(job, c, func(graph.Name) ([]string, bool) {
			time.Sleep(2 * sql.TimeLimit)
			return nil, false
		}, nil)
		want := &graph.Content{Facts: graph.Facts{Tags: []graph.Tag{{Name: TimedOutTag}}}, Reads: table("d.a"), Writes: table("d.b")}
		if !got.Equal(want) {
			t.Errorf("got %+v, want %+v", got, want)
		}
	})
}
