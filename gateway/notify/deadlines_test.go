package notify

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/analysis/cause"
	"headwater/analysis/deadline"
	"headwater/analysis/health"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/runs"
	"headwater/internal/testkit/graphtest"
)

func TestALateFirstMessageHasThePresentPrediction(t *testing.T) {
	job := graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "airflow", Name: "load"}
	table := graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "db", Name: "revenue"}
	store := graphtest.NewModel("eu")
	graphtest.Feed(t, store, graph.Delta{Subject: job, Origin: "test", State: graph.Declared, Time: 1,
		Content: graph.Content{Writes: []graph.Dataset{{Name: table}}}})
	v, err := store.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	defer v.Close()

	// The job runs from 02:00 to 02:30 each night, and has failed tonight.
	tonight := func(hour, minute int) time.Time { return time.Date(2026, 3, 10, hour, minute, 0, 0, time.UTC) }
	history := &runs.History{}
	for day := -5; day <= 0; day++ {
		start := tonight(2, 0).AddDate(0, 0, day)
		history.Runs = append(history.Runs, runs.Run{ID: start.String(), State: graph.Completed,
			Start: start.UnixNano(), End: start.Add(30 * time.Minute).UnixNano(), Rows: runs.NoRows})
	}
	history.Runs[len(history.Runs)-1].State = graph.Failed
	source := func(_ context.Context, q health.Question) (a health.Answer, _ []view.Gap, _ error) {
		if i := slices.Index(q.IDs, job.ID()); i >= 0 {
			a.Found = []health.Found{{Index: i, History: history}}
		}
		return a, nil, nil
	}

	// Nobody has watched until it is too late for a rerun. A dry run shows what would have been sent at once.
	for live, want := range map[bool]string{
		true:  "will miss its 06:00 UTC deadline by 15m",
		false: "unless there is another run by 05:30",
	} {
		q := Query{From: tonight(2, 35), Predicted: tonight(2, 35), Through: tonight(5, 45), Live: live}
		w := deadlineWatch{
			detection: &detection{Detector: &Detector{Runs: source}, Query: q, sources: cause.Sources{View: v}},
			cores:     []deadline.Core{{Name: "revenue", Node: table.ID(), At: "06:00", TimeZone: "UTC"}},
		}
		risks, err := w.risks(t.Context())
		if err != nil || len(risks) != 1 {
			t.Fatalf("got %d risks, %v", len(risks), err)
		}
		r := risks[0]
		if !strings.Contains(r.Summary, want) || !strings.Contains(r.Evidence, want) || !r.Since.Equal(tonight(2, 40)) {
			t.Errorf("live %t: got %+v, want %q since 02:40", live, r.Fact, want)
		}
	}
}
