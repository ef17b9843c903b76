package retract

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/cluster/undo"
	"headwater/internal/jobs/calendar"
	"headwater/region/internal/journal"
)

// maxRetracted is how many reports one retraction may select. They are all held in memory.
const maxRetracted = 500_000

// A target is a contribution that loses reports.
type target struct {
	subject graph.Name
	origin  string
	// kept has those of its remaining reports that the retraction needs, and keptDays the days of all remaining runs.
	retracted, kept []*journal.Report
	keptDays        map[calendar.Day]bool
	// outputs are the data stores that it writes or drops.
	outputs []graph.ID
	// estimated are made up from the stored runs that the journal lacks.
	estimated []*journal.Report
	// mentions has the names in its contents if it has such runs.
	mentions []graph.ID
	// firstOther is the start of its first stored run that is not retracted, or plan.Forever. lastOther is the end of
	// the last.
	firstOther, lastOther int64
}

func (t *target) lost() []*journal.Report { return slices.Concat(t.retracted, t.estimated) }

func (x *retraction) targetOf(subject graph.Name, origin string) *target {
	key := graph.Key{Subject: subject.ID(), Origin: origin}
	if x.targets[key] == nil {
		x.targets[key] = &target{subject: subject, origin: origin, firstOther: plan.Forever}
	}
	return x.targets[key]
}

// sortedTargets returns the targets in the order of their keys.
func (x *retraction) sortedTargets() (all []*target) {
	for _, key := range slices.SortedFunc(maps.Keys(x.targets), graph.Key.Compare) {
		all = append(all, x.targets[key])
	}
	return all
}

func (x *retraction) selects(r *journal.Report) bool {
	return x.from <= r.Arrived && r.Arrived < x.until && x.query.Matches(r.Sender, r.Namespace)
}

// readJournal returns the reports that have arrived since a time and that want selects.
func (x *retraction) readJournal(ctx context.Context, from int64, want func(*journal.Report) bool) (
	[]*journal.Report, error) {
	state := x.Log.BeginBeside()
	reports, err := journal.Read(ctx, state, from, plan.Forever, want)
	return reports, cmp.Or(err, state.Err())
}

// selectReports finds the targets, with the reports that they lose and keep.
func (x *retraction) selectReports(ctx context.Context) (err error) {
	selected, err := x.readJournal(ctx, x.from, func(r *journal.Report) bool {
		if !x.selects(r) {
			return false
		}
		x.result.Count++
		return x.result.Count <= maxRetracted
	})
	if err != nil {
		return err
	}
	if x.result.Count > maxRetracted {
		return tooManyReports(x.result.Count)
	}
	for _, r := range selected {
		x.lose(r)
		x.countArrival(r)
	}
	if err := x.selectSummaries(ctx); err != nil {
		return err
	}
	if err := x.selectUnrecorded(ctx); err != nil || len(x.targets) == 0 {
		return err
	}
	err = x.loadKept(ctx)

	// The arrival of a run that the journal has is known, whatever its event time is.
	for key, t := range x.targets {
		known := runsOf(slices.Concat(t.kept, t.retracted))
		t.estimated = slices.DeleteFunc(t.estimated, func(r *journal.Report) bool { return known[r.RunKey()] != nil })
		x.result.Estimated += len(t.estimated)
		if len(t.lost()) == 0 {
			delete(x.targets, key)
		}
	}
	x.result.Count += x.result.Estimated
	return err
}

func tooManyReports(count int) error {
	const format = "%d reports match, and at most %d can be retracted at once; choose a shorter span"
	return &graph.BadInputError{What: fmt.Sprintf(format, count, maxRetracted)}
}

// lose adds a report to those that are retracted.
func (x *retraction) lose(r *journal.Report) {
	t := x.targetOf(r.Subject, r.Origin)
	x.retracted, t.retracted, x.known[r.ID()] = append(x.retracted, r), append(t.retracted, r), true
	for _, o := range r.Observed {
		x.observed[o.Name.ID()] = o.Name
	}
}

func (x *retraction) countArrival(r *journal.Report) {
	senders := x.result.Senders
	i := slices.IndexFunc(senders, func(a undo.Arrivals) bool { return a.Sender == r.Sender })
	if i < 0 {
		i = len(senders)
		senders = append(senders, undo.Arrivals{Sender: r.Sender, Region: x.Region, First: r.Arrived})
	}
	senders[i].Reports++
	senders[i].Last, x.result.Senders = r.Arrived, senders
}

// warnUnrecorded adds a caveat that follows from the start of the journal.
func (x *retraction) warnUnrecorded(consequence string) {
	since := time.Unix(0, x.since).UTC().Format(time.RFC3339)
	const format = "Region %s has no record of arrivals before %s. %s"
	x.result.Warn(fmt.Sprintf(format, x.Region, since, consequence))
}

// selectUnrecorded selects stored runs by their event time, for the part of the span that the journal does not cover.
func (x *retraction) selectUnrecorded(ctx context.Context) error {
	switch {
	case x.from >= x.since:
		return nil
	case x.query.Token != "":
		x.warnUnrecorded("What the token sent earlier stays; select it by namespace or source.")
		return nil
	}
	x.warnUnrecorded("Earlier reports are selected by their event time, and only as far as their runs are stored.")

	listed := x.sources.Keys(x.query.Source)
	for record, err := range x.Store.Contributions(ctx, graph.Key{}) {
		if err != nil {
			return err
		}
		r := journal.Report{Sender: undo.Sender{Source: graph.System(record.Origin)}}
		if listed[record.Key()] {
			r.Sender.Source = x.query.Source
		}
		if record.Subject.Kind == graph.ProcessKind {
			r.Namespace = record.Subject.Namespace
		}
		if !IsRetractable(record.Origin) || !x.query.Matches(r.Sender, r.Namespace) {
			continue
		}
		for _, run := range record.Runs {
			if run.Start < x.from || run.Start >= min(x.until, x.since) || run.Retires() {
				continue
			}
			t := x.targetOf(record.Subject, record.Origin)
			r.Delta = graph.Delta{Subject: record.Subject, Origin: record.Origin, Run: run.ID, State: run.State()}
			for _, r.Time = range slices.Compact([]int64{run.Start, run.End}) {
				t.estimated = append(t.estimated, new(r))
			}
		}
	}
	return nil
}

func runsOf(reports []*journal.Report) map[graph.RunKey][]*journal.Report {
	runs := map[graph.RunKey][]*journal.Report{}
	for _, r := range reports {
		runs[r.RunKey()] = append(runs[r.RunKey()], r)
	}
	return runs
}

// displacedRuns is how many runs on either side of a retracted one may have been pruned because of it.
const displacedRuns = 17

// task returns the task graph.Retract of a target.
func (x *retraction) task(t *target) graph.Delta {
	d := graph.Delta{Task: graph.Retract, Subject: t.subject, Origin: t.origin, Time: plan.Forever}
	d.Retraction = &graph.Retraction{Days: x.emptiedDays(t)}
	lost, kept := runsOf(t.lost()), runsOf(t.kept)

	all := slices.Concat(t.lost(), t.kept)
	slices.SortStableFunc(all, func(a, b *journal.Report) int { return cmp.Compare(a.Time, b.Time) })
	var order []graph.RunKey
	seen, reportsStarts := map[graph.RunKey]bool{}, false
	for _, r := range all {
		k := r.RunKey()
		if !seen[k] {
			seen[k], order = true, append(order, k)
		}
		if lost[k] != nil {
			d.Time = min(d.Time, r.Time)
		}
		reportsStarts = reportsStarts || r.State == graph.Started
	}

	isLost := func(k graph.RunKey) bool { return lost[k] != nil }
	var restored [][]*journal.Report
	for i, k := range order {
		near := order[max(i-displacedRuns, 0):min(i+displacedRuns, len(order))]
		switch {
		case isLost(k):
			d.Retraction.Runs = append(d.Retraction.Runs, k)
		case i < len(order)-displacedRuns && !slices.ContainsFunc(near, isLost):
			continue
		case reportsStarts && kept[k][0].State != graph.Started && kept[k][0].Arrived < x.since+calendar.DayLength:
			continue // the journal begins in the middle of this run
		}
		if kept[k] != nil {
			restored = append(restored, kept[k])
		}
	}
	for _, run := range withoutRepeats(restored) {
		for _, r := range run {
			report := r.Delta
			report.Observed = nil
			d.Retraction.Kept = append(d.Retraction.Kept, report)
		}
	}
	return d
}

// withoutRepeats returns the reports of some runs, without the older runs in the middle of a series of equal ones. A
// record would prune these at once, and adding each of them takes time in proportion to all.
func withoutRepeats(runs [][]*journal.Report) (rest [][]*journal.Report) {
	const margin = 2 // the runs that begin and end a series
	isSame := func(a, b *journal.Report) bool { return a.State == b.State && a.Content.Equal(&b.Content) }
	for i, run := range runs {
		differs := func(other []*journal.Report) bool { return !slices.EqualFunc(run, other, isSame) }
		if i < margin || i >= len(runs)-2*displacedRuns || slices.ContainsFunc(runs[i-margin:i+margin+1], differs) {
			rest = append(rest, run)
		}
	}
	return rest
}

// emptiedDays returns the starts of the days on which a target has no run but those that it loses.
func (x *retraction) emptiedDays(t *target) []int64 {
	days := map[int64]bool{}
	for _, r := range t.retracted {
		// Before the journal, a job that existed may have had runs which are no longer stored.
		if r.Time >= x.since || r.Time < t.firstOther || r.Time > t.lastOther {
			days[calendar.DayOf(r.Time).Start()] = true
		}
	}
	if n := len(t.estimated); n > 0 {
		for day := calendar.DayOf(t.estimated[0].Time); day <= calendar.DayOf(t.estimated[n-1].Time); day++ {
			days[day.Start()] = true
		}
	}
	for day := range t.keptDays {
		delete(days, day.Start())
	}
	return slices.Sorted(maps.Keys(days))
}
