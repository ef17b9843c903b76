package graphtest

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/longtest"
)

// A reference computes lineage by brute force: it reads all flows of a view, builds every state and every step between
// states, with weight 0 or 1, and relaxes distances until nothing changes.
type reference struct {
	granularity graph.Granularity
	flows       map[graph.ID][]view.Flow // exact rows, by the node where they start
	columns     map[graph.ID]map[graph.ID]bool
	deleted     map[graph.ID]bool // data stores
}

// A role is a node in one of its roles in the search.
type role struct {
	id graph.ID
	// whole marks a data store that represents all of its columns, not its own rows.
	whole bool
}

func newReference(t *testing.T, v view.View, r *Random, g graph.Granularity, dir graph.Direction) *reference {
	t.Helper()
	ref := &reference{granularity: g, flows: map[graph.ID][]view.Flow{}, columns: map[graph.ID]map[graph.ID]bool{},
		deleted: map[graph.ID]bool{}}
	var all []graph.ID
	for _, id := range r.IDs() {
		node, err := v.Resolve(context.Background(), id)
		if err != nil {
			t.Fatal(err)
		}
		if !node.IsColumn() && node.Kind() == graph.DataStoreKind {
			all = append(all, node)
		}
		if id.Kind() == graph.ProcessKind {
			for _, origin := range worldOrigins {
				all = append(all, id.Hub(origin))
			}
		}
	}
	slices.SortFunc(all, graph.ID.Compare)
	all = slices.Compact(all)
	note := func(id graph.ID) {
		if id.IsColumn() {
			if ref.columns[id.Base()] == nil {
				ref.columns[id.Base()] = map[graph.ID]bool{}
			}
			ref.columns[id.Base()][id] = true
		}
	}
	for _, id := range all {
		names, err := view.NodeNamesOf(context.Background(), v, id)
		if err != nil {
			t.Fatal(err)
		}
		ref.deleted[id] = names.Deleted
	}
	collect := func(ask view.FlowQuery) {
		ask.Dir, ask.Kinds, ask.FromDeleted = dir, graph.AllKinds&^graph.Control, true
		if _, err := v.Flows(context.Background(), all, ask, func(fs []view.Flow) error {
			for _, f := range fs {
				note(f.From)
				note(f.To)
				ref.flows[f.From] = append(ref.flows[f.From], f)
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
	}
	if g == graph.Columns {
		collect(view.FlowQuery{Layer: graph.ColumnLayer, IncludeColumns: true})
	}
	collect(view.FlowQuery{Layer: graph.TableLayer, CoarseOnly: g == graph.Columns})
	return ref
}

// neighbours lists the nodes that are one hop away from the rows of an ID, passing through hubs.
func (r *reference) neighbours(id graph.ID) map[graph.ID]bool {
	other := map[graph.ID]bool{}
	for _, f := range r.flows[id] {
		if !f.To.IsHub() {
			other[f.To] = true
			continue
		}
		for _, out := range r.flows[f.To] {
			other[out.To] = true
		}
	}
	return other
}

func (r *reference) target(id graph.ID) role {
	return role{id, r.granularity == graph.Columns && !id.IsColumn()}
}

// next lists the nodes that are one hop away from the rows of an ID, passing through deleted data stores.
func (r *reference) next(id graph.ID) map[graph.ID]bool {
	next, seen := map[graph.ID]bool{}, map[role]bool{}
	var visit func(id graph.ID)
	var enter func(p role)
	visit = func(from graph.ID) {
		for other := range r.neighbours(from) {
			switch {
			case r.deleted[other.Base()]:
				enter(r.target(other))
			case other != id || from == id: // data that returns through a staging table is not an edge
				next[other] = true
			}
		}
	}
	enter = func(p role) {
		if seen[p] {
			return
		}
		seen[p] = true
		if !p.whole {
			visit(p.id)
		}
		if r.granularity == graph.Columns {
			enter(role{id: p.id.Base()})
		}
		if p.whole {
			for c := range r.columns[p.id] {
				enter(role{id: c})
			}
		}
	}
	visit(id)
	return next
}

// answer returns nodes with their distances, and edges, as text.
func (r *reference) answer(root graph.ID, depth int) string {
	if r.deleted[root.Base()] {
		return render(map[graph.ID]int{root: 0}, nil)
	}
	dist := map[role]int{r.target(root): 0}
	relax := func(p role, d int) bool {
		if have, ok := dist[p]; ok && have <= d {
			return false
		}
		dist[p] = d
		return true
	}
	for moved := true; moved; {
		moved = false
		for p, d := range maps.Clone(dist) {
			if r.granularity == graph.Columns {
				moved = relax(role{id: p.id.Base()}, d) && (p.id.IsColumn() || p.whole) || moved
				if p.whole {
					for c := range r.columns[p.id] {
						moved = relax(role{id: c}, d) || moved
					}
				}
			}
			if p.whole || d >= depth {
				continue
			}
			for other := range r.next(p.id) {
				moved = relax(r.target(other), d+1) || moved
			}
		}
	}
	nodes, edges := map[graph.ID]int{root: 0}, map[string]bool{}
	seen := func(id graph.ID, d int) {
		if have, ok := nodes[id]; !ok || d < have {
			nodes[id] = d
		}
	}
	for p, d := range dist {
		if p.whole || d >= depth {
			continue
		}
		if len(r.neighbours(p.id)) > 0 {
			seen(p.id, d)
		}
		for other := range r.next(p.id) {
			edges[p.id.String()+" "+other.String()] = true
			seen(other, dist[r.target(other)])
		}
	}
	return render(nodes, edges)
}

func render(nodes map[graph.ID]int, edges map[string]bool) string {
	var lines []string
	for id, d := range nodes {
		lines = append(lines, fmt.Sprint(id, " at ", d))
	}
	slices.Sort(lines)
	return strings.Join(append(lines, slices.Sorted(maps.Keys(edges))...), "\n")
}

func TestLineageMatchesReference(t *testing.T) {
	compared := 0
	for seed := range uint64(longtest.Sizes(12, 12, 6)) {
		r := NewRandom(1000 + seed)
		m := NewModel("local")
		for range 25 {
			Feed(t, m, r.Delta())
		}
		v, err := m.View(context.Background(), view.At{})
		if err != nil {
			t.Fatal(err)
		}
		for _, g := range []graph.Granularity{graph.DataStores, graph.Columns} {
			for _, dir := range []graph.Direction{graph.Upstream, graph.Downstream} {
				ref := newReference(t, v, r, g, dir)
				for _, id := range r.IDs() {
					root, err := v.Resolve(context.Background(), id)
					if err != nil {
						t.Fatal(err)
					}
					if id.Kind() != graph.DataStoreKind || g == graph.DataStores && id.IsColumn() {
						continue
					}
					for _, depth := range []int{0, 1, 2, 3, walk.Unlimited} {
						a, err := walk.Lineage(context.Background(), v,
							walk.LineageQuery{Root: root, Direction: dir, Granularity: g, Depth: depth})
						if err != nil {
							t.Fatal(err)
						}
						nodes, edges := map[graph.ID]int{}, map[string]bool{}
						for _, n := range a.Nodes {
							nodes[n.ID] = max(n.Upstream, n.Downstream)
						}
						for _, e := range a.Edges {
							near, other := e.From, e.To
							if dir == graph.Upstream {
								near, other = other, near
							}
							edges[near.String()+" "+other.String()] = true
						}
						compared++
						if got, want := render(nodes, edges), ref.answer(root, depth); got != want {
							t.Fatalf("seed %d, granularity %d, direction %d, depth %d, root %s (-reference +walk):\n%s",
								seed, g, dir, depth, root, cmp.Diff(strings.Split(want, "\n"),
									strings.Split(got, "\n")))
						}
					}
				}
			}
		}
		if err := v.Close(); err != nil {
			t.Fatal(err)
		}
	}
	t.Logf("%d answers compared", compared)
}

func TestPagesMatchCompleteAnswer(t *testing.T) {
	compared := 0
	for seed := range uint64(longtest.Sizes(12, 12, 6)) {
		r := NewRandom(2000 + seed)
		m := NewModel("local")
		for range 40 {
			Feed(t, m, r.Delta())
		}
		for _, id := range r.IDs() {
			q := walk.LineageQuery{Root: id, Direction: graph.Direction(r.IntN(3)),
				Granularity: graph.Granularity(r.IntN(3)), Depth: 1 +
					r.IntN(5), Filter: walk.NodeFilter{PassThrough: true}}
			if r.chance(30) {
				q.Filter.Namespaces = []string{pick(r, worldNamespaces)}
			}
			nodes := func(a *walk.Answer) (lines []string) {
				for _, n := range a.Nodes {
					line := n.ID.String()
					if q.Direction != graph.Both {
						// With both directions, a page may only know the longer of two paths, if a column is found
						// later than its data store.
						line += fmt.Sprint(n.Distance())
					}
					lines = append(lines, line)
				}
				for _, e := range a.Edges {
					line := fmt.Sprint(e.From, e.To)
					if len(q.Filter.Namespaces) == 0 {
						// There may be several paths for an edge through hidden nodes; a page only has those that were
						// found by then.
						line += fmt.Sprint(e.Kinds, e.Coarse, e.Sources)
					}
					lines = append(lines, line)
				}
				return lines
			}
			complete := lineage(t, m, q)
			want := nodes(complete)
			var got []string
			q.Limit = 1 + r.IntN(4)
			for page := 0; ; page++ {
				a := lineage(t, m, q)
				if len(a.Nodes) > q.Limit || len(a.Nodes) == 0 && a.Truncated != nil || page > 1000 {
					t.Fatalf("seed %d: page %d of %+v has %d nodes, %+v", seed, page, q, len(a.Nodes), a.Truncated)
				}
				got = append(got, nodes(a)...)
				if a.Truncated == nil {
					break
				}
				q.After = a.Truncated.After
			}
			slices.Sort(want)
			slices.Sort(got)
			compared++
			if !slices.Equal(want, got) {
				t.Fatalf("seed %d: %+v (-complete +pages):\n%s", seed, q, cmp.Diff(want, got))
			}
		}
	}
	t.Logf("%d answers compared", compared)
}

func TestPathsMatchReference(t *testing.T) {
	found := 0
	for seed := range uint64(longtest.Sizes(12, 12, 6)) {
		r := NewRandom(3000 + seed)
		m := NewModel("local")
		for range 40 {
			Feed(t, m, r.Delta())
		}
		ctx := context.Background()
		v, err := m.View(ctx, view.At{})
		if err != nil {
			t.Fatal(err)
		}
		ref := newReference(t, v, r, graph.DataStores, graph.Downstream)
		for range 200 {
			from, to := r.Table().ID(), r.Table().ID()
			got, err := walk.GetPaths(ctx, v, walk.PathQuery{From: from, To: to, MaxDepth: 20, First: 1000})
			if err != nil {
				t.Fatal(err)
			}
			if from, err = v.Resolve(ctx, from); err != nil {
				t.Fatal(err)
			}
			if to, err = v.Resolve(ctx, to); err != nil {
				t.Fatal(err)
			}
			// Extend all paths by one hop at a time until some arrive.
			var want []string
			for paths := [][]graph.ID{{from}}; len(paths) > 0 && len(want) == 0 && len(paths[0]) <= 21; {
				var longer [][]graph.ID
				for _, p := range paths {
					last := p[len(p)-1]
					if last == to {
						want = append(want, fmt.Sprint(p))
						continue
					}
					if ref.deleted[last] {
						continue
					}
					for other := range ref.next(last) {
						if !slices.Contains(p, other) {
							longer = append(longer, append(slices.Clip(p), other))
						}
					}
				}
				paths = longer
			}
			var have []string
			for _, p := range got.Paths {
				have = append(have, fmt.Sprint(p))
			}
			slices.Sort(want)
			slices.Sort(have)
			found += len(want)
			if !slices.Equal(have, want) || !got.Complete {
				t.Fatalf("seed %d, from %s to %s, complete %v (-reference +paths):\n%s", seed, from, to, got.Complete,
					cmp.Diff(want, have))
			}
		}
		if err := v.Close(); err != nil {
			t.Fatal(err)
		}
	}
	t.Logf("%d paths", found)
}
