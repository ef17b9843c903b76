package catalog

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/raft"

	"headwater/gateway/catalog/internal/gate"
)

// Recover ends the loss of a quorum: this replica founds a new cluster with all that its log has. The members that run
// without data join it, and the others are removed. Changes that only lost gateways had are lost.
//
// name must be that of this gateway, and without must name the members that do not answer. It returns an ErrRefused
// if the cluster could go on by itself, or if another gateway has more of the log.
func (r *Replica) Recover(ctx context.Context, who, name string, without []string) error {
	if name != r.options.Self.Name {
		return refused("this is gateway %q; send the request to gateway %q itself", r.options.Self.Name, name)
	}
	others := r.askAll(ctx, r.peers(r.servers()))
	if err := checkRecovery(r.report(), others, r.Members(), without); err != nil {
		return err
	}

	// The identity comes first. After a crash between the steps, the old members can no longer reach this log.
	err := r.restartRaft(ctx, func() error {
		id := gate.Identity{Cluster: rand.Text()}
		if err := r.updateAffiliation(func(m *affiliation) { m.Identity = id }); err != nil {
			return err
		}
		r.options.Log.Warn("catalog: recovering from a lost quorum as a new cluster", "cluster", id.Cluster, "who", who)
		s, alone := r.stores, configurationOf(r.options.Self)
		return raft.RecoverCluster(r.config, newFSM(), s.log, s.votes, s.snapshots, r.transport, alone)
	})
	if err != nil {
		return fmt.Errorf("recover the cluster: %w", err)
	}

	// Each step has its own time limit, and none should be left out because the client has gone.
	ctx = context.WithoutCancel(ctx)
	for _, a := range others {
		err = errors.Join(err, r.Leave(ctx, who, a.peer.Name))
	}
	for _, a := range others {
		if a.err != nil {
			continue
		}
		if err := r.Join(ctx, who, a.peer); err != nil {
			r.options.Log.Warn("catalog: a gateway has not joined the recovered cluster", "err", err)
		}
	}
	return err
}

// checkRecovery refuses a recovery that is needless, or would lose more than it has to.
func checkRecovery(self report, others []answer, voters []Peer, without []string) error {
	if self.Newcomer {
		return refused("gateway %q does not have the catalog; recover at a gateway that has kept its disk", self.Name)
	}
	var silent []string
	leader, best, intact := self.Leader, self, 1
	for _, a := range others {
		switch {
		case a.err != nil:
			silent = append(silent, a.peer.Name)
		case a.isOlder() && a.hasData:
			return refused("gateway %q runs an older release, so its log cannot be compared; upgrade it", a.peer.Name)
		case a.canVote(self.Cluster) && a.hasData:
			leader = cmp.Or(leader, a.Leader)
			if slices.Contains(voters, a.peer) {
				intact++
			}
			if cmp.Or(cmp.Compare(a.LastTerm, best.LastTerm), cmp.Compare(a.Last, best.Last)) > 0 {
				best = a.report
			}
		}
	}
	switch {
	case leader != "":
		return refused("the cluster has a leader, gateway %q, and needs no recovery", leader)
	case 2*intact > len(voters):
		return refused("%d of %d gateways have their data, which is a quorum; check that they reach each other's "+
			"raft addresses", intact, len(voters))
	case best.Name != self.Name:
		return refused("gateway %q has newer changes than this one; recover there", best.Name)
	case slices.ContainsFunc(silent, func(name string) bool { return !slices.Contains(without, name) }):
		return refused("gateways that do not answer may have newer changes; start them, or if their data are lost "+
			"for good, repeat this with --without %s", strings.Join(silent, ","))
	}
	return nil
}
