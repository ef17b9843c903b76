package reconcile

import (
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/retry"
	"headwater/region/log"
)

const (
	// batchSize is how many nodes are examined in one view.
	batchSize = 1000
	// maxPasses ends a round whose conclusions keep leading to others, so that later work is not held up for ever.
	maxPasses = 200
	// retryPause follows a round in which a stage has failed.
	retryPause = time.Second
	// pauseFactor is how many times as long as a batch took the loop pauses while intake needs the cores.
	pauseFactor = 9
	// busyIntake is how many entries arrive during a batch if it does. Unchanged events are applied as fast as they are
	// decoded, so no backlog shows it.
	busyIntake = 100
)

// Run examines pending nodes until ctx ends.
func (r *Reconciler) Run(ctx context.Context) {
	for {
		select {
		case <-r.wake:
		case <-ctx.Done():
			return
		}
		failed := r.round(ctx)
		r.saveUnstable()

		r.mu.Lock()
		r.updateSettledLocked()
		r.movedLocked()
		if r.pendingLocked() > 0 {
			signal(r.wake)
		}
		r.mu.Unlock()

		if failed {
			retry.Sleep(ctx, retryPause)
		}
	}
}

// nextEnd returns the offset at which the next round ends: the highest that somebody has begun to wait for, or else the
// end of the log. While intake is faster than the reconciler, each round up to that end takes longer than the last.
func (r *Reconciler) nextEnd() uint64 {
	end := r.logEnd()
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.awaited > max(r.lastEnd, r.settled) {
		end = min(end, r.awaited)
	}
	r.lastEnd = end
	return end
}

// round does the work that follows from the log up to nextEnd. It reports whether a stage has failed, which does not
// keep the others from running.
func (r *Reconciler) round(ctx context.Context) (failed bool) {
	// Events that were appended together are examined together, however the log is split into batches.
	end := max(r.nextEnd(), r.replayEnd)
	if r.waitApplied(ctx, end) != nil {
		return true
	}

	// The work that prepares for the first event after a start has the offset of that event as its cause.
	target := max(end, r.options.Applied+1)
	var skipped []*stage
	for range maxPasses {
		_, err := r.wait(ctx, func() bool { return r.followUps.firstCauseAfter(r.applied) > target })
		if err != nil {
			return true
		}
		s, due := r.firstDue(target, skipped)
		if s == nil {
			break
		}

		err = r.pass(ctx, s, due)
		if ctx.Err() != nil {
			return true
		}
		if err != nil && !s.failing {
			r.options.Logger.Warn(s.doing+" failed; trying again", "err", err)
		}
		s.failing = err != nil
		if s.failing {
			skipped = append(skipped, s)
		}
	}
	return len(skipped) > 0
}

// firstDue returns the first stage with work whose cause is not after a target, and the sorted nodes of that work.
func (r *Reconciler) firstDue(target uint64, skipped []*stage) (first *stage, due []graph.ID) {
	r.mu.Lock()
	for _, s := range r.stages {
		if len(due) > 0 || slices.Contains(skipped, s) {
			continue
		}
		for id, w := range s.pending {
			if w.cause <= target {
				first, due = s, append(due, id)
			}
		}
	}
	r.mu.Unlock()
	slices.SortFunc(due, graph.ID.Compare)
	return first, due
}

// pass examines nodes of one stage, a batch at a time.
func (r *Reconciler) pass(ctx context.Context, s *stage, nodes []graph.ID) error {
	var judged judgedNodes
	for ids := range slices.Chunk(nodes, batchSize) {
		began, before := time.Now(), r.eventCount()
		r.readAhead(ctx, ids, false)
		b := r.take(s, ids)
		b.judged = &judged
		err := s.examine(ctx, b)
		r.finish(s, err != nil)
		if err != nil {
			return err
		}

		// Only the pace depends on the clock. The time in which the batch waited for its conclusions does not count.
		if r.hasUnappliedEvents() || r.eventCount() >= before+busyIntake {
			r.pauseDuringIntake(ctx, pauseFactor*(time.Since(began)-b.waited))
		}
	}
	return nil
}

// minReadAhead is the number of subjects from which on reading ahead is worth a request that may not be needed.
const minReadAhead = 8

// readAhead lets a remote store fetch the records of some subjects together, and their parts too if withParts is set.
// Stages read them one by one, which would take a request each.
func (r *Reconciler) readAhead(ctx context.Context, subjects []graph.ID, withParts bool) {
	store, ok := r.options.Store.(interface {
		ReadAhead(ctx context.Context, subjects []graph.ID, withParts bool) error
	})
	if ok && len(subjects) >= minReadAhead {
		_ = store.ReadAhead(ctx, subjects, withParts) // the stage meets the same error, at the subject that has it
	}
}

// eventCount grows with each entry of the log that is not a follow-up.
func (r *Reconciler) eventCount() uint64 {
	appended := r.appended.Load()
	return r.logEnd() - appended
}

// hasUnappliedEvents reports whether such entries wait to be applied.
func (r *Reconciler) hasUnappliedEvents() bool {
	last := r.logEnd()
	r.mu.Lock()
	defer r.mu.Unlock()
	return last > r.applied+uint64(len(r.followUps.after(r.applied)))
}

// pauseDuringIntake is pause, but ends early once events no longer pour in.
func (r *Reconciler) pauseDuringIntake(ctx context.Context, d time.Duration) {
	const step = 500 * time.Millisecond
	for ; d > 0; d -= step {
		before := r.eventCount()
		r.pause(ctx, min(d, step))
		if r.eventCount() < before+busyIntake && !r.hasUnappliedEvents() {
			return
		}
	}
}

// pause leaves the cores to intake for a while, unless somebody waits for the reconciler.
func (r *Reconciler) pause(ctx context.Context, d time.Duration) {
	over := time.After(d)
	for r.waiters.Load() == 0 {
		select {
		case <-r.hurry:
		case <-over:
			return
		case <-ctx.Done():
			return
		}
	}
}

// awaitLull waits a few seconds at most while events pour in and nobody waits for the reconciler, and then until they
// have been applied. It returns false if ctx has ended.
func (b *batch) awaitLull(ctx context.Context) bool {
	r, began := b.reconciler, time.Now()
	r.pauseDuringIntake(ctx, 5*time.Second)
	err := r.waitApplied(ctx, r.logEnd())
	b.waited += time.Since(began)
	return err == nil
}

// pace returns the function that long work calls between its steps. What is left from before the start can wait, unless
// somebody has asked for it: after an upgrade that is every stored job, and few of them change.
func (r *Reconciler) pace() func(context.Context) {
	return r.options.Pace(func() bool { return r.replayEnd > 0 && r.waiters.Load() == 0 && r.Settled() == 0 })
}

// take begins the examination of pending nodes.
func (r *Reconciler) take(s *stage, ids []graph.ID) *batch {
	r.mu.Lock()
	defer r.mu.Unlock()
	b := &batch{reconciler: r, stage: s, cause: math.MaxUint64}
	s.examining = make(map[graph.ID]work, len(ids))
	for _, id := range ids {
		w := s.pending[id]
		delete(s.pending, id)
		s.examining[id] = w
		b.items, b.cause = append(b.items, item{id, w.reason}), min(b.cause, w.cause)
	}
	return b
}

// finish ends the examination that take has begun.
func (r *Reconciler) finish(s *stage, failed bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if failed {
		for id, w := range s.examining {
			s.add(item{id, w.reason}, w.cause)
		}
	}
	s.examining = nil
	if len(s.pending) == 0 { // a map does not shrink, and iterating over it takes as long as when it was full
		s.pending = map[graph.ID]work{}
	}
}

// A batch has nodes that a stage examines together.
type batch struct {
	reconciler *Reconciler
	stage      *stage
	// items are sorted by ID. cause is the earliest of theirs.
	items []item
	cause uint64
	// waited is how long it took to append and apply its conclusions.
	waited time.Duration
	// judged is shared by the batches of a pass, whose nodes often have the same neighbours.
	judged *judgedNodes
}

// judgedNodes are those about which conclusions have been drawn from one state of the store.
type judgedNodes struct {
	position uint64
	nodes    map[graph.ID]bool
}

// at returns the set for the state at a position of the log.
func (j *judgedNodes) at(position uint64) map[graph.ID]bool {
	if j.nodes == nil || j.position != position {
		j.position, j.nodes = position, map[graph.ID]bool{}
	}
	return j.nodes
}

// again makes a node pending in the batch's stage, for the next pass.
func (b *batch) again(it item) { b.reconciler.mark(b.stage, it, b.cause) }

// conclude appends deltas as one entry, with changes of the log's state unless that is nil. It returns once they are
// applied, since the next conclusions build on them.
func (b *batch) conclude(ctx context.Context, deltas []graph.Delta, state *log.Txn) error {
	if len(deltas) == 0 && !state.Changed() {
		return nil
	}
	events := [][]graph.Delta{deltas}
	return b.append(ctx, events, func() (uint64, error) {
		return b.reconciler.options.Log.AppendDelivery(ctx, log.Delivery{Events: events, State: state})
	})
}

// report is conclude for events that also concern the history of runs.
func (b *batch) report(ctx context.Context, events [][]graph.Delta) error {
	return b.append(ctx, events, func() (uint64, error) { return b.reconciler.options.Report(ctx, events) })
}

func (b *batch) append(ctx context.Context, events [][]graph.Delta, write func() (uint64, error)) error {
	// A conclusion may take a job's flows away. An older view still has them, and finds the follow-up by their ends.
	added := make([]followUp, len(events))
	err := b.reconciler.read(ctx, func(v view.View) error {
		for i, deltas := range events {
			subjects := subjectsOf(deltas)
			used, err := storesUsedBy(ctx, v, subjects)
			if err != nil {
				return err
			}
			added[i] = followUp{cause: b.cause, nodes: graph.SortedSet(append(subjects, used...))}
		}
		return nil
	})
	if err != nil {
		return err
	}

	began := time.Now()
	last, err := b.reconciler.append(added, write)
	if err == nil {
		err = b.reconciler.waitApplied(ctx, last)
	}
	b.waited += time.Since(began)
	return err
}

// storesUsedBy returns the data stores that the processes among some nodes read or write.
func storesUsedBy(ctx context.Context, v view.View, nodes []graph.ID) (stores []graph.ID, _ error) {
	isStore := func(id graph.ID) bool { return id.Kind() != graph.ProcessKind }
	processes := graph.SortedSet(slices.DeleteFunc(slices.Clone(nodes), isStore))
	for _, dir := range [...]graph.Direction{graph.Upstream, graph.Downstream} {
		used, _, err := view.Uses(ctx, v, processes, dir)
		if err != nil {
			return nil, err
		}
		for _, ids := range used {
			stores = append(stores, ids...)
		}
	}
	return stores, nil
}

// read calls a function with a view of the store.
func (r *Reconciler) read(ctx context.Context, f func(view.View) error) error {
	return Read(ctx, r.options.Store, f)
}

// Read calls a function with a view of the present, and closes that afterwards.
func Read(ctx context.Context, from view.Reader, f func(view.View) error) error {
	v, err := from.View(ctx, view.At{})
	if err != nil {
		return err
	}
	return errors.Join(f(v), v.Close())
}
