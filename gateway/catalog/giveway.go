package catalog

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// A gateway that has lost its disk may found a cluster, and accept changes, before its former cluster reaches it. It
// then gives way:
//
//  1. It saves its catalog to a file, and its changes in its affiliation.
//  2. It deletes raft's data, and starts again as a newcomer.
//  3. Once it has caught up, it submits each change again that overwrites nothing which its author could not see.
//     The others are kept, and are a problem of the cluster until an admin dismisses them.

// A formerChange is a change that a cluster accepted before it gave way.
type formerChange struct {
	Effect AuditEntry `json:"effect"`
	// Command is encoded. It is nil if raft's log no longer had it.
	Command []byte `json:"command,omitempty"`
}

// isDecision reports whether a change was somebody's decision, and not the gateways' own bookkeeping.
func (e AuditEntry) isDecision() bool {
	switch e.What {
	case SetGateway{}.kind(), RemoveGateway{}.kind(), GrantTerm{}.kind(), RecordQuality{}.kind():
		return false
	case BeginGeneration{}.kind():
		return !strings.HasPrefix(e.Who, "gateway ")
	}
	return true
}

// unused reports whether the catalog has never had a decision.
func (s *State) unused() bool {
	return s.version == uint64(len(s.audit)) && !slices.ContainsFunc(s.audit, (*AuditEntry).isDecision)
}

// lastChange returns the newest entry of the audit trail. The version must not be 0.
func (s *State) lastChange() AuditEntry { return *s.audit[len(s.audit)-1] }

// formerFile returns the name of the file with the catalog of a cluster that has given way.
func (r *Replica) formerFile(cluster string) string {
	return filepath.Join(r.options.Dir, "former-"+cluster+".ndjson")
}

// giveWay leaves this replica's cluster for that of another gateway.
func (r *Replica) giveWay(ctx context.Context, to string) error {
	return r.restartRaft(ctx, func() error {
		m := *r.affiliation.Load()
		if !r.identity().Provisional {
			return nil // a gateway has joined meanwhile
		}
		state, changes, err := r.formerChanges()
		if err == nil && !state.unused() && r.options.Dir != "" {
			err = writeSnapshot(r.formerFile(m.Cluster), state)
		}
		if err != nil {
			return fmt.Errorf("save the catalog before giving way to the cluster of gateway %q: %w", to, err)
		}
		r.options.Log.Warn("catalog: this gateway founded a cluster on an empty folder, but is a member of another; "+
			"it gives way, and will submit its changes again", "reachedBy", to, "changes", len(changes))
		return r.storeAffiliation(affiliation{
			Newcomer: true, Former: m.Cluster, Discard: true, Pending: slices.Concat(m.Pending, changes), Kept: m.Kept,
		})
	})
}

// formerChanges returns the State at the end of raft's log, and the decisions that have led to it.
func (r *Replica) formerChanges() (*State, []formerChange, error) {
	state, commands, err := r.stores.history()
	if err != nil {
		return nil, nil, err
	}
	var changes []formerChange
	for _, e := range state.audit {
		changes = append(changes, formerChange{Effect: *e})
	}
	for _, command := range commands {
		before := state.version
		state, _, _ = state.ApplyEncoded(command) // a refusal makes no version
		if state.version > before {
			changes = append(changes, formerChange{state.lastChange(), command})
		}
	}
	return state, slices.DeleteFunc(changes, func(c formerChange) bool { return !c.Effect.isDecision() }), nil
}

// discardFormer deletes the data of a cluster that has given way, if there are any. Raft must not run.
func (r *Replica) discardFormer() error {
	if !r.affiliation.Load().Discard {
		return nil
	}
	err := r.stores.clear()
	if r.options.Dir != "" {
		err = errors.Join(err, os.RemoveAll(filepath.Join(r.options.Dir, stateFile)))
	}
	if err != nil {
		return fmt.Errorf("delete the log of the cluster that has given way: %w", err)
	}
	r.saved.Store(nil)
	r.fsm.replacements.Add(1)
	return r.updateAffiliation(func(m *affiliation) { m.Discard = false })
}

// resubmit submits the pending changes in order. If it is interrupted, their IDs make it safe to begin again.
func (r *Replica) resubmit(ctx context.Context) error {
	m := r.affiliation.Load()
	var kept []AuditEntry
	for _, c := range m.Pending {
		attrs := []any{"what", c.Effect.What, "of", c.Effect.Of, "who", c.Effect.Who}
		switch err := r.resubmitOne(ctx, c); {
		case errors.Is(err, ErrRefused):
			kept = append(kept, c.Effect)
			r.options.Log.Error("catalog: a change that this gateway accepted alone is not in effect",
				append(attrs, "value", c.Effect.After, "err", err, "catalog", r.formerFile(m.Former))...)
		case err != nil:
			return err
		default:
			r.options.Log.Info("catalog: the cluster has a change that this gateway accepted alone", attrs...)
		}
	}
	return r.updateAffiliation(func(m *affiliation) { m.Pending, m.Kept = nil, slices.Concat(m.Kept, kept) })
}

// resubmitOne returns an ErrRefused if a change has to be kept.
func (r *Replica) resubmitOne(ctx context.Context, former formerChange) error {
	if former.Command == nil {
		return refused("the log no longer has its command")
	}
	c, err := DecodeCommand(former.Command)
	if err != nil {
		return err
	}
	state, err := r.Latest(ctx)
	if err != nil {
		return err
	}

	// Try it on the cluster's State, to see what it would replace.
	c.BaseSeq = state.seq
	next, _, err := state.Apply(c)
	switch {
	case err != nil || next.version == state.version:
		return err
	case next.lastChange().Before != former.Effect.Before:
		return refused("the cluster has another value")
	}
	_, err = r.Change(ctx, c)
	return err
}

// DismissKept forgets the changes in Cluster.Kept, and returns how many there were. who is logged.
func (r *Replica) DismissKept(who string) (n int, err error) {
	err = r.updateAffiliation(func(m *affiliation) { n, m.Kept = len(m.Kept), nil })
	if err == nil && n > 0 {
		r.options.Log.Info("catalog: the kept changes were dismissed", "changes", n, "who", who)
	}
	return n, err
}
