package catalog

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/hashicorp/raft"
)

// A Peer is a gateway that is a member of the raft cluster.
type Peer struct {
	// Name identifies the gateway permanently, also after it has lost its disk.
	Name string `json:"name"`
	// Address is the host:port of its raft listener.
	Address string `json:"address"`
	// URL is where the gateway receives forwarded requests. Only the
	// Forwarder interprets it.
	URL string `json:"serves"`
}

// A Forwarder sends a request to the leader, where the receiving server passes
// it to Replica.Serve and returns the reply. Forward must honour ctx. If the
// request certainly did not arrive, its error must wrap ErrNotSent.
//
// Apart from raft's, a Replica opens no connections itself: requests arrive
// through the gateway's own server, with its TLS and authorisation. Over HTTP,
// Forward is a POST of the request to to.URL.
type Forwarder interface {
	Forward(ctx context.Context, to Peer, request []byte) (reply []byte, err error)
}

// Options configure a Replica. Self and Forwarder are required.
type Options struct {
	// Self is this gateway. The other gateways connect to its Address.
	Self Peer
	// Listen is the address that raft listens on. Default: Self.Address.
	Listen string
	// InitialMembers are the gateways that form a new cluster, including Self,
	// and must be the same at each. They are ignored if Dir has the state of an
	// earlier run. For a gateway that joins an existing cluster the list is
	// empty, and it waits until a member calls Join.
	InitialMembers []Peer
	// Dir stores raft's log, votes and snapshots. Empty keeps them in memory,
	// for tests.
	Dir string
	// Forwarder sends requests to the leader.
	Forwarder Forwarder
	// TLS secures raft's connections in both directions, and authenticates the
	// other gateways; see package member. nil is plain TCP, over loopback only.
	TLS *tls.Config
	// Transport replaces the TCP transport in tests. Close does not close it.
	Transport raft.Transport
	// Heartbeat is how long followers wait without hearing from the leader
	// before they start an election. It should be at least ten round trips.
	// A new leader is elected within one to three heartbeats, or four to
	// five if votes were split. Default: 500 ms.
	Heartbeat time.Duration
	// ChangeTimeout limits how long Change, Join and Leave retry, in addition
	// to their context. Default: 5 s.
	ChangeTimeout time.Duration
	// Every SnapshotEvery, raft takes a snapshot if at least SnapshotAfter
	// commands were applied since the last one. Defaults: 2 minutes, 1024.
	// Trailing is the number of commands that stay in the log after a snapshot,
	// for followers that lag. Default: 1024.
	SnapshotAfter uint64
	SnapshotEvery time.Duration
	Trailing      uint64
	// Log defaults to slog.Default().
	Log *slog.Logger

	// noSync skips fsync, for tests that do not crash the process.
	noSync bool
}

// Validate sets defaults and returns an error that lists everything that is
// invalid.
func (o *Options) Validate() error {
	var errs []error
	if err := checkIdentifier("gateway", o.Self.Name); err != nil {
		errs = append(errs, err)
	}
	if o.Self.Address == "" && o.Transport == nil {
		errs = append(errs, errors.New("the gateway's raft address is missing"))
	}
	if o.Forwarder == nil {
		errs = append(errs, errors.New("a Forwarder is required"))
	}
	hasSelf := len(o.InitialMembers) == 0
	names, addresses := map[string]bool{}, map[string]bool{}
	for _, p := range o.InitialMembers {
		if names[p.Name] || addresses[p.Address] || p.Name == "" || p.Address == "" {
			errs = append(errs, fmt.Errorf("initial member %q at %q: each needs a unique name and address",
				p.Name, p.Address))
		}
		names[p.Name], addresses[p.Address] = true, true
		hasSelf = hasSelf || p.Name == o.Self.Name
	}
	if !hasSelf {
		errs = append(errs, fmt.Errorf("gateway %q is not one of the initial members", o.Self.Name))
	}
	for _, d := range [...]struct {
		name         string
		value        *time.Duration
		defaultValue time.Duration
	}{
		{"heartbeat", &o.Heartbeat, 500 * time.Millisecond},
		{"changeTimeout", &o.ChangeTimeout, 5 * time.Second},
		{"snapshotEvery", &o.SnapshotEvery, 2 * time.Minute},
	} {
		if *d.value < 0 || *d.value > 0 && *d.value < 10*time.Millisecond {
			errs = append(errs, fmt.Errorf("%s %v is too short; the minimum is 10ms", d.name, *d.value))
		}
		if *d.value == 0 {
			*d.value = d.defaultValue
		}
	}
	if o.SnapshotAfter == 0 {
		o.SnapshotAfter = 1024
	}
	if o.Trailing == 0 {
		o.Trailing = 1024
	}
	if o.Listen == "" {
		o.Listen = o.Self.Address
	}
	if o.Log == nil {
		o.Log = slog.Default()
	}
	return errors.Join(errs...)
}

// raft returns the configuration of the raft library.
func (o *Options) raft() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(o.Self.Name)
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = o.Heartbeat, o.Heartbeat, o.Heartbeat
	c.CommitTimeout = o.Heartbeat / 10
	c.SnapshotThreshold, c.SnapshotInterval, c.TrailingLogs = o.SnapshotAfter, o.SnapshotEvery, o.Trailing
	c.ShutdownOnRemove = false // a removed gateway still answers reads
	c.Logger = raftLog(o.Log)
	return c
}
