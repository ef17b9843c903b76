package catalog

import (
	"context"
	"errors"
	"slices"
	"time"
)

// repeat calls step at an interval until the replica is closed. It logs the first error of a series.
func (r *Replica) repeat(interval time.Duration, step func(context.Context) error) {
	ctx := r.lifetime
	for failing := false; ; {
		err := step(ctx)
		if err != nil && !failing && ctx.Err() == nil {
			r.options.Log.Warn("catalog: a step in the background has failed, and will be repeated", "err", err)
		}
		failing = err != nil
		select {
		case <-time.After(interval):
		case <-ctx.Done():
			return
		}
	}
}

// maintainAffiliation takes the next step that this replica's own affiliation needs, if there is one.
func (r *Replica) maintainAffiliation(ctx context.Context) error {
	switch m, in := r.affiliation.Load(), r.received(); {
	case r.failedStart.Load():
		return r.restartRaft(ctx, func() error { return nil })
	case in.outranked != "":
		return r.giveWay(ctx, in.outranked)
	case m.Newcomer:
		return r.advanceNewcomer(ctx)
	case len(m.Pending) > 0:
		return r.resubmit(ctx)
	}
	return r.saveIdentity()
}

// maintainCluster looks for problems of the cluster. At the leader it also finishes joins, and records the identity.
func (r *Replica) maintainCluster(ctx context.Context) error {
	allAnswer := r.compareWithOthers(ctx)
	problems := r.Cluster().Problems
	for _, p := range problems {
		// The other kinds are a part of any start or restart.
		if p.Kind != Unreachable && p.Kind != NoVote && !slices.ContainsFunc(r.loggedProblems, p.isLike) {
			r.options.Log.Error("catalog: "+p.Message, "problem", p.Kind)
		}
	}
	r.loggedProblems = problems
	if !r.Leads() {
		return nil
	}

	var err error
	if allAnswer || r.fsm.state().level >= levelOf(LedgerWrite{}) {
		err = r.recordIdentity(ctx)
	}
	return errors.Join(err, r.exclusively(ctx, func() error { return r.promote(ctx) }))
}

// exclusively calls f while no other change of members, and no restart of raft, is in progress.
func (r *Replica) exclusively(ctx context.Context, f func() error) error {
	select {
	case r.exclusive <- struct{}{}:
		defer func() { <-r.exclusive }()
		return f()
	case <-r.lifetime.Done():
		return ErrClosed
	case <-ctx.Done():
		return ctx.Err()
	}
}
