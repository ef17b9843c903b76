package cause

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/analysis/health"
	"headwater/analysis/internal/jobtest"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/runs"
)

// hour returns a time of the night that the tests look at.
func hour(h int) time.Time { return time.Date(2026, 3, 10, h, 0, 0, 0, time.UTC) }

// A night has the runs of a pipeline: load → staged → build → mart, and beside it other → side → build.
type night struct {
	*jobtest.Graph
	histories map[graph.ID]*runs.History
}

func newNight(t *testing.T) *night {
	n := &night{jobtest.New(t), map[graph.ID]*runs.History{}}
	n.Define("load", "INSERT INTO staged SELECT id, amount FROM raw")
	n.Define("other", "INSERT INTO side SELECT id, label FROM lookup")
	n.Define("build", "INSERT INTO mart SELECT s.amount, o.label FROM staged s CROSS JOIN side o")
	return n
}

// run adds a run of ten minutes.
func (n *night) run(job string, start time.Time, state graph.RunState) {
	id := jobtest.Job(job).ID()
	if n.histories[id] == nil {
		n.histories[id] = &runs.History{}
	}
	n.histories[id].Runs = append(n.histories[id].Runs, runs.Run{
		ID: job + start.String(), State: state, Rows: runs.NoRows,
		Start: start.UnixNano(), End: start.Add(10 * time.Minute).UnixNano(),
	})
}

func (n *night) sources() Sources {
	answer := func(_ context.Context, q health.Question) (a health.Answer, _ []view.Gap, _ error) {
		for i, id := range q.IDs {
			if h := n.histories[id]; h != nil {
				a.Found = append(a.Found, health.Found{Index: i, History: h})
			}
		}
		return a, nil, nil
	}
	return Sources{View: n.Now(), Reader: n.Model, Runs: answer}
}

// describe returns a cause with its consequences.
func describe(cause *Finding, consequences []*Finding) string {
	parts := []string{cause.Name.Name + " " + string(cause.Kind)}
	for _, c := range consequences {
		parts = append(parts, c.Name.Name+" "+string(c.Kind))
	}
	return strings.Join(parts, " > ")
}

func TestSuspects(t *testing.T) {
	changeLoad := func(n *night) {
		n.Time = hour(0)
		n.Define("load", "INSERT INTO staged SELECT id, amount * 2 AS amount FROM raw")
		n.run("load", hour(1), graph.Completed)
		n.run("build", hour(2), graph.Completed)
	}
	for name, c := range map[string]struct {
		root  string
		story func(*night)
		want  []string
	}{
		"all_is_well": {"mart", func(n *night) {
			n.run("load", hour(1), graph.Completed)
			n.run("build", hour(2), graph.Completed)
		}, nil},
		"failure_explains_the_next": {"mart", func(n *night) {
			n.run("load", hour(1), graph.Failed)
			n.run("build", hour(2), graph.Failed)
		}, []string{"load FAILED_RUN > build FAILED_RUN"}},
		"later_failure_explains_nothing": {"mart", func(n *night) {
			n.run("build", hour(1), graph.Failed)
			n.run("load", hour(2), graph.Failed)
		}, []string{"build FAILED_RUN", "load FAILED_RUN"}},
		"repaired_before_it_was_read": {"mart", func(n *night) {
			n.run("load", hour(1), graph.Failed)
			n.run("load", hour(2), graph.Completed)
			n.run("build", hour(3), graph.Completed)
		}, nil},
		"repaired_after_it_was_read": {"mart", func(n *night) {
			n.run("load", hour(1), graph.Failed)
			n.run("build", hour(2), graph.Completed)
			n.run("load", hour(3), graph.Completed)
		}, []string{"load FAILED_RUN"}},
		"downstream_does_not_count": {"staged", func(n *night) { n.run("build", hour(2), graph.Failed) }, nil},
		"new_sql_explains_its_failure": {"mart", func(n *night) {
			changeLoad(n)
			n.run("load", hour(3), graph.Failed)
		}, []string{"load CHANGED_SQL > load FAILED_RUN"}},
		"new_sql_of_the_column":     {"mart#amount", changeLoad, []string{"load CHANGED_SQL"}},
		"new_sql_of_another_column": {"mart#label", changeLoad, nil},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNight(t)
			c.story(n)
			q := Query{Root: jobtest.Table(c.root).ID(), At: hour(6), Since: hour(-24)}
			a, err := Find(t.Context(), n.sources(), q)
			var got []string
			for _, s := range a.Suspects {
				got = append(got, describe(s.Finding, s.Consequences))
				if s.Path[0] != s.Node || s.Path[len(s.Path)-1] != q.Root.Base() {
					t.Errorf("the path of %s does not lead from it to the root: %v", s.Name, s.Path)
				}
			}
			if !slices.Equal(got, c.want) || err != nil {
				t.Errorf("got %q, %v; want %q", got, err, c.want)
			}
		})
	}
}

func TestIncidentsUpstreamCountOnlyOnRequest(t *testing.T) {
	n := newNight(t)
	n.run("load", hour(1), graph.Failed)
	n.run("other", hour(2), graph.Failed)
	for upstream, want := range map[bool][]string{false: nil, true: {"load FAILED_RUN", "other FAILED_RUN"}} {
		w := Watch{Roots: []graph.ID{jobtest.Table("mart").ID()}, Upstream: upstream, From: hour(0), Through: hour(6)}
		r, err := Incidents(t.Context(), n.sources(), w)
		var got []string
		for _, incident := range r.Incidents {
			got = append(got, describe(incident.Cause, incident.Consequences))
			if hops := Hops(incident.Paths[0]); hops != 1 {
				t.Errorf("%s is %d steps from the table, want 1", incident.Cause.Name, hops)
			}
		}
		if !slices.Equal(got, want) || err != nil {
			t.Errorf("upstream is %v: got %q, %v; want %q", upstream, got, err, want)
		}
	}
}
