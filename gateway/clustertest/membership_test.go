package clustertest

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"headwater/gateway/catalog"
	"headwater/internal/testkit/longtest"
)

// TestMembershipHistories draws joins, leaves, wrong addresses, emptied disks, cuts and restarts, while at most a
// minority of the disks is lost. Afterwards every gateway must have every acknowledged change, and the same catalog.
// The seed decides the steps; raft's timeouts are random on top of that.
func TestMembershipHistories(t *testing.T) {
	histories := longtest.Sizes(2000, 60, 8)
	if longtest.Race() {
		histories = longtest.Size(100, 3)
	}
	for seed := range histories {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				h := newHistory(t, uint64(seed))
				defer h.close()
				h.found()
				for range 30 {
					h.step()
				}
				h.verify()
			})
		})
	}
}

var historyHosts = []string{"g1", "g2", "g3", "g4", "g5"}

// A history runs replicas of the catalog on the network, and keeps what their operator and their clients know.
type history struct {
	t       *testing.T
	random  *rand.Rand
	dir     string
	net     *network
	initial []catalog.Peer
	// compacts is set if logs are short, so that gateways catch up by snapshots.
	compacts   bool
	transports map[string]*raftTransport
	clients    sync.WaitGroup
	changes    int
	began      time.Time
	// votes is true for the gateways that certainly vote, and false for those that may.
	votes map[string]bool
	// lost has the gateways whose disks were emptied, each with the change that shows that it has the catalog again.
	lost map[string]string

	mu       sync.Mutex // guards all below
	replicas map[string]*catalog.Replica
	steps    []string
	// acknowledged has the changes of the cluster, and alone those that a gateway accepted in a cluster of its own.
	acknowledged []string
	alone        map[string][]string
	// disks counts the disks that each gateway has lost.
	disks map[string]int
}

func newHistory(t *testing.T, seed uint64) *history {
	return &history{
		t: t, random: rand.New(rand.NewPCG(seed, 0)), dir: t.TempDir(), net: newNetwork(), began: time.Now(),
		transports: map[string]*raftTransport{}, votes: map[string]bool{}, lost: map[string]string{},
		replicas: map[string]*catalog.Replica{}, alone: map[string][]string{}, disks: map[string]int{},
	}
}

func peerOf(host string) catalog.Peer {
	return catalog.Peer{Name: host, Address: host + ":7500", URL: host}
}

func pick[T any](h *history, from ...T) T { return from[h.random.IntN(len(from))] }

func (h *history) note(format string, args ...any) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.steps = append(h.steps, fmt.Sprintf("%7.3f ", time.Since(h.began).Seconds())+fmt.Sprintf(format, args...))
}

func (h *history) replica(host string) *catalog.Replica {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.replicas[host]
}

// has reports whether a gateway runs, and shows the notices of some changes.
func (h *history) has(host string, changes ...string) bool {
	r := h.replica(host)
	if r == nil {
		return false
	}
	state, _ := r.Now()
	shown := map[string]bool{}
	for n := range state.Notices() {
		shown[n.Name] = true
	}
	return !slices.ContainsFunc(changes, func(name string) bool { return !shown[name] })
}

// await waits for a condition, for longer than any pause of raft.
func (h *history) await(what string, holds func() bool) {
	h.t.Helper()
	for began := time.Now(); !holds(); time.Sleep(100 * time.Millisecond) {
		if time.Since(began) > time.Minute {
			h.t.Fatal("not within a minute:", what)
		}
	}
}

// found starts a cluster of one to three gateways, and lets it grow.
func (h *history) found() {
	for _, host := range historyHosts[:pick(h, 1, 1, 2, 3)] {
		h.initial, h.votes[host] = append(h.initial, peerOf(host)), true
	}
	h.compacts = pick(h, true, false)
	for _, host := range historyHosts {
		h.net.setLatency(host, historyHosts, pick[time.Duration](h, 1, 5, 30)*time.Millisecond)
		h.start(host)
	}
	h.await("the first change", func() bool { return h.change("g1", "first") })
	h.acknowledged, h.alone["g1"] = []string{"first"}, nil
	for _, p := range h.initial {
		h.await("the founders have it", func() bool { return h.has(p.Name, "first") })
	}
	for _, host := range historyHosts[len(h.initial):max(len(h.initial), pick(h, 1, 3, 3, 3, 4, 5))] {
		h.join("g1", peerOf(host))
	}
}

// start starts a gateway that does not run, always with the same settings.
func (h *history) start(host string) {
	if h.replica(host) != nil {
		return
	}
	h.note("start %s", host)
	transport := newRaftTransport(h.net, peerOf(host).Address)
	h.transports[host] = transport
	for _, other := range h.transports {
		transport.Connect(other.LocalAddr(), other.InmemTransport)
		other.Connect(transport.LocalAddr(), transport.InmemTransport)
	}
	o := catalog.Options{
		Self: peerOf(host), Dir: filepath.Join(h.dir, host), Transport: transport, Log: quiet,
		Forwarder: historyForwarder{h, host},
	}
	if slices.Contains(h.initial, o.Self) {
		o.InitialMembers = h.initial
	}
	if h.compacts {
		o.SnapshotAfter, o.SnapshotEvery, o.Trailing = 8, time.Second, 8
	}
	r, err := catalog.Open(o)
	if err != nil {
		h.t.Fatal(err)
	}
	h.net.listen(host)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.replicas[host] = r
}

func (h *history) stop(host string) {
	r := h.replica(host)
	if r == nil {
		return
	}
	h.note("stop %s", host)
	h.net.crash(host)
	h.mu.Lock()
	delete(h.replicas, host)
	h.mu.Unlock()
	if err := r.Close(); err != nil {
		h.t.Error(err)
	}
}

func (h *history) close() {
	if h.t.Failed() {
		for _, host := range historyHosts {
			if r := h.replica(host); r != nil {
				state, age := r.Now()
				h.note("%s: version %d, %+v, members %v", host, state.Version(), age, r.Members())
			}
		}
	}
	for _, host := range historyHosts {
		h.stop(host)
	}
	h.clients.Wait()
	if h.t.Failed() {
		h.t.Logf("initial gateways %v, short logs %v\n%s", h.initial, h.compacts, strings.Join(h.steps, "\n"))
	}
}

// A historyForwarder carries the requests of one gateway over the network.
type historyForwarder struct {
	h    *history
	from string
}

func (f historyForwarder) Forward(ctx context.Context, to catalog.Peer, request []byte) ([]byte, error) {
	err := f.h.net.handshake(ctx, f.from, to.URL)
	r := f.h.replica(to.URL)
	if err != nil || r == nil || !f.h.net.isUp(f.from) {
		return nil, catalog.ErrNotSent
	}
	reply := r.Serve(ctx, request)
	return reply, f.h.net.handshake(ctx, to.URL, f.from)
}

// change sends a change to a gateway, and reports whether it was acknowledged.
func (h *history) change(host, name string) bool {
	h.mu.Lock()
	r, disk := h.replicas[host], h.disks[host]
	h.mu.Unlock()
	if r == nil {
		return false
	}
	inCluster := h.has(host, "first")
	notice := catalog.Notice{Name: name, Match: catalog.Pattern{Name: name}, Text: "test", Owner: "ann"}
	_, err := r.Change(h.t.Context(), catalog.Command{Who: "ann", Change: catalog.SetNotice{Notice: notice}})
	if err != nil {
		return false
	}
	h.note("%s acknowledges %s", host, name)
	h.mu.Lock()
	defer h.mu.Unlock()
	if inCluster {
		h.acknowledged = append(h.acknowledged, name)
	} else if disk == h.disks[host] {
		h.alone[host] = append(h.alone[host], name)
	}
	return true
}

// isSafe reports whether most voters have their disks, whichever of the uncertain ones vote.
func isSafe(votes map[string]bool, lost map[string]string) bool {
	margin := 0
	for host, certain := range votes {
		if lost[host] != "" {
			margin--
		} else if certain {
			margin++
		}
	}
	return margin > 0
}

// empty stops a gateway and empties its disk, unless too many would be lost.
func (h *history) empty(host string) {
	lost := maps.Clone(h.lost)
	lost[host] = "first"
	if !isSafe(h.votes, lost) {
		return
	}
	h.stop(host)
	h.note("empty %s", host)
	if err := os.RemoveAll(filepath.Join(h.dir, host)); err != nil {
		h.t.Fatal(err)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.lost[host], h.alone[host] = h.acknowledged[len(h.acknowledged)-1], nil
	h.disks[host]++
}

func (h *history) join(at string, p catalog.Peer) {
	if !h.has(at, "first") {
		return
	}
	err := h.replica(at).Join(h.t.Context(), "ann", p)
	h.note("join %v at %s: %v", p, at, err)
	// It certainly votes if a later change has been committed.
	h.votes[p.Name] = h.votes[p.Name] ||
		err == nil && h.change(at, h.nextChange()) && slices.Contains(h.replica(at).Members(), p) &&
			h.change(at, h.nextChange()) && h.has(at, fmt.Sprint("c", h.changes)) &&
			slices.Contains(h.replica(at).Members(), p)
}

func (h *history) leave(at, host string) {
	votes := maps.Clone(h.votes)
	votes[host] = false
	if _, ok := h.votes[host]; !ok || !h.has(at, "first") || !isSafe(votes, h.lost) {
		return
	}
	err := h.replica(at).Leave(h.t.Context(), "ann", host)
	h.note("leave %s at %s: %v", host, at, err)
	h.votes = votes
	if err == nil {
		delete(h.votes, host)
	}
}

func (h *history) nextChange() string {
	h.changes++
	return fmt.Sprint("c", h.changes)
}

// step sends a change without waiting for it, and causes a fault or a repair.
func (h *history) step() {
	maps.DeleteFunc(h.lost, func(host, change string) bool { return h.has(host, "first", change) })
	members := slices.Sorted(maps.Keys(h.votes))
	member, other, host := pick(h, members...), pick(h, members...), pick(h, historyHosts...)
	at, name := pick(h, members...), h.nextChange()
	h.clients.Go(func() { h.change(at, name) })
	time.Sleep(pick[time.Duration](h, 0, 10, 100, 700, 2000) * time.Millisecond)

	switch pick(h, "stop", "restart", "empty", "replace", "replace", "cut", "isolate", "heal", "start", "repair",
		"repair", "join", "mistype", "leave") {
	case "stop":
		h.stop(member)
	case "restart":
		h.stop(member)
		h.start(member)
	case "empty":
		h.empty(host)
	case "replace":
		h.empty(member)
		h.start(member)
	case "cut":
		h.note("cut %s from %s", member, other)
		h.net.partition([]string{member}, []string{other})
	case "isolate":
		h.note("heal, and isolate %s", member)
		h.net.heal()
		h.net.partition([]string{member}, historyHosts)
	case "heal":
		h.note("heal")
		h.net.heal()
	case "start":
		h.start(member)
	case "repair":
		h.repair()
	case "join":
		h.join(member, peerOf(host))
	case "mistype":
		p, wrong := peerOf(host), peerOf(pick(h, "nowhere", pick(h, historyHosts...)))
		if pick(h, true, true, false) {
			p.Address = wrong.Address
		} else {
			p.URL = wrong.URL
		}
		h.join(member, p)
	case "leave":
		h.leave(member, other)
	}
}

func (h *history) repair() {
	h.note("heal")
	h.net.heal()
	for _, host := range historyHosts {
		h.start(host)
	}
}

// verify repairs everything, and checks the catalogs of all members.
func (h *history) verify() {
	h.repair()
	h.clients.Wait()
	var members []catalog.Peer
	h.await("the cluster accepts a change", func() bool {
		return slices.ContainsFunc(historyHosts, func(host string) bool {
			members = h.replica(host).Members()
			return h.replica(host).Leads() && h.has(host, "first") && h.change(host, "last")
		})
	})
	for host, certain := range h.votes {
		if certain && !slices.ContainsFunc(members, func(p catalog.Peer) bool { return p.Name == host }) {
			h.t.Fatalf("%s has joined, and is no member", host)
		}
	}

	// What a member accepted alone is submitted again, if its log still has it.
	want := h.acknowledged
	for _, p := range members {
		if !h.compacts {
			want = append(want, h.alone[p.Name]...)
		}
	}
	for _, p := range members {
		h.await(p.Name+" has the last change", func() bool { return h.has(p.Name, "last") })
		for _, name := range want {
			h.await(p.Name+" has the acknowledged change "+name, func() bool { return h.has(p.Name, name) })
		}
	}
	h.await("all catalogs are equal", func() bool {
		snapshots := map[string]bool{}
		for _, p := range members {
			var b bytes.Buffer
			state, _ := h.replica(p.Name).Now()
			if err := state.Snapshot(&b); err != nil {
				h.t.Fatal(err)
			}
			snapshots[b.String()] = true
		}
		return len(snapshots) == 1
	})
}
