package pebble

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/jobs/variation"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
)

var (
	longJob = graph.Name{Kind: graph.ProcessKind, Region: "local", Namespace: "etl", Name: "load"}
	longKey = graph.Key{Subject: longJob.ID(), Origin: "openlineage"}
)

func atHour(hour int) int64 { return time.Date(2026, 1, 1, hour, 0, 0, 0, time.UTC).UnixNano() }

// hourlyRun returns the end of a run of one of several variants, with a literal in its SQL.
func hourlyRun(hour, variant, literal int) graph.Delta {
	table := func(name string, n int) []graph.Dataset {
		return []graph.Dataset{{
			Name:  graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: "db", Name: fmt.Sprint(name, n)},
			Facts: graph.Facts{Columns: []graph.Field{{Path: fmt.Sprint("c", variant)}}},
		}}
	}
	return graph.Delta{
		Subject: longJob, Origin: longKey.Origin, Run: fmt.Sprint("run", hour), State: graph.Completed,
		Time: atHour(hour), Content: graph.Content{
			SQL: fmt.Sprint("select ", literal), Reads: table("in", variant), Writes: table("out", variant%2),
		},
	}
}

func succeed(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// applyWith plans deltas with a state, and applies them as one batch.
func applyWith(t *testing.T, s view.Store, state *plan.State, deltas ...graph.Delta) plan.Batch {
	t.Helper()
	mark, err := s.Applied(t.Context())
	succeed(t, err)
	b := plan.Batch{Region: "local", Mark: graph.Mark{Position: mark.Position + 1, Revision: mark.Revision}}
	for _, d := range deltas {
		var p plan.Planned
		if d.Task == graph.Retract {
			p, err = plan.Retract(t.Context(), s, state, d.Key(), d.Retraction)
		} else {
			p, err = plan.LoadAndPlan(t.Context(), s, state, &d)
		}
		succeed(t, err)
		b.Add(p)
	}
	succeed(t, state.Finish(&b))
	succeed(t, s.Apply(t.Context(), b))
	return b
}

func rowsIn(t *testing.T, s *Store, spaces ...byte) (all []string) {
	for _, space := range spaces {
		succeed(t, scan(s.db, inSpace(space), func(k, v []byte) (bool, error) {
			all = append(all, string(space)+string(k)+string(v))
			return true, nil
		}))
	}
	return all
}

func storedRecord(t *testing.T, s view.Store) (r plan.Record) {
	for stored, err := range s.Contributions(t.Context(), graph.Key{}) {
		succeed(t, err)
		r = stored
	}
	return r
}

// randomHour returns the deltas of an hour: mostly an ordinary run, and now and then anything else.
func randomHour(rnd *rand.Rand, hour, literals int, stored *plan.Record) []graph.Delta {
	end, earlier := hourlyRun(hour, rnd.IntN(3), rnd.IntN(literals)), rnd.IntN(hour)
	start, task := end, graph.Delta{Subject: longJob, Origin: longKey.Origin, Time: atHour(earlier)}
	start.State, end.Time = graph.Started, end.Time+int64(time.Minute)
	switch rnd.IntN(150) {
	case 0, 1:
		end.State = graph.Failed
	case 2:
		start.Content, end.Content = graph.Content{}, graph.Content{}
	case 3, 4, 5:
		start.Content.SQL = ""
	case 6:
		end.Run = fmt.Sprint("run", earlier)
	case 7:
		start.Time, end.Time = atHour(earlier)+1, atHour(earlier)+2
	case 8, 9:
		end = hourlyRun(hour-rnd.IntN(5), rnd.IntN(5), 0)
	case 10, 11, 12, 13, 14, 15, 16:
		end.ParentRun = fmt.Sprint(hour / 40)
	case 17:
		end.Content.Writes[0].Lifecycle = graph.LifecycleDrop
	case 18:
		task.Task, task.Time = graph.Expire, atHour(earlier/4)
	case 19:
		task.Task = graph.Retire
	case 20:
		task.Task = graph.Retract
		task.Retraction = &graph.Retraction{Runs: []graph.RunKey{{ID: fmt.Sprint("run", earlier)}}}
	case 21:
		start.Since = atHour(hour + rnd.IntN(40))
	case 22, 23:
		task.Task, task.Variation = graph.SetVariants, &graph.Variation{}
		seen := map[uint64]bool{0: true}
		for _, run := range stored.Runs {
			if !seen[run.Shape] && hour%3 > 0 {
				to := []int64{plan.Forever, plan.Forever, atHour(hour + earlier)}[rnd.IntN(3)]
				span := graph.VariantSpan{Shape: run.Shape, From: run.Start, To: to}
				task.Variation.Spans, seen[run.Shape] = append(task.Variation.Spans, span), true
			}
		}
		slices.SortFunc(task.Variation.Spans, variation.Compare)
	}
	if task.Task != graph.Report {
		return []graph.Delta{task}
	}
	return []graph.Delta{start, end}
}

// laterSpans returns a task that ends all spans at a recent time, and begins new ones for some shapes.
func laterSpans(rnd *rand.Rand, hour int, stored *plan.Record) graph.Delta {
	at := atHour(hour - rnd.IntN(1+rnd.IntN(min(hour, 200))))
	d := graph.Delta{Task: graph.SetVariants, Subject: longJob, Origin: longKey.Origin, Time: at, KeepSpans: at - 1}
	d.Variation = &graph.Variation{}
	for _, span := range cmp.Or(stored.Variation, &graph.Variation{}).Spans {
		if span.From < at && at <= span.To {
			span.To = at
			d.Variation.Spans = append(d.Variation.Spans, span)
		}
	}
	seen := map[uint64]bool{0: true}
	for _, run := range stored.Runs {
		if !seen[run.Shape] && rnd.IntN(3) == 0 {
			span := graph.VariantSpan{Shape: run.Shape, From: at, To: plan.Forever}
			d.Variation.Spans = append(d.Variation.Spans, span)
		}
		seen[run.Shape] = true
	}
	slices.SortFunc(d.Variation.Spans, variation.Compare)
	return d
}

func TestArchivesChangeNoRow(t *testing.T) {
	longtest.SkipShortRace(t)
	heads := 0
	for seed := range uint64(longtest.Sizes(24, 3, 2)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			rnd, literals := rand.New(rand.NewPCG(seed, 1)), []int{1 << 30, 1, 3, 100}[seed%4]
			open := func() *Store { return openTestStore(t, false).(*testStore).store }
			whole, cut, model := open(), open(), graphtest.NewModel("local")
			var state, ofModel *plan.State
			var want plan.Record
			var sent []graph.Delta
			for hour := 10; hour < 450; {
				var deltas []graph.Delta
				for end := hour + 1 + rnd.IntN(1+rnd.IntN(40)); hour < end; hour++ {
					deltas = append(deltas, randomHour(rnd, hour, literals, &want)...)
				}
				sent = append(sent, deltas...)
				if rnd.IntN(4) == 0 {
					deltas = slices.Insert(deltas, 0, sent[rnd.IntN(len(sent))])
				}
				if seed%3 == 0 {
					deltas = slices.Insert(deltas, 0, laterSpans(rnd, hour, &want))
				}
				if state == nil || rnd.IntN(2) == 0 {
					state, ofModel = plan.NewBatchState(), plan.NewBatchState()
				}
				applyWith(t, whole, plan.NewState(), deltas...)
				applyWith(t, model, ofModel, deltas...) // it stores no archives
				heads += len(applyWith(t, cut, state, deltas...).Archives)

				want = storedRecord(t, whole)
				for _, s := range []view.Store{cut, model} {
					got := storedRecord(t, s)
					if !slices.Equal(plan.AppendRecord(nil, &got), plan.AppendRecord(nil, &want)) {
						t.Fatalf("hour %d: %T has another record, with %d runs for %d",
							hour, s, len(got.Runs), len(want.Runs))
					}
				}
				spaces := []byte{spacePart, spacePacked, spaceColumnCounts, spaceFacts, spaceDeletions, spaceName}
				for _, space := range spaces {
					if !slices.Equal(rowsIn(t, cut, space), rowsIn(t, whole, space)) {
						t.Fatalf("hour %d: the rows of space %c differ", hour, space)
					}
				}
			}
		})
	}
	if heads == 0 {
		t.Error("nothing was archived")
	}
}

func TestWholeRecordIsArchivedByItsNextRun(t *testing.T) {
	const runs = 300
	p := openTestStore(t, true).(*testStore)
	var deltas []graph.Delta
	for hour := range runs {
		deltas = append(deltas, hourlyRun(hour, 0, hour))
	}
	applyWith(t, p.store, plan.NewState(), deltas...) // the format of earlier releases
	applyWith(t, p.store, plan.NewBatchState(), hourlyRun(runs, 0, runs))
	p.close(t)
	p.open(t, Options{})

	b := applyWith(t, p.store, plan.NewBatchState(), hourlyRun(runs+1, 0, runs+1))
	if written := len(b.Refreshes[0].Record.Runs); written > 50 || len(b.Archives) > 0 {
		t.Errorf("one run has written %d runs and %d rows of the archive", written, len(b.Archives))
	}
	if got := len(storedRecord(t, p.store).Runs); got != runs+2 {
		t.Errorf("the record has %d runs", got)
	}

	expire := graph.Delta{Task: graph.Expire, Subject: longJob, Origin: longKey.Origin, Time: atHour(runs + 2)}
	applyWith(t, p.store, plan.NewBatchState(), expire)
	if left := rowsIn(t, p.store, spaceArchive, spacePart); len(left) != 1 {
		t.Errorf("%d rows are left, want the part of the last run", len(left))
	}
}

func TestDistinctRunsOfALongRecord(t *testing.T) {
	const runs, newest = 200, 24
	for edited, older := range map[int][]string{runs: {"run0"}, 50: {"run0", "run49", "run50"}} {
		for _, state := range []*plan.State{plan.NewState(), plan.NewBatchState()} {
			s := openTestStore(t, false).(*testStore).store
			var deltas []graph.Delta
			for hour := range runs {
				deltas = append(deltas, hourlyRun(hour, min(hour/edited, 1), hour))
			}
			applyWith(t, s, state, deltas...)
			v, err := s.View(t.Context(), view.At{})
			succeed(t, err)
			read, err := view.StoredExtents(t.Context(), v, longKey.Subject, plan.DistinctRuns)
			succeed(t, err)
			succeed(t, v.Close())

			reports, err := read[0].Reports()
			succeed(t, err)
			var got []string
			for _, r := range reports[:len(reports)-newest] {
				got = append(got, r.Run.ID)
			}
			if !slices.Equal(got, older) {
				t.Errorf("edited at %d: the older runs are %v, want %v", edited, got, older)
			}
		}
	}
}
