package catalog

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// changeMembers makes a change of members at the leader. Changes take turns, and each sees the result of the last.
func (r *Replica) changeMembers(ctx context.Context, change func() error) reply {
	began := false
	err := r.exclusively(ctx, func() error {
		if _, err := r.barrier(ctx); err != nil {
			return err
		}
		began = true
		return change()
	})
	switch {
	case err == nil:
		return reply{Format: requestFormat}
	case !began:
		return failed(failureNotDone, err)
	case errors.Is(err, ErrRefused) && ctx.Err() == nil:
		return failed(failureRefused, err)
	}
	return failed(classifyRaftError(err), err)
}

// reconfigure waits for a change of raft's configuration.
func (r *Replica) reconfigure(ctx context.Context, change func(*raft.Raft) raft.Future) error {
	err, _ := r.await(ctx, func() error { return change(r.raft()).Error() })
	return err
}

// join performs Join at the leader. The gateway is added without a vote, so that it costs no quorum if it fails.
func (r *Replica) join(ctx context.Context, p Peer, who string) error {
	r.publishGateways(ctx) // the new gateway can't know their URLs otherwise
	if members := r.peers(r.servers()); !slices.Contains(members, p) {
		if err := r.checkJoin(ctx, p, members); err != nil {
			return err
		}
		if len(members) == 1 && members[0].Name != p.Name {
			if err := r.correctOwnAddresses(ctx, members[0], who); err != nil {
				return err
			}
		}
		if err := r.setAddresses(ctx, p, who); err != nil {
			return err
		}
		r.options.Log.Info("catalog: gateway joined", "gateway", p.Name, "address", p.Address, "who", who)
	}

	// It usually has the catalog in a moment. Otherwise maintainCluster gives it its vote, at whichever leader.
	ctx, cancel := context.WithTimeout(ctx, 6*r.options.Heartbeat)
	defer cancel()
	for r.promote(ctx) == nil && !r.isMember(p.Name) && ctx.Err() == nil && !r.closed() {
		r.awaitLeaderChange(ctx)
	}
	return nil
}

// setAddresses records where a gateway is. If it is no member, it becomes one without a vote.
func (r *Replica) setAddresses(ctx context.Context, p Peer, who string) error {
	if err := r.proposeChange(ctx, who, SetGateway{Gateway{p.Name, p.URL}}); err != nil {
		return err
	}
	return r.reconfigure(ctx, func(node *raft.Raft) raft.Future {
		return node.AddNonvoter(raft.ServerID(p.Name), raft.ServerAddress(p.Address), 0, r.options.ChangeTimeout)
	})
}

// correctOwnAddresses replaces the recorded addresses of a single gateway by those of its settings, unless they work.
// Nobody has used them so far, and they may still be those of its first start, on loopback.
func (r *Replica) correctOwnAddresses(ctx context.Context, recorded Peer, who string) error {
	self := r.options.Self
	if recorded == self || r.ask(ctx, recorded).err == nil && r.probe(recorded) == nil {
		return nil
	}
	return r.setAddresses(ctx, self, who)
}

// checkJoin refuses a gateway that does not answer at both of its addresses, or has the data of another cluster.
func (r *Replica) checkJoin(ctx context.Context, p Peer, members []Peer) error {
	if len(members) == 1 && members[0].Name == p.Name {
		return nil // the addresses of a single gateway are checked when a second one joins
	}
	isMember, hasMoved := false, true
	for _, m := range members {
		if m.Name == p.Name {
			isMember, hasMoved = true, m.Address != p.Address
		} else if m.Address == p.Address {
			return refused("raft address %s is already used by gateway %q", p.Address, m.Name)
		}
	}

	a := r.ask(ctx, p)
	isOurs := a.Cluster != "" && a.Cluster == r.identity().Cluster
	isEmpty := a.Cluster == "" && (!a.hasData || a.Newcomer && a.Last == 0)
	switch {
	case a.err != nil:
		return refused("gateway %q does not answer at its URL %s: %v", p.Name, p.URL, a.err)
	case !isMember && !isOurs && !isEmpty && !a.Disposable:
		return refused("gateway %q has a catalog that is not known to be this cluster's; start it on an empty folder "+
			"with --first -", p.Name)
	}
	if err := r.confirmLevel(ctx, p, r.fsm.state().level); err != nil {
		return refused("a new gateway must know all commands that are in use, but %v", err)
	}
	if self := r.options.Self; !hasMoved || p.Name == self.Name && p.Address == self.Address {
		return nil
	}
	if err, _ := r.await(ctx, func() error { return r.probe(p) }); err != nil {
		return refused("gateway %q does not answer at the raft address %s; use that of its --raft (%v)",
			p.Name, p.Address, err)
	}
	return nil
}

// probe tries the raft address of a gateway. If that has restarted, each pooled connection fails once, and at once.
func (r *Replica) probe(p Peer) (err error) {
	began := time.Now()
	for range pooledConnections + 1 {
		err = r.instance.Load().gate.Probe(raft.ServerID(p.Name), raft.ServerAddress(p.Address))
		if err == nil || time.Since(began) > 2*r.options.Heartbeat {
			break
		}
	}
	return err
}

// promote gives a vote to the members that have caught up. r.exclusive must be held.
func (r *Replica) promote(ctx context.Context) error {
	for _, s := range r.servers() {
		if s.Suffrage == raft.Voter {
			continue
		}
		// It need not have the entries that are in flight, or it would never vote under a steady load.
		stored, _ := r.progressOf(s.ID)
		isBehind := stored == 0 || stored+uint64(r.config.MaxAppendEntries) < r.raft().CommitIndex()
		if isBehind || len(r.unableToVote(ctx, []Peer{r.peer(s)})) > 0 {
			continue
		}
		if err := r.reconfigure(ctx, func(node *raft.Raft) raft.Future {
			return node.AddVoter(s.ID, s.Address, 0, r.options.ChangeTimeout)
		}); err != nil {
			return fmt.Errorf("give gateway %q its vote: %w", s.ID, err)
		}
		r.options.Log.Info("catalog: gateway has caught up, and votes", "gateway", s.ID)
	}
	return nil
}

// leave performs Leave at the leader.
func (r *Replica) leave(ctx context.Context, name, who string) error {
	if r.isMember(name) {
		left := slices.DeleteFunc(r.Members(), func(p Peer) bool { return p.Name == name })
		if len(left) == 0 {
			return refused("gateway %q is the last one", name)
		}
		if down := r.unableToVote(ctx, left); len(left)-len(down) <= len(left)/2 {
			return refused("no quorum without it: %d of the other %d gateways do not respond or lack the catalog "+
				"(%v); remove those first", len(down), len(left), down)
		}
	}
	if name == r.options.Self.Name {
		if err := r.reconfigure(ctx, (*raft.Raft).LeadershipTransfer); err != nil {
			return fmt.Errorf("%w once it has left, but: %w", ErrNotLeader, err)
		}
		return fmt.Errorf("%w: it is leaving and has transferred leadership", ErrNotLeader)
	}
	if slices.Contains(namesOf(r.servers()), name) {
		if err := r.reconfigure(ctx, func(node *raft.Raft) raft.Future {
			return node.RemoveServer(raft.ServerID(name), 0, r.options.ChangeTimeout)
		}); err != nil {
			return err
		}
		r.options.Log.Info("catalog: gateway left", "gateway", name, "who", who)
	}
	return r.proposeChange(ctx, who, RemoveGateway{name})
}

// proposeChange records a change of members in the catalog, so that the other gateways learn the URL and the audit
// trail shows it.
func (r *Replica) proposeChange(ctx context.Context, who string, do Change) error {
	c := Command{ID: rand.Text(), BaseSeq: r.fsm.state().Seq(), Who: who, At: time.Now().UnixNano(), Change: do}
	b, err := c.Encode()
	if err != nil {
		return err
	}
	return r.propose(ctx, b).err()
}

// unableToVote returns which of the peers do not answer this leader, or lack the catalog.
func (r *Replica) unableToVote(ctx context.Context, peers []Peer) (names []string) {
	answers, cluster := r.askAll(ctx, peers), r.identity().Cluster

	// A new leader may still be waiting for the first answers to its heartbeats.
	ctx, cancel := context.WithTimeout(ctx, r.options.Heartbeat)
	defer cancel()
	isReached := func(name string) bool {
		for {
			if _, reached := r.progressOf(raft.ServerID(name)); reached || ctx.Err() != nil {
				return reached
			}
			r.awaitLeaderChange(ctx)
		}
	}
	for _, a := range answers {
		if !a.canVote(cluster) || !isReached(a.peer.Name) {
			names = append(names, a.peer.Name)
		}
	}
	return names
}

// progressOf returns the last entry that a gateway has acknowledged to this leader, and whether it has answered lately.
func (r *Replica) progressOf(id raft.ServerID) (stored uint64, reached bool) {
	current := r.instance.Load()
	stored, contact := current.gate.Progress(id, current.raft.CurrentTerm())
	return stored, time.Since(contact) < r.options.Heartbeat
}
