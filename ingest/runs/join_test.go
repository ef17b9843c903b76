package runs

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"headwater/graph"
)

func TestOfJob(t *testing.T) {
	run := func(id string, start, end int64, state graph.RunState, message string) Run {
		return Run{ID: id, Start: start * int64(time.Second), End: end * int64(time.Second), State: state, Error: message, Rows: NoRows}
	}
	moment := func(id string, at int64) Run { return run(id, at, at, graph.Completed, "") }
	names := []*History{
		{Runs: []Run{run("night 1", 100, 200, graph.Completed, ""), run("night 2", 1000, 1100, graph.Failed, ""), run("retry", 1101, 1150, graph.Completed, "")}},
		{Runs: []Run{run("engine", 1010, 1090, graph.Failed, "out of memory")}},
		{Runs: []Run{moment("delete", 110), moment("delete by hand", 5000)}},
		{Runs: []Run{moment("insert", 203), moment("insert by hand", 5002)}},
	}
	want := []string{"night 1 false ", "night 2 true out of memory", "retry false ", "delete by hand false "}
	for range 2 {
		var got []string
		for _, r := range OfJob(names).Runs {
			got = append(got, fmt.Sprint(r.ID, " ", r.State == graph.Failed, " ", r.Error))
		}
		if !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
		slices.Reverse(names)
	}
}
