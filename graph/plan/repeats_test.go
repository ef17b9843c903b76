package plan

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"headwater/graph"
)

// If Record.repeats reports that a delta only repeats, planning it in full finds no change.
func TestRepeatChangesRecordOnly(t *testing.T) {
	name := func(n string) graph.Name { return graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: n} }
	content := func(v int) graph.Content {
		var c graph.Content
		for n := range v {
			c.Writes = append(c.Writes, graph.Dataset{Name: name(fmt.Sprint("t", n)), Facts: graph.Facts{Kind: "TABLE"}})
		}
		if v == 3 { // says in another order what 2 says
			c.Writes = []graph.Dataset{c.Writes[1], c.Writes[0]}
		}
		return c
	}
	contents := [...]graph.Content{content(0), content(1), content(2), content(3)}
	repeated := 0
	for seed := range uint64(300) {
		r := rand.New(rand.NewPCG(seed, 1))
		s := NewState()
		version, run, now := 1, 0, int64(1)
		for range 80 {
			d := graph.Delta{Subject: graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: "j"}, Origin: "test", Time: now}
			now += int64(r.IntN(3)) // some begin at once
			if r.IntN(12) == 0 {
				version = 1 + r.IntN(3)
			}
			if r.IntN(4) > 0 {
				run++
			}
			d.Run = fmt.Sprint("run", run-r.IntN(2))
			d.Content = contents[version]
			switch r.IntN(10) {
			case 0:
				d.State, d.Content = graph.Started, contents[0]
			case 1:
				d.State = graph.Running
			case 2:
				d.State = graph.Failed
			case 3:
				d.State, d.Time = graph.Completed, max(1, now-int64(r.IntN(20)))
			default:
				d.State = graph.Completed
			}
			for {
				n, err := s.Missing(&d)
				if err != nil {
					t.Fatal(err)
				}
				if n.IsZero() {
					break
				}
				for _, k := range n.Contributions {
					s.PutContribution(k, nil, nil)
				}
				for _, id := range n.Deletions {
					s.PutDeletions(id, nil)
				}
			}
			old := s.contributions[s.info(&d).key]
			if old != nil {
				if _, ok := s.repeats(old, &d); ok {
					repeated++
					quick := s.planRepeat(old, &d)
					record := s.contributions[s.info(&d).key].Record
					full, err := s.planFull(old, &d)
					if err != nil {
						t.Fatal(err)
					}
					want := s.contributions[s.info(&d).key].Record
					if full.Change != nil || (quick.Refresh.Record == nil) != (full.Refresh.Record == nil) || !record.equal(&want) {
						t.Fatalf("seed %d: a delta that repeats (%+v) gives the record %+v; planned in full %+v, and the change %+v", seed, d, record, want, full.Change)
					}
					continue
				}
			}
			if _, err := Plan(s, &d); err != nil {
				t.Fatal(err)
			}
		}
	}
	if repeated < 1000 {
		t.Errorf("only %d deltas repeated", repeated)
	}
}

// Such a report has a part, and yet no content.
func TestRepeatedRunThatOnlyDeletesFactsChangesNothing(t *testing.T) {
	deletes := graph.Delta{Subject: silentJob, Origin: "test", Run: "later", Time: 100, State: graph.Completed}
	deletes.Content.Facts.Deleted = []string{graph.FactLineage}
	for _, before := range [][]graph.Delta{nil, night(0, "a")} {
		var job storedJob
		job.add(t, append(before, deletes)...)
		once := string(job.record)
		if job.add(t, deletes); string(job.record) != once || job.reads(t) != "" {
			t.Errorf("after %d events, repeating it changes the record", len(before))
		}
	}
}
