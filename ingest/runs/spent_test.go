package runs

import (
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/internal/testkit/statetest"
)

func TestReadSpent(t *testing.T) {
	state := statetest.Map{}
	r := Recorder{State: state, Oldest: time.Unix(0, 0)}
	id := func(name string) graph.ID {
		return graph.Name{Kind: graph.ProcessKind, Namespace: "etl", Name: name}.ID()
	}
	const from = 100 * week
	run := func(process, run string, start, end time.Duration, cost float64) {
		r.add(id(process), &event{time: from + int64(start), state: graph.Started, run: run})
		if end != 0 {
			r.add(id(process), &event{time: from + int64(end), state: graph.Completed, run: run, cost: cost})
		}
	}
	run("mixed", "too old", -9*time.Second, -time.Second, 100)
	run("mixed", "over two weeks", -time.Second, 2*time.Second, 0)
	run("mixed", "with a cost", time.Minute, time.Hour, 1.5)
	run("mixed", "running", time.Hour, 0, 0)
	run("defined", "1", 0, time.Second, 0)
	run("defined", "2", 0, time.Second, 7)
	run("other", "1", 0, time.Second, 0)
	r.setPlan(&graph.Delta{}, id("defined"), &storedPlan{Cost: 2})
	got, err := ReadSpent(state, []graph.ID{id("mixed"), id("idle"), id("defined")}, from, from+week)
	if want := []Spent{{1.5, 3, true}, {}, {9, 0, true}}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
	// Each ID can be the first and the last of the range.
	for name := range strings.SplitSeq("abcdefgh", "") {
		run(name, "1", 0, time.Second, 0)
		if got, err := ReadSpent(state, []graph.ID{id(name)}, from, from+week); err != nil || got[0].Seconds != 1 {
			t.Errorf("%s alone: got %v, %v", name, got, err)
		}
	}
}
