// Package clustertest runs three gateways over regions in one process, on a simulated network that can be partitioned,
// slow and faulty. Tests run in synctest bubbles, so that hours pass in seconds and each run is the same.
//
//	TestStories    runs testdata/stories, one step after the other  story_test.go, steps_test.go
//	history        random changes of members, and lost disks        membership_test.go
//	cluster        the gateways and regions                         cluster_test.go
//	testRegion     a region, whose disk survives a crash            testregion_test.go
//	network, conn  hosts and the connections between them           network_test.go, conn_test.go
//	raftTransport  raft over the network                            rafttransport_test.go
//	faultyStream   a change stream with faults                      faultystream_test.go
//	load           continuous queries and changes                   load_test.go
//
// Gateways talk to regions as in production: by region/rpc and region/bus/embedded over HTTP/2.
package clustertest

import (
	"context"
	"errors"
	"net"
	"net/http"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"headwater/gateway"
	"headwater/gateway/catalog"
	"headwater/region/bus/embedded"
	"headwater/region/rpc"
)

func TestMain(m *testing.M) {
	// The race detector crashes when two threads run timers of one bubble at the same moment (golang.org/issue/78156).
	runtime.GOMAXPROCS(1)
	goleak.VerifyTestMain(m)
}

// A cluster is three gateways over regions.
type cluster struct {
	t   *testing.T
	dir string
	// snapshotAfter is after how many changes raft takes a snapshot of the catalog; 0 is the default.
	snapshotAfter uint64

	net     *network
	peers   []catalog.Peer
	regions map[string]*testRegion
	faults  map[string]*streamFaults // of the regions' change streams
	// names maps the names in stories, A, B and C, to those of the gateways. A is the first leader.
	names map[string]string

	mu         sync.Mutex // guards all below
	gateways   map[string]*runningGateway
	transports map[string]*raftTransport
}

type runningGateway struct {
	*gateway.Gateway
	stop func()
}

// regionTimeout is how long a gateway waits for a region.
const regionTimeout = time.Second

func newCluster(t *testing.T, regions []string, streamEntries int, snapshotAfter uint64) *cluster {
	c := &cluster{
		t: t, dir: t.TempDir(), snapshotAfter: snapshotAfter, net: newNetwork(),
		regions: map[string]*testRegion{}, faults: map[string]*streamFaults{}, names: map[string]string{},
		gateways: map[string]*runningGateway{}, transports: map[string]*raftTransport{},
	}
	for _, r := range regions {
		c.regions[r] = newTestRegion(t, c.net, r, streamEntries)
		c.faults[r] = &streamFaults{batches: map[string]int{}, snapshots: map[string]int{}}
	}
	for _, name := range []string{"g1", "g2", "g3"} {
		c.peers = append(c.peers, catalog.Peer{Name: name, Address: name + ":7500", URL: "http://" + name + ":8080"})
	}
	for _, p := range c.peers {
		c.start(p.Name)
	}
	leader, _ := c.waitLeader()
	followers := []string{"B", "C"}
	for _, p := range c.peers {
		if p.Name == leader {
			c.names["A"] = p.Name
		} else {
			c.names[followers[0]], followers = p.Name, followers[1:]
		}
	}
	return c
}

// start starts a gateway, on the data that it left if it ran before.
func (c *cluster) start(name string) {
	c.t.Helper()
	i := slices.IndexFunc(c.peers, func(p catalog.Peer) bool { return p.Name == name })
	transport := newRaftTransport(c.net, c.peers[i].Address)
	c.mu.Lock()
	c.transports[name] = transport
	for other, t := range c.transports {
		if other != name {
			transport.Connect(t.LocalAddr(), t.InmemTransport)
			t.Connect(transport.LocalAddr(), transport.InmemTransport)
		}
	}
	c.mu.Unlock()
	toGateways := &http.Transport{DialContext: c.dialer(name)}
	g, err := gateway.Open(gateway.Options{
		Catalog: catalog.Options{
			Self: c.peers[i], InitialMembers: c.peers, Transport: transport,
			SnapshotAfter: c.snapshotAfter, SnapshotEvery: time.Second, Trailing: 10,
		},
		Dir: filepath.Join(c.dir, name), HTTP: &http.Client{Transport: toGateways},
		RegionTimeout: regionTimeout, Connect: c.connect(name), Log: quiet,
	})
	if err != nil {
		c.t.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("POST "+gateway.CatalogPath, g.ServeCatalog)
	server := serve(c.net, name, mux)
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- g.Run(ctx) }()
	running := &runningGateway{Gateway: g, stop: func() {
		c.net.crash(name)
		cancel()
		err := <-done
		server.close()
		if err := errors.Join(err, g.Close()); err != nil {
			c.t.Errorf("close gateway %s: %v", name, err)
		}
		toGateways.CloseIdleConnections()
	}}
	c.mu.Lock()
	c.gateways[name] = running
	c.mu.Unlock()
}

// dialer returns a function that connects a host to an address host:port.
func (c *cluster) dialer(from string) func(ctx context.Context, network, address string) (net.Conn, error) {
	return func(ctx context.Context, _, address string) (net.Conn, error) {
		to, _, _ := strings.Cut(address, ":")
		return c.net.dial(ctx, from, to)
	}
}

// connect returns a gateway's Options.Connect.
func (c *cluster) connect(from string) func(catalog.Region) (gateway.Link, error) {
	return func(r catalog.Region) (gateway.Link, error) {
		client, err := rpc.NewClient(rpc.ClientOptions{
			Region: r.Name, Addresses: r.Addresses, Dial: c.dialer(from), Log: quiet,
		})
		if err != nil {
			return gateway.Link{}, err
		}
		transport := &http.Transport{DialContext: c.dialer(from)}
		stream := &embedded.Client{URL: "http://" + r.Addresses[0], HTTP: &http.Client{Transport: transport}}
		return gateway.Link{
			Reader: client,
			Stream: &faultyStream{Stream: stream, gateway: from, faults: c.faults[r.Name]},
			Status: client.Status,
			Close: func() error {
				transport.CloseIdleConnections()
				return client.Close()
			},
		}, nil
	}
}

// gateway returns a gateway by its own name, or nil if it is not running.
func (c *cluster) gateway(name string) *runningGateway {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.gateways[name]
}

// crash stops a gateway, whose connections are reset.
func (c *cluster) crash(name string) {
	c.mu.Lock()
	g := c.gateways[name]
	delete(c.gateways, name)
	c.mu.Unlock()
	g.stop()
}

func (c *cluster) close() {
	for _, p := range c.peers {
		if c.gateway(p.Name) != nil {
			c.crash(p.Name)
		}
	}
	for _, r := range c.regions {
		if r.node != nil {
			r.stop()
		}
	}
}

// waitLeader waits for a leader that a majority follows, and returns how long that took.
func (c *cluster) waitLeader() (string, time.Duration) {
	c.t.Helper()
	start := time.Now()
	for time.Since(start) < 30*time.Second {
		for _, p := range c.peers {
			if g := c.gateway(p.Name); g != nil && g.Catalog.Leads() && 2*c.countFollowers(p.Name) > len(c.peers) {
				return p.Name, time.Since(start)
			}
		}
		time.Sleep(10 * time.Millisecond)
	}
	c.t.Fatal("no leader after 30s")
	return "", 0
}

// countFollowers counts the gateways that can reach a leader and follow it, which includes the leader.
func (c *cluster) countFollowers(leader string) (n int) {
	for _, p := range c.peers {
		g := c.gateway(p.Name)
		if connected, _, _ := c.net.path(leader, p.Name); !connected || g == nil {
			continue
		}
		if _, age := g.Catalog.Now(); age.Leader == leader {
			n++
		}
	}
	return n
}
