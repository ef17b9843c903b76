package cause

import (
	"fmt"
	"slices"
	"testing"

	"headwater/analysis/internal/jobtest"
	"headwater/graph"
)

func TestSearchReachesBackToTheLastGoodRun(t *testing.T) {
	const day = 24
	for name, c := range map[string]struct {
		// These are in days: the intervals of the jobs, how long ago load has changed, and how long build has failed.
		load, build, changed, failing int
		want                          []string
	}{
		"daily_jobs":               {1, 1, 4, 0, nil},
		"between_two_weekly_runs":  {1, 7, 4, 0, []string{"load"}},
		"before_the_last_good_run": {1, 7, 9, 0, nil},
		"weekly_job_upstream":      {7, 1, 4, 0, []string{"load"}},
		"failing_for_ten_days":     {1, 1, 9, 10, []string{"build", "load"}},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNight(t)
			n.Time = hour(-c.changed * day)
			n.Define("load", "INSERT INTO staged SELECT id, amount FROM raw WHERE amount > 100")
			for ago := 28; ago >= 0; ago-- {
				if ago%c.load == 0 {
					n.run("load", hour(1-ago*day), graph.Completed)
				}
				if ago < c.failing {
					n.run("build", hour(2-ago*day), graph.Failed)
				} else if ago%c.build == 0 {
					n.run("build", hour(2-ago*day), graph.Completed)
				}
			}
			a, err := Find(t.Context(), n.sources(), Query{Root: jobtest.Table("mart").ID(), At: hour(6)})
			var got []string
			for _, s := range a.Suspects {
				got = append(got, s.Name.Name)
			}
			if slices.Sort(got); !slices.Equal(got, c.want) || err != nil {
				t.Errorf("got %q, %v; want %q", got, err, c.want)
			}
		})
	}
}

func TestTooManyNewNodesAreAGap(t *testing.T) {
	for jobs, want := range map[int]int{40: 0, 101: 1} {
		n := newNight(t)
		n.Time = hour(3)
		for i := range jobs {
			n.Define(fmt.Sprint("feed", i), "INSERT INTO staged SELECT id, amount FROM raw")
		}
		a, err := Find(t.Context(), n.sources(), Query{Root: jobtest.Table("mart").ID(), At: hour(6)})
		if len(a.Gaps) != want || err != nil {
			t.Errorf("with %d new jobs: got %v, %v; want %d gaps", jobs, a.Gaps, err, want)
		}
	}
}
