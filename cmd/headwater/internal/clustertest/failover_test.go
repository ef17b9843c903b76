//go:build unix

package clustertest

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"headwater/graph"
	"headwater/internal/testkit/freeport"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/servertest"
)

var (
	failovers     = flag.Int("failovers", longtest.Sizes(10, 10, 2), "how many faults TestFailover causes")
	failoverAfter = flag.Duration("failover-after", time.Second, "the setting of that name in TestFailover")
	failoverSeed  = flag.Uint64("failover-seed", 1, "the seed of TestFailover")
)

// A site is a region with three copies, each behind a proxy, and three gateways.
type site struct {
	*ledger
	copies   []*machine
	proxies  []*proxy
	listed   []string // the addresses of the proxies
	gateways []*member
	after    time.Duration // the setting failover-after
	// logs has the output of copies that have ended.
	logs strings.Builder
	// retried has the tables of acknowledged events that took several attempts, and offsets the table of each receipt. ledger.mu
	// guards both.
	retried []string
	offsets map[string]string
	// byPython and lostByPython count the events that OpenLineage's client has sent, and has given up on.
	byPython, lostByPython atomic.Int64
}

func startSite(t *testing.T) *site { return startSiteWith(t, *failoverAfter) }

func startSiteWith(t *testing.T, failoverAfter time.Duration) *site {
	addresses := freeport.Addresses(t, 12)
	dir := t.TempDir()
	s := &site{after: failoverAfter, listed: addresses[:3], offsets: map[string]string{}}
	var first []string
	for i := range 3 {
		s.proxies = append(s.proxies, startProxy(t, s.listed[i], addresses[3+i]))
		s.copies = append(s.copies, &machine{address: addresses[3+i], dir: filepath.Join(dir, fmt.Sprint("eu", i))})
		first = append(first, fmt.Sprintf("g%d=%s=http://%s", i+1, addresses[6+i], addresses[9+i]))
	}
	for i := range 3 {
		name := fmt.Sprint("g", i+1)
		g := &member{name: name, url: "http://" + addresses[9+i], args: fmt.Sprintf("gateway --name %s --raft %s --listen %s --first %s --data %s",
			name, addresses[6+i], addresses[9+i], strings.Join(first, ","), filepath.Join(dir, name))}
		g.start(t)
		t.Cleanup(func() { g.kill(t) })
		s.gateways = append(s.gateways, g)
	}
	s.ledger = &ledger{t: t, gateway: s.gateways[0].url}
	for _, m := range s.copies {
		s.start(m)
	}
	eventually(t, "the region is in the catalog", func() bool {
		return servertest.Command(t, "admin", "--server", s.gateway, "region", "set", "eu", strings.Join(s.listed, ",")).Run() == nil
	})
	eventually(t, "the first term is granted", func() bool { return strings.Contains(output(t, s.gateway, "admin audit"), "term.grant") })
	return s
}

func (s *site) start(m *machine) {
	m.run(s.t, fmt.Sprintf("region --failover %s --failover-after %s", strings.Join(s.listed, ","), s.after))
}

func (s *site) kill(m *machine) {
	_ = m.process.Kill()
	<-m.exited
	s.logs.WriteString(m.output())
}

// settle waits until there is a primary with two standbys, and returns its index.
func (s *site) settle() (primary int) {
	s.t.Helper()
	s.await("a primary has two standbys", func() bool {
		primary = slices.IndexFunc(s.copies, func(m *machine) bool {
			return strings.HasPrefix((&member{url: "http://" + m.address}).get("/readyz?role=primary"), "ok") && hasStandbys(m, 2)
		})
		return primary >= 0
	})
	return primary
}

func hasStandbys(m *machine, n int) bool {
	return strings.Contains((&member{url: "http://" + m.address}).get("/metrics"), fmt.Sprintf("\nheadwater_standbys %d\n", n))
}

// await waits for a condition, and shows the logs of the copies if it does not come.
func (s *site) await(what string, so func() bool) {
	s.t.Helper()
	for deadline := time.Now().Add(3 * time.Minute); !so(); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			s.t.Fatalf("never: %s\n%s\n%s\n%s", what, s.copies[0].output(), s.copies[1].output(), s.copies[2].output())
		}
	}
}

// awaitIntake waits until producers have had more events acknowledged than can have been in flight.
func (s *site) awaitIntake() {
	s.t.Helper()
	want := s.count() + 10
	s.await("events are acknowledged", func() bool { return s.count() >= want })
}

func (s *site) acknowledge(table string) {
	s.acknowledged = append(s.acknowledged, graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "db", Name: table}.ID().String())
}

// produce sends runs to the listed addresses, and tries the next one until one is acknowledged.
func (s *site) produce(ctx context.Context, producer int) {
	for i, at := 0, producer; ctx.Err() == nil; i++ {
		table := fmt.Sprintf("t%d_%d", producer, i)
		event := fmt.Sprintf(`{"eventType": "COMPLETE", "eventTime": %q, "run": {"runId": "00000000-0000-4000-8%03d-%012d"},
			"job": {"namespace": "jobs", "name": %q}, "inputs": [{"namespace": "db", "name": "hub"}], "outputs": [{"namespace": "db", "name": %[4]q}]}`,
			time.Now().Format(time.RFC3339), producer, i, table)
		var answer struct{ Receipt string }
		attempts := 0
		for ; answer.Receipt == "" && ctx.Err() == nil; attempts++ {
			time.Sleep(50 * time.Millisecond)
			sending, cancel := context.WithTimeout(ctx, time.Second)
			if send(sending, "http://"+s.listed[at%3]+"/api/v1/lineage", event, &answer) != nil {
				at++
			}
			cancel()
		}
		if answer.Receipt != "" {
			s.noteReceipt(table, answer.Receipt, attempts > 1)
		}
	}
}

// noteReceipt records an event. Two primaries would give one offset of the log to two events.
func (s *site) noteReceipt(table, receipt string, retried bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	offset, _, _ := strings.Cut(receipt, ".")
	if other, ok := s.offsets[offset]; ok {
		s.t.Errorf("%s and %s were both acknowledged as %s", other, table, offset)
	}
	s.offsets[offset] = table
	s.acknowledge(table)
	if retried {
		s.retried = append(s.retried, table)
	}
}

// producePython runs OpenLineage's client against one address, behind which are all copies.
func (s *site) producePython(ctx context.Context, balancer string) {
	cmd := exec.CommandContext(ctx, "python3", "testdata/producer.py", "http://"+balancer)
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		s.t.Error(err)
		return
	}
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if lines.Text() == "failed" {
			s.lostByPython.Add(1)
			continue
		}
		s.byPython.Add(1)
		s.mu.Lock()
		s.acknowledge(lines.Text())
		s.mu.Unlock()
	}
	if err := cmd.Wait(); ctx.Err() == nil {
		s.t.Errorf("OpenLineage's client has ended: %v", err)
	}
}

// fail makes a copy fail in one of four ways, and returns what mends it.
func (s *site) fail(i, way int) (what string, mend func()) {
	m := s.copies[i]
	switch way {
	case 0:
		s.kill(m)
		return "killed", func() { s.start(m) }
	case 1:
		s.proxies[i].cut.Store(true)
		return "cut in one direction", func() { s.proxies[i].cut.Store(false) }
	case 2:
		_ = m.process.Signal(syscall.SIGSTOP)
		return "paused", func() { _ = m.process.Signal(syscall.SIGCONT) }
	}
	s.kill(m)
	if err := os.RemoveAll(m.dir); err != nil {
		s.t.Fatal(err)
	}
	return "lost with its disk", func() { s.start(m) }
}

// killLeader kills the gateway that leads.
func (s *site) killLeader() (leader *member) {
	s.await("the gateways have a leader", func() bool {
		i := slices.IndexFunc(s.gateways, func(g *member) bool { return g.leader() == g.name })
		if i >= 0 {
			leader = s.gateways[i]
		}
		return i >= 0
	})
	leader.kill(s.t)
	return leader
}

var tookOver = regexp.MustCompile(`msg="took over" region=eu term=(\d+)`)

// verify checks that all acknowledged events are there once, and that no term has had two primaries. It returns the number of terms.
func (s *site) verify() int {
	s.settle()
	s.await("the gateway has all acknowledged events", func() bool {
		got, _ := s.read(s.t.Context())
		return got == s.count()
	})
	for _, table := range s.retried {
		var answer struct{ Runs struct{ Writes []any } }
		err := query(s.t.Context(), s.gateway, fmt.Sprintf(`{ runs(of: {namespace: "db", name: %q}) { writes { __typename } } }`, table), &answer)
		if err != nil || len(answer.Runs.Writes) != 1 {
			s.t.Errorf("%s has %d writes, want 1: %v", table, len(answer.Runs.Writes), err)
		}
	}
	terms := map[string]bool{}
	for _, found := range tookOver.FindAllStringSubmatch(s.logs.String()+s.copies[0].output()+s.copies[1].output()+s.copies[2].output(), -1) {
		if terms[found[1]] {
			s.t.Errorf("two copies have begun term %s", found[1])
		}
		terms[found[1]] = true
	}
	return len(terms)
}

// Four producers send events while the primary or a standby fails, at times with the gateways' leader. Nobody runs a command.
func TestFailover(t *testing.T) {
	t.Parallel()
	s := startSite(t)
	var clients sync.WaitGroup
	defer clients.Wait()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	for producer := range 3 {
		clients.Go(func() { s.produce(ctx, producer) })
	}
	switch err := exec.Command("python3", "-c", "import openlineage.client").Run(); {
	case err == nil:
		balancer := freeport.Addresses(t, 1)
		startProxy(t, balancer[0], s.listed...)
		clients.Go(func() { s.producePython(ctx, balancer[0]) })
		s.await("OpenLineage's client sends", func() bool { return s.byPython.Load() > 0 })
	case longtest.Full():
		t.Fatalf("full tests need the package openlineage-python: %v", err)
	}

	random := rand.New(rand.NewPCG(*failoverSeed, 0))
	var longest time.Duration
	for n := range *failovers {
		primary := s.settle()
		victim, role := primary, "the primary"
		s.awaitIntake()
		if n%5 == 4 {
			victim, role = (victim+1+random.IntN(2))%3, "a standby"
		}
		var leader *member
		if n%3 == 1 {
			leader = s.killLeader()
		}
		began := time.Now()
		what, mend := s.fail(victim, n%4)
		s.awaitIntake()
		took := time.Since(began)
		longest = max(longest, took)
		t.Logf("%s was %s, the gateways' leader killed: %t; intake was back after %s", role, what, leader != nil, took.Round(100*time.Millisecond))
		if victim != primary && n%4 == 3 {
			// Otherwise settle counts the lost standby. With the next fault that would be two at once, which need an operator.
			s.await("the primary misses its standby", func() bool { return hasStandbys(s.copies[primary], 1) })
		}
		mend()
		if leader != nil {
			leader.start(t)
		}
	}
	s.awaitIntake()
	cancel()
	clients.Wait()
	terms := s.verify()
	t.Logf("%d terms, %d events acknowledged, %d of them after retries; the longest pause was %s. OpenLineage's client sent %d, and gave up on %d",
		terms, s.count(), len(s.retried), longest.Round(100*time.Millisecond), s.byPython.Load(), s.lostByPython.Load())
}

func TestNoFailoverWithoutAMajority(t *testing.T) {
	t.Parallel()
	s := startSite(t)
	primary := s.settle()
	for _, g := range s.gateways[1:] {
		g.kill(t)
	}
	s.kill(s.copies[primary])
	survivor := s.copies[(primary+1)%3]
	survivor.awaitOutput(t, "once a majority of the gateways grants it term")
	if answer := (&member{url: "http://" + survivor.address}).get("/readyz"); !strings.Contains(answer, "has no primary") {
		t.Errorf("/readyz says %q", answer)
	}
	for _, g := range s.gateways[1:] {
		g.start(t)
	}
	var producing sync.WaitGroup
	defer producing.Wait()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	producing.Go(func() { s.produce(ctx, 0) })
	s.awaitIntake()
}
