package journal

import (
	"fmt"
	"math"
	"strconv"
	"testing"

	"headwater/graph"
	"headwater/internal/cluster/undo"
	"headwater/internal/testkit/statetest"
)

func TestReplayKeepsTheHashesOfOneWeek(t *testing.T) {
	s := statetest.Map{}
	j := Open(s, 0, func(string) bool { return true })
	for day := range int64(70) {
		d := graph.Delta{Time: day * week / 7, Content: graph.Content{SQL: fmt.Sprint("SELECT ", day)}}
		j.Record(s, undo.Sender{}, day, [][]graph.Delta{{d}})()
	}
	if len(j.stored) != 7 {
		t.Errorf("it has %d hashes, want 7", len(j.stored))
	}
}

func TestJournal(t *testing.T) {
	var sql string
	for i := range 1000 {
		sql += strconv.Itoa(i * i)
	}
	s, job := statetest.Map{}, graph.Name{Kind: graph.ProcessKind, Namespace: "etl", Name: "load"}
	j := Open(s, 0, func(origin string) bool { return origin != "rule" })
	record := func(s statetest.Map, run string, at int64) func() {
		d := graph.Delta{Subject: job, Origin: "openlineage", Run: run, Content: graph.Content{SQL: sql}}
		d.Observed = []graph.Observation{{Name: job, Facets: []byte(`{"a":1}`)}}
		return j.Record(s, undo.Sender{Client: "ann"}, at, [][]graph.Delta{{d, {Subject: job, Origin: "rule"}}})
	}
	want := func(from int64, runs string) []*Report {
		t.Helper()
		reports, err := Read(t.Context(), s, from, math.MaxInt64, func(*Report) bool { return true })
		got := ""
		for _, r := range reports {
			got += r.Run
			rest := fmt.Sprintf("%v %s %s", r.Sender, r.Namespace, r.Observed[0].Facets)
			if r.Content.SQL != sql || rest != `{ann openlineage} etl {"a":1}` {
				t.Errorf("run %s has %d bytes of SQL, and %s", r.Run, len(r.Content.SQL), rest)
			}
		}
		if got != runs || err != nil {
			t.Fatalf("got the runs %q and %v, want %q", got, err, runs)
		}
		return reports
	}

	record(statetest.Map{}, "failed", 1) // its content is not durable
	record(s, "a", 10)()
	record(s, "b", 10)()
	record(s, "c", week)()
	if size := len(s[timeKey(11)+pageSuffix]); size == 0 || size > 100 {
		t.Errorf("a repeated content takes %d bytes", size)
	}
	want(11, "bc")
	Remove(s, want(0, "abc")[:1])
	want(0, "bc")

	if since := Open(s, 99, nil).Since(s); since != 0 {
		t.Errorf("after a restart, it begins at %d", since)
	}
	Expire(s, week+1)
	want(0, "c")
	if since := j.Since(s); since != week {
		t.Errorf("after an expiry, it begins at %d", since)
	}
}
