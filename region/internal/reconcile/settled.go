package reconcile

import (
	"context"

	"headwater/graph"
	"headwater/region/log"
)

// updateSettledLocked computes the settled offset. It takes time in proportion to the pending work.
func (r *Reconciler) updateSettledLocked() {
	settled := r.applied
	if settled < r.replayEnd {
		settled = 0
	}
	for _, s := range r.stages {
		for _, nodes := range [...]map[graph.ID]work{s.pending, s.examining} {
			for _, w := range nodes {
				settled = min(settled, w.cause-1)
			}
		}
	}
	r.settled = min(settled, r.followUps.firstCauseAfter(r.applied)-1)
	r.repeats.forget(r.settled)
}

func (r *Reconciler) movedLocked() {
	close(r.moved)
	r.moved = make(chan struct{})
}

func (r *Reconciler) pendingLocked() (n int) {
	for _, s := range r.stages {
		n += len(s.pending) + len(s.examining)
	}
	return n
}

// Pending returns how many nodes wait to be examined. A node counts once for each stage.
func (r *Reconciler) Pending() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.pendingLocked()
}

// Settled returns the offset up to which all consequences of the log have been applied.
func (r *Reconciler) Settled() uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.settled
}

// WaitSettled blocks until the settled offset has reached an offset. It returns the position that has all consequences.
// While anybody waits, the reconciler does not pause for intake.
func (r *Reconciler) WaitSettled(ctx context.Context, offset uint64) (applied uint64, err error) {
	r.waiters.Add(1)
	defer r.waiters.Add(-1)
	r.mu.Lock()
	r.awaited = max(r.awaited, offset)
	r.mu.Unlock()
	signal(r.hurry)
	return r.wait(ctx, func() bool { return r.settled >= offset })
}

// WaitFollowUps blocks until the log has been applied up to an offset, with the follow-ups that are due to it. It does
// not wait for nodes to be examined. It returns the position that has been applied.
func (r *Reconciler) WaitFollowUps(ctx context.Context, offset uint64) (applied uint64, err error) {
	return r.wait(ctx, func() bool { return r.applied >= offset && r.followUps.firstCauseAfter(r.applied) > offset })
}

func (r *Reconciler) waitApplied(ctx context.Context, offset uint64) error {
	_, err := r.wait(ctx, func() bool { return r.applied >= offset })
	return err
}

// wait blocks until a condition holds, which is called with r.mu held. It returns the applied position of that moment.
func (r *Reconciler) wait(ctx context.Context, holds func() bool) (applied uint64, err error) {
	for {
		r.mu.Lock()
		done, applied, stopped, moved := holds(), r.applied, r.stopped, r.moved
		r.mu.Unlock()
		switch {
		case done:
			return applied, nil
		case stopped:
			return applied, log.ErrClosed
		}
		select {
		case <-moved:
		case <-ctx.Done():
			return applied, ctx.Err()
		}
	}
}
