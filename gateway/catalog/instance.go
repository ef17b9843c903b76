package catalog

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"headwater/gateway/catalog/internal/gate"
)

// An instance is raft from one start to its shutdown. A replica starts another when it changes its cluster.
type instance struct {
	raft *raft.Raft
	gate *gate.Transport
	// applied is the last result of appliedIndex, which saves reading the same entries again.
	applied atomic.Uint64
}

// raft returns the newest instance of raft, which may have been shut down.
func (r *Replica) raft() *raft.Raft { return r.instance.Load().raft }

// never is longer than any election takes.
const never = 365 * 24 * time.Hour

// startRaft starts an instance on what the stores have.
func (r *Replica) startRaft() error {
	if err := r.discardFormer(); err != nil {
		return err
	}

	// Raft applies its snapshot and its log again. Readers keep the State that they had meanwhile.
	if !r.affiliation.Load().Newcomer {
		r.saved.Store(r.shown())
	}
	r.fsm.publish(New(), 0)
	r.judging.Lock()
	r.inbox = inbox{}
	r.judging.Unlock()
	r.leftOut.Store(false)

	config := *r.config
	if r.affiliation.Load().Newcomer {
		config.HeartbeatTimeout, config.ElectionTimeout = never, never // it must not stand for election
	}
	started := make(chan struct{})
	defer close(started)
	guard := gate.New(r.transport, gate.Gateway{
		Name: r.options.Self.Name, Receive: r.receive, AnyVoter: r.anyVoter,
		Identity: func() gate.Identity {
			<-started // raft runs before NewRaft returns
			return r.identity()
		},
		Barrier: func() (uint64, error) { return r.barrier(context.Background()) },
	})
	node, err := raft.NewRaft(&config, r.fsm, r.stores.log, r.stores.votes, r.stores.snapshots, guard)
	if err != nil {
		return err
	}
	node.RegisterObserver(raft.NewObserver(r.observations, false, func(ob *raft.Observation) bool {
		switch ob.Data.(type) {
		case raft.LeaderObservation, raft.RaftState:
			return true
		}
		return false
	}))
	r.instance.Store(&instance{raft: node, gate: guard})
	r.mu.Lock()
	r.running = true
	r.mu.Unlock()
	guard.Start()
	return nil
}

// stopRaft shuts raft down, if it runs, after it has answered the calls in flight.
func (r *Replica) stopRaft() error {
	r.mu.Lock()
	wasRunning := r.running
	r.running = false
	r.mu.Unlock()
	if !wasRunning {
		return nil
	}
	// Raft may leave waiting calls without an answer when it shuts down. While it runs, none waits for long, as a
	// leader without followers steps down.
	r.inFlight.Wait()
	current := r.instance.Load()
	current.gate.Stop()
	return current.raft.Shutdown().Error()
}

// restartRaft calls change while raft is stopped. Raft starts again even if that fails.
func (r *Replica) restartRaft(ctx context.Context, change func() error) error {
	return r.exclusively(ctx, func() error {
		err := r.stopRaft()
		if err == nil {
			err = change()
		}
		startErr := r.startRaft()
		r.failedStart.Store(startErr != nil)
		return errors.Join(err, startErr)
	})
}

// barrier has this replica commit an entry as the leader and apply all before it, and returns the entry's index.
func (r *Replica) barrier(ctx context.Context) (uint64, error) {
	var f raft.Future
	err, _ := r.await(ctx, func() error {
		f = r.raft().Barrier(r.options.Heartbeat)
		return f.Error()
	})
	if err != nil {
		return 0, err
	}
	return f.(raft.IndexFuture).Index(), nil
}

// appliedIndex returns the position in the log up to which raft's State is complete. Raft's own AppliedIndex also
// counts the commands that it has only queued for the state machine.
func (r *Replica) appliedIndex() uint64 {
	current := r.instance.Load()
	index := max(current.applied.Load(), r.fsm.current.Load().index)
	for queued := current.raft.AppliedIndex(); index < queued; index++ {
		var next raft.Log
		if r.stores.log.GetLog(index+1, &next) != nil || next.Type == raft.LogCommand {
			break
		}
	}
	current.applied.Store(index)
	return index
}
