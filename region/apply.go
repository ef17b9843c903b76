package region

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"sync"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/retry"
	"headwater/region/bus"
	"headwater/region/log"
)

// Larger batches fill more than half of a memtable of the store, which costs more than they save.
const (
	// Batches that fill more than half of a memtable of the store cost more
	// than they save.
	batchEntries = 2048
	batchBytes   = 2 << 20
	// batchFlows ends a batch early. A few kilobytes of SQL can yield that many, and each takes a kilobyte until it is written.
	batchFlows = 100_000
	trimEvery  = 2 * time.Second
	syncEvery  = time.Minute
)

// Run applies the log until ctx ends. It then applies what has been acknowledged, and returns.
func (n *Node) Run(ctx context.Context) error {
	var background sync.WaitGroup
	stop := make(chan struct{})
	background.Go(func() { n.trimPeriodically(stop) })
	background.Go(func() { n.prepareOverview(ctx) })
	examining, stopExamining := context.WithCancel(ctx)
	background.Go(func() { n.maintainRemovals(examining) })
	background.Go(func() { n.keepRulesApplied(examining) })
	background.Go(func() { n.leads.jobs.run(examining, n.options.Log) })
	background.Go(func() { n.leads.twins.run(examining, n.options.Log) })
	if n.options.Lifetimes {
		background.Go(func() { n.keepExamining(examining, n.suspects.suspects, "examining reused names", n.examine) })
	}
	if n.options.Jobs {
		background.Go(func() { n.joinJobs(examining) })
	}
	err := n.apply(ctx)
	stopExamining()
	close(stop)
	background.Wait()
	if err == nil && n.options.Jobs {
		err = n.saveExamined()
	}
	if err == nil {
		err = n.saveLeads()
	}
	if err != nil {
		return err
	}
	return n.trim(true)
}

// apply is Run without trimming the log. It plans one batch while the one before is being written.
func (n *Node) apply(ctx context.Context) error {
	defer func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		n.finished = true
		close(n.moved)
		n.moved = make(chan struct{})
	}()
	always := context.WithoutCancel(ctx)
	defer func() { _ = n.derivations.release() }() // it was only read from
	w := n.resume()
	for {
		from := w.mark.Position + 1
		_, last := n.log.Bounds()
		if last < from {
			// There is nothing to plan in the meantime.
			if err := w.wait(); err != nil {
				if !n.retryLater(ctx, err) {
					return err
				}
				w = n.resume()
				continue
			}
			w.state = nil // the next entry may come much later and is planned over a new state
			if ctx.Err() != nil {
				return nil
			}
		}
		wait := ctx
		if last >= from {
			wait = always // there are entries, so this does not block
		}
		most := batchEntries
		if w.throttled = n.throttled(runtime.NumCPU()); w.throttled {
			most = throttledEntries
		}
		entries, err := n.log.Read(wait, from, most, n.options.BatchBytes)
		switch {
		case errors.Is(err, log.ErrClosed):
			return w.wait()
		case err != nil && ctx.Err() != nil && errors.Is(err, ctx.Err()):
			continue
		case err != nil:
			err = fmt.Errorf("read the log from %d: %w", from, err)
		default:
			n.setOldestPending(entries[0].Appended)
			err = n.planNext(always, &w, entries)
		}
		if err != nil {
			if werr := w.wait(); werr != nil {
				err = werr // an error of the batch before takes precedence
			}
			if !n.retryLater(ctx, err) {
				return err
			}
			w = n.resume()
		}
	}
}

// A pendingWrite is the batch that is being written, if there is one.
type pendingWrite struct {
	// mark is the state after the batch, and cursor the position in the change stream.
	mark   graph.Mark
	cursor bus.Cursor
	done   chan error // nil: no batch is being written
	// state has the changes of the last batches, so that planning does not depend on the write.
	state     *plan.State
	batches   int
	throttled bool
}

// wait waits until the batch has been written.
func (w *pendingWrite) wait() error {
	if w.done == nil {
		return nil
	}
	err := <-w.done
	w.done = nil
	return err
}

// batchesPerState is how many batches are planned over one state. Before a new state can be used, everything must have
// been written.
const batchesPerState = 4

// planNext plans entries while the batch before is being written, then starts to write them.
func (n *Node) planNext(ctx context.Context, w *pendingWrite, entries []log.Entry) error {
	began := time.Now()
	entries, settled := splitAtRederive(entries)
	if w.done == nil || w.batches == batchesPerState || settled {
		if err := w.wait(); err != nil {
			return err
		}
		if err := n.derivations.batchesWritten(); err != nil {
			return err
		}
		w.state, w.batches = plan.NewState(), 0
	}
	b, cursor, refreshes, err := n.planBatch(ctx, w, entries)
	if err == nil {
		err = n.appendScheduled(ctx)
	}
	if err != nil {
		return err
	}
	if err := w.wait(); err != nil {
		return err
	}
	w.batches++
	before := w.mark
	w.mark, w.cursor, w.done = b.Mark, cursor, make(chan error, 1)
	go func(done chan<- error) {
		done <- n.write(ctx, before, b, cursor, refreshes)
	}(w.done)
	if flowsIn(b.Changes) >= batchFlows { // no other batch is held beside it
		w.state = nil
		return w.wait()
	}
	if !w.throttled {
		return nil
	}
	err = w.wait()
	time.Sleep(min(time.Since(began), recentQuery))
	return err
}

// write applies a batch and wakes those that wait for it.
func (n *Node) write(ctx context.Context, before graph.Mark, b plan.Batch, cursor bus.Cursor, refreshes int) error {
	if err := n.store.Apply(ctx, b); err != nil {
		return fmt.Errorf("apply from %d: %w", before.Position+1, err)
	}
	if n.options.Lifetimes {
		n.suspects.note(&b)
	}
	if n.options.Jobs {
		n.noteJobs(&b)
	}
	n.removals.note(&b)
	n.noteLeads(&b)
	n.Stats.Batches.Add(1)
	n.Stats.Changes.Add(b.Mark.Revision - before.Revision)
	n.Stats.Refreshes.Add(uint64(refreshes))
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.applyErr != nil {
		n.options.Log.Info("applying the log works again", "region", n.options.Region)
	}
	n.applied, n.cursor, n.applyErr = b.Mark, cursor, nil
	close(n.moved)
	n.moved = make(chan struct{})
	return nil
}

func (n *Node) mark() graph.Mark {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.applied
}

// resume returns the state to continue from: what has been written.
func (n *Node) resume() pendingWrite {
	n.mu.Lock()
	defer n.mu.Unlock()
	return pendingWrite{mark: n.applied, cursor: n.cursor}
}

func (n *Node) setOldestPending(oldest time.Time) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.oldestPending = oldest
}

// retryLater records why applying has stopped, logs it if it worked before, and waits a second. It returns false if ctx
// ended.
func (n *Node) retryLater(ctx context.Context, err error) bool {
	n.mu.Lock()
	worked := n.applyErr == nil
	n.applyErr = err
	n.mu.Unlock()
	if worked {
		n.options.Log.Error("applying the log failed; trying again every second", "region", n.options.Region, "err", err)
	}
	return retry.Sleep(ctx, time.Second)
}

// flowsIn returns how many flows the rows have that changes write or replace.
func flowsIn(changes []plan.Change) (n int) {
	for i := range changes {
		for _, edit := range changes[i].Flows {
			n += max(len(edit.Targets), len(edit.OldTargets))
		}
	}
	return n
}

// planBatch plans entries as one batch, or the first of them if they have many flows. It returns the position in the change stream
// after the batch, and the number of deltas that changed nothing readers can see.
func (n *Node) planBatch(ctx context.Context, w *pendingWrite, entries []log.Entry) (b plan.Batch, cursor bus.Cursor, refreshes int, err error) {
	b, cursor = plan.Batch{Region: n.options.Region, Mark: w.mark}, w.cursor
	var all []*graph.Delta
	for i := range entries {
		for j := range entries[i].Deltas {
			d := &entries[i].Deltas[j]
			if d.Task == graph.Rederive || d.Task == graph.RederiveUsers {
				continue
			}
			all = append(all, d)
		}
	}
	// Damaged rows are reported again below, for each delta.
	if err := plan.LoadFor(ctx, n.store, w.state, all...); err != nil && !isDamaged(err) {
		return b, cursor, 0, err
	}
	planned := 0
	add := func(p plan.Planned) {
		b.Add(p)
		planned++
	}
	for i, flows := 0, 0; i < len(entries) && flows < batchFlows; i++ {
		e := &entries[i]
		before, changes := b.Mark.Revision, len(b.Changes)
		for j := range e.Deltas {
			err := n.planOne(ctx, w.state, &e.Deltas[j], add)
			if err != nil && isDeltaError(err) {
				err = n.setAside(e, j, err)
			}
			if err != nil {
				return b, cursor, 0, err
			}
		}
		b.Mark.Position = e.Offset
		flows += flowsIn(b.Changes[changes:])
		if b.Mark.Revision != before && n.streamStore != nil {
			entry, kept := bus.NewEntry(cursor, b.Mark, e.Appended.UnixNano(), b.Changes[changes:])
			kept.Edits = plan.EncodeEdits(b.Changes[changes:])
			b.Stream = append(b.Stream, kept)
			cursor = entry.Cursor()
		}
	}
	b.LogEdits, err = n.log.Edits(w.mark.Position+1, b.Mark.Position)
	return b, cursor, planned - len(b.Changes), err
}

// planOne plans a delta and the lineage derived from it, and calls planned with the results.
func (n *Node) planOne(ctx context.Context, s *plan.State, d *graph.Delta, planned func(plan.Planned)) error {
	switch d.Task {
	case graph.Rederive:
		return n.rederive(ctx, s, d, planned)
	case graph.RederiveUsers:
		return n.scheduleUsers(ctx, d.Node, d.Time)
	}
	if d.Content.Declaration.RemovesFlow() {
		if err := n.activateRemovals(); err != nil {
			return err
		}
	}
	p, err := n.plan(ctx, s, d)
	if err != nil {
		return err
	}
	planned(p)
	if p.Change != nil {
		if err := n.joinDefaultSchemas(ctx, p.Change); err != nil {
			return err
		}
		if err := n.ruleNewNames(p.Change); err != nil {
			return err
		}
		if err := n.keepDroppedTags(ctx, s, d, p.Change, planned); err != nil {
			return err
		}
	}
	return n.derive(ctx, s, d, p, planned)
}

// A deltaError is an error of one delta, not of the store.
type deltaError struct{ error }

func (f deltaError) Unwrap() error { return f.error }

func isDeltaError(err error) bool {
	var f deltaError
	return errors.As(err, &f)
}

// isDamaged reports whether an error is due to damaged data rather than a failing store.
func isDamaged(err error) bool {
	var missing *plan.MissingPartError
	return errors.Is(err, graph.ErrFormat) || errors.As(err, &missing)
}

// plan plans one delta. Errors and panics that are due to the delta are deltaErrors.
func (n *Node) plan(ctx context.Context, s *plan.State, d *graph.Delta) (p plan.Planned, err error) {
	defer func() {
		if r := recover(); r != nil {
			n.logPanic("planning", d, r)
			err = deltaError{fmt.Errorf("planning panicked: %v", r)}
		}
	}()
	if err := plan.LoadFor(ctx, n.store, s, d); err != nil {
		if isDamaged(err) {
			return p, deltaError{err}
		}
		return p, err
	}
	if p, err = n.options.Plan(s, d); err != nil {
		return p, deltaError{err}
	}
	for _, seen := range d.Observed {
		// Facets are split by the store, which cannot set a delta aside, so check them here.
		if err := graph.EachFacet(seen.Facets, func(string, []byte) {}); err != nil {
			return p, deltaError{err}
		}
	}
	return p, nil
}

// logPanic logs a panic that a delta caused.
func (n *Node) logPanic(what string, d *graph.Delta, v any) {
	n.options.Log.Error(what+" panicked", "subject", d.Subject.String(), "origin", d.Origin, "panic", v, "stack", string(debug.Stack()))
}

// setAside stores a delta as a dead letter.
func (n *Node) setAside(e *log.Entry, index int, reason error) error {
	n.options.Log.Error("set aside as a dead letter", "region", n.options.Region, "offset", e.Offset, "index", index, "subject", e.Deltas[index].Subject.String(), "err", reason)
	n.Stats.Dead.Add(1)
	return n.log.AddDeadLetter(log.DeadLetter{Offset: e.Offset, Index: uint32(index), At: e.Appended, Reason: reason.Error(), Delta: e.Deltas[index]})
}
