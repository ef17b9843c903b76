package index

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/log"
)

// A rig is a store with a table of the records that have several runs.
type rig struct {
	view.Store
	t       *testing.T
	options Options
	version int
	records map[graph.Key]plan.Record
	scans   int
	// during is called before each record of a scan, which fails with its error.
	during func() error
	runner *Runner
	table  *Table[int]
}

func newRig(t *testing.T) *rig {
	r := &rig{t: t, records: map[graph.Key]plan.Record{}, during: func() error { return nil }}
	r.options = Options{Store: r, Pace: func() func(context.Context) { return func(context.Context) {} }}
	r.newLog()
	r.start()
	return r
}

func (r *rig) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *rig) newLog() {
	l, err := log.Open("log", log.Options{FS: vfs.NewMem(), Log: slog.New(slog.DiscardHandler)})
	r.must(err)
	r.must(l.BeginTimeline())
	r.t.Cleanup(func() { _ = l.Close() })
	r.options.Log = l
}

func (r *rig) start() {
	var err error
	r.runner, err = Open(r.options)
	r.must(err)
	r.table = NewTable(r.runner, "runs", r.version, func(r *plan.Record) (int, bool) {
		return len(r.Runs), len(r.Runs) > 1
	})
}

func (r *rig) Contributions(context.Context, graph.Key) iter.Seq2[plan.Record, error] {
	r.scans++
	snapshot := maps.Clone(r.records)
	return func(yield func(plan.Record, error) bool) {
		for _, key := range slices.SortedFunc(maps.Keys(snapshot), graph.Key.Compare) {
			if !yield(snapshot[key], r.during()) {
				return
			}
		}
	}
}

// put stores a record, or removes it if it has no runs.
func (r *rig) put(job, origin, runs int) {
	record := plan.Record{
		Subject: graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: fmt.Sprint(job)},
		Origin:  fmt.Sprint(origin), Runs: make([]plan.Run, runs),
	}
	r.records[record.Key()] = record
	if runs == 0 {
		delete(r.records, record.Key())
	}
	r.options.Applied++
	refresh := plan.Refresh{Key: record.Key(), Record: &record}
	r.runner.Apply(&plan.Batch{Mark: graph.Mark{Position: r.options.Applied}, Refreshes: []plan.Refresh{refresh}})
}

// check compares the table with the store, unless the scan fails.
func (r *rig) check() error {
	r.t.Helper()
	rows, err := r.table.Rows(r.t.Context())
	if err != nil {
		return err
	}
	got, want := map[Row[int]]int{}, map[Row[int]]int{}
	for _, row := range rows {
		got[row]++
	}
	for key, record := range r.records {
		if len(record.Runs) > 1 {
			want[Row[int]{key.Subject, len(record.Runs)}]++
		}
	}
	if !maps.Equal(got, want) {
		r.t.Fatalf("at position %d: got %v, want %v", r.options.Applied, got, want)
	}
	return nil
}

func TestTableMatchesTheStoreThroughCrashesAndFailingScans(t *testing.T) {
	r, random := newRig(t), rand.New(rand.NewPCG(1, 2))
	change := func() { r.put(random.IntN(5), random.IntN(2), random.IntN(4)) }
	errDisk := errors.New("the disk fails")
	r.during = func() error {
		change()
		if random.IntN(20) == 0 {
			return errDisk
		}
		return nil
	}
	for range 3000 {
		switch random.IntN(4) {
		case 0:
			change()
		case 1:
			r.must(r.runner.Save())
		case 2:
			r.start()
		default:
			if err := r.check(); !errors.Is(err, errDisk) {
				r.must(err)
			}
		}
	}
}

func TestWhichStartsScan(t *testing.T) {
	for name, c := range map[string]struct {
		between func(*rig)
		scans   int
	}{
		"clean stop":      {func(*rig) {}, 0},
		"crash":           {func(r *rig) { r.put(2, 0, 2) }, 1},
		"new version":     {func(r *rig) { r.version++ }, 1},
		"secrets removed": {func(r *rig) { r.options.Redaction = "2" }, 1},
		"damage":          {func(r *rig) { r.must(r.options.Log.SetMeta(checkpointKey, []byte("{"))) }, 1},
		"other history": {func(r *rig) {
			saved, err := r.options.Log.Meta(checkpointKey)
			r.newLog()
			r.must(errors.Join(err, r.options.Log.SetMeta(checkpointKey, saved)))
		}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			r.put(1, 0, 2)
			r.must(r.runner.Save())
			c.between(r)
			r.start()
			r.must(r.check())
			if r.scans != c.scans {
				t.Errorf("%d scans, want %d", r.scans, c.scans)
			}
		})
	}
}

func TestRequestDuringAScanGetsAllRecords(t *testing.T) {
	r := newRig(t)
	r.put(1, 0, 1)
	r.put(2, 0, 1)
	selections := []*Selection{r.runner.Select(nil), r.runner.Select(nil)}
	r.during = func() error {
		selections = append(selections, r.runner.Select(nil))
		return nil
	}
	for i, scans := range []int{1, 1, 2, 2} {
		subjects, err := selections[i].Subjects(t.Context())
		if err != nil || len(subjects) != 2 || r.scans != scans {
			t.Errorf("selection %d: %d subjects after %d scans, %v", i, len(subjects), r.scans, err)
		}
	}
}
