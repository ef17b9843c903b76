package retract

import (
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
	"headwater/internal/cluster/undo"
	"headwater/internal/testkit/graphtest"
	"headwater/region/internal/journal"
	"headwater/region/log"
)

// openRetractor returns one that can only read, and a function that adds reports to its journal and its store.
func openRetractor(t *testing.T) (_ *Retractor, report func(...graph.Delta)) {
	fs, quiet := vfs.NewMem(), slog.New(slog.DiscardHandler)
	store, storeErr := pebble.Open("graph", pebble.Options{Region: "eu", FS: fs, Log: quiet})
	l, logErr := log.Open("log", log.Options{FS: fs, Log: quiet})
	if err := errors.Join(storeErr, logErr); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _ = l.Close(), store.Close() })
	rt := &Retractor{Region: "eu", Store: store, Log: l, Journal: journal.Open(l.BeginBeside(), 0, IsRetractable)}
	return rt, func(deltas ...graph.Delta) {
		state := l.BeginBeside()
		rt.Journal.Record(state, undo.Sender{}, time.Now().UnixNano(), slices.Collect(slices.Chunk(deltas, 1)))()
		if _, err := l.AppendDelivery(t.Context(), log.Delivery{State: state}); err != nil {
			t.Fatal(err)
		}
		graphtest.Feed(t, store, deltas...)
	}
}

func runWithFacets(hour int, facets string) graph.Delta {
	job := graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "etl", Name: "hourly"}
	return graph.Delta{
		Subject: job, Origin: "openlineage", Run: fmt.Sprint(hour), State: graph.Completed,
		Time: int64(hour) * int64(time.Hour), Observed: []graph.Observation{{Name: job, Facets: []byte(facets)}},
	}
}

func TestRetractionLoadsFewOfTheRemainingReports(t *testing.T) {
	rt, report := openRetractor(t)
	runs := []graph.Delta{runWithFacets(1, `{"rare":1}`)}
	for hour := 2; hour < 840; hour++ {
		runs = append(runs, runWithFacets(hour, fmt.Sprintf(`{"rows":%d}`, hour)))
	}
	report(runs...)
	x := rt.newRetraction(undo.Retraction{From: time.Now()}, nil)
	report(runWithFacets(840, `{"rare":2,"rows":0}`))
	x.until = plan.Forever
	if err := x.selectReports(t.Context()); err != nil || len(x.others) != displacedRuns+1 {
		t.Fatalf("%d reports were loaded, want the last runs and the first; %v", len(x.others), err)
	}
	entries, err := x.observationTasks(t.Context())
	restored := ""
	for _, d := range entries[1] {
		restored += string(d.Observed[0].Facets)
	}
	if err != nil || restored != `{"rare":1}{"rows":839}` {
		t.Errorf("it restores %s; %v", restored, err)
	}
}

func TestRetractionRestoresOnlyTheEndsOfEqualRuns(t *testing.T) {
	var runs [][]*journal.Report
	for hour := range 1000 {
		r := &journal.Report{Delta: runWithFacets(hour, "{}")}
		r.Content.SQL = fmt.Sprint("select ", hour/500)
		runs = append(runs, []*journal.Report{r})
	}
	var got []string
	for _, run := range withoutRepeats(runs) {
		got = append(got, run[0].Run)
	}
	if older := fmt.Sprint(got[:len(got)-2*displacedRuns]); older != "[0 1 498 499 500 501]" {
		t.Errorf("before the latest runs, it restores %s", older)
	}
}
