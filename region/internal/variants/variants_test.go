package variants

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/jobs/calendar"
)

// jobOf returns a job with runs like "a,b>t" at equal intervals. "-" is a turn without a run.
func jobOf(interval int64, runs string) *Job {
	job, hashes := &Job{Shapes: map[uint64]*Shape{}}, map[string]uint64{}
	stores := func(list string) (stores []Store) {
		for text := range strings.SplitSeq(list, ",") {
			name := graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: text}
			stores = append(stores, Store{Name: name, Node: name.ID()})
		}
		return stores
	}
	for i, text := range strings.Fields(runs) {
		reads, writes, isRun := strings.Cut(text, ">")
		if !isRun {
			continue
		}
		if hashes[text] == 0 {
			hashes[text] = uint64(len(hashes) + 1)
			job.Shapes[hashes[text]] = &Shape{Reads: stores(reads), Writes: stores(writes)}
		}
		run := plan.Run{Start: 50*year + int64(i)*interval, Shape: hashes[text]}
		job.Runs, job.Days = append(job.Runs, run), job.Days.With(calendar.DayOf(run.Start))
	}
	return job
}

// describe lists the variants of a job, and its lapsed inputs.
func describe(job *Job) string {
	v := NewTimeline(job).Conclude(nil)
	if v == nil {
		return ""
	}
	names := func(stores []Store, ids []graph.ID) string {
		var list []string
		for _, s := range stores {
			if slices.Contains(ids, s.Node) {
				list = append(list, s.Name.Name)
			}
		}
		return strings.Join(list, ",")
	}
	var parts []string
	for _, variant := range v.Variants {
		shape := job.Shapes[variant.Shape]
		parts = append(parts, names(shape.Reads, variant.Reads)+">"+names(shape.Writes, variant.Writes))
		if variant.Activity == graph.OneOff {
			parts = append(parts, "(one-off)")
		}
	}
	for _, input := range v.Lapsed {
		parts = append(parts, "lapsed:"+input.Name.Name)
	}
	return strings.Join(parts, " ")
}

func TestConclude(t *testing.T) {
	const hour = day / 24
	times := strings.Repeat
	for name, c := range map[string]struct {
		interval   int64
		runs, want string
	}{
		"just_changed":       {day, "a>t a>t b>t", "lapsed:a"},
		"changed_long_ago":   {day, "a>t a>t " + times("b>t ", 9), ""},
		"seen_once":          {day, "a>t a,x>t " + times("a>t ", 30), "lapsed:x"},
		"returned":           {day, "a>t a,x>t a>t a,x>t a>t", "a>t a,x>t"},
		"other_combinations": {day, "a,x>t a,y>t a>t a,x,y>t a>t", "a>t a,x,y>t"},
		"one_off_output":     {day, "a>t b>u " + times("a>t ", 40), "a>t b>u (one-off)"},
		"hours_of_outage":    {hour, times("a>t b>u c>v ", 3) + times("- ", 20) + "a>t b>u", "a>t b>u c>v"},
		"hourly_has_ended":   {hour, times("a>t b>u ", 4) + times("a>t ", 9), ""},
		"new_value":          {hour, times("a>t b>t c>t ", 4) + "d>t", "a>t b>t c>t d>t"},
		"blip_long_ago":      {day, "a,b>t a>t " + times("a,b>t ", 40) + "a>t", "lapsed:b"},
	} {
		if got := describe(jobOf(c.interval, c.runs)); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestLimitsAreMarked(t *testing.T) {
	for _, c := range []struct{ tables, turns, want int }{
		{MaxSeenOnce, 1, MaxSeenOnce}, {MaxSeenOnce + 9, 1, MaxSeenOnce + 1},
		{MaxVariants, 3, MaxVariants}, {MaxVariants + 9, 3, MaxVariants},
	} {
		var turn strings.Builder
		for i := range c.tables {
			fmt.Fprintf(&turn, "a%d>t%d ", i, i)
		}
		v := NewTimeline(jobOf(day/1000, strings.Repeat(turn.String(), c.turns))).Conclude(nil)
		if len(v.Variants) != c.want || v.Cut != (c.want < c.tables) {
			t.Errorf("%+v: got %d variants, and cut is %v", c, len(v.Variants), v.Cut)
		}
	}
}

// Earlier releases kept the first of equal runs, and the newest sixteen.
func TestHistoryOfEarlierReleases(t *testing.T) {
	times := strings.Repeat
	for runs, want := range map[string]string{
		times("a>t ", 60) + "b>t " + times("a>t ", 5) + times("b>t ", 15): "",
		times("a,x>t "+times("a>t ", 29), 3):                              "a,x>t a>t",
	} {
		job := jobOf(day, runs)
		n := len(job.Runs) - 16
		newest := job.Runs[n:]
		job.Days = calendar.Days{}
		for _, run := range newest {
			job.Days = job.Days.With(calendar.DayOf(run.Start))
		}
		firsts := slices.CompactFunc(job.Runs[:n], func(a, b plan.Run) bool { return a.Shape == b.Shape })
		job.Runs = slices.Concat(firsts, newest)
		if got := describe(job); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
