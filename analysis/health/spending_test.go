package health

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"headwater/graph"
	"headwater/ingest/runs"
)

// A watchedRegion calls afterScan whenever its state has been scanned.
type watchedRegion struct {
	testRegion
	afterScan func()
}

func (r watchedRegion) Scan(from, to string, f func(string, []byte) bool) {
	r.Map.Scan(from, to, f)
	r.afterScan()
}

func (r watchedRegion) sums(t *testing.T, ids []graph.ID, from, now time.Time) []runs.Spent {
	t.Helper()
	q := Question{Topic: Spending, IDs: ids, From: from, Through: now.Add(time.Hour)}
	a, err := r.Answer(t.Context(), r, q, now)
	if err != nil {
		t.Fatal(err)
	}
	sums := make([]runs.Spent, len(ids))
	for _, f := range a.Found {
		sums[f.Index] = f.Spent
	}
	return sums
}

func (r testRegion) recordRun(of graph.Name, end time.Time) {
	started := runEvent(end.String(), graph.Started, end.Add(-time.Minute))
	completed := runEvent(end.String(), graph.Completed, end)
	started.Subject, completed.Subject = of, of
	r.record(started, completed)
}

func TestCachedSumsEqualStoredOnesOverMonths(t *testing.T) {
	r, now := watchedRegion{newTestRegion(35 * day), func() {}}, time.Now()
	jobs, ids := slices.Repeat([]graph.Name{job}, 50), make([]graph.ID, 50)
	for i := range jobs {
		jobs[i].Name = fmt.Sprint("job ", i)
		ids[i] = jobs[i].ID()
	}
	random := rand.New(rand.NewPCG(1, 2))
	for step := range 500 {
		now = now.Add([]time.Duration{time.Second, time.Minute, time.Minute, 40 * time.Minute, day}[random.IntN(5)])
		for range random.IntN(3) {
			r.recordRun(jobs[random.IntN(len(jobs))], now.Add(-time.Duration(random.IntN(100))*time.Hour))
		}
		r.Expire(r.Map, now)
		from := now.Truncate(day).Add(-day * []time.Duration{1, 7, 7, 30, 30}[random.IntN(5)])
		want, err := runs.ReadSpent(r, ids, from.UnixNano(), now.UnixNano())
		if got := r.sums(t, ids, from, now); err != nil || !slices.Equal(got, want) {
			t.Fatalf("step %d: got %v, want %v, %v", step, got, want, err)
		}
	}
}

func TestSumsAreReadAgainOnlyAfterEvents(t *testing.T) {
	r, now, scans := watchedRegion{testRegion: newTestRegion(35 * day)}, time.Now(), 0
	seconds := func(at time.Time) float64 { return r.sums(t, []graph.ID{job.ID()}, now.Add(-day), at)[0].Seconds }
	r.recordRun(job, now.Add(90*time.Minute)) // from a producer whose clock is ahead

	r.afterScan = func() {
		scans++
		r.recordRun(job, now.Add(-time.Duration(scans)*time.Minute))
	}
	seconds(now)
	want := float64(60 * scans)
	r.afterScan = func() { scans++ }
	if got := seconds(now); got != want {
		t.Errorf("after runs that arrived during a read: got %v s, want %v", got, want)
	}

	scans = 0
	if got := seconds(now.Add(time.Minute)); got != want || scans > 0 {
		t.Errorf("without events: got %v s from %d scans", got, scans)
	}
	if got := seconds(now.Add(90 * time.Minute)); got != want+60 {
		t.Errorf("once the early run is due: got %v s, want %v", got, want+60)
	}
}
