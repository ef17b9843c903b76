package reports

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"headwater/analysis/health"
	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/ingest/usage"
	"headwater/internal/testkit/snapshottest"
)

// A fakeGraph has as many data stores as its revision says, and takes some time to scan.
type fakeGraph struct {
	view.View
	revision atomic.Uint64
	broken   atomic.Bool
	// lacking makes scans lack the region, and missing makes that known.
	lacking, missing atomic.Bool
	scanTime         time.Duration
}

type fakeReader struct{ *fakeGraph }

func (r fakeReader) View(context.Context, view.At) (view.View, error) { return r.fakeGraph, nil }

func (g *fakeGraph) Marks() map[string]graph.Mark {
	return map[string]graph.Mark{"eu": {Revision: g.revision.Load()}}
}

func (g *fakeGraph) Nodes(context.Context, []graph.ID, view.Want, func(view.Node) error) ([]view.Gap, error) {
	return nil, nil
}

func (g *fakeGraph) Close() error { return nil }

func (g *fakeGraph) scan(ctx context.Context) (*snapshot.Snapshot, error) {
	var built snapshottest.Graph
	for i := range int(g.revision.Load()) {
		built.Store(strings.Repeat("t", i+1))
	}
	select {
	case <-time.After(g.scanTime):
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if g.broken.Load() {
		return nil, errors.New("broken")
	}
	s := built.Build()
	if g.lacking.Load() {
		s.Gaps = []view.Gap{{Region: "eu"}}
	}
	return s, nil
}

var sizeReport = Definition{Name: "size", Options: []Option{Days}, Compute: func(ctx context.Context, in *Input) (*report.Report, error) {
	s, err := in.Snapshot(ctx)
	if err != nil {
		return nil, err
	}
	return &report.Report{Rows: make(report.List, s.Len())}, nil
}}

// inService runs a test in virtual time, which also fails if a goroutine outlives the service. want asks for the report.
func inService(t *testing.T, scanTime time.Duration, test func(g *fakeGraph, s *Service, want func(size int, computing bool) *Result)) {
	synctest.Test(t, func(t *testing.T) {
		g := &fakeGraph{scanTime: scanTime}
		g.revision.Store(1)
		s := New(Sources{
			Scan: g.scan, Reader: fakeReader{g}, Log: slog.New(slog.DiscardHandler),
			AnyBack: func(gaps []view.Gap) bool { return len(gaps) > 0 && !g.missing.Load() },
		}, []Definition{sizeReport})
		defer s.Close()
		test(g, s, func(size int, computing bool) *Result {
			t.Helper()
			ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
			defer cancel()
			r, gotComputing, err := s.Get(ctx, &sizeReport, nil, "")
			got := 0
			if r != nil {
				got = r.Rows.Len()
			}
			if err != nil || got != size || gotComputing != computing {
				t.Errorf("got %d rows, computing %t, %v; want %d, %t", got, gotComputing, err, size, computing)
			}
			synctest.Wait()
			return r
		})
	})
}

func TestSmallGraphIsFresh(t *testing.T) {
	inService(t, time.Second, func(g *fakeGraph, s *Service, want func(int, bool) *Result) {
		time.Sleep(time.Hour)
		if s.Stats.Snapshots.Load() != 0 {
			t.Error("it scans without being asked")
		}
		first := want(1, false)
		if again := want(1, false); s.Stats.Snapshots.Load() != 1 || again.Version != first.Version || !again.Time.Equal(time.Now()) {
			t.Error("the snapshot of an unchanged graph is not reused")
		}
		s.Keep(first)
		g.revision.Add(1)
		want(2, false)
		if r, _, _ := s.Get(context.Background(), &sizeReport, nil, first.Version); r != first {
			t.Error("the result of an earlier page is gone")
		}
		g.revision.Add(1)
		g.broken.Store(true)
		if _, _, err := s.Get(context.Background(), &sizeReport, nil, ""); err == nil {
			t.Error("the failure is not reported")
		}
		g.broken.Store(false)
		want(3, false)
	})
}

func TestLargeGraphRests(t *testing.T) {
	inService(t, time.Minute, func(g *fakeGraph, s *Service, want func(int, bool) *Result) {
		began := time.Now()
		want(0, true)
		time.Sleep(time.Minute)
		g.revision.Add(1)
		want(1, true)
		if r := want(1, true); s.Stats.Snapshots.Load() != 1 || !r.Time.Equal(began) {
			t.Errorf("the result is of %v", r.Time)
		}
		time.Sleep(restFactor * time.Minute)
		want(1, true)
		time.Sleep(time.Minute + time.Second)
		want(2, true)
		g.revision.Add(1)
		time.Sleep(time.Hour)
		want(2, true) // the service is closed while it scans
	})
}

func TestOldFailureIsForgotten(t *testing.T) {
	inService(t, time.Minute, func(g *fakeGraph, _ *Service, want func(int, bool) *Result) {
		g.broken.Store(true)
		want(0, true)
		time.Sleep(time.Hour)
		want(0, true)
	})
}

func TestBadOptions(t *testing.T) {
	for name, want := range map[string]string{"days": "days must be a number from 1 to 3650", "weeks": `no option "weeks"; choose from days`} {
		if _, err := sizeReport.settle(map[string]string{name: "0"}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestSlowCostsAreShared(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var built snapshottest.Graph
		built.Task("load", "a", "b")
		asked := 0
		s := New(Sources{
			Scan: func(context.Context) (*snapshot.Snapshot, error) { return built.Build(), nil }, Reader: fakeReader{&fakeGraph{}},
			Runs: func(context.Context, health.Question) (health.Answer, []view.Gap, error) {
				asked++
				time.Sleep(quickTime)
				return health.Answer{}, nil, nil
			},
		}, nil)
		defer s.Close()
		want := func(days string, times int, age time.Duration) {
			t.Helper()
			r, err := s.compute(&entry{definition: &costReport, options: map[string]string{Days.Name: days}})
			if err != nil {
				t.Fatal(err)
			}
			if asked != times || time.Since(r.Time) != age {
				t.Errorf("runs were read %d times and are %s old; want %d, %s", asked, time.Since(r.Time), times, age)
			}
		}
		want("30", 1, quickTime)
		time.Sleep(time.Second)
		want("30", 1, quickTime+time.Second)
		want("7", 2, quickTime)
		time.Sleep(restFactor * quickTime)
		want("7", 3, quickTime)
	})
}

func TestReportIsRepeatedOnceWhenItsRegionIsBack(t *testing.T) {
	for _, mended := range []bool{true, false} {
		inService(t, 4*time.Second, func(g *fakeGraph, s *Service, want func(int, bool) *Result) {
			g.lacking.Store(true)
			g.missing.Store(true)
			want(1, false)
			if want(1, true); s.Stats.Snapshots.Load() != 1 {
				t.Error("it does not rest while the region is missing")
			}
			g.missing.Store(false)
			g.lacking.Store(!mended)
			second := want(1, false)
			if want(1, true); (len(second.Gaps) == 0) != mended || s.Stats.Snapshots.Load() != 2 {
				t.Errorf("mended %t: gaps %v after %d scans", mended, second.Gaps, s.Stats.Snapshots.Load())
			}
		})
	}
}

func TestSearchesSoonRepeatHeatThatHasFailed(t *testing.T) {
	inService(t, time.Millisecond, func(g *fakeGraph, s *Service, _ func(int, bool) *Result) {
		g.broken.Store(true)
		for _, pause := range []time.Duration{time.Second, searchRetry, time.Second} {
			s.HeatIndex()
			time.Sleep(pause)
		}
		if got := s.Stats.Failures.Load(); got != 2 {
			t.Errorf("%d attempts, want 2", got)
		}
	})
}

func TestSearchesRepeatHeatOnceItsRegionIsBack(t *testing.T) {
	inService(t, 2*time.Second, func(g *fakeGraph, s *Service, _ func(int, bool) *Result) {
		s.RankWith(g.scan)
		s.sources.Usage = func(context.Context, usage.Question) (a usage.Answer, _ []view.Gap, _ error) { return }
		g.lacking.Store(true)

		// The second ranking still lacks the region, so there is no third.
		for i, isMissing := range []bool{true, false} {
			g.missing.Store(isMissing)
			for range 20 {
				s.HeatIndex()
				time.Sleep(time.Second)
			}
			if got := s.Stats.Reports.Load(); int(got) != i+1 {
				t.Fatalf("%d rankings while missing is %t, want %d", got, isMissing, i+1)
			}
		}
	})
}

func TestSnapshotLacksARegionThatHasFallenSilent(t *testing.T) {
	inService(t, 0, func(g *fakeGraph, s *Service, _ func(int, bool) *Result) {
		for _, want := range []int{0, 1} {
			g.missing.Store(want > 0)
			time.Sleep(time.Minute)
			if shared, gaps, err := s.SnapshotAndGaps(context.Background()); shared == nil || len(gaps) != want {
				t.Errorf("got the gaps %v and the error %v, want %d gaps", gaps, err, want)
			}
		}
	})
}
