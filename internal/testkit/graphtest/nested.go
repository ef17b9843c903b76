package graphtest

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// A NestedPipeline is a random pipeline whose jobs pack, copy and read nested values, and a naive model of its lineage.
// Nodes are written as TABLE#PATH.
type NestedPipeline struct {
	random *rand.Rand
	flows  []nestedFlow
}

type nestedFlow struct {
	from, to string
	keeps    bool
}

// NestedNamespace is that of the tables of a NestedPipeline.
const NestedNamespace = "hive://nested"

// NewNestedPipeline returns a pipeline without jobs.
func NewNestedPipeline(seed uint64) *NestedPipeline {
	return &NestedPipeline{random: rand.New(rand.NewPCG(seed, 0))}
}

func nestedName(region, node string) graph.Name {
	table, path, _ := strings.Cut(node, "#")
	return graph.Name{Kind: graph.DataStoreKind, Region: region, Namespace: NestedNamespace, Name: table, Column: path}
}

// Now returns a time after that of all jobs so far, and before the next.
func (p *NestedPipeline) Now() time.Time { return time.Unix(1e9+int64(len(p.flows)), 1) }

// AddJob adds a job with one flow, and returns its report to a region.
func (p *NestedPipeline) AddJob(region string) graph.Delta {
	r := p.random
	node := func(table int) string {
		paths := []string{"a", "a", "a", "ab", "ab", "a.x", "a.xy", "ab.x", "a.x.p", "a.x.q"}
		path := paths[r.IntN(len(paths))]
		if table == 3 { // the model does not cut a path that has a segment four times
			path = strings.NewReplacer("x", "z", "p", "m", "q", "n").Replace(path)
		}
		return fmt.Sprintf("t%d#%s", table, path)
	}
	from := r.IntN(3)
	f := nestedFlow{node(from), node(from + 1), r.IntN(4) > 0}
	p.flows = append(p.flows, f)

	source := graph.Source{Name: nestedName(region, f.from), Kinds: graph.Transformation, KeepsFields: f.keeps}
	if f.keeps && r.IntN(2) == 0 {
		source.Kinds, source.KeepsFields = graph.Identity, false
	}
	to := nestedName(region, f.to)
	lineage := &graph.Lineage{Columns: []graph.ColumnLineage{{Column: to.Column, Inputs: []graph.Source{source}}}}
	return graph.Delta{
		Subject: graph.Name{Kind: graph.ProcessKind, Region: region, Namespace: "jobs", Name: fmt.Sprint(len(p.flows))},
		Origin:  "task", Time: p.Now().UnixNano() - 1,
		Content: graph.Content{Writes: []graph.Dataset{{Name: to.DataStore(), Lineage: lineage}}},
	}
}

func nestsIn(node, outer string) bool { return strings.HasPrefix(node+".", outer+".") }

// lineage returns the distances of the nodes that a root leads to.
func (p *NestedPipeline) lineage(root string, dir graph.Direction) map[string]int {
	distances := map[string]int{root: 0}
	for queue := []string{root}; len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		for _, f := range p.flows {
			near, far := f.from, f.to
			if dir == graph.Upstream {
				near, far = far, near
			}
			if f.keeps && nestsIn(at, near) {
				far += at[len(near):]
			}
			if _, seen := distances[far]; !seen && (nestsIn(at, near) || nestsIn(near, at)) {
				distances[far], queue = distances[at]+1, append(queue, far)
			}
		}
	}
	return distances
}

// Check compares the lineage of the ends of all flows, and the paths between them, with the model. region has the
// tables.
func (p *NestedPipeline) Check(t *testing.T, r view.Reader, at view.At, region string) {
	t.Helper()
	// Each question gets its own view, so that none benefits from what another has learned.
	ask := func(question func(v view.View)) {
		v, err := r.View(t.Context(), at)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = v.Close() }() // it was only read
		question(v)
	}
	for i, f := range p.flows {
		ask(func(v view.View) { p.checkLineage(t, v, region, f.from, graph.Downstream) })
		ask(func(v view.View) { p.checkLineage(t, v, region, f.to, graph.Upstream) })
		if to := p.flows[(i+1)%len(p.flows)].to; to[:2] != f.from[:2] {
			ask(func(v view.View) { p.checkReach(t, v, region, f.from, to) })
		}
	}
}

func (p *NestedPipeline) checkLineage(t *testing.T, v view.View, region, root string, dir graph.Direction) {
	a, err := walk.Lineage(t.Context(), v, walk.LineageQuery{
		Root: nestedName(region, root).ID(), Direction: dir, Granularity: graph.Columns, Depth: walk.Unlimited,
	})
	if err != nil {
		t.Fatal(err)
	}
	got := map[string]int{}
	for _, found := range a.Nodes {
		if _, err := v.Nodes(t.Context(), []graph.ID{found.ID}, 0, func(n view.Node) error {
			got[n.Name.Name+"#"+n.Name.Column] = max(found.Upstream, found.Downstream)
			return nil
		}); err != nil {
			t.Fatal(err)
		}
	}
	if want := p.lineage(root, dir); !maps.Equal(got, want) || len(a.Nodes) != len(want) || !a.Complete() {
		t.Fatalf("lineage of %s in direction %d:\n got %v\nwant %v\nflows: %v", root, dir, got, want, p.flows)
	}
	for _, e := range a.Edges {
		if e.Kinds&^graph.AllKinds != 0 {
			t.Fatalf("an edge has the kinds %b", e.Kinds)
		}
	}
}

func (p *NestedPipeline) checkReach(t *testing.T, v view.View, region, from, to string) {
	want := false
	for node := range p.lineage(from, graph.Downstream) {
		want = want || nestsIn(node, to) || nestsIn(to, node)
	}
	a, b := nestedName(region, from).ID(), nestedName(region, to).ID()
	reach, err := walk.Reach(t.Context(), v, []walk.ReachQuery{{From: []graph.ID{a}, To: []graph.ID{b}}},
		walk.WalkOptions{Granularity: graph.Columns, Depth: walk.Unlimited}, 1000)
	if err != nil || len(reach[0].Distances) > 0 != want {
		t.Fatalf("%s reaches %s: got %v, %v; want %v\nflows: %v", from, to, reach, err, want, p.flows)
	}
	q := walk.PathQuery{From: a, To: b, Granularity: graph.Columns, MaxDepth: 9, First: 1}
	if paths, err := walk.GetPaths(t.Context(), v, q); err != nil || len(paths.Paths) > 0 != want {
		t.Fatalf("paths from %s to %s: got %v, %v; want some: %v\nflows: %v", from, to, paths, err, want, p.flows)
	}
}

func (suite *Suite) testNestedFields(t *testing.T) {
	for seed := range 4 {
		p, store := NewNestedPipeline(uint64(seed)), suite.Open(t, suite.inMemory(seed))
		for range 9 {
			Feed(t, store.Store(), p.AddJob("local"))
		}
		earlier := *p
		store.Reopen(t, 0)
		Feed(t, store.Store(), p.AddJob("local"), p.AddJob("local"), p.AddJob("local"))
		p.Check(t, store.Store(), view.At{}, "local")
		earlier.Check(t, store.Store(), view.At{AsOf: earlier.Now()}, "local")
	}
}
