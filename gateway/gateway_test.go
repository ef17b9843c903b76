package gateway

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"go.uber.org/goleak"

	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/freeport"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var quiet = slog.New(slog.DiscardHandler)

// startGateway starts a gateway that stops with the test, and adds the regions to its catalog.
func startGateway(t testing.TB, regions ...*testRegion) *Gateway {
	t.Helper()
	g, stop := startGatewayIn(t, "", regions...)
	t.Cleanup(stop)
	for _, r := range regions {
		addRegion(t, g, r)
		eventually(t, "the region has a follower", func() bool { return g.follower(r.name) != nil })
	}
	return g
}

// startGatewayIn starts a gateway that keeps its data in a directory, and returns the function that stops it.
func startGatewayIn(t testing.TB, dir string, regions ...*testRegion) (*Gateway, func()) {
	t.Helper()
	raft := freeport.Address(t)
	byName := map[string]*testRegion{}
	for _, r := range regions {
		byName[r.name] = r
	}
	self := catalog.Peer{Name: "g1", Address: raft, URL: "http://127.0.0.1:1"}
	g, err := Open(Options{
		Catalog: catalog.Options{Self: self, InitialMembers: []catalog.Peer{self}, Heartbeat: 50 * time.Millisecond},
		Dir:     dir, HTTP: &http.Client{}, Log: quiet,
		Connect: func(r catalog.Region) (Link, error) { return byName[r.Name].link(), nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- g.Run(ctx) }()
	return g, sync.OnceFunc(func() {
		cancel()
		if err := errors.Join(<-done, g.Close()); err != nil {
			t.Error(err)
		}
	})
}

func addRegion(t testing.TB, g *Gateway, r *testRegion) {
	t.Helper()
	change(t, g, catalog.SetRegion{Region: catalog.Region{Name: r.name, Addresses: []string{r.name + ":1"}}})
}

func namespaceRule(namespace, region string) catalog.Change {
	return catalog.SetNamespaceRule{NamespaceRule: catalog.NamespaceRule{Namespace: namespace, Region: region}}
}

// change changes the catalog.
func change(t testing.TB, g *Gateway, c catalog.Change) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	if _, err := g.Catalog.Change(ctx, catalog.Command{Who: "test", Change: c}); err != nil {
		t.Fatal(err)
	}
}

// eventually waits until a condition is true.
func eventually(t testing.TB, what string, condition func() bool) {
	t.Helper()
	for deadline := time.Now().Add(20 * time.Second); !condition(); {
		if time.Now().After(deadline) {
			t.Fatalf("after 20s it is still not true that %s", what)
		}
		time.Sleep(time.Millisecond)
	}
}

// lineage walks downstream from a table. The answer is empty if the gateway has no catalog yet.
func lineage(t testing.TB, g *Gateway, root graph.Name) *walk.Answer {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	v, err := g.Reader().View(ctx, view.At{})
	if errors.Is(err, graph.ErrUnavailable) {
		return &walk.Answer{}
	}
	if err != nil {
		t.Fatal(err)
	}
	defer v.Close()
	a, err := walk.Lineage(ctx, v, walk.LineageQuery{Root: root.ID(), Depth: 9})
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// A namespace rule makes one node of a table that two regions report, and of those that they report later. Without the
// rule they are two nodes again.
func TestNamespaceRuleJoinsRegions(t *testing.T) {
	eu, us := startRegion(t, "eu", vfs.NewMem()), startRegion(t, "us", vfs.NewMem())
	eu.report(t, job("eu", "load", 1, "hive/orders", "lake/orders"))
	us.report(t, job("us", "report", 1, "lake/orders", "bi/report"))
	g := startGateway(t, eu, us)
	nodes := func() int { return len(lineage(t, g, table("eu", "hive/orders")).Nodes) }
	eventually(t, "both regions are followed", func() bool { return g.WaitForRegions(t.Context()) == nil })
	if n := nodes(); n != 2 {
		t.Errorf("%d nodes without a rule, want 2", n)
	}
	change(t, g, namespaceRule("lake", "eu"))
	eventually(t, "the report is reached", func() bool { return nodes() == 3 })
	us.report(t, job("us", "mail", 2, "lake/orders", "bi/mail"))
	if n := nodes(); n != 4 {
		t.Errorf("%d nodes right after the last report, want 4", n)
	}
	us.report(t, job("us", "late", 3, "lake/late", "bi/late"))
	eu.report(t, job("eu", "late", 3, "hive/orders", "lake/late"))
	eventually(t, "a walk crosses at a name that was reported later", func() bool { return nodes() == 6 })
	change(t, g, catalog.RemoveNamespaceRule{Namespace: "lake"})
	eventually(t, "the regions are separate", func() bool { return nodes() == 3 })
}

// A region that was restored from a backup continues with another stream, though of the same epoch. The follower takes
// a snapshot, and cached answers are invalid.
func TestFollowRestoredRegion(t *testing.T) {
	disk, backup := vfs.NewMem(), vfs.NewMem()
	eu := startRegion(t, "eu", disk)
	eu.report(t, job("eu", "a", 1, "hive/a", "hive/b"))
	eu.now().stop()
	if ok, err := vfs.Clone(disk, backup, "data", "data"); err != nil || !ok {
		t.Fatal(ok, err)
	}
	eu.start(t, disk)
	g := startGateway(t, eu)
	change(t, g, namespaceRule("lake", "eu"))
	eu.report(t, job("eu", "c", 2, "hive/b", "hive/c"))
	f := g.follower("eu")
	eventually(t, "the follower has read the whole stream", func() bool {
		head, _ := eu.now().node.Head()
		f.mu.Lock()
		defer f.mu.Unlock()
		return f.complete && f.cursor == head.Cursor
	})
	before := f.changes.Generation()
	if n := len(lineage(t, g, table("eu", "hive/a")).Nodes); n != 3 {
		t.Errorf("%d nodes, want 3", n)
	}
	eu.now().stop()
	eu.start(t, backup)
	eu.report(t, job("eu", "d", 3, "hive/a", "hive/d"))
	eventually(t, "a new generation has begun", func() bool {
		return f.changes.Generation() > before && f.IsIndexed()
	})
	nodes := lineage(t, g, table("eu", "hive/a")).Nodes
	isNew := func(n walk.AnswerNode) bool { return n.ID == table("eu", "hive/d").ID() }
	if len(nodes) != 3 || !slices.ContainsFunc(nodes, isNew) {
		t.Errorf("nodes %v: want those of the backup and the one reported since", nodes)
	}
}

// A namespace that several regions report is a suspect until it has a rule.
func TestSuspectNamespaces(t *testing.T) {
	eu, us := startRegion(t, "eu", vfs.NewMem()), startRegion(t, "us", vfs.NewMem())
	eu.report(t, job("eu", "a", 1, "lake/a lake/b", "hive/c"))
	us.report(t, job("us", "b", 1, "lake/d", "bi/e"))
	g := startGateway(t, eu, us)
	suspects := func() string {
		state, _ := g.Catalog.Now()
		return fmt.Sprint(state.Suspects(g.Namespaces()))
	}
	eventually(t, "lake is a suspect", func() bool { return suspects() == "[{lake [eu us]}]" })
	us.report(t, job("us", "c", 2, "hive/x", "bi/y"))
	eventually(t, "hive is a suspect, too", func() bool { return suspects() == "[{hive [eu us]} {lake [eu us]}]" })
	change(t, g, catalog.SetNamespaceRule{NamespaceRule: catalog.NamespaceRule{Namespace: "lake", Apart: true}})
	eventually(t, "lake is no suspect any more", func() bool { return suspects() == "[{hive [eu us]}]" })
}

// A gateway that restarts resumes the streams, and takes no snapshot of names.
func TestResumeFromCheckpoint(t *testing.T) {
	dir := t.TempDir()
	eu, us := startRegion(t, "eu", vfs.NewMem()), startRegion(t, "us", vfs.NewMem())
	eu.report(t, job("eu", "load", 1, "hive/orders", "lake/orders"))
	us.report(t, job("us", "report", 1, "lake/orders", "bi/report"))
	g, stop := startGatewayIn(t, dir, eu, us)
	addRegion(t, g, eu)
	addRegion(t, g, us)
	change(t, g, namespaceRule("lake", "eu"))
	nodes := func() int { return len(lineage(t, g, table("eu", "hive/orders")).Nodes) }
	eventually(t, "the report is reached", func() bool { return nodes() == 3 })
	eventually(t, "the names that the rule needs are known", func() bool { return g.WaitForRegions(t.Context()) == nil })
	snapshots := us.snapshots.Load() + eu.snapshots.Load()
	stop()
	us.report(t, job("us", "mail", 2, "lake/late", "bi/mail"))
	eu.report(t, job("eu", "late", 2, "hive/orders", "lake/late"))
	g, stop = startGatewayIn(t, dir, eu, us)
	defer stop()
	eventually(t, "what was reported meanwhile is reached", func() bool { return nodes() == 5 })
	if n := us.snapshots.Load() + eu.snapshots.Load(); n != snapshots {
		t.Errorf("%d snapshots were taken after the restart", n-snapshots)
	}
}
