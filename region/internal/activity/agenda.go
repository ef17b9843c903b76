package activity

import (
	"strings"
	"sync"
	"unique"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/jobs/calendar"
)

// An Agenda has the days of all reporters, and knows which jobs must be judged when one gains a day. It takes about 150
// bytes for each job that has runs. The zero value is empty, and it is safe for concurrent use.
type Agenda struct {
	mu        sync.Mutex
	reporters map[reporterKey]*reporter
}

type reporterKey struct{ system, namespace string }

type reporter struct {
	days calendar.Days
	jobs map[jobKey]entry
	// records has the days that add up to days. stale is set if one of them has lost a day since they were added up.
	records map[recordKey]calendar.Days
	stale   bool
}

type recordKey struct {
	job    jobKey
	origin unique.Handle[string]
}

func keyOf(job graph.ID, r *plan.Record) recordKey {
	return recordKey{jobKey(job[:]), unique.Make(r.Origin)}
}

// setDays replaces the days of a record. If it has lost any, as by a retraction, all jobs must be judged again.
func (rep *reporter) setDays(key recordKey, days calendar.Days, due func(graph.ID)) {
	if before := rep.records[key]; !rep.stale && before != days && days.Union(before) != days {
		rep.stale = true
		for job := range rep.jobs {
			due(job.id())
		}
	}
	rep.records[key] = days
	if days.IsZero() {
		delete(rep.records, key)
	}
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
		a.reporters[own] = &reporter{jobs: map[jobKey]entry{}, records: map[recordKey]calendar.Days{}}
	}
	return a.reporters[key]
}

// Add notes the record of a job, and calls due with the jobs that must be judged because of it.
func (a *Agenda) Add(job graph.ID, r *plan.Record, due func(graph.ID)) {
	days := r.RunDays()
	if days.IsZero() {
		if r.HasOwnRuns() && a.remove(job, r, due) {
			due(job) // it may have another record
		}
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	rep, own := a.reporterOf(r), entry{last: days.Last(), due: days.Last() + casualAfter}
	rep.setDays(keyOf(job, r), days, due)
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
	if key := keyOf(job, r); rep.records[key].IsZero() {
		rep.days, rep.records[key] = rep.days.Union(days), days
	}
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

// remove takes out a record without days. It reports whether that is empty, or has had days.
func (a *Agenda) remove(job graph.ID, r *plan.Record, due func(graph.ID)) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	rep := a.reporters[reporterKey{graph.System(r.Origin), r.Subject.Namespace}]
	if rep == nil || len(r.Runs) > 0 && rep.records[keyOf(job, r)].IsZero() {
		return len(r.Runs) == 0
	}
	rep.setDays(keyOf(job, r), calendar.Days{}, due)
	delete(rep.jobs, jobKey(job[:]))
	if len(rep.jobs) == 0 {
		delete(a.reporters, reporterKey{graph.System(r.Origin), r.Subject.Namespace})
	}
	return true
}

// Days returns those of a record's reporter.
func (a *Agenda) Days(r *plan.Record) calendar.Days {
	a.mu.Lock()
	defer a.mu.Unlock()
	rep := a.reporterOf(r)
	if rep.stale {
		rep.days, rep.stale = calendar.Days{}, false
		for _, days := range rep.records {
			rep.days = rep.days.Union(days)
		}
	}
	return rep.days.Union(r.RunDays())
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
