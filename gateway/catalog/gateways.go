package catalog

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/raft"
)

// Join adds a gateway to the cluster, or changes the address of a member. It
// can be called at any member. The new gateway must already be running, opened
// without InitialMembers; it then receives the catalog, and gets its vote once
// it has all of it. If that takes long, Join returns earlier. who is recorded in
// the audit trail.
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
func (r *Replica) Members() []Peer { return r.peers(r.voters()) }

// servers returns the members in raft's newest configuration, with or without a
// vote. The caller must not modify them.
func (r *Replica) servers() []raft.Server { return r.raft().GetConfiguration().Configuration().Servers }

// voters returns the servers that have a vote.
func (r *Replica) voters() []raft.Server {
	return slices.DeleteFunc(slices.Clone(r.servers()), func(s raft.Server) bool { return s.Suffrage != raft.Voter })
}

// anyVoter implements gate.Gateway.AnyVoter.
func (r *Replica) anyVoter() string {
	if voters := r.voters(); len(voters) > 0 {
		return string(voters[0].ID)
	}
	return ""
}

// peers returns servers with their URLs, sorted by name.
func (r *Replica) peers(servers []raft.Server) []Peer {
	var out []Peer
	for _, s := range servers {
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
	if g, ok := r.newestState().Gateway(p.Name); ok {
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
