package plan

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"headwater/graph"
)

var silentJob = graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: "j"}

// night returns the events of the nth run, which reads a table unless its name is empty. Only the first event names it.
func night(n int, table string) []graph.Delta {
	start := graph.Delta{Subject: silentJob, Origin: "test", Run: fmt.Sprint("run", n), Time: int64(10*n + 1), State: graph.Started}
	start.Content.Facts.Kind = "AIRFLOW"
	end := start
	end.Time, end.State = end.Time+1, graph.Completed
	if table != "" {
		start.Content.Reads = []graph.Dataset{{Name: graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: table}}}
	}
	return []graph.Delta{start, end}
}

// A storedJob plans deltas with no more than they need, as an engine does, and has what the changes amount to.
type storedJob struct {
	record []byte
	parts  map[uint64][]byte
	flows  int
}

func (j *storedJob) contribution(t *testing.T) *Contribution {
	t.Helper()
	r, err := DecodeRecord(j.record)
	if err != nil {
		t.Fatal(err)
	}
	return NewContribution(r, j.parts)
}

func (j *storedJob) add(t *testing.T, deltas ...graph.Delta) {
	t.Helper()
	for _, d := range deltas {
		s := NewState()
		if j.record == nil {
			j.parts = map[uint64][]byte{}
			s.PutContribution(d.Key(), nil, nil)
		} else {
			s.PutRecord(d.Key(), &j.contribution(t).Record)
		}
		n, err := s.Missing(&d)
		if len(n.Parts)+len(n.NewestParts) > 0 {
			s.PutParts(d.Key(), j.parts)
		}
		p, planErr := Plan(s, &d)
		if err != nil || planErr != nil {
			t.Fatal(err, planErr)
		}
		if p.Refresh.Record != nil {
			j.record = AppendRecord(nil, p.Refresh.Record)
		}
		if c := p.Change; c != nil {
			for hash, part := range c.PutParts {
				j.parts[hash] = part
			}
			for _, hash := range c.DropParts {
				delete(j.parts, hash)
			}
			for _, edit := range c.Flows {
				j.flows += len(edit.Targets) - len(edit.OldTargets)
			}
		}
	}
}

// reads returns the table that the job reads now, or "". The flows must agree with it.
func (j *storedJob) reads(t *testing.T) (table string) {
	t.Helper()
	v, err := j.contribution(t).At(Forever)
	if err != nil {
		t.Fatal(err)
	}
	if v.Content != nil && len(v.Content.Reads) > 0 {
		table = v.Content.Reads[0].Name.Name
	}
	if (j.flows > 0) != (table != "") {
		t.Fatalf("the job reads %q and has %d flows", table, j.flows)
	}
	return table
}

func TestLastRunThatNamesDatasetsCountsInAnyOrder(t *testing.T) {
	for seed := range uint64(200) {
		r := rand.New(rand.NewPCG(seed, 3))
		var events []graph.Delta
		var want string
		for n := range 1 + r.IntN(10) {
			table := []string{"", "", "a", "b"}[r.IntN(4)]
			if events = append(events, night(n, table)...); table != "" {
				want = table
			}
		}
		var inOrder, shuffled storedJob
		inOrder.add(t, events...)
		events = append(events, events[:r.IntN(len(events))]...)
		r.Shuffle(len(events), func(i, j int) { events[i], events[j] = events[j], events[i] })
		shuffled.add(t, events...)
		if a, b := inOrder.reads(t), shuffled.reads(t); a != want || b != want || string(inOrder.record) != string(shuffled.record) {
			t.Fatalf("seed %d: it reads %q, and %q in another order; want %q and equal records", seed, a, b, want)
		}
	}
}

func TestLineageOutlastsManySilentRuns(t *testing.T) {
	var job storedJob
	job.add(t, night(0, "a")...)

	// As an earlier release has stored it.
	old := job.contribution(t).Record
	old.Runs[0].Scope = ScopeUnknown
	job.record = AppendRecord(nil, &old)

	job.add(t, night(1, "a")...)
	for n := 2; n < 4*maxRuns; n++ {
		if job.add(t, night(n, "")...); job.reads(t) != "a" {
			t.Fatalf("the lineage is gone after run %d", n)
		}
	}
	if n := len(job.contribution(t).Record.Runs); n > maxRuns+2 {
		t.Errorf("%d runs are kept", n)
	}
}

func TestLineageEndsWhenThatIsSaid(t *testing.T) {
	deletesFacet := night(1, "")
	deletesFacet[0].Content.Facts.Deleted = []string{graph.FactLineage}
	for name, deltas := range map[string][]graph.Delta{
		"deleted facet": deletesFacet,
		"definition":    {{Subject: silentJob, Origin: "test", Time: 11}},
		"deleted job":   append(night(2, ""), graph.Delta{Subject: silentJob, Origin: "test", Time: 11, State: graph.Deleting}),
	} {
		var job storedJob
		if job.add(t, append(night(0, "a"), deltas...)...); job.reads(t) != "" {
			t.Errorf("%s: the lineage stays", name)
		}
	}
}
