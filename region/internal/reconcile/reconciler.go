// Package reconcile draws the conclusions that follow from a region's reports, and knows up to which offset of the log
// all of them have been applied: the settled offset.
//
// A batch that has been applied makes some nodes pending in some stages. One loop examines them, and appends its
// conclusions to the log, where they are applied like any other event. The stages, in their order:
//
//	recovery    finds the pending nodes again after a restart           recovery.go
//	rules       gives stored names the aliases of changed naming rules  Options.ApplyRules
//	cycles      chooses the name of a cycle of aliases                  aliascycles.go
//	renamed     deletes jobs that now report under another name         renamed.go
//	variants    decides which earlier runs of a job still count         variants.go
//	jobs        joins the processes that are one job                    jobs.go
//	lifetimes   tells apart the tables that have had one name           lifetimes.go
//	removals    keeps the flows hidden that editors have removed        removals.go
//	activity    marks the jobs that no longer run                       activity.go
//	analysis    derives stored SQL again after an upgrade               analysis.go
//
// Every piece of pending work has a cause: the offset of the earliest event from outside that it may follow from. So
// have the entries that the region appends itself, which are called follow-ups: conclusions, and requests to derive
// lineage again (followups.go). These invariants hold:
//
//  1. The settled offset is below the cause of every pending node, and of every follow-up that has not been applied.
//  2. Work passes its cause on before it ends: a follow-up is registered before its node stops being pending, and the
//     nodes that a batch makes pending are registered together with its position.
//  3. A round examines only the work with a cause up to its target. So it ends, and the settled offset advances,
//     however many events keep arriving.
//  4. A stage runs only when the stages before it have nothing to do in the round, and all follow-ups of the round have
//     been applied. It takes its nodes in the order of their IDs.
//  5. The log is not trimmed beyond the saved settled offset (checkpoint.go), so it has all entries from which pending
//     work can follow. If it has not, everything is examined again.
//  6. One cause leads to the same conclusion only a few times, so its work ends (repeats.go).
//
// Pending nodes are not stored, so they cost intake no extra write. A restart finds them again in the log.
package reconcile

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/service/fresh"
	"headwater/region/internal/index"
	"headwater/region/internal/lifetime"
	"headwater/region/log"
)

// Options configure a Reconciler. The stages of nil functions and false flags have nothing to do.
type Options struct {
	Region  string
	Store   view.Store
	Log     *log.Log
	Logger  *slog.Logger
	Indexes *index.Runner
	// Applied is the position of the store.
	Applied uint64
	// Report appends events with what they add to the history of runs, and returns the offset of the last.
	Report func(ctx context.Context, events [][]graph.Delta) (uint64, error)
	// Pace returns a function that long work calls between its steps, to leave the cores to queries. It leaves
	// them more while canWait returns true.
	Pace func(canWait func() bool) func(context.Context)
	// StabilityChanged is called when a job enters or leaves the result of Unstable. It must not use the reconciler.
	StabilityChanged func(job graph.ID)

	// ApplyRules passes the events that the current naming rules need to report.
	ApplyRules func(ctx context.Context, report func(context.Context, [][]graph.Delta) error) error
	Renamings  []Renaming
	// Jobs enables the stages of cycles, variants, jobs and activity.
	Jobs bool
	// Tables returns what is derived from the SQL of a content without any schema, or nil.
	Tables func(ctx context.Context, v view.View, subject graph.Name, c *graph.Content) *graph.Content
	// SameAs returns one node for all data stores that only other regions know to be the same.
	SameAs func(graph.ID) (graph.ID, error)
	// Interval returns the longest pause of the schedule in the facets of a job, or 0.
	Interval func(facet func(name string) []byte) time.Duration
	// RetireAfter, unless 0, is how long a job is dormant or a one-off before it is deleted.
	RetireAfter time.Duration
	// Environment returns that of a name, or "" for production.
	Environment func(graph.Name) string
	// Replaces enables the stage of lifetimes.
	Replaces lifetime.Replaces
	// Derives is set if lineage is derived from SQL.
	Derives  bool
	Analyzer Analyzer
	// Retention is how long removals that have ended are kept. A negative one is for ever.
	Retention time.Duration
}

// A reason says why a node is pending in a stage. A higher one includes the lower.
type reason uint8

// everything is pending in a stage that does not know its nodes yet.
var everything graph.ID

// An item is a pending node.
type item struct {
	id     graph.ID
	reason reason
}

// work is what a stage has to do for a node.
type work struct {
	reason reason
	cause  uint64
}

type dirtyFunc func(changes []plan.Change, refreshes []plan.Refresh, mark func(graph.ID, reason))

// A stage is one kind of conclusion.
type stage struct {
	// doing describes its work for the log.
	doing string
	// dirty, unless nil, marks the nodes that applied changes make pending. It must not use the reconciler.
	dirty dirtyFunc
	// recovered, unless nil, replaces dirty for the stored reports that recovery finds. Newer ones may have been
	// applied since these were read.
	recovered dirtyFunc
	// examine draws the conclusions about the nodes of a batch. If it returns an error, they stay pending.
	examine func(ctx context.Context, b *batch) error
	// matters, unless nil, returns false if a quick look shows that nothing will follow from a pending node.
	matters func(ctx context.Context, v view.View, it item) (bool, error)
	// voidIfIsolated is the highest reason for which matters would return false for all isolatedNames.
	voidIfIsolated reason

	// Reconciler.mu guards these. examining has the nodes that have been taken out of pending, and are not done yet.
	pending, examining map[graph.ID]work
	// failing is set while the last examination has failed. Only the loop uses it.
	failing bool
}

// A Reconciler is that of one region. It is safe for concurrent use.
type Reconciler struct {
	options Options
	// Removals lets editors' changes take effect without waiting for a round.
	Removals *Removals
	// Delegation is nil unless Options.Jobs is set.
	Delegation *Delegation
	renamer    *renamer
	lifetimes  *lifetimes

	// stages has all that are enabled, in their order.
	stages                          []*stage
	recovery, rules, variants, jobs *stage
	repeats                         repeats
	timelines                       timelines

	// Entries up to replayEnd were appended before the start, so it is not known what they follow from.
	replayEnd uint64
	// resumed is the checkpoint that was found then, or zero.
	resumed checkpoint
	// unsettled has all subjects until the recovery is done, if the log lacks entries that were not settled.
	unsettled *index.Selection
	// wake has a value if there may be new work, and hurry if somebody has begun to wait.
	wake, hurry chan struct{}
	waiters     atomic.Int32
	// appending is held while follow-ups are appended and registered, so that none is planned before its cause is
	// known.
	appending sync.Mutex
	// appended counts the follow-ups.
	appended atomic.Uint64

	mu               sync.Mutex // guards the fields below
	applied, settled uint64
	// awaited is the highest offset that WaitSettled has been called with, and lastEnd the end of the latest round.
	awaited, lastEnd uint64
	// moved is closed and replaced when applied or settled has changed, and when the reconciler has stopped.
	moved     chan struct{}
	stopped   bool
	followUps followUps
	saved     checkpoint
	analysis  analysis
	// lastEffect is the position of the last batch that has changed a row.
	lastEffect uint64
	// defined is doubt.Backlog.Defined.
	defined uint64
}

// New returns a reconciler that continues where the last one on the log has stopped. Run does its work.
func New(o Options) (*Reconciler, error) {
	r := &Reconciler{
		options: o, applied: o.Applied, settled: o.Applied, defined: max(o.Applied, 1),
		wake: make(chan struct{}, 1), hurry: make(chan struct{}, 1), moved: make(chan struct{}),
	}
	r.recovery = r.addStage(&stage{doing: "finding the work that was pending before the start", examine: r.recover})
	r.rules = r.addStage(&stage{doing: "joining the names of a server", examine: r.applyRules})
	if o.Jobs {
		r.addStage(&stage{
			doing: "naming cycles", dirty: dirtyAliases, examine: r.examineCycles, matters: r.cycleMatters,
		})
	}
	r.renamer = newRenamer(r)
	if o.Jobs {
		r.variants = r.addStage(&stage{
			doing: "finding variants", dirty: r.dirtyVariants, examine: r.examineVariants, matters: r.variantsMatter,
		})
		var err error
		if r.Delegation, err = openDelegation(r); err != nil {
			return nil, fmt.Errorf("read the jobs that span regions: %w", err)
		}
		r.jobs = r.addStage(&stage{
			doing: "joining jobs", dirty: r.Delegation.dirty, examine: r.examineJobs, matters: r.jobMatters,
			voidIfIsolated: reportsOther,
		})
	}
	if o.Replaces != nil {
		if err := addLifetimes(r); err != nil {
			return nil, fmt.Errorf("read the names that several tables have had: %w", err)
		}
	}
	r.Removals = newRemovals(r)
	if o.Jobs {
		addActivities(r)
	}

	if err := r.resume(); err != nil {
		return nil, fmt.Errorf("read up to where the log is settled: %w", err)
	}
	if err := r.openRepeats(); err != nil {
		return nil, fmt.Errorf("read the jobs without a stable lineage: %w", err)
	}
	if err := r.Removals.resume(); err != nil {
		return nil, err
	}
	for _, renaming := range o.Renamings {
		if _, err := r.Rename(renaming); err != nil {
			return nil, err
		}
	}
	return r, nil
}

func (r *Reconciler) addStage(s *stage) *stage {
	s.pending = map[graph.ID]work{}
	r.stages = append(r.stages, s)
	return s
}

// Now is the cause of work that no entry of the log leads to, such as an editor's change or a schema from another
// region. It is replaced by the position that has been applied.
const Now = 0

// causeLocked resolves Now, and lowers the settled offset below the cause.
func (r *Reconciler) causeLocked(cause uint64) uint64 {
	if cause == Now {
		cause = max(r.applied, 1)
	}
	r.settled = min(r.settled, cause-1)
	signal(r.wake)
	return cause
}

// mark makes a node pending in a stage.
func (r *Reconciler) mark(s *stage, it item, cause uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s.add(it, r.causeLocked(cause))
}

// add makes a node pending, with the higher reason and the earlier cause if it is already. Reconciler.mu is held.
func (s *stage) add(it item, cause uint64) {
	w, known := s.pending[it.id]
	if known {
		cause = min(cause, w.cause)
	}
	s.pending[it.id] = work{max(it.reason, w.reason), cause}
}

// RulesChanged schedules Options.ApplyRules.
func (r *Reconciler) RulesChanged(cause uint64) { r.mark(r.rules, item{id: everything}, cause) }

// applyRules implements stage.examine. The rules change while a batch is planned, and must see the names of that batch.
func (r *Reconciler) applyRules(ctx context.Context, b *batch) error {
	if err := r.waitApplied(ctx, r.logEnd()); err != nil {
		return err
	}
	return r.options.ApplyRules(ctx, b.report)
}

// A Span is a part of a batch whose entries have one cause. Changes and Refreshes are where it ends in these lists.
type Span struct {
	Cause              uint64
	Changes, Refreshes int
}

// Applied registers a batch that has been written, and the work that follows from it.
func (r *Reconciler) Applied(b *plan.Batch, spans []Span, names *fresh.Names) {
	var marks []mark
	isolated := isolatedNames(b, names)
	var from Span
	for _, to := range spans {
		changes, refreshes := b.Changes[from.Changes:to.Changes], b.Refreshes[from.Refreshes:to.Refreshes]
		for _, s := range r.stages {
			if s.dirty != nil {
				s.dirty(changes, refreshes, s.marker(&marks, to.Cause, isolated))
			}
		}
		r.noteReports(refreshes, to.Cause)
		from = to
	}
	redefines := slices.ContainsFunc(b.Refreshes, mayRedefine)

	r.mu.Lock()
	defer r.mu.Unlock()
	r.addLocked(marks)
	r.applied = b.Mark.Position
	if len(b.Changes)+len(b.Refreshes) > 0 {
		r.lastEffect = r.applied
	}
	if redefines {
		r.defined = r.applied
	}
	r.followUps.forget(r.applied)
	if r.pendingLocked() == 0 { // no round is needed
		r.updateSettledLocked()
	}
	r.movedLocked()
}

// A mark is a node that is to become pending in a stage.
type mark struct {
	stage *stage
	item
	cause uint64
}

// marker returns a function that appends the marks of the stage to a list.
func (s *stage) marker(marks *[]mark, cause uint64, isolated map[graph.ID]bool) func(graph.ID, reason) {
	return func(id graph.ID, why reason) {
		if isVoid := why > 0 && why <= s.voidIfIsolated && isolated[id]; !id.IsZero() && !isVoid {
			*marks = append(*marks, mark{s, item{id, why}, cause})
		}
	}
}

func (r *Reconciler) addLocked(marks []mark) {
	for _, m := range marks {
		m.stage.add(m.item, m.cause)
	}
	if len(marks) > 0 {
		signal(r.wake)
	}
}

// Stop ends all waiting. It is called once no more batches are applied, and Run has returned.
func (r *Reconciler) Stop() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stopped = true
	r.movedLocked()
}

// signal puts a value into a channel, unless that has one already.
func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
