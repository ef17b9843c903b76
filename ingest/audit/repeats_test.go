package audit

import (
	"slices"
	"testing"

	"headwater/graph"
	"headwater/ingest/querylog"
	"headwater/internal/arrival"
	"headwater/internal/cluster/undo"
	"headwater/internal/identity/dated"
)

func TestDatesWithOtherSourcesHaveOtherJobs(t *testing.T) {
	l := newLog()
	l.options.Dated = func(graph.Name) bool { return true }
	jobOf := func(statement string) graph.Name {
		deltas := l.run(postgres, "1", statement)
		at := slices.IndexFunc(deltas, func(d graph.Delta) bool { return d.Subject.Kind == graph.ProcessKind })
		return deltas[at].Subject
	}
	first := jobOf("CREATE TABLE events_20260301 AS SELECT id FROM raw_20260301")
	if next := jobOf("CREATE TABLE events_20260302 AS SELECT id, fee FROM raw_20260302"); next != first {
		t.Errorf("the same sources give the jobs %v and %v", first, next)
	}
	if other := jobOf("CREATE TABLE events_20260303 AS SELECT id FROM backup"); other == first {
		t.Errorf("another source replaces the lineage of %v", first)
	}
}

func TestCopyOfALogKeepsTheJobsFromBeforeASeries(t *testing.T) {
	l, dates := newLog(), map[graph.Name]bool{}
	l.options.Dated = func(table graph.Name) bool {
		_, _, isDated := dated.Split(table)
		if isDated {
			dates[table] = true
		}
		return isDated && len(dates) >= 3
	}
	var queries []*querylog.Query
	for _, day := range []string{"20260301", "20260302", "20260303", "20260304"} {
		for _, q := range []querylog.Query{
			{Statement: "INSERT INTO events_" + day + " SELECT id FROM orders"},
			{Statement: "INSERT INTO totals SELECT id FROM events_" + day},
			{Statement: "INSERT INTO totals SELECT id FROM events_" + day, State: querylog.Failed},
		} {
			queries = append(queries, l.next(q))
		}
	}
	load := func(token string) (runs []string) {
		for _, q := range queries {
			txn := &arrival.Txn{State: l.state, Sender: undo.Sender{Client: token}, Time: now.UnixNano()}
			for _, d := range l.Record(&querylog.Record{Query: q}, now).Resumed(txn).Deltas {
				if d.Subject.Kind == graph.ProcessKind {
					runs = append(runs, d.Subject.Name+" "+d.Run)
				}
			}
		}
		return runs
	}

	first, second := load("token a"), load("token b")
	if len(first) != len(queries) || !slices.Equal(first, second) {
		t.Errorf("the first token reports\n%q\nand the second\n%q", first, second)
	}
}
