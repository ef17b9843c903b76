package activity

import (
	"strings"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/calendar"
)

// An Agenda has the days of all reporters, and knows which jobs must be judged when one gains a day. It takes about 40
// bytes for each job that has runs. The zero value is empty, and it is safe for concurrent use.
type Agenda struct {
	mu        sync.Mutex
	reporters map[reporterKey]*reporter
}

type reporterKey struct{ system, namespace string }

type reporter struct {
	days calendar.Days
	jobs map[jobKey]entry
}

// A jobKey is the ID of a job without the part for columns.
type jobKey [16]byte

// An entry says when a job must be judged: on each new day from due on, or if it rests, only when an earlier day is
// reported late.
type entry struct {
	// last is the day of its last run.
	last, due calendar.Day
	rests     bool
}

func (a *Agenda) reporterOf(r *plan.Record) *reporter {
	key := reporterKey{graph.System(r.Origin), r.Subject.Namespace}
	if a.reporters == nil {
		a.reporters = map[reporterKey]*reporter{}
	}
	if a.reporters[key] == nil {
		own := reporterKey{strings.Clone(key.system), strings.Clone(key.namespace)}
		a.reporters[own] = &reporter{jobs: map[jobKey]entry{}}
	}
	return a.reporters[key]
}

// Add notes the record of a job, and calls due with the jobs that must be judged because of it.
func (a *Agenda) Add(job graph.ID, r *plan.Record, due func(graph.ID)) {
	days := r.RunDays()
	if days.IsZero() {
		if len(r.Runs) == 0 && r.HasOwnRuns() {
			a.remove(job, r)
			due(job) // it may have another record
		}
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	rep, own := a.reporterOf(r), entry{last: days.Last(), due: days.Last() + casualAfter}
	before := rep.days
	rep.days, rep.jobs[jobKey(job[:])] = rep.days.Union(days), own
	today := rep.days.Last()
	if own.due <= today || r.Activity != graph.Active {
		due(job)
	}
	if rep.days == before {
		return
	}

	isLate := rep.days.Count(rep.days.First()-1, before.Last()) > before.Count(rep.days.First()-1, before.Last())
	for key, e := range rep.jobs {
		if e.due <= today && (!e.rests || isLate) {
			due(key.id())
		}
	}
}

// Load is Add for a record that was stored before the start. It makes no job due.
func (a *Agenda) Load(r *plan.Record, rests bool) {
	days := r.RunDays()
	if days.IsZero() {
		return
	}
	job := r.Subject.ID()
	a.mu.Lock()
	defer a.mu.Unlock()
	rep := a.reporterOf(r)
	rep.days = rep.days.Union(days)
	if _, known := rep.jobs[jobKey(job[:])]; !known {
		last := days.Last()
		rep.jobs[jobKey(job[:])] = entry{last: last, due: last + casualAfter, rests: rests}
	}
}

// Due returns the jobs that have not run for some days, and do not rest.
func (a *Agenda) Due() (jobs []graph.ID) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, rep := range a.reporters {
		today := rep.days.Last()
		for key, e := range rep.jobs {
			if e.due <= today && !e.rests {
				jobs = append(jobs, key.id())
			}
		}
	}
	return jobs
}

func (k jobKey) id() (id graph.ID) {
	copy(id[:], k[:])
	return id
}

func (a *Agenda) remove(job graph.ID, r *plan.Record) {
	a.mu.Lock()
	defer a.mu.Unlock()
	rep := a.reporterOf(r)
	delete(rep.jobs, jobKey(job[:]))
	if len(rep.jobs) == 0 {
		delete(a.reporters, reporterKey{graph.System(r.Origin), r.Subject.Namespace})
	}
}

// Days returns those of a record's reporter.
func (a *Agenda) Days(r *plan.Record) calendar.Days {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.reporterOf(r).days.Union(r.RunDays())
}

// Postpone notes that a job need not be judged before a day, or if it rests, not for any later day. It has no effect
// if the job has run since the record was read.
func (a *Agenda) Postpone(r *plan.Record, until calendar.Day, rests bool) {
	job, days := r.Subject.ID(), r.RunDays()
	if days.IsZero() {
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	rep := a.reporterOf(r)
	if e, known := rep.jobs[jobKey(job[:])]; !known || e.last <= days.Last() {
		rep.jobs[jobKey(job[:])] = entry{last: days.Last(), due: until, rests: rests}
	}
}
