package catalog

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/raft"

	"headwater/gateway/catalog/internal/gate"
)

// A gateway that starts without data may be new, or may have lost its disk. Whatever its flags are, it is a newcomer,
// which neither votes nor shows a catalog, until one of two things has happened:
//
//  1. It is an initial member, and all others answer that they have no data either. They found a provisional cluster.
//  2. A leader has admitted it, and it has caught up.

// newcomerFile is how older releases marked a newcomer in Options.Dir.
const newcomerFile = "newcomer"

// prepare reads the affiliation, and gets the stores ready for raft's start.
func (r *Replica) prepare() error {
	m, err := r.stores.readAffiliation()
	if err != nil {
		return err
	}
	r.affiliation.Store(&m)
	if err := r.discardFormer(); err != nil {
		return err
	}
	hasData, err := r.stores.hasData()
	if err != nil {
		return err
	}

	// A member may move, but a founder must be where the others expect it.
	for _, p := range r.options.InitialMembers {
		if self := r.options.Self; !hasData && p.Name == self.Name && p.Address != self.Address {
			return fmt.Errorf("gateway %q has no data, and its raft address is %s, but %s among the initial members; "+
				"correct that, or use --first - if it has moved", p.Name, self.Address, p.Address)
		}
	}
	if seeded, err := r.startFromSeed(hasData); seeded || err != nil {
		return err
	}

	// A state file that has outlived raft's data would hide the first versions of another catalog.
	if !hasData && r.saved.Swap(nil) != nil {
		kept := r.formerFile(stateFile)
		r.options.Log.Warn("catalog: the folder has a catalog, but not its log; starting without data", "kept", kept)
		if err := os.Rename(filepath.Join(r.options.Dir, stateFile), kept); err != nil {
			return err
		}
	}

	// Snapshots without raft's log are only a part of the data.
	marker := filepath.Join(r.options.Dir, newcomerFile)
	marked := r.options.Dir != "" && exists(marker)
	if !hasData || r.stores.created || marked {
		if err := r.updateAffiliation(func(m *affiliation) { m.Newcomer = true }); err != nil {
			return err
		}
	}
	if marked {
		return os.Remove(marker)
	}

	// A single initial member has nobody to ask. It leads only after a heartbeat, in which a former leader can reach it.
	if hasData || len(r.options.InitialMembers) != 1 || m.Former != "" {
		return nil
	}
	if err := r.storeAffiliation(founder(rand.Text())); err != nil {
		return err
	}
	s := r.stores
	return raft.BootstrapCluster(r.config, s.log, s.votes, s.snapshots, r.transport, r.initialConfiguration())
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return !errors.Is(err, fs.ErrNotExist)
}

// founder returns the affiliation of a gateway that founds a cluster.
func founder(cluster string) affiliation {
	return affiliation{Identity: gate.Identity{Cluster: cluster, Provisional: cluster != ""}}
}

// initialConfiguration returns the configuration of a new cluster.
func (r *Replica) initialConfiguration() raft.Configuration {
	return configurationOf(r.options.InitialMembers...)
}

// areInitial reports whether some names are exactly those of the initial members.
func (r *Replica) areInitial(names []string) bool {
	isMissing := func(p Peer) bool { return !slices.Contains(names, p.Name) }
	return len(names) == len(r.options.InitialMembers) && !slices.ContainsFunc(r.options.InitialMembers, isMissing)
}

func namesOf(servers []raft.Server) (names []string) {
	for _, s := range servers {
		names = append(names, string(s.ID))
	}
	return names
}

func configurationOf(voters ...Peer) (c raft.Configuration) {
	for _, p := range voters {
		c.Servers = append(c.Servers, raft.Server{ID: raft.ServerID(p.Name), Address: raft.ServerAddress(p.Address)})
	}
	return c
}

// advanceNewcomer lets a newcomer vote if it has caught up, or can found a cluster.
func (r *Replica) advanceNewcomer(ctx context.Context) error {
	switch in := r.received(); {
	case in.goal > 0 && r.appliedIndex() >= in.goal:
		if err := r.updateAffiliation(func(m *affiliation) { m.Newcomer = false }); err != nil {
			return err
		}
		r.options.Log.Info("catalog: this gateway has the whole catalog now", "cluster", r.identity().Cluster)
		return r.allowElections()
	case in.leader.From != "" || r.raft().LastIndex() > 0 || r.affiliation.Load().Former != "":
		return nil
	case len(r.options.InitialMembers) < 2:
		r.progress("catalog: this gateway has no data, and waits for a leader to send the catalog")
		return nil
	}
	cluster, ok := r.agreeOnFounding(ctx)
	if !ok {
		return nil
	}

	// No message is accepted between the check and the first entry.
	r.judging.Lock()
	defer r.judging.Unlock()
	if r.inbox.leader.From != "" {
		return nil
	}
	if err := r.storeAffiliation(founder(cluster)); err != nil {
		return err
	}
	r.options.Log.Info("catalog: founded a cluster with the other initial gateways", "cluster", cluster)
	return errors.Join(r.raft().BootstrapCluster(r.initialConfiguration()).Error(), r.allowElections())
}

// agreeOnFounding asks the other initial members, and returns the identity of a new cluster if none has data. The
// first by name draws it, and the others wait for that.
func (r *Replica) agreeOnFounding(ctx context.Context) (cluster string, ok bool) {
	var silent []string
	hasOlder, isFirst := false, true
	for _, a := range r.askAll(ctx, r.options.InitialMembers) {
		switch {
		case a.err != nil:
			silent = append(silent, a.peer.Name)
		case a.hasData:
			r.progress("catalog: this gateway has no data, but there is a cluster; waiting for its leader")
			return "", false
		case r.areInitial(a.Members):
			cluster = cmp.Or(cluster, a.Cluster)
		case len(a.Members) > 0:
			r.progress("catalog: gateway " + a.peer.Name + " has other initial gateways; give all the same --first")
			return "", false
		}
		hasOlder, isFirst = hasOlder || a.isOlder(), isFirst && r.options.Self.Name < a.peer.Name
	}
	switch {
	case len(silent) > 0:
		slices.Sort(silent)
		r.progress("catalog: a new cluster is formed once all initial gateways run; waiting for " +
			strings.Join(silent, ", "))
		return "", false
	case hasOlder:
		return "", true // it gets its identity as after an upgrade
	case cluster == "" && isFirst:
		return rand.Text(), true
	}
	return cluster, cluster != ""
}

// progress logs what a newcomer waits for, unless it has just done so.
func (r *Replica) progress(message string) {
	if message != r.lastProgress {
		r.lastProgress = message
		r.options.Log.Info(message)
	}
}

// allowElections lets a former newcomer stand for election.
func (r *Replica) allowElections() error {
	c := r.raft().ReloadableConfig()
	c.HeartbeatTimeout, c.ElectionTimeout = r.config.HeartbeatTimeout, r.config.ElectionTimeout
	return r.raft().ReloadConfig(c)
}
