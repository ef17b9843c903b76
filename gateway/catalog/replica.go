package catalog

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// A Replica is one gateway's copy of the catalog, replicated with raft. It is
// safe for concurrent use.
//
// It guarantees:
//
//  1. If Change returns no error, a majority of the gateways has stored the
//     change.
//  2. If Change returns ErrRefused or ErrNoQuorum, the change was not made and
//     will not be. Any doubt is an ErrOutcomeUnknown, after which the same
//     command can be sent again safely.
//  3. The versions that Now returns never decrease, also across restarts with
//     the same Dir.
//  4. Reads need neither a leader nor a quorum; Age says how stale they may
//     be.
//  5. After Watch has yielded a version, Now returns a State that is at least
//     as new. Watch may skip versions, but not the last one.
type Replica struct {
	options Options
	fsm     *fsm
	raft    *raft.Raft
	stores  *stores
	// saved is the State that was loaded from the state file, or nil. See
	// newestState.
	saved        *State
	transport    interface{ Close() error }
	observer     *raft.Observer
	observations chan raft.Observation

	closing   chan struct{}
	closeOnce sync.Once
	closeErr  error // result of Close
	tasks     sync.WaitGroup

	// mu guards the fields below.
	mu sync.Mutex
	// inFlight counts the calls to raft that have no answer yet. No new ones
	// start once stopped is set.
	inFlight sync.WaitGroup
	stopped  bool
	// unreachable has the gateways that do not answer this replica's
	// heartbeats, if it is the leader.
	unreachable map[raft.ServerID]bool
	// leaderChanged is closed, and replaced, when the leader changes.
	leaderChanged chan struct{}
	// leading is set while this replica is the leader. lastLed is the latest
	// time at which it certainly was, if it was one before.
	leading bool
	lastLed time.Time
}

// Open starts a replica. The caller must close it.
func Open(o Options) (_ *Replica, err error) {
	if err := o.Validate(); err != nil {
		return nil, fmt.Errorf("catalog: %w", err)
	}
	config := o.raft()
	r := &Replica{options: o, fsm: newFSM(), observations: make(chan raft.Observation, 256),
		closing: make(chan struct{}), unreachable: map[raft.ServerID]bool{}, leaderChanged: make(chan struct{})}
	r.fsm.onPublish = r.saveState
	if err = r.loadSavedState(); err != nil {
		return nil, fmt.Errorf("catalog: %w", err)
	}
	if r.stores, err = openStores(o.Dir, o.noSync, config.Logger); err != nil {
		return nil, fmt.Errorf("catalog: %w", err)
	}
	transport, closer, err := openTransport(&o, config.Logger)
	if err != nil {
		return nil, fmt.Errorf("catalog: %w", errors.Join(err, r.stores.close()))
	}
	r.transport = closer
	newcomer, err := r.start(config, transport)
	if err != nil {
		return nil, fmt.Errorf("catalog: start raft: %w", errors.Join(err, closer.Close(), r.stores.close()))
	}
	r.observer = raft.NewObserver(r.observations, false, func(ob *raft.Observation) bool {
		switch ob.Data.(type) {
		case raft.LeaderObservation, raft.RaftState, raft.FailedHeartbeatObservation, raft.ResumedHeartbeatObservation:
			return true
		}
		return false
	})
	r.raft.RegisterObserver(r.observer)
	r.tasks.Go(r.observe)
	if newcomer != nil {
		r.tasks.Go(func() { r.settle(newcomer, config) })
	}
	return r, nil
}

// start starts raft. Without data, a single initial member forms a cluster, and
// one of several is a newcomer, which start returns.
func (r *Replica) start(config *raft.Config, t raft.Transport) (n *newcomer, err error) {
	if err := r.startFromSeed(t); err != nil {
		return nil, err
	}
	s := r.stores
	hasData, err := raft.HasExistingState(s.log, s.votes, s.snapshots)
	if err != nil {
		return nil, err
	}
	isNewcomer, err := r.isNewcomer(hasData)
	if err != nil {
		return nil, err
	}
	if isNewcomer {
		n = guard(t, r.closing)
		patient := *config // does not stand for election
		patient.HeartbeatTimeout, patient.ElectionTimeout = never, never
		r.raft, err = raft.NewRaft(&patient, r.fsm, s.log, s.votes, s.snapshots, n)
		return n, err
	}
	if !hasData && len(r.options.InitialMembers) > 0 {
		if err := raft.BootstrapCluster(config, s.log, s.votes, s.snapshots, t, r.initialConfiguration()); err != nil {
			return nil, err
		}
	}
	r.raft, err = raft.NewRaft(config, r.fsm, s.log, s.votes, s.snapshots, t)
	return nil, err
}

// never is longer than any election takes.
const never = 365 * 24 * time.Hour

// observe tracks raft's observations until the replica is closed. Raft drops
// observations if the channel is full; that only costs time, as
// awaitLeaderChange also polls.
func (r *Replica) observe() {
	for {
		select {
		case <-r.closing:
			return
		case ob := <-r.observations:
			r.mu.Lock()
			switch d := ob.Data.(type) {
			case raft.LeaderObservation:
				close(r.leaderChanged)
				r.leaderChanged = make(chan struct{})
			case raft.RaftState:
				clear(r.unreachable)
				if r.leading {
					r.lastLed = time.Now().Add(-r.options.Heartbeat) // the leader's lease
				}
				if r.leading = d == raft.Leader; r.leading {
					r.options.Log.Info("catalog: this gateway is now the leader", "gateway", r.options.Self.Name)
					r.tasks.Go(r.publishGateways)
				}
			case raft.FailedHeartbeatObservation:
				r.unreachable[d.PeerID] = true
			case raft.ResumedHeartbeatObservation:
				delete(r.unreachable, d.PeerID)
			}
			r.mu.Unlock()
		}
	}
}

// publishGateways records the URLs of the initial members in the catalog, so
// that gateways that join later can forward requests to them.
func (r *Replica) publishGateways() {
	ctx, cancel := r.untilClosed()
	defer cancel()
	if r.raft.Barrier(r.options.ChangeTimeout).Error() != nil {
		return // there is another leader by now, which does this
	}
	for _, p := range r.options.InitialMembers {
		if _, known := r.fsm.current.Load().state.Gateway(p.Name); known || p.URL == "" || !r.isMember(p.Name) {
			continue
		}
		_, err := r.Change(ctx, Command{Who: "gateway " + r.options.Self.Name, Change: SetGateway{Gateway{p.Name, p.URL}}})
		if err != nil {
			r.options.Log.Warn("catalog: cannot record the URL of a gateway yet; the next leader will retry",
				"gateway", p.Name, "err", err)
			return
		}
	}
}

// untilClosed returns a context that is cancelled when the replica is closed.
func (r *Replica) untilClosed() (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(context.Background())
	stop := make(chan struct{})
	r.tasks.Go(func() {
		select {
		case <-r.closing:
			cancel()
		case <-stop:
		}
	})
	return ctx, sync.OnceFunc(func() { cancel(); close(stop) })
}

// Close stops the replica after answering the requests in flight. If it is the
// leader, the other gateways elect a new one. Close may be called more than
// once.
func (r *Replica) Close() error {
	r.closeOnce.Do(func() {
		r.mu.Lock()
		r.stopped = true
		r.mu.Unlock()
		close(r.closing)
		// Raft may leave waiting calls without an answer when it shuts down.
		// While it runs, none waits for long, as a leader without followers
		// steps down.
		r.inFlight.Wait()
		r.raft.DeregisterObserver(r.observer)
		err := r.raft.Shutdown().Error()
		r.tasks.Wait()
		r.closeErr = errors.Join(err, r.transport.Close(), r.stores.close())
	})
	return r.closeErr
}

// beginRequest adds a call to inFlight, or returns false if the replica is
// closed.
func (r *Replica) beginRequest() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.stopped {
		r.inFlight.Add(1)
	}
	return !r.stopped
}

// await calls answer, which blocks on raft, and returns its error. If ctx is
// done first, done is false and answer continues in the background until Close.
func (r *Replica) await(ctx context.Context, answer func() error) (err error, done bool) {
	if !r.beginRequest() {
		return ErrClosed, true
	}
	got := make(chan error, 1)
	go func() {
		defer r.inFlight.Done()
		got <- answer()
	}()
	select {
	case err := <-got:
		return err, true
	case <-ctx.Done():
		return ctx.Err(), false
	}
}

// awaitLeaderChange waits until the leader changes, but not longer than a fifth
// of a heartbeat.
func (r *Replica) awaitLeaderChange(ctx context.Context) {
	r.mu.Lock()
	changed := r.leaderChanged
	r.mu.Unlock()
	t := time.NewTimer(r.options.Heartbeat / 5)
	defer t.Stop()
	select {
	case <-changed:
	case <-t.C:
	case <-ctx.Done():
	}
}
