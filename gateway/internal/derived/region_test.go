package derived

import (
	"context"
	"encoding/gob"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/google/go-cmp/cmp"

	"headwater/gateway/feed"
	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/service/fresh"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
	"headwater/region"
	"headwater/region/cdc"
	"headwater/region/log"
)

// A wholeIndex has all that an index can see of each node.
type wholeIndex struct {
	mu    sync.Mutex
	nodes map[graph.ID]wholeNode
}

type wholeNode struct {
	Text    string
	Columns []string
}

func (x *wholeIndex) Set(n *view.Node) {
	x.mu.Lock()
	defer x.mu.Unlock()
	node := wholeNode{Text: fmt.Sprint(n.Name, n.Aliases, n.Facts.Kind, n.Facts.Platform, n.Facts.Description,
		n.Facts.Owners, n.Facts.Tags, n.Deleted != 0)}
	for _, c := range n.AllColumns() {
		node.Text, node.Columns = node.Text+c.Description, append(node.Columns, c.Path)
	}
	x.nodes[n.ID] = node
}

func (x *wholeIndex) Remove(id graph.ID) {
	x.mu.Lock()
	defer x.mu.Unlock()
	delete(x.nodes, id)
}

func (x *wholeIndex) Covers(id graph.ID, columns []plan.ColumnEdit) bool {
	node, ok := x.nodes[id]
	isNew := func(c plan.ColumnEdit) bool { return !slices.Contains(node.Columns, c.Display) }
	return ok && !slices.ContainsFunc(columns, isNew)
}

func (x *wholeIndex) Outdated() bool            { return false }
func (x *wholeIndex) Save(e *gob.Encoder) error { return e.Encode(x.nodes) }
func (x *wholeIndex) Load(d *gob.Decoder) error { return d.Decode(&x.nodes) }

// A testRegion is a running region, with a feed of its graph.
type testRegion struct {
	*region.Node
	t     *testing.T
	steps *fresh.Queue
	feed  *feed.Feed
}

func succeed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func runUntilStopped(t *testing.T, run func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { run(ctx) })
	stop = func() {
		cancel()
		running.Wait()
	}
	t.Cleanup(stop)
	return stop
}

func startRegion(t *testing.T) *testRegion {
	quiet := slog.New(slog.DiscardHandler)
	options := pebble.Options{Region: "local", FS: vfs.NewMem(), Log: quiet}
	options.CacheBytes, options.MemTableBytes, options.FactsBytes = 4<<20, 1<<20, 1<<20
	store, err := pebble.Open("graph", options)
	succeed(t, err)
	events, err := log.Open("log", log.Options{FS: vfs.NewMem(), Log: quiet, CacheBytes: 4 << 20})
	succeed(t, err)
	t.Cleanup(func() {
		succeed(t, events.Close())
		succeed(t, store.Close())
	})
	r := &testRegion{t: t, steps: fresh.NewQueue()}
	r.Node, err = region.New(store, events, region.Options{
		Region: "local", Jobs: true, Lifetimes: true, Retention: -1, MinFree: -1, Log: quiet, Steps: r.steps,
	})
	succeed(t, err)
	runUntilStopped(t, func(ctx context.Context) { _ = r.Run(ctx) })
	own := map[string]feed.Region{"local": {Source: cdc.Region{Store: store, Node: r.Node}}}
	r.feed = &feed.Feed{Graph: func() (*feed.Graph, error) {
		return &feed.Graph{Reader: r.Background(), Regions: own}, nil
	}}
	return r
}

func (r *testRegion) send(deltas ...graph.Delta) {
	receipt, err := r.Append(r.t.Context(), [][]graph.Delta{deltas})
	succeed(r.t, err)
	succeed(r.t, r.WaitSettled(r.t.Context(), receipt))
}

// follow starts a runner, and returns once its index is current.
func (r *testRegion) follow(steps *fresh.Queue, file string) (_ *Runner[*wholeIndex], stop func()) {
	runner := NewRunner(Options[*wholeIndex]{Feed: r.feed, Log: slog.New(slog.DiscardHandler), New: func() *wholeIndex {
		return &wholeIndex{nodes: map[graph.ID]wholeNode{}}
	}})
	runner.Steps, runner.File = steps, file
	stop = runUntilStopped(r.t, runner.Run)
	r.current(runner)
	return runner, stop
}

func (r *testRegion) current(runner *Runner[*wholeIndex]) map[graph.ID]wholeNode {
	r.t.Helper()
	if !runner.Await(r.t.Context(), nil) {
		r.t.Fatal("the index is not current")
	}
	return runner.Index().nodes
}

func TestStepsGiveTheIndexOfAScan(t *testing.T) {
	for seed := range uint64(longtest.Size(150, 15)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r, random, file := startRegion(t), graphtest.NewRandom(seed), filepath.Join(t.TempDir(), "index")
			runner, stop := r.follow(r.steps, file)
			for round := range 12 {
				misses := random.IntN(5) == 0
				if misses {
					stop()
				}
				for range 1 + random.IntN(2) {
					r.send([]graph.Delta{random.Delta(), random.Delta(), random.Delta()}[:1+random.IntN(3)]...)
				}
				if misses {
					r.steps.Take()
					if runner, stop = r.follow(r.steps, file); runner.Scans.Load() > 0 {
						t.Error("the saved index was built again")
					}
				}
				scanned, stopScanned := r.follow(fresh.NewQueue(), "")
				stopScanned()
				if diff := cmp.Diff(scanned.Index().nodes, r.current(runner)); diff != "" {
					t.Fatalf("round %d (-scan +steps):\n%s", round, diff)
				}
			}
		})
	}
}

// countedReads counts the views of a feed's graph.
type countedReads struct {
	view.Reader
	views int
}

func (c *countedReads) View(ctx context.Context, at view.At) (view.View, error) {
	c.views++
	return c.Reader.View(ctx, at)
}

func TestNewJobsAreIndexedWithoutReading(t *testing.T) {
	r := startRegion(t)
	g, _ := r.feed.Graph()
	reads := &countedReads{Reader: g.Reader}
	g.Reader, r.feed.Graph = reads, func() (*feed.Graph, error) { return g, nil }
	runner, _ := r.follow(r.steps, "")
	before := reads.views

	table := func(i int) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: "db", Name: fmt.Sprint("t", i)}
	}
	for i := range 5 {
		d := graph.Delta{Origin: "openlineage", Run: "1", State: graph.Completed, Time: 1}
		d.Subject = graph.Name{Kind: graph.ProcessKind, Region: "local", Namespace: "jobs", Name: fmt.Sprint("j", i)}
		from := []graph.Source{{Name: table(i).Of("id"), Kinds: graph.Identity}}
		lineage := &graph.Lineage{Columns: []graph.ColumnLineage{{Column: "id", Inputs: from}}}
		d.Content.Reads = []graph.Dataset{{Name: table(i)}}
		d.Content.Writes = []graph.Dataset{{Name: table(i + 1), Lineage: lineage}}
		r.send(d)
	}
	if nodes := r.current(runner); len(nodes) != 11 || reads.views != before {
		t.Errorf("the index has %d nodes after %d reads, want 11 after none", len(nodes), reads.views-before)
	}
}
