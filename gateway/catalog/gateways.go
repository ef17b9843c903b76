package catalog

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

// Join adds a gateway to the cluster, or changes the address of a member. It
// can be called at any member. The new gateway must already be running, opened
// without InitialMembers; it then receives the catalog. who is recorded in the
// audit trail.
func (r *Replica) Join(ctx context.Context, who string, p Peer) error {
	err := checkIdentifier("gateway", p.Name)
	if err == nil {
		err = checkText("raft address", p.Address, 300)
	}
	if err == nil {
		err = checkText("url", p.URL, 2000)
	}
	if err == nil {
		_, err = r.request(ctx, request{Format: requestFormat, Op: "join", Peer: p, Who: who}, noReceipt)
	}
	if err != nil {
		return fmt.Errorf("add gateway %q: %w", p.Name, err)
	}
	return nil
}

// Leave removes a gateway from the cluster: this one, another one, or a dead
// one. It can be called at any member. A leader first transfers leadership. The
// process of the removed gateway should be stopped; until then it answers reads
// from a State that no longer changes.
func (r *Replica) Leave(ctx context.Context, who, name string) error {
	_, err := r.request(ctx, request{Format: requestFormat, Op: "leave", Peer: Peer{Name: name}, Who: who}, noReceipt)
	if err != nil {
		return fmt.Errorf("remove gateway %q: %w", name, err)
	}
	return nil
}

// noReceipt is for requests that have no receipt, because repeating them is
// harmless.
func noReceipt() (Result, bool, error) { return Result{}, false, nil }

// Members returns the voting gateways that this replica knows, sorted by name.
func (r *Replica) Members() []Peer {
	f := r.raft.GetConfiguration()
	if f.Error() != nil {
		return nil
	}
	var out []Peer
	for _, s := range f.Configuration().Servers {
		out = append(out, r.peer(s))
	}
	slices.SortFunc(out, func(a, b Peer) int { return strings.Compare(a.Name, b.Name) })
	return out
}

func (r *Replica) isMember(name string) bool {
	return slices.ContainsFunc(r.Members(), func(p Peer) bool { return p.Name == name })
}

// peer adds the URL of a gateway, from the catalog or else from the initial
// members.
func (r *Replica) peer(s raft.Server) Peer {
	p := Peer{Name: string(s.ID), Address: string(s.Address)}
	if g, ok := r.fsm.current.Load().state.Gateway(p.Name); ok {
		p.URL = g.URL
		return p
	}
	for _, f := range r.options.InitialMembers {
		if f.Name == p.Name {
			p.URL = f.URL
		}
	}
	return p
}

// join performs Join at the leader.
func (r *Replica) join(ctx context.Context, p Peer, who string) reply {
	members := r.Members()
	for _, m := range members {
		if m.Name != p.Name && m.Address == p.Address {
			return failed(failureRefused,
				fmt.Errorf("raft address %s is already used by gateway %q", p.Address, m.Name))
		}
		if m.Name == p.Name && m.Address == p.Address {
			return r.proposeChange(ctx, who, SetGateway{Gateway{p.Name, p.URL}})
		}
	}
	level, err := r.committedLevel(ctx)
	if err != nil {
		return failed(failureNotDone, err)
	}
	if err := r.confirmLevel(ctx, p, level); err != nil {
		return failed(failureRefused, fmt.Errorf("a new gateway must know all commands that are in use, but %w", err))
	}
	// The new gateway counts towards the quorum at once, so the reachable
	// members must be a majority of the larger cluster.
	if down := r.unreachableAmong(members); len(members)+1-len(down) <= (len(members)+1)/2 {
		return failed(failureRefused, fmt.Errorf(
			"no quorum with it: %d of %d gateways do not respond (%v); remove those first",
			len(down), len(members)+1, down))
	}
	err, done := r.await(ctx, func() error {
		return r.raft.AddVoter(raft.ServerID(p.Name), raft.ServerAddress(p.Address), 0, r.options.ChangeTimeout).Error()
	})
	if !done || err != nil {
		return failed(classifyRaftError(err), err)
	}
	r.options.Log.Info("catalog: gateway joined", "gateway", p.Name, "address", p.Address, "who", who)
	return r.proposeChange(ctx, who, SetGateway{Gateway{p.Name, p.URL}})
}

// leave performs Leave at the leader.
func (r *Replica) leave(ctx context.Context, name, who string) reply {
	members := r.Members()
	if !slices.ContainsFunc(members, func(p Peer) bool { return p.Name == name }) {
		return r.proposeChange(ctx, who, RemoveGateway{name})
	}
	left := slices.DeleteFunc(members, func(p Peer) bool { return p.Name == name })
	if len(left) == 0 {
		return failed(failureRefused, fmt.Errorf("gateway %q is the last one", name))
	}
	if down := r.unreachableAmong(left); len(left)-len(down) <= len(left)/2 {
		return failed(failureRefused, fmt.Errorf(
			"no quorum without it: %d of the other %d gateways do not respond (%v); remove those first",
			len(down), len(left), down))
	}
	if name == r.options.Self.Name {
		err, _ := r.await(ctx, func() error { return r.raft.LeadershipTransfer().Error() })
		if err == nil {
			err = fmt.Errorf("%w: it is leaving and has transferred leadership", ErrNotLeader)
		}
		return failed(failureNotDone, err)
	}
	err, done := r.await(ctx, func() error {
		return r.raft.RemoveServer(raft.ServerID(name), 0, r.options.ChangeTimeout).Error()
	})
	if !done || err != nil {
		return failed(classifyRaftError(err), err)
	}
	r.options.Log.Info("catalog: gateway left", "gateway", name, "who", who)
	return r.proposeChange(ctx, who, RemoveGateway{name})
}

// proposeChange records a change of membership in the catalog, so that the
// other gateways learn the URL and the audit trail shows it.
func (r *Replica) proposeChange(ctx context.Context, who string, do Change) reply {
	b, err := Command{ID: rand.Text(), BaseSeq: r.fsm.current.Load().state.Seq(), Who: who,
		At: time.Now().UnixNano(), Change: do}.Encode()
	if err != nil {
		return failed(failureRefused, err)
	}
	return r.propose(ctx, b)
}

// unreachableAmong returns which of the peers do not answer this leader's
// heartbeats.
func (r *Replica) unreachableAmong(peers []Peer) []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	var out []string
	for _, p := range peers {
		if r.unreachable[raft.ServerID(p.Name)] {
			out = append(out, p.Name)
		}
	}
	return out
}
