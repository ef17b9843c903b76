package catalog

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"time"

	"github.com/hashicorp/raft"
)

// An Age tells how stale a replica's State may be.
type Age struct {
	// Leader is the name of the current leader, empty if none is known.
	Leader string
	// Contact is when this replica last heard from the leader: zero if it has
	// not since it started, and the current time if it is the leader itself. A
	// leader that was cut off notices that only after one heartbeat.
	Contact time.Time
	// Applied is the position in raft's log up to which State is complete, Last
	// that of the newest entry that this replica has received.
	Applied, Last uint64
	// CatchingUp is set from a restart until the State has the changes that were
	// made meanwhile. A leader may be known long before it sends them.
	CatchingUp bool
}

// SinceContact returns how long ago the leader was heard, and false if it has
// not been heard since the start.
func (a Age) SinceContact(now time.Time) (time.Duration, bool) {
	return max(0, now.Sub(a.Contact)), !a.Contact.IsZero()
}

// Now returns this replica's current State and its age. It never blocks, and
// works without a quorum and after Close.
func (r *Replica) Now() (*State, Age) {
	if r.affiliation.Load().Newcomer {
		return noCatalog.state, Age{Last: r.raft().LastIndex()}
	}
	_, leader := r.raft().LeaderWithID()
	a := Age{Leader: string(leader), Contact: r.raft().LastContact(), Applied: r.appliedIndex(),
		Last: r.raft().LastIndex(), CatchingUp: r.catchingUp.Load()}
	r.mu.Lock()
	if r.lastLed.After(a.Contact) {
		a.Contact = r.lastLed
	}
	r.mu.Unlock()
	if r.Leads() {
		a.Contact = time.Now()
	}
	return r.newestState(), a
}

// Latest returns a State with every change that any gateway had acknowledged
// when it was called. Unlike Now, it needs a quorum.
func (r *Replica) Latest(ctx context.Context) (*State, error) {
	ctx, cancel := context.WithTimeout(ctx, r.options.ChangeTimeout)
	defer cancel()
	rep, err := r.request(ctx, request{Format: requestFormat, Op: opBarrier}, noReceipt)
	if errors.Is(err, ErrRefused) {
		// The leader runs an older release. What it has sent is the best guess.
		rep.Index, err = r.raft().LastIndex(), nil
	}
	for err == nil && r.appliedIndex() < rep.Index {
		r.awaitLeaderChange(ctx)
		err = ctx.Err()
	}
	if err != nil {
		return nil, fmt.Errorf("get the latest catalog: %w", err)
	}
	return r.fsm.state(), nil
}

// catchUp waits until the State has all that was committed before this replica started.
func (r *Replica) catchUp() {
	r.electIfAlone()
	for !r.closed() {
		_, err := r.Latest(r.lifetime)

		// If only forwarded requests fail, raft's commit index has to do. It is 0 until a leader has sent its own.
		if committed := r.raft().CommitIndex(); err == nil || committed > 0 && r.appliedIndex() >= committed {
			r.catchingUp.Store(false)
			return
		}
		select {
		case <-time.After(r.options.Heartbeat / 10):
		case <-r.lifetime.Done():
		}
	}
}

// Leads reports whether this replica is the leader, as far as it knows.
func (r *Replica) Leads() bool { return r.raft().State() == raft.Leader }

// Watch yields the versions of this replica's State that are newer than after,
// until ctx is done or the replica is closed. It may skip versions while the
// caller is busy, but never the last one. Callers get the State itself from
// Now. If the replica gives way, it yields the lower versions that follow too.
func (r *Replica) Watch(ctx context.Context, after uint64) iter.Seq[uint64] {
	last := r.newestState()
	return func(yield func(uint64) bool) {
		isNew := func(s *State) bool {
			return s.version > after || s.version < last.version || s.replacements != last.replacements
		}
		for r.waitFor(ctx, isNew) == nil {
			last = r.newestState()
			after = last.version
			if !yield(after) {
				return
			}
		}
	}
}

// waitFor blocks until the State satisfies reached, ctx is done or the replica
// is closed.
func (r *Replica) waitFor(ctx context.Context, reached func(*State) bool) error {
	for {
		changed := *r.fsm.changed.Load()
		if reached(r.newestState()) {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return ctx.Err()
		case <-r.lifetime.Done():
			return ErrClosed
		}
	}
}
