package variants

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/internal/jobs/calendar"
	"headwater/internal/jobs/variation"
	"headwater/internal/testkit/longtest"
)

// randomJob returns a job that goes through phases: steady, alternating, always new, and idle.
func randomJob(rnd *rand.Rand) *Job {
	var runs []string
	for len(runs) < 120 {
		phase, inputs, outputs := rnd.IntN(5), 1+rnd.IntN(4), 1+rnd.IntN(3)
		for i := range 1 + rnd.IntN(40) {
			runs = append(runs, []string{
				fmt.Sprintf("a%d>t0", inputs),
				fmt.Sprintf("a%d>t%d", i%inputs, i%outputs),
				fmt.Sprintf("a%d,b%d>t0,u%d", rnd.IntN(inputs), rnd.IntN(inputs), rnd.IntN(outputs)),
				fmt.Sprintf("a0,new%d>t%d", len(runs), i%outputs),
				"-",
			}[phase])
		}
	}
	job := jobOf([]int64{day / 24, day / 3, day}[rnd.IntN(3)], "a0>t0 "+strings.Join(runs, " "))

	sometime := func() int64 { return job.Runs[rnd.IntN(len(job.Runs))].Start + 1 }
	dropped := sometime()
	for hash := range uint64(len(job.Shapes)) {
		shape := job.Shapes[hash+1]
		shape.Detailed = rnd.IntN(2) == 0
		if shape.Writes[0].Name.Name == "t1" {
			shape.Writes[0].Dropped = dropped
		}
	}
	if rnd.IntN(3) == 0 {
		job.Edits = []Edit{{At: sometime(), Removed: []graph.ID{job.Shapes[1].Reads[0].Node}}}
	}
	for i := range job.Runs {
		switch n := rnd.IntN(200); {
		case n == 0:
			job.Runs[i].Shape = 0
		case n < 20:
			job.Runs[i].Parent = uint64(1 + i/10)
		}
	}
	return job
}

// part returns a job with some of the runs of another, and the days up to the last of them.
func part(job *Job, from, to int) *Job {
	p := &Job{Runs: slices.Clone(job.Runs[from:to]), Shapes: map[uint64]*Shape{}, Edits: job.Edits}
	for i, run := range job.Runs[:to] {
		p.Days = p.Days.With(calendar.DayOf(run.Start))
		if i >= from && run.Shape != 0 {
			p.Shapes[run.Shape] = job.Shapes[run.Shape]
		}
	}
	return p
}

func TestExtendedTimelineEqualsNewOne(t *testing.T) {
	extended, refused, partial := 0, 0, 0
	for seed := range uint64(longtest.Sizes(500, 20, 3)) {
		rnd := rand.New(rand.NewPCG(seed, 1))
		job := randomJob(rnd)
		timeline := NewTimeline(part(job, 0, 1))
		var stored *graph.Variation
		for from, to := 1, 0; from < len(job.Runs); from = to {
			to = min(from+rnd.IntN(5), len(job.Runs))
			fresh := NewTimeline(part(job, 0, to))
			if timeline.Extend(part(job, from, to)) {
				extended++
			} else {
				timeline, refused = fresh, refused+1
			}

			// The older spans are archived, and some conclusions are never stored.
			cut := job.Runs[max(from-1-int(seed%10), 0)].Start - 1
			archived, head := variation.Split(stored, cut)
			got, ok := timeline.ConcludeAfter(head, cut)
			if ok && len(archived) > 0 {
				got, partial = variation.Join(archived, got), partial+1
			} else {
				got = timeline.Conclude(stored)
			}
			if want := fresh.Conclude(nil); !got.Equal(want) {
				t.Fatalf("seed %d, after %d runs:\ngot  %+v\nwant %+v", seed, to, got, want)
			}
			if rnd.IntN(4) > 0 {
				stored = got
			}
		}
	}
	if extended < 5*refused || partial < refused {
		t.Errorf("%d extensions were accepted, %d refused, and %d concluded in part", extended, refused, partial)
	}
}

func TestReplacedInputsAreNotJudgedAgain(t *testing.T) {
	var runs strings.Builder
	for i := range 1000 {
		fmt.Fprintf(&runs, "new%d>t%d ", i, i%2)
	}
	timeline := NewTimeline(jobOf(day/24, runs.String()))
	if open := len(timeline.current.open); open != 6 {
		t.Errorf("%d features are open, want the outputs, inputs and shapes of the last two runs", open)
	}
	if lapsed := timeline.Conclude(nil).Lapsed; len(lapsed) != maxRemembered || lapsed[0].Name.Name != "new997" {
		t.Errorf("the lapsed inputs are not the newest: %v", lapsed)
	}
}
