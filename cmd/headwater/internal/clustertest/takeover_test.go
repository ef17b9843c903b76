//go:build unix

package clustertest

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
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

var takeovers = flag.Int("takeovers", longtest.Size(9, 3), "how many takeovers TestTakeovers makes")

// A machine has a copy of the region, on which commands run one after the other.
type machine struct {
	address, dir string
	process      *os.Process
	exited       chan struct{}
	log          string
	// term is the last one in which it was the primary.
	term atomic.Int64
}

func (m *machine) run(t *testing.T, command string) {
	t.Helper()
	out, err := os.CreateTemp(filepath.Dir(m.dir), "log")
	if err != nil {
		t.Fatal(err)
	}
	defer out.Close()
	cmd := servertest.Command(t, strings.Fields(fmt.Sprintf("%s --region eu --listen %s --data %s", command, m.address, m.dir))...)
	cmd.Env = append(cmd.Env, "HEADWATER_DURABILITY=replicated", "HEADWATER_MIN_FREE=0", "HEADWATER_CACHE=8MiB")
	cmd.Stderr = out
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	exited := make(chan struct{})
	go func() { _ = cmd.Wait(); close(exited) }()
	m.process, m.exited, m.log = cmd.Process, exited, out.Name()
	t.Cleanup(func() { _ = cmd.Process.Kill(); <-exited })
}

func (m *machine) output() string {
	b, _ := os.ReadFile(m.log)
	return string(b)
}

// await waits for a condition, and fails if the process ends without it.
func (m *machine) await(t *testing.T, what string, so func() bool) {
	t.Helper()
	eventually(t, what, func() bool {
		select {
		case <-m.exited:
			if !so() {
				t.Fatalf("%s: %s ended:\n%s", what, m.address, m.output())
			}
		default:
		}
		return so()
	})
}

func (m *machine) awaitOutput(t *testing.T, text string) {
	t.Helper()
	m.await(t, text, func() bool { return strings.Contains(m.output(), text) })
}

// A ledger has what producers and a reader have seen.
type ledger struct {
	t       *testing.T
	gateway string

	mu sync.Mutex
	// acknowledged has the IDs of the tables of acknowledged events, and ends how many there were when each term acknowledged its first.
	acknowledged   []string
	ends           []int
	receipts       []string
	complete, gaps int
}

func (l *ledger) count() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.acknowledged)
}

// produce sends events to random machines, whatever their role.
func (l *ledger) produce(ctx context.Context, producer int, machines []*machine) {
	random := rand.New(rand.NewPCG(1, uint64(producer)))
	for i := 0; ctx.Err() == nil; i++ {
		time.Sleep(20 * time.Millisecond)
		m, table := machines[random.IntN(len(machines))], fmt.Sprintf("t%d_%d", producer, i)
		l.mu.Lock()
		newest := len(l.ends)
		l.mu.Unlock()
		event := fmt.Sprintf(`{"eventTime": "2026-01-01T00:00:00Z", "job": {"namespace": "jobs", "name": %q},
			"inputs": [{"namespace": "db", "name": "hub"}], "outputs": [{"namespace": "db", "name": %[1]q}]}`, table)
		sending, cancel := context.WithTimeout(ctx, 300*time.Millisecond) // the machine may be paused
		var answer struct{ Receipt string }
		err := send(sending, "http://"+m.address+"/api/v1/lineage", event, &answer)
		cancel()
		if err != nil {
			continue
		}
		if !strings.HasPrefix(answer.Receipt, "eu") {
			l.t.Errorf("%s answered %s with the receipt %q: has another server taken its port?", m.address, table, answer.Receipt)
		}
		l.mu.Lock()
		l.receipts = append(l.receipts, table+" as "+answer.Receipt)
		switch term := int(m.term.Load()); {
		case term < newest:
			l.t.Errorf("the primary of term %d acknowledged %s, which was sent after that of term %d had begun to", term, table, newest)
		case term > len(l.ends):
			l.ends = append(l.ends, len(l.acknowledged))
		}
		l.acknowledged = append(l.acknowledged, graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "db", Name: table}.ID().String())
		l.mu.Unlock()
	}
}

// read asks the gateway, and returns how many of the acknowledged events, in order, a complete answer has.
func (l *ledger) read(ctx context.Context) (int, error) {
	var answer struct {
		Lineage struct {
			Complete bool
			Gaps     []struct{ Reason string }
			Nodes    []struct{ Node struct{ ID string } }
		}
	}
	err := query(ctx, l.gateway, `{ lineage(of: {namespace: "db", name: "hub"}, direction: DOWNSTREAM, depth: 1, limit: 100000) {
		complete gaps { reason } nodes { node { id } } } }`, &answer)
	l.mu.Lock()
	defer l.mu.Unlock()
	if err != nil || !answer.Lineage.Complete {
		l.gaps++
		return 0, fmt.Errorf("error %v, gaps %v", err, answer.Lineage.Gaps)
	}
	l.complete++
	has := map[string]bool{}
	for _, n := range answer.Lineage.Nodes {
		has[n.Node.ID] = true
	}
	if i := slices.IndexFunc(l.acknowledged, func(table string) bool { return !has[table] }); i >= 0 {
		return i, nil
	}
	return len(l.acknowledged), nil
}

// watch checks that a complete answer never lacks what an earlier one had, or what an earlier term has acknowledged.
func (l *ledger) watch(ctx context.Context) {
	for least := 0; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		l.mu.Lock()
		least = slices.Max(append([]int{least}, l.ends...))
		l.mu.Unlock()
		got, err := l.read(ctx)
		if err == nil && got < least {
			l.t.Errorf("a complete answer has the first %d events, want at least %d", got, least)
		}
		least = max(least, got)
	}
}

// Eight producers send events while one of two standbys lags, the primary fails, either standby takes over, and the old
// primary returns. The gateway is given the first address only.
func TestTakeovers(t *testing.T) {
	t.Parallel()
	addresses := freeport.Addresses(t, 5)
	dir := t.TempDir()
	var machines []*machine
	for i := range 3 {
		machines = append(machines, &machine{address: addresses[i], dir: filepath.Join(dir, fmt.Sprint("eu", i))})
	}
	primary, standbys := machines[0], slices.Clone(machines[1:])
	primary.run(t, "region")
	for _, s := range standbys {
		s.run(t, "standby --of "+primary.address)
	}
	g := &member{name: "g1", url: "http://" + addresses[3],
		args: fmt.Sprintf("gateway --listen %s --raft %s --data %s", addresses[3], addresses[4], filepath.Join(dir, "g1"))}
	g.start(t)
	t.Cleanup(func() { g.kill(t) })
	eventually(t, "the region is in the catalog", func() bool {
		return servertest.Command(t, "admin", "--server", g.url, "region", "set", "eu", primary.address).Run() == nil
	})

	l := &ledger{t: t, gateway: g.url}
	var clients sync.WaitGroup
	defer clients.Wait()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	for producer := range 8 {
		clients.Go(func() { l.produce(ctx, producer, machines) })
	}
	clients.Go(func() { l.watch(ctx) })
	acknowledge := func(more int) {
		want := l.count() + more
		primary.await(t, "events are acknowledged", func() bool { return l.count() >= want })
	}
	verify := func() {
		acknowledge(5)
		want := l.count()
		deadline := time.Now().Add(3 * time.Minute)
		primary.await(t, "the gateway has all acknowledged events", func() bool {
			got, err := l.read(ctx)
			if got < want && time.Now().After(deadline) {
				metrics := (&member{url: "http://" + primary.address}).get("/metrics")
				l.mu.Lock()
				defer l.mu.Unlock()
				t.Fatalf("the gateway has %d of %d events, and lacks %s: %v\n%s\n%s", got, want, l.receipts[got], err, primary.output(), metrics)
			}
			return got >= want
		})
	}

	random := rand.New(rand.NewPCG(1, 2))
	for term := 1; term <= *takeovers && !t.Failed(); term++ {
		primary.await(t, "two standbys follow", func() bool {
			return strings.Contains((&member{url: "http://" + primary.address}).get("/metrics"), "\nheadwater_standbys 2\n")
		})
		verify()
		lagging, old := standbys[random.IntN(2)], primary
		_ = lagging.process.Signal(syscall.SIGSTOP)
		acknowledge(random.IntN(30))
		fault := []string{"crash", "pause", "lost disk"}[term%3]
		if fault == "pause" {
			_ = old.process.Signal(syscall.SIGSTOP)
		} else {
			_ = old.process.Kill()
			<-old.exited
		}
		_ = lagging.process.Signal(syscall.SIGCONT)

		chosen := random.IntN(2)
		primary, standbys[chosen] = standbys[chosen], old
		primary.term.Store(int64(term))
		primary.run(t, "takeover")
		primary.awaitOutput(t, "msg=serving")
		verify()

		switch fault {
		case "lost disk":
			if err := os.RemoveAll(old.dir); err != nil {
				t.Fatal(err)
			}
		case "crash":
			old.run(t, "region")
			fallthrough
		case "pause":
			_ = old.process.Signal(syscall.SIGCONT)
			old.awaitOutput(t, "headwater standby --of "+primary.address)
			<-old.exited
		}
		old.run(t, "standby --of "+primary.address)
	}
	verify()
	cancel()
	clients.Wait()
	t.Logf("%d takeovers, %d events acknowledged, %d complete answers, %d others", len(l.ends), l.count(), l.complete, l.gaps)
}
