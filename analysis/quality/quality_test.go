package quality

import (
	"maps"
	"slices"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/internal/testkit/snapshottest"
)

// platform returns four tasks that count, of which one has no lineage and one is doubtful, and a query for which the
// tables mart and orphan matter.
func platform(t *testing.T) (*snapshot.Snapshot, Query, func(name string) snapshot.Node) {
	var g snapshottest.Graph
	g.Task("load", "raw", "staged")
	g.Task("build", "staged", "mart")
	g.Task("guess", "raw", "side")
	g.Process("build").Facts.Owners = []string{"ann"}
	g.Process("guess").Facts.Tags = []graph.Tag{{Name: "incomplete"}}
	g.Process("silent")
	g.Process("wait").Facts.Kind = "SENSOR"
	g.Process("dag")
	g.Store("orphan")
	s := g.Build()
	node := func(name string) snapshot.Node {
		for _, all := range [][]snapshot.Node{slices.Collect(s.DataStores()), slices.Collect(s.Processes())} {
			if i := slices.IndexFunc(all, func(n snapshot.Node) bool { return s.Name(n).Name == name }); i >= 0 {
				return all[i]
			}
		}
		t.Fatalf("there is no node %s", name)
		return snapshot.None
	}
	return s, Query{
		Matters:   func(n snapshot.Node) bool { return n == node("mart") || n == node("orphan") },
		Parents:   map[snapshot.Node]bool{node("dag"): true},
		DoubtTags: []string{"incomplete"},
		Weights:   Weights{Coverage: 2, Accuracy: 1, Completeness: 1},
	}, node
}

func measured(t *testing.T, s *snapshot.Snapshot, q Query) *Result {
	t.Helper()
	r, err := Measure(t.Context(), s, q)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestScores(t *testing.T) {
	s, q, _ := platform(t)
	r := measured(t, s, q)

	// Coverage is the mean of 3/4 and 1/2, so the score is (2 × 5/8 + 2/3 + 0) / 4.
	want := map[string]float64{"tasks": 0.75, "assets": 0.5, "accuracy": 0.6667, "completeness": 0, "all all": 0.4792}
	if got := r.Scores(len(want)); !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if got := r.Scores(100)["owner ann"]; got != 0.75 {
		t.Errorf("the owner of build, and so of mart, has the score %v, want 0.75", got)
	}
}

func TestEmptyGraphHasNoScore(t *testing.T) {
	r := measured(t, new(snapshottest.Graph).Build(), Query{Weights: Weights{1, 1, 1}})
	rows := snapshottest.Rows(t, r.Report())
	if len(r.Scores(100)) > 0 || len(rows) != 1 || rows[0].Reason != "There is nothing to measure." {
		t.Errorf("got the scores %v and the rows %+v", r.Scores(100), rows)
	}
}

func TestOffendersAreListedWorstFirst(t *testing.T) {
	s, q, node := platform(t)
	q.Objections = []Objection{
		{From: snapshot.None, To: node("mart"), Missing: true},
		{From: snapshot.None, To: node("staged"), Flag: 7},
	}
	r := measured(t, s, q)
	var got []string
	for _, row := range snapshottest.Rows(t, r.Report()) {
		if !row.Node.IsZero() {
			got = append(got, row.Kind+" "+row.Name)
		}
	}
	want := []string{
		"flagged staged", "disagrees mart", "doubtful guess", "no-source orphan", "no-lineage silent",
		"no-columns staged", "no-columns mart", "no-columns side",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	reason := snapshottest.Rows(t, r.Report(), "flagged")[0].Reason
	if reason != "According to flag 7, an incoming edge is wrong." {
		t.Errorf("the flag is explained by %q", reason)
	}
	if accuracy, ok := r.Scores(100)["accuracy"]; accuracy != 0 || !ok {
		t.Errorf("the accuracy is %v although there is doubt about every table", accuracy)
	}
}

func TestDelaysAndHistory(t *testing.T) {
	s, q, node := platform(t)
	q.Weights = Weights{Coverage: 1}
	q.Delays = map[snapshot.Node]time.Duration{
		node("load"): time.Second, node("build"): time.Minute, node("guess"): 2 * time.Second,
	}
	q.Compare = "2026-03-02"
	q.History = []Record{
		{"2026-03-01", map[string]float64{"all all": 0.25}},
		{"2026-03-03", map[string]float64{"all all": 0.5}},
	}
	result := measured(t, s, q).Report()
	all := snapshottest.Rows(t, result, "all")[0].Cells
	got := []float64{all[changeColumn].Number, all[delayColumn].Number, all[slowDelayColumn].Number}
	if want := []float64{0.125, 2, 60}; !slices.Equal(got, want) {
		t.Errorf("the change, the median delay and its 95th percentile are %v, want %v", got, want)
	}
	if days := snapshottest.Rows(t, result, history); len(days) != 2 || days[0].Name != "2026-03-03" {
		t.Errorf("the history is %+v, want the newest day first", days)
	}
}
