package catalog

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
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
//
// All of that survives the loss of a minority of the disks. A replica that has
// founded a second cluster after such a loss gives way (giveway.go), and only
// then do its versions begin again.
type Replica struct {
	options        Options
	config         *raft.Config
	fsm            *fsm
	stores         *stores
	transport      raft.Transport
	closeTransport func() error
	observations   chan raft.Observation
	// saved is the State that was shown before raft started, or nil. See shown.
	saved atomic.Pointer[published]

	// exclusive is full while members are changed, or instance is replaced.
	exclusive   chan struct{}
	instance    atomic.Pointer[instance]
	failedStart atomic.Bool

	// judging guards inbox, and changes of affiliation.
	judging     sync.Mutex
	inbox       inbox
	affiliation atomic.Pointer[affiliation]

	// leftOut is set once others have said that they go on without this replica.
	leftOut atomic.Bool
	// catchingUp is Age.CatchingUp.
	catchingUp atomic.Bool
	// lastLevels has the knownLevel that each gateway has last reported, by its name.
	lastLevels sync.Map

	// These belong to maintainAffiliation and maintainCluster.
	lastProgress   string
	loggedProblems []Problem

	// lifetime ends when Close is called.
	lifetime  context.Context
	end       context.CancelFunc
	closeOnce sync.Once
	closeErr  error // result of Close
	tasks     sync.WaitGroup

	// mu guards the fields below.
	mu sync.Mutex
	// inFlight counts the calls to raft that have no answer yet. New ones only
	// start while running is set.
	inFlight sync.WaitGroup
	running  bool
	// problems are those that compareWithOthers has found.
	problems []Problem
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
	r := &Replica{options: o, config: o.raft(), fsm: newFSM(), observations: make(chan raft.Observation, 256),
		exclusive: make(chan struct{}, 1), leaderChanged: make(chan struct{})}
	if err = r.loadSavedState(); err != nil {
		return nil, fmt.Errorf("catalog: %w", err)
	}
	if r.stores, err = openStores(o.Dir, o.noSync, r.config.Logger); err != nil {
		return nil, fmt.Errorf("catalog: %w", err)
	}
	r.fsm.onPublish, r.fsm.restoredIndex = r.saveState, func() uint64 { return r.stores.lastSnapshot().Index }
	transport, closer, err := openTransport(&o, r.config.Logger)
	if err != nil {
		return nil, fmt.Errorf("catalog: %w", errors.Join(err, r.stores.close()))
	}
	r.transport, r.closeTransport = transport, closer.Close
	r.lifetime, r.end = context.WithCancel(context.Background())
	if err = r.prepare(); err == nil {
		err = r.startRaft()
	}
	if err != nil {
		return nil, fmt.Errorf("catalog: start raft: %w", errors.Join(err, closer.Close(), r.stores.close()))
	}
	r.tasks.Go(r.observe)
	if !r.affiliation.Load().Newcomer { // a newcomer shows no State until it has caught up
		r.catchingUp.Store(true)
		r.tasks.Go(r.catchUp)
	}
	r.tasks.Go(func() { r.repeat(o.Heartbeat/10, r.maintainAffiliation) })
	r.tasks.Go(func() { r.repeat(4*o.Heartbeat, r.maintainCluster) })
	return r, nil
}

// observe tracks raft's observations until the replica is closed. Raft drops
// observations if the channel is full; that only costs time, as
// awaitLeaderChange also polls.
func (r *Replica) observe() {
	for {
		select {
		case <-r.lifetime.Done():
			return
		case ob := <-r.observations:
			r.mu.Lock()
			switch d := ob.Data.(type) {
			case raft.LeaderObservation:
				close(r.leaderChanged)
				r.leaderChanged = make(chan struct{})
			case raft.RaftState:
				if r.leading {
					r.lastLed = time.Now().Add(-r.options.Heartbeat) // the leader's lease
				}
				if r.leading = d == raft.Leader; r.leading {
					r.options.Log.Info("catalog: this gateway is now the leader", "gateway", r.options.Self.Name,
						"cluster", r.affiliation.Load().Cluster)
					r.tasks.Go(func() { r.publishGateways(r.lifetime) })
				}
			}
			r.mu.Unlock()
		}
	}
}

// publishGateways records the URLs of the initial members in the catalog, so
// that gateways that join later can forward requests to them.
func (r *Replica) publishGateways(ctx context.Context) {
	if _, err := r.barrier(ctx); err != nil {
		return // there is another leader by now, which does this
	}
	for _, p := range r.options.InitialMembers {
		if _, known := r.fsm.state().Gateway(p.Name); known || p.URL == "" || !r.isMember(p.Name) {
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

// Close stops the replica after answering the requests in flight. If it is the
// leader, the other gateways elect a new one. Close may be called more than
// once.
func (r *Replica) Close() error {
	r.closeOnce.Do(func() {
		r.end()
		r.exclusive <- struct{}{}
		err := r.stopRaft()
		r.tasks.Wait()
		r.closeErr = errors.Join(err, r.closeTransport(), r.stores.close())
	})
	return r.closeErr
}

// beginRequest adds a call to inFlight, or returns false if raft does not run.
func (r *Replica) beginRequest() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.running {
		r.inFlight.Add(1)
	}
	return r.running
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
