// Package runs keeps the history of runs in the state of a region: when processes ran and how that ended, what they wrote, and
// the results of tests. None of it is a part of the graph.
//
// Each event is stored under a key of its own, so recording needs no transaction, and neither the order of events nor a repeated one
// matters. Reading folds them into a [History]. Keys begin with their week, so that a week expires as a whole:
//
//	run/week/WEEK/ID TIME HASH   an event about a process or a data store, the newest first
//	run/week/WEEKsID HASH        a shape: the data stores and the SQL that runs of a process have in common
//	run/week/WEEKuID RUN HASH    the shape of an event of a run, with its dates and partitions
//	run/week/WEEKrID PROCESS     a process that has read a data store; with w, one that has written it
//	run/last/ID TIME HASH        an event that outlives its week, because it is among the last of its name (last.go)
//	run/trim/ID                  a name whose events were old when they arrived, and are yet to be reduced to the last
//	run/plan/ID                  what the definition of a task says about its runs
//	run/deadline/ID              the name of a task that has a deadline
//
// All times are in nanoseconds since 1970, and 0 means none.
//
// A shape is stored once a week for each process, without the dates in its SQL (shape.go). The region analyzes that SQL
// only when the lineage of a run is requested (server/runlineage.go).
package runs

import (
	"cmp"
	"slices"

	"headwater/graph"
	"headwater/internal/jobs/runuse"
)

// A History is what has been reported about one name: all within the retention, and the last before it. It is shared,
// and must not be modified.
type History struct {
	// Runs are those of a process, sorted by their start.
	Runs []Run `json:",omitempty"`
	// Skips are the sorted times at which its scheduler has passed it over on purpose.
	Skips []int64 `json:",omitempty"`
	// Writes are those of a data store for which partitions or rows were reported, sorted by time.
	Writes []Write `json:",omitempty"`
	// Checks are sorted by time.
	Checks []Check `json:",omitempty"`
	Plan   Plan    `json:",omitzero"`
	// PlanSince, unless 0, is when Plan began. A history that is read through an earlier time has another.
	PlanSince int64 `json:"-"`
	// Cut is set if older events are left out, because there are more than MaxEvents.
	Cut bool `json:",omitempty"`
	// WholeFrom, unless 0, is a time before which the history has only the last events, because of that or of the
	// retention.
	WholeFrom int64 `json:",omitempty"`
}

// MaxEvents is how many events of a name are read, unless a Span asks for more.
const MaxEvents = 2000

// A Run is one run of a process.
type Run struct {
	ID string
	// State is Started, Completed, Failed or Aborted.
	State graph.RunState
	// Start is the time of its first event. End is 0 while it runs. Nominal is the time that it runs for.
	Start, End int64
	Nominal    int64  `json:",omitempty"`
	Error      string `json:",omitempty"`
	// Backfill is set if Nominal is that of an earlier period.
	Backfill bool `json:",omitempty"`
	// Parent is the ID of the run that it is a part of. It is only kept if the run has failed.
	Parent string `json:",omitempty"`
	// Rows is the number of rows that it has written, or NoRows.
	Rows int64
	Cost float64 `json:",omitempty"`
	// Streaming is set if it is not meant to end.
	Streaming bool   `json:",omitempty"`
	Tests     []Test `json:",omitempty"`
	// Uses is only set by ReadLineage, and nil if nothing was recorded.
	Uses *runuse.Set `json:",omitempty"`
}

// HasFailed reports whether the run has failed or was aborted.
func (r *Run) HasFailed() bool { return r.State == graph.Failed || r.State == graph.Aborted }

// Repairs reports whether the run ends the earlier failure of a run for a nominal time. A success for an earlier
// nominal time repairs something else. A stream is well again once it has been restarted.
func (r *Run) Repairs(nominal int64) bool {
	works := r.State == graph.Completed || r.Streaming && r.End == 0
	return works && (r.Nominal == 0 || r.Nominal >= nominal)
}

// NoRows means that the number of rows is not known.
const NoRows = -1

// A Write is what one run has written to a data store, or a list of its partitions from a catalog.
type Write struct {
	Time int64
	// Process and Run are zero if it comes from a catalog.
	Process graph.ID
	Run     string `json:",omitempty"`
	// Pending is set if it was reported by a run that had not completed.
	Pending bool `json:",omitempty"`
	// Backfill is that of the run.
	Backfill   bool     `json:",omitempty"`
	Partitions []string `json:",omitempty"`
	Rows       int64
}

// A Check has the results of the tests that one subject has reported together.
type Check struct {
	Time  int64
	By    graph.ID
	Run   string `json:",omitempty"`
	Tests []Test
}

// A TestID tells the tests of a node apart.
type TestID struct{ Name, Column string }

// Outcomes returns whether each test has passed. Tests without a name of their own share that of their type, which
// passes if all of them do.
func (c *Check) Outcomes() map[TestID]bool {
	passed := make(map[TestID]bool, len(c.Tests))
	for _, t := range c.Tests {
		id := TestID{t.Name, t.Column}
		others, repeated := passed[id]
		passed[id] = t.Passed && (others || !repeated)
	}
	return passed
}

// A Test is the result of a test of quality.
type Test struct {
	Name   string
	Column string `json:",omitempty"`
	Passed bool
	// Warning is set if its failure is only a warning.
	Warning bool `json:",omitempty"`
}

// A Plan says when a process is meant to run.
type Plan struct {
	// Schedule is a cron expression. Deadline is one too, or a time of day. Both are in TimeZone.
	Schedule string `json:",omitempty"`
	Deadline string `json:",omitempty"`
	TimeZone string `json:",omitempty"`
	Priority string `json:",omitempty"`
	// Changed is when it replaced a plan with other times.
	Changed int64 `json:",omitempty"`
}

// IsEmpty reports whether nothing has happened.
func (h *History) IsEmpty() bool { return len(h.Runs)+len(h.Writes)+len(h.Checks) == 0 }

// Merge returns the history of a node that has several names. Either may be nil.
func Merge(a, b *History) *History {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	m := &History{
		Runs: slices.Concat(a.Runs, b.Runs), Writes: slices.Concat(a.Writes, b.Writes), Checks: slices.Concat(a.Checks, b.Checks),
		Plan: cmp.Or(a.Plan, b.Plan), Cut: a.Cut || b.Cut, Skips: slices.Concat(a.Skips, b.Skips),
		WholeFrom: max(a.WholeFrom, b.WholeFrom),
	}
	m.sort()
	m.Runs = slices.CompactFunc(m.Runs, func(x, y Run) bool { return x.ID == y.ID })
	return m
}

func (h *History) sort() {
	slices.Sort(h.Skips)
	slices.SortFunc(h.Runs, func(a, b Run) int { return cmp.Or(cmp.Compare(a.Start, b.Start), cmp.Compare(a.ID, b.ID)) })
	slices.SortStableFunc(h.Writes, func(a, b Write) int { return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Run, b.Run)) })
	slices.SortStableFunc(h.Checks, func(a, b Check) int { return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Run, b.Run)) })
}

// Between returns the history as it was known at the time through, without what was over before the time from.
func (h *History) Between(from, through int64) *History {
	part := *h
	part.Runs = nil
	for _, r := range h.Runs {
		if r.End > through {
			r = Run{ID: r.ID, State: graph.Started, Start: r.Start, Nominal: r.Nominal, Backfill: r.Backfill, Rows: NoRows, Streaming: r.Streaming}
		}
		if r.Start <= through && (r.End == 0 || r.End >= from) {
			part.Runs = append(part.Runs, r)
		}
	}
	part.Skips = slices.DeleteFunc(slices.Clone(h.Skips), func(t int64) bool { return t < from || t > through })
	part.Writes = slices.DeleteFunc(slices.Clone(h.Writes), func(w Write) bool { return w.Time < from || w.Time > through })
	part.Checks = slices.DeleteFunc(slices.Clone(h.Checks), func(c Check) bool { return c.Time < from || c.Time > through })
	return &part
}

// Settled returns the history of a data store with the writes that have taken place: one that was reported early counts
// when its run completes. The plan becomes that of the last writer. writers has the history of each process in Writes.
func (h *History) Settled(writers map[graph.ID]*History) *History {
	settled := *h
	settled.Writes = nil
	type key struct {
		process graph.ID
		run     string
	}
	byID := map[key]*Run{}
	for id, writer := range writers {
		for i := range writer.Runs {
			byID[key{id, writer.Runs[i].ID}] = &writer.Runs[i]
		}
	}
	for _, w := range h.Writes {
		writer := writers[w.Process]
		if run := byID[key{w.Process, w.Run}]; run != nil {
			if w.Backfill = run.Backfill; w.Pending {
				w.Time, w.Pending = max(w.Time, run.End), run.State != graph.Completed && !run.Streaming
			}
		}
		if w.Pending {
			continue
		}
		if settled.Writes = append(settled.Writes, w); writer != nil {
			settled.Plan, settled.PlanSince = writer.Plan, max(settled.PlanSince, writer.PlanSince)
		}
	}
	slices.SortStableFunc(settled.Writes, func(a, b Write) int { return cmp.Compare(a.Time, b.Time) })
	return &settled
}

// fold adds events, the oldest first.
func (h *History) fold(kind graph.Kind, events []event) {
	h.addEvents(kind, events)
	h.sort()
	h.joinEnds()
	h.markBackfills()
}

// addEvents adds events to the runs and writes with their IDs.
func (h *History) addEvents(kind graph.Kind, events []event) {
	type key struct {
		by  graph.ID
		run string
	}
	index := map[key]int{}
	for i := range events {
		e := &events[i]
		if len(e.tests) > 0 && (kind == graph.DataStoreKind || e.ownTests) {
			h.Checks = append(h.Checks, Check{Time: e.time, By: e.by, Run: e.run, Tests: e.tests})
		}
		at, known := index[key{e.by, e.run}]
		switch {
		case e.state == skipped && e.run == "":
			h.Skips = append(h.Skips, e.time)
		case kind == graph.ProcessKind:
			if !known {
				at, index[key{e.by, e.run}] = len(h.Runs), len(h.Runs)
				h.Runs = append(h.Runs, Run{ID: e.run, State: graph.Started, Start: e.time, Rows: NoRows})
			}
			h.Runs[at].add(e)
			if e.schedule != "" && (e.schedule != h.Plan.Schedule || e.zone != h.Plan.TimeZone) {
				if h.Plan.Schedule != "" {
					h.Plan.Changed = e.time
				}
				h.Plan.Schedule, h.Plan.TimeZone, h.PlanSince = e.schedule, e.zone, e.time
			}
		case len(e.partitions) > 0 || e.rows != NoRows:
			if !known || e.run == "" {
				at, index[key{e.by, e.run}] = len(h.Writes), len(h.Writes)
				h.Writes = append(h.Writes, Write{Run: e.run, Rows: NoRows, Pending: e.run != ""})
			}
			h.Writes[at].add(e)
		}
	}
	if h.Plan.Schedule == unscheduled {
		h.Plan = Plan{}
	}
	h.Runs = slices.DeleteFunc(h.Runs, func(r Run) bool { return r.State == skipped })
}

// ends reports whether the event is the end of its run.
func (e *event) ends() bool {
	return e.state == graph.Completed || e.state == graph.Failed || e.state == graph.Aborted
}

func (r *Run) add(e *event) {
	if e.ends() || e.state == skipped {
		r.State, r.End = e.state, e.time
	}
	r.Nominal, r.Error, r.Cost = cmp.Or(e.nominal, r.Nominal), cmp.Or(e.message, r.Error), cmp.Or(e.cost, r.Cost)
	r.Streaming, r.Parent = r.Streaming || e.streaming, cmp.Or(e.parent, r.Parent)
	if e.rows != NoRows {
		r.Rows = e.rows
	}
	if len(e.tests) > 0 {
		r.Tests = e.tests
	}
}

func (w *Write) add(e *event) {
	if w.Time = e.time; e.run != "" {
		w.Process = e.by
	}
	w.Pending = w.Pending && e.state != graph.Completed
	w.Partitions = append(w.Partitions, e.partitions...)
	slices.Sort(w.Partitions)
	w.Partitions = slices.Compact(w.Partitions)
	if e.rows != NoRows {
		w.Rows = e.rows
	}
}
