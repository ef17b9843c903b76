package catalog

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"headwater/internal/testkit/longtest"
)

// A cluster runs gateways in one process, with raft's in-memory transport and
// stores on disk. Its network can be partitioned and can lose replies.
type cluster struct {
	t   *testing.T
	dir string

	mu         sync.Mutex
	peers      []Peer
	nodes      map[string]*Replica // running gateways
	transports map[string]*raft.InmemTransport
	partition  map[string]int // gateways in different partitions are disconnected
	loseEvery  int            // every n-th reply is lost; 0 loses none
	forwarded  int
	old        string // the gateways that answer as a release before level 1 does
}

func newCluster(t *testing.T, n int) *cluster {
	c := &cluster{t: t, dir: t.TempDir(), nodes: map[string]*Replica{}, transports: map[string]*raft.InmemTransport{},
		partition: map[string]int{}}
	for i := range n {
		name := fmt.Sprint("g", i+1)
		c.peers = append(c.peers, Peer{name, name + ":7500", "https://" + name})
	}
	for _, p := range c.peers {
		c.open(p, c.peers)
	}
	return c
}

// open starts or restarts a gateway.
func (c *cluster) open(p Peer, first []Peer) *Replica {
	c.t.Helper()
	_, wire := raft.NewInmemTransportWithTimeout(raft.ServerAddress(p.Address), 500*time.Millisecond)
	r, err := Open(Options{Self: p, InitialMembers: first, Dir: filepath.Join(c.dir, p.Name), Transport: wire,
		Forwarder:     forwarder{c, p.Name},
		SnapshotAfter: 20, SnapshotEvery: time.Second, Trailing: 10, Log: slog.New(slog.DiscardHandler), noSync: true})
	if err != nil {
		c.t.Fatal(err)
	}
	c.mu.Lock()
	c.nodes[p.Name], c.transports[p.Name] = r, wire
	c.mu.Unlock()
	c.connect()
	return r
}

// connect connects the running gateways that are in the same partition.
func (c *cluster) connect() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for a, from := range c.transports {
		for b, to := range c.transports {
			if a == b {
				continue
			}
			if c.nodes[a] != nil && c.nodes[b] != nil && c.partition[a] == c.partition[b] {
				from.Connect(to.LocalAddr(), to)
			} else {
				from.Disconnect(to.LocalAddr())
			}
		}
	}
}

// kill stops a gateway without removing it from the cluster.
func (c *cluster) kill(name string) {
	c.t.Helper()
	c.mu.Lock()
	r := c.nodes[name]
	delete(c.nodes, name)
	c.mu.Unlock()
	c.connect()
	if err := r.Close(); err != nil {
		c.t.Errorf("close %s: %v", name, err)
	}
}

// split moves the given gateways to a partition of their own. Without names it
// heals the network.
func (c *cluster) split(names ...string) {
	c.mu.Lock()
	clear(c.partition)
	for _, n := range names {
		c.partition[n] = 1
	}
	c.mu.Unlock()
	c.connect()
}

// loseReplies makes the network lose every n-th reply to a forwarded request; 0
// loses none.
func (c *cluster) loseReplies(nth int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.loseEvery = nth
}

func (c *cluster) close() {
	for _, name := range c.names() {
		c.kill(name)
	}
}

// names returns the running gateways, sorted.
func (c *cluster) names() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	var out []string
	for n := range c.nodes {
		out = append(out, n)
	}
	slices.Sort(out)
	return out
}

func (c *cluster) node(name string) *Replica {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.nodes[name]
}

// leader waits for a leader that is confirmed by a majority, among the given
// gateways or all, and returns how long that took.
func (c *cluster) leader(among ...string) (string, time.Duration) {
	c.t.Helper()
	if len(among) == 0 {
		among = c.names()
	}
	began := time.Now()
	for time.Since(began) < 30*time.Second {
		for _, n := range among {
			if r := c.node(n); r != nil && r.Leads() && r.raft().VerifyLeader().Error() == nil {
				return n, time.Since(began)
			}
		}
		time.Sleep(10 * time.Millisecond)
	}
	c.t.Fatalf("no leader among %v", among)
	return "", 0
}

func (c *cluster) followers() []string {
	l, _ := c.leader()
	return slices.DeleteFunc(c.names(), func(n string) bool { return n == l })
}

// converged waits until all running gateways have equal snapshots and returns
// their State.
func (c *cluster) converged() *State {
	c.t.Helper()
	var last *State
	for range 1000 {
		var images []string
		for _, n := range c.names() {
			last, _ = c.node(n).Now()
			images = append(images, snapshotOf(c.t, last))
		}
		if len(slices.Compact(images)) == 1 {
			return last
		}
		time.Sleep(20 * time.Millisecond)
	}
	c.t.Fatal("the gateways' catalogs do not converge")
	return nil
}

// A forwarder passes requests of one gateway to another's Serve.
type forwarder struct {
	c    *cluster
	from string
}

var errReplyLost = errors.New("the reply was lost")

func (f forwarder) Forward(ctx context.Context, to Peer, b []byte) ([]byte, error) {
	f.c.mu.Lock()
	r, cut := f.c.nodes[to.Name], f.c.partition[f.from] != f.c.partition[to.Name]
	f.c.forwarded++
	isOld := strings.Contains(f.c.old, to.Name)
	if isOld {
		b = bytes.Replace(b, []byte(`"op":"level"`), []byte(`"op":"unknown"`), 1)
	}
	lost := f.c.loseEvery > 0 && f.c.forwarded%f.c.loseEvery == 0
	f.c.mu.Unlock()
	switch {
	case to.URL != "https://"+to.Name:
		return nil, fmt.Errorf("gateway %s serves at %q", to.Name, to.URL)
	case r == nil:
		return nil, fmt.Errorf("connection refused: %w", ErrNotSent)
	case cut:
		<-ctx.Done()
		return nil, ctx.Err()
	}
	out := r.Serve(ctx, b)
	if isOld {
		out = bytes.Replace(out, fmt.Appendf(nil, `,"level":%d`, knownLevel), nil, 1)
	}
	if lost {
		return nil, errReplyLost
	}
	return out, nil
}

// A load writes to and reads from every gateway, and records which changes were
// acknowledged.
type load struct {
	c    *cluster
	stop chan struct{}
	wg   sync.WaitGroup

	mu           sync.Mutex
	acknowledged map[string]uint64 // name of the notice → version
	notMade      []string          // names of those that got ErrNoQuorum
	failures     map[error]int
	reads        int
}

func (c *cluster) load() *load {
	l := &load{c: c, stop: make(chan struct{}), acknowledged: map[string]uint64{}, failures: map[error]int{}}
	for _, p := range c.peers {
		l.wg.Go(func() { l.write(p.Name) })
		l.wg.Go(func() { l.read(p.Name) })
	}
	return l
}

func (l *load) running() bool {
	select {
	case <-l.stop:
		return false
	case <-time.After(time.Duration(longtest.Sizes(50, 50, 150)) * time.Millisecond): // each change saves the whole state
		return true
	}
}

func (l *load) write(at string) {
	for i := 0; l.running(); i++ {
		r := l.c.node(at)
		if r == nil {
			continue
		}
		name := fmt.Sprint(at, "-", i)
		res, err := r.Change(context.Background(), testNotice(name))
		l.mu.Lock()
		if err == nil {
			if !res.Changed {
				l.c.t.Errorf("%s: %v; want a change", name, res)
			}
			l.acknowledged[name] = res.Version
		}
		if errors.Is(err, ErrNoQuorum) {
			l.notMade = append(l.notMade, name)
		}
		known := err == nil
		for _, e := range [...]error{ErrOutcomeUnknown, ErrNoQuorum, ErrClosed} {
			if errors.Is(err, e) {
				known = true
				l.failures[e]++
				break
			}
		}
		if !known {
			l.c.t.Errorf("%s: %v", name, err)
		}
		l.mu.Unlock()
	}
}

func (l *load) read(at string) {
	var before uint64
	var of *Replica
	for l.running() {
		r := l.c.node(at)
		if r == nil {
			continue
		}
		began := time.Now()
		s, _ := r.Now()
		if took := time.Since(began); took > 50*time.Millisecond {
			l.c.t.Errorf("%s: a read took %v", at, took)
		}
		if r == of && s.Version() < before {
			l.c.t.Errorf("%s: version %d after %d", at, s.Version(), before)
		}
		of, before = r, s.Version()
		l.mu.Lock()
		l.reads++
		l.mu.Unlock()
	}
}

// verify stops the load and checks that every acknowledged change was made
// exactly once, at the version that was returned.
func (l *load) verify() {
	l.c.t.Helper()
	close(l.stop)
	l.wg.Wait()
	l.c.leader()
	// Once this change is applied, the outcome of all earlier ones is final.
	if _, err := l.c.node(l.c.names()[0]).Change(context.Background(), testNotice("last")); err != nil {
		l.c.t.Fatal(err)
	}
	s := l.c.converged()
	times := map[string][]uint64{}
	for e := range s.Audit() {
		if e.What == "notice.set" {
			times[e.Of] = append(times[e.Of], e.Version)
		}
	}
	for name, version := range l.acknowledged {
		_, there := getRow(s.notices, name)
		if !there || version+maxAuditEntries > s.version && !slices.Equal(times[name], []uint64{version}) {
			l.c.t.Errorf("%s was acknowledged as version %d; the catalog has it: %v, at %v", name, version, there,
				times[name])
		}
	}
	for _, name := range l.notMade {
		if _, ok := getRow(s.notices, name); ok {
			l.c.t.Errorf("%s was refused and is in the catalog", name)
		}
	}
	for name, at := range times {
		if len(at) != 1 {
			l.c.t.Errorf("%s was made at %v", name, at)
		}
	}
	if uint64(len(s.receipts)) != s.seq || len(s.receiptOrder) != len(s.receipts) {
		l.c.t.Errorf("%d commands taken, %d receipts: some command was taken twice", s.seq, len(s.receipts))
	}
	if len(l.acknowledged) == 0 || l.reads == 0 {
		l.c.t.Errorf("%d changes, %d reads; want some of both", len(l.acknowledged), l.reads)
	}
	l.c.t.Logf("%d changes acknowledged, %d reads; %v", len(l.acknowledged), l.reads, l.failures)
}

func testNotice(name string) Command {
	return Command{Who: "ann",
		Change: SetNotice{Notice{Name: name, Match: Pattern{Name: name}, Text: "test", Owner: "ann"}}}
}
