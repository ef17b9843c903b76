package federation

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/graphtest"
)

// A slowRegion takes its time to answer, and counts requests.
type slowRegion struct {
	view.Reader
	latency      time.Duration
	detailsDelay time.Duration // of the details of a partial walk after its flows
	requests     atomic.Int64
	down         atomic.Bool
}

type slowView struct {
	view.View
	*slowRegion
}

func (r *slowRegion) View(ctx context.Context, at view.At) (view.View, error) {
	v, err := r.Reader.View(ctx, at)
	return slowView{v, r}, err
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (v slowView) wait(ctx context.Context) error {
	v.requests.Add(1)
	if v.down.Load() {
		<-ctx.Done()
		return ctx.Err()
	}
	return sleep(ctx, v.latency)
}

func (v slowView) PartialWalk(
	ctx context.Context, req walk.PartialRequest, to walk.PartialReceiver,
) (*walk.PartialWalk, error) {
	if err := v.wait(ctx); err != nil {
		return nil, err
	}
	partial, err := walk.Partial(ctx, v.View, req, to)
	if err == nil && len(partial.Pending) > 0 {
		if err := sleep(ctx, v.detailsDelay); err != nil {
			return nil, err
		}
	}
	return partial, err
}

func (v slowView) Nodes(
	ctx context.Context, ids []graph.ID, want view.Want, emit func(view.Node) error,
) ([]view.Gap, error) {
	if err := v.wait(ctx); err != nil {
		return nil, err
	}
	return v.View.Nodes(ctx, ids, want, emit)
}

// A chain is a path of tables through regions. Table i is in region regionOf(i), and the process that writes it reports
// the table that it reads under a name of its own region. Regions are 50 ms away.
type chain struct {
	federation *Federation
	regions    map[string]*slowRegion
	names      []graph.Name
}

func newChain(t *testing.T, regions []string, hops int, regionOf func(i int) string) *chain {
	t.Helper()
	c := &chain{regions: map[string]*slowRegion{}}
	state := catalog.New()
	models := map[string]*graphtest.Model{}
	for _, r := range regions {
		models[r] = graphtest.NewModel(r)
		c.regions[r] = &slowRegion{Reader: models[r], latency: 50 * time.Millisecond}
		state = apply(t, state, setRegion(r), setNamespace("db-"+r, r))
	}
	index := border.New(state)
	table := func(reporter string, i int) graph.Name {
		n := dataStore(reporter, "db-"+regionOf(i), fmt.Sprint("t", i))
		index.Add(n)
		return n
	}
	for i := range hops + 1 {
		c.names = append(c.names, table(regionOf(i), i))
	}
	deltas := map[string][]graph.Delta{}
	for i := range hops {
		r := regionOf(i + 1)
		deltas[r] = append(deltas[r], process(r, fmt.Sprint("j", i), table(r, i), table(r, i+1)))
	}
	var list []Region
	for _, r := range regions {
		if len(deltas[r]) > 0 {
			graphtest.Feed(t, models[r], deltas[r]...)
		}
		list = append(list, Region{Name: r, Reader: c.regions[r]})
	}
	c.federation = newFederation(t, list, index)
	return c
}

func dataStore(region, namespace, name string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: region, Namespace: namespace, Name: name}
}

// process declares a process that reads one data store and writes another.
func process(region, name string, from, to graph.Name) graph.Delta {
	return graph.Delta{
		Subject: graph.Name{Kind: graph.ProcessKind, Region: region, Namespace: "jobs", Name: name},
		Origin:  "declared", State: graph.Declared, Time: 1,
		Content: graph.Content{Reads: []graph.Dataset{{Name: from}}, Writes: []graph.Dataset{{Name: to}}},
	}
}

// open opens a view that is closed with the test.
func (c *chain) open(t *testing.T, ctx context.Context) view.View {
	t.Helper()
	v, err := c.federation.View(ctx, view.At{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := v.Close(); err != nil {
			t.Error(err)
		}
	})
	return v
}

// lineage does what a GraphQL query does: it looks up a table by name, walks from it, and returns the details of all
// nodes that the walk found.
func (c *chain) lineage(t *testing.T, root graph.Name, q walk.LineageQuery) (*walk.Answer, []view.Node) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	v, err := c.federation.View(ctx, view.At{})
	if err != nil {
		t.Fatal(err)
	}
	defer v.Close()
	expected := q.PartialRequest()
	expected.Details = true
	v.(walk.Prefetcher).Prefetch(expected, nil, []graph.Name{root})
	var nodes []view.Node
	emit := func(n view.Node) error {
		nodes = append(nodes, n)
		return nil
	}
	if _, err := v.Nodes(ctx, []graph.ID{root.ID()}, 0, emit); err != nil || len(nodes) != 1 {
		t.Fatalf("look up the root: %v, %v", nodes, err)
	}
	nodes = nil
	q.Root = root.ID()
	a, err := walk.Lineage(ctx, v, q)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := v.Nodes(ctx, idsOf(a), 0, emit); err != nil {
		t.Fatal(err)
	}
	return a, nodes
}

func idsOf(a *walk.Answer) (ids []graph.ID) {
	for _, n := range a.Nodes {
		ids = append(ids, n.ID)
	}
	return ids
}

// A walk takes one round more than it crosses borders. Looking up the root and the details of all nodes takes none.
func TestRoundsPerCrossing(t *testing.T) {
	regions := []string{"r0", "r1", "r2", "r3"}
	for _, c := range []struct {
		name     string
		hops     int
		regionOf func(i int) string
		rounds   [2]int // downstream, upstream
	}{
		{"no_crossing", 10, func(int) string { return "r0" }, [2]int{1, 1}},
		{"one", 10, func(i int) string { return regions[i/6] }, [2]int{2, 2}},
		{"two", 10, func(i int) string { return regions[i/4] }, [2]int{3, 3}},
		// Both regions have flows of the root, which saves a round downstream.
		{"at_each_hop", 4, func(i int) string { return regions[i%2] }, [2]int{4, 5}},
		{"there_and_back", 9, func(i int) string { return regions[i/3%2] }, [2]int{4, 4}},
	} {
		for _, dir := range []graph.Direction{graph.Downstream, graph.Upstream} {
			t.Run(fmt.Sprint(c.name, " ", dir), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					chain := newChain(t, regions, c.hops, c.regionOf)
					root := chain.names[0]
					if dir == graph.Upstream {
						root = chain.names[c.hops]
					}
					start := time.Now()
					a, nodes := chain.lineage(t, root, walk.LineageQuery{Direction: dir, Depth: c.hops})
					took := time.Since(start)
					if len(a.Nodes) != c.hops+1 || len(a.Edges) != c.hops || len(nodes) != c.hops+1 || !a.Complete() {
						t.Errorf("%d nodes, %d edges, %d details, gaps %v; want %d nodes",
							len(a.Nodes), len(a.Edges), len(nodes), a.Gaps, c.hops+1)
					}
					if want := time.Duration(c.rounds[dir]) * 50 * time.Millisecond; took != want {
						t.Errorf("took %v, want %v: %d rounds", took, want, c.rounds[dir])
					}
				})
			})
		}
	}
}

// The rest of an answer arrives in time, and the region is not asked again.
func TestUnavailableRegionIsGap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newChain(t, threeRegions, 8, ofThreeRegions)
		c.regions["r1"].down.Store(true)
		start := time.Now()
		a, nodes := c.lineage(t, c.names[0], walk.LineageQuery{Depth: 8})
		if took := time.Since(start); took != c.federation.o.RegionTimeout+50*time.Millisecond {
			t.Errorf("took %v", took)
		}
		if len(a.Nodes) != 3 || len(nodes) != 3 {
			t.Errorf("%d nodes, details of %d; want those of r0", len(a.Nodes), len(nodes))
		}
		want := []view.Gap{{Region: "r1", Reason: "did not answer within 3s"}}
		if !slices.Equal(a.Gaps, want) {
			t.Errorf("gaps %v, want %v", a.Gaps, want)
		}
		if n := c.regions["r1"].requests.Load(); n != 1 {
			t.Errorf("%d requests, want 1", n)
		}
		c.regions["r1"].down.Store(false)
		if a, _ := c.lineage(t, c.names[0], walk.LineageQuery{Depth: 8}); len(a.Nodes) != 9 || len(a.Gaps) != 0 {
			t.Errorf("after it came back: %d nodes, gaps %v", len(a.Nodes), a.Gaps)
		}
	})
}

// fakeNames are the names of a region that are missing in the border index, or that don't arrive in time.
type fakeNames struct {
	missing string
	late    error
}

func (n *fakeNames) Missing() string                    { return n.missing }
func (n *fakeNames) Wait(context.Context, uint64) error { return n.late }

func TestRegionWithLateNamesIsGap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newChain(t, threeRegions, 2, func(i int) string { return threeRegions[i%2] })
		names := &fakeNames{late: errors.New("late")}
		c.federation.o.Regions()[0].Names = names
		a, _ := c.lineage(t, c.names[1], walk.LineageQuery{Depth: 8})
		if len(a.Gaps) != 1 || a.Gaps[0].Region != "r0" || !strings.Contains(a.Gaps[0].Reason, "late") {
			t.Errorf("gaps %v, want r0", a.Gaps)
		}
		names.late = nil
		if a, _ := c.lineage(t, c.names[1], walk.LineageQuery{Depth: 8}); !a.Complete() || len(a.Nodes) != 2 {
			t.Errorf("once its names are indexed: %d nodes, gaps %v", len(a.Nodes), a.Gaps)
		}
	})
}

// Any walk may miss a crossing into the region, and must not be cached.
func TestUnindexedRegionIsGapOfEveryWalk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newChain(t, threeRegions, 2, func(int) string { return "r0" })
		names := &fakeNames{missing: "not indexed"}
		c.federation.o.Regions()[2].Names = names
		want := []view.Gap{{Region: "r2", Reason: "not indexed"}}
		a, nodes := c.lineage(t, c.names[0], walk.LineageQuery{Depth: 2})
		if len(a.Nodes) != 3 || len(nodes) != 3 || !slices.Equal(a.Gaps, want) {
			t.Errorf("%d nodes, details of %d, gaps %v; want 3, and %v", len(a.Nodes), len(nodes), a.Gaps, want)
		}
		var reads view.ReadSet
		c.open(t, t.Context()).(view.TrackingView).Track(&reads)
		if !reads.Incomplete {
			t.Error("its answer would be cached")
		}
		names.missing = ""
		if a, _ := c.lineage(t, c.names[0], walk.LineageQuery{Depth: 2}); !a.Complete() {
			t.Errorf("once it is indexed: gaps %v", a.Gaps)
		}

		// An answer from before the gap is not valid during it, even if it has not read the region.
		reads = view.ReadSet{}
		c.open(t, t.Context()).(view.TrackingView).Track(&reads)
		for _, names.missing = range []string{"silent", ""} {
			if valid := c.open(t, t.Context()).(view.TrackingView).StillValid(&reads); valid != (names.missing == "") {
				t.Errorf("with the gap %q, the answer is valid: %v", names.missing, valid)
			}
		}
	})
}
