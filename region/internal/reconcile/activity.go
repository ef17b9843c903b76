package reconcile

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/jobs/calendar"
	"headwater/internal/jobs/skipped"
	"headwater/region/internal/activity"
	"headwater/region/internal/index"
)

// activities is the stage that marks the jobs which no longer run. Nothing is reported about such a job, so an agenda
// makes it pending as its reporter goes on. The first run after a start has the agenda filled from the stored records.
type activities struct {
	reconciler *Reconciler
	agenda     activity.Agenda
	loaded     *index.Request
	// requested is set once a job has been made pending in order to have the agenda filled.
	filled, requested atomic.Bool
}

func addActivities(r *Reconciler) {
	a := &activities{reconciler: r}
	a.filled.Store(r.options.Applied == 0)
	if !a.filled.Load() {
		a.loaded = r.options.Indexes.Request(func(_ graph.Key, record *plan.Record) {
			a.agenda.Load(record, record.Activity != graph.Active && r.options.RetireAfter == 0)
		})
	}
	r.addStage(&stage{
		doing: "finding the jobs that no longer run", dirty: a.dirty, recovered: a.recovered, examine: a.examine,
	})
}

// dirty implements stage.dirty.
func (a *activities) dirty(changes []plan.Change, refreshes []plan.Refresh, mark func(graph.ID, reason)) {
	due := func(job graph.ID) { mark(job, 0) }
	eachSkipped(refreshes, due)
	for i := range refreshes {
		if r := &refreshes[i]; r.Record != nil {
			a.agenda.Add(r.Key.Subject, r.Record, due)
			if !a.filled.Load() && !r.Record.Days.IsZero() && !a.requested.Swap(true) {
				due(r.Key.Subject)
			}
		}
	}
	for i := range changes {
		c := &changes[i]
		if changesDefinition(c) {
			due(c.Key.Subject)
		}
		for _, e := range c.Aliases {
			if e.From.Kind() == graph.ProcessKind {
				due(e.From)
				due(e.To)
			}
		}
	}
}

// recovered implements stage.recovered. The agenda would take an outdated record for a retraction, so it gets none.
// Filling it finds the jobs that have become due.
func (a *activities) recovered(changes []plan.Change, refreshes []plan.Refresh, mark func(graph.ID, reason)) {
	for _, r := range refreshes {
		if r.Record.Activity != graph.Active || !r.Record.RunDays().IsZero() && !a.requested.Swap(true) {
			mark(r.Key.Subject, 0)
		}
	}
	a.dirty(changes, nil, mark)
}

// eachSkipped calls f with the jobs that some runs report to have passed over.
func eachSkipped(refreshes []plan.Refresh, f func(job graph.ID)) {
	for i := range refreshes {
		for j := range refreshes[i].Observed {
			o := &refreshes[i].Observed[j]
			if _, ok := skipped.In(o); ok {
				f(o.Name.ID())
			}
		}
	}
}

// examine implements stage.examine.
func (a *activities) examine(ctx context.Context, b *batch) error {
	r := a.reconciler
	yield := r.pace()
	if !a.filled.Load() {
		if err := a.loaded.Wait(ctx); err != nil {
			return err
		}
		a.filled.Store(true)
		for _, job := range a.agenda.Due() {
			b.again(item{id: job})
		}
	}

	var deltas []graph.Delta
	err := r.read(ctx, func(v view.View) error {
		g, done := r.newJobGraph(ctx, v), map[graph.ID]bool{}
		for _, it := range b.items {
			if job := g.resolve(it.id); !done[job] {
				deltas, done[job] = append(deltas, a.conclude(g, job)...), true
			}
			yield(ctx)
		}
		return g.err
	})
	if err != nil {
		return err
	}
	return b.conclude(ctx, deltas, nil)
}

// conclude returns the tasks that give all records of a job its activity, or the deletions that retire it. It is
// active if any source shows that.
func (a *activities) conclude(g *jobGraph, job graph.ID) (deltas []graph.Delta) {
	records := slices.DeleteFunc(g.records(job), func(r *plan.Record) bool {
		return !r.HasOwnRuns() || len(r.Runs) == 0 || r.Origin == graph.JoinOrigin || graph.IsDeclaration(r.Origin)
	})
	state := graph.OneOff
	var since, reported int64
	for _, r := range records {
		own, day, rests := graph.Active, calendar.Day(0), true
		switch {
		case r.DeletedAt() != 0:
			own = state // it has no say
		case !isStanding(r):
			own, day = a.judge(g, job, r)
			rests, reported = own != graph.Active, max(reported, a.agenda.Days(r).Last().Start())
		}
		a.agenda.Postpone(r, day, rests)
		state, since = min(state, own), max(since, day.Start())
	}
	after := int64(a.reconciler.options.RetireAfter)
	retires := after > 0 && state != graph.Active && reported != 0 && !a.outputsOf(g, job).hasView

	for _, r := range records {
		d := graph.Delta{Task: graph.SetActivity, Subject: r.Subject, Origin: r.Origin}
		if state != graph.Active && r.DeletedAt() == 0 {
			d.Activity, d.Time = state, since
			if retires && reported-since >= after && !a.reconciler.Delegation.IsActiveElsewhere(r.Subject.ID()) {
				d = graph.Delta{Subject: r.Subject, Origin: r.Origin, State: graph.Deleting, Time: since + after}
			} else if retires {
				a.agenda.Postpone(r, calendar.DayOf(since)+calendar.DayOf(after), false)
			}
		}
		if d.Activity == r.Activity && d.Time == r.InactiveSince {
			continue
		}
		if d.Task == graph.SetActivity && d.Activity == graph.Active {
			d.Time = firstStartAfter(records, r.InactiveSince)
		}
		deltas = append(deltas, d)
	}
	return deltas
}

// firstStartAfter returns the start of the first run after a time in any of some records, or 0.
func firstStartAfter(records []*plan.Record, t int64) (first int64) {
	for _, r := range records {
		i := slices.IndexFunc(r.Runs, func(run plan.Run) bool { return run.Start > t && !run.Deletes })
		if i >= 0 && (first == 0 || r.Runs[i].Start < first) {
			first = r.Runs[i].Start
		}
	}
	return first
}

// isStanding reports whether what a record has reported last needs no further run: a definition, or an open stream.
func isStanding(r *plan.Record) bool {
	last := &r.Runs[len(r.Runs)-1]
	return last.ID == "" || last.Streaming && last.Complete == 0 && last.Failed == 0
}

// judge returns the results of activity.Judge for a record of a job.
func (a *activities) judge(g *jobGraph, job graph.ID, r *plan.Record) (graph.Activity, calendar.Day) {
	o := &a.reconciler.options
	report := activity.Report{Days: r.RunDays(), Reporter: a.agenda.Days(r)}
	report.Once = report.Days.Last()-report.Days.First() <= 1 &&
		r.Runs[len(r.Runs)-1].Start-r.Runs[0].Start < calendar.DayLength/2
	report.Skipped = calendar.DayOf(skipped.Last(g.Facet(r.Subject.ID(), skipped.FacetName)))
	if o.Interval != nil {
		report.Interval = o.Interval(func(name string) []byte { return g.Facet(r.Subject.ID(), name) })
	}

	// The statement that has created a view is its definition.
	writes := a.outputsOf(g, job)
	inSandbox := writes.inSandbox || a.isSandbox(r.Subject)
	isLogged := graph.AuthorityOf(r.Origin, "") == graph.ByObservation
	if writes.hasView && (report.Once || isLogged) {
		return graph.Active, report.Reporter.Last() + viewRecheck
	}
	report.Casual = inSandbox || isLogged && strings.HasPrefix(r.Subject.Name, "CREATE ")
	return activity.Judge(report)
}

// outputs shows whether what a job writes is meant to last.
type outputs struct{ inSandbox, hasView bool }

func (a *activities) outputsOf(g *jobGraph, job graph.ID) (o outputs) {
	var ids []graph.ID
	for _, f := range g.uses(job, graph.Downstream) {
		ids, o.inSandbox = append(ids, f.To), true
	}
	_, err := g.view.Nodes(g.ctx, graph.SortedSet(ids), view.WantUncached, func(n view.Node) error {
		o.inSandbox = o.inSandbox && a.isSandbox(n.Name)
		o.hasView = o.hasView || n.Deleted == 0 && strings.HasSuffix(n.Facts.Kind, "VIEW") && !a.isSandbox(n.Name)
		return nil
	})
	g.fail(err)
	return o
}

func (a *activities) isSandbox(name graph.Name) bool {
	environment := a.reconciler.options.Environment
	return environment != nil && environment(name) != ""
}

// viewRecheck is the number of days after which the creator of a view is judged again, since the view may be gone.
const viewRecheck = 7
