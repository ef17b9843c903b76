package walk_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/graphtest"
)

// A listID identifies a list of flows by the ID of its node.
type listID struct {
	Node       graph.ID
	Layer      graph.Layer
	Dir        graph.Direction
	Whole      bool
	CoarseOnly bool
}

func hopText(from, to graph.ID, by graph.Key, kinds graph.Kinds, coarse bool) string {
	return fmt.Sprint(from, to, by, kinds, coarse)
}

// listHops returns the hops of each list as text, sorted.
func listHops(l *walk.PartialWalk) map[listID][]string {
	lists := map[listID][]string{}
	for _, list := range l.Lists {
		k := listID{l.IDs[list.Node], list.Layer, list.Dir, list.IncludeColumns, list.CoarseOnly}
		hops := []string{}
		for _, h := range list.Hops {
			hops = append(hops, hopText(l.IDs[h.From], l.IDs[h.To], l.Keys[h.Contribution], h.Kinds, h.Coarse))
		}
		slices.Sort(hops)
		lists[k] = hops
	}
	return lists
}

// checkLists checks that each list has exactly the flows that the view returns.
func checkLists(t *rapid.T, v view.View, l *walk.PartialWalk) {
	for k, got := range listHops(l) {
		want := []string{}
		ask := view.FlowQuery{Layer: k.Layer, Dir: k.Dir, IncludeColumns: k.Whole, CoarseOnly: k.CoarseOnly, FromDeleted: true}
		if _, err := v.Flows(context.Background(), []graph.ID{k.Node}, ask, func(flows []view.Flow) error {
			for _, f := range flows {
				want = append(want, hopText(f.From, f.To, f.Contribution, f.Kinds, f.Coarse))
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		slices.Sort(want)
		if diff := gocmp.Diff(want, got); diff != "" {
			t.Fatalf("list %+v (-view +partial walk):\n%s", k, diff)
		}
	}
	for _, st := range l.Names {
		if len(st.Names) < 2 && !st.Deleted {
			t.Fatalf("%+v is listed without need", st)
		}
	}
}

// drawRequest returns a random request about nodes of a history.
func drawRequest(t *rapid.T, r *graphtest.Random) walk.PartialRequest {
	q := walk.PartialRequest{Direction: graph.Direction(r.IntN(3)), Granularity: graph.Granularity(r.IntN(3)), Depth: r.IntN(6), Details: r.IntN(2) == 0}
	if rapid.Bool().Draw(t, "root") {
		q.Root = r.AnyID()
	}
	for range r.IntN(3) {
		id := r.AnyID()
		if q.Granularity != graph.Columns {
			id = id.Base()
		}
		q.Seeds = append(q.Seeds, walk.Entry{ID: id, Distance: r.IntN(4), Dir: graph.Direction(r.IntN(2))})
	}
	for range r.IntN(3) {
		q.Lists = append(q.Lists, walk.ListRequest{ID: r.Table().ID(), Layer: graph.TableLayer, Dir: graph.Direction(r.IntN(2))})
	}
	return q
}

// drawHistory feeds a random history to several stores.
func drawHistory(t *rapid.T, stores ...view.Store) *graphtest.Random {
	r := graphtest.NewRandom(rapid.Uint64().Draw(t, "seed"))
	f := graphtest.Feeder{Region: "local"}
	for range rapid.IntRange(1, 40).Draw(t, "deltas") {
		if err := f.Feed(context.Background(), stores, r.Delta()); err != nil {
			t.Fatal(err)
		}
	}
	return r
}

// Over the model and over Pebble, a partial walk has the flows that the view has, and both are equal except for empty
// lists.
func TestPartialMatchesView(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		p, err := pebble.Open(t.TempDir(), pebble.Options{Region: "local"})
		if err != nil {
			rt.Fatal(err)
		}
		stores := []view.Store{graphtest.NewModel("local"), p}
		q := drawRequest(rt, drawHistory(rt, stores...))
		var partials []*walk.PartialWalk
		for _, s := range stores {
			v, err := s.View(context.Background(), view.At{})
			if err != nil {
				rt.Fatal(err)
			}
			l, err := walk.Partial(context.Background(), v, q, walk.PartialReceiver{})
			if err != nil {
				rt.Fatal(err)
			}
			checkLists(rt, v, l)
			if l.TimedOut || len(l.Gaps) > 0 {
				rt.Errorf("late %v, gaps %v", l.TimedOut, l.Gaps)
			}
			partials = append(partials, l)
			if err := cmp.Or(v.Close(), s.Close()); err != nil {
				rt.Fatal(err)
			}
		}
		if q.Granularity == graph.Columns {
			return // for a column without flows, Pebble reads those of the whole data store
		}
		var filled [2]map[listID][]string
		for i, l := range partials {
			filled[i] = map[listID][]string{}
			for k, hops := range listHops(l) {
				if len(hops) > 0 {
					filled[i][k] = hops
				}
			}
		}
		if diff := gocmp.Diff(filled[0], filled[1]); diff != "" {
			rt.Errorf("lists of %+v (-model +pebble):\n%s", q, diff)
		}
		if diff := gocmp.Diff(partials[0].Resolved, partials[1].Resolved); diff != "" {
			rt.Errorf("resolved nodes (-model +pebble):\n%s", diff)
		}
		ids := func(l *walk.PartialWalk) (ids []graph.ID) {
			for _, n := range l.Nodes {
				ids = append(ids, n.ID)
			}
			slices.SortFunc(ids, graph.ID.Compare)
			return ids
		}
		if diff := gocmp.Diff(ids(partials[0]), ids(partials[1])); diff != "" {
			rt.Errorf("nodes of %+v (-model +pebble):\n%s", q, diff)
		}
	})
}

// A countedView cancels its context after a number of reads.
type countedView struct {
	view.View
	left   int
	cancel context.CancelFunc
}

func (v *countedView) Flows(ctx context.Context, frontier []graph.ID, f view.FlowQuery, emit func([]view.Flow) error) ([]view.Gap, error) {
	if v.left--; v.left < 0 {
		v.cancel()
		return nil, ctx.Err()
	}
	return v.View.Flows(ctx, frontier, f, emit)
}

// The lists of a partial walk that ran out of time, or reached its maximum size, are complete.
func TestPartialCutShort(t *testing.T) {
	late := 0
	rapid.Check(t, func(rt *rapid.T) {
		m := graphtest.NewModel("local")
		r := drawHistory(rt, m)
		q := drawRequest(rt, r)
		v, err := m.View(context.Background(), view.At{})
		if err != nil {
			rt.Fatal(err)
		}
		whole, err := walk.Partial(context.Background(), v, q, walk.PartialReceiver{})
		if err != nil {
			rt.Fatal(err)
		}
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		cut, err := walk.Partial(ctx, &countedView{v, r.IntN(4), cancel}, q, walk.PartialReceiver{})
		if err != nil {
			rt.Fatal(err)
		}
		if cut.TimedOut {
			late++
		}
		if cut.TimedOut != (ctx.Err() != nil) {
			rt.Errorf("late %v, and its context ended with %v", cut.TimedOut, ctx.Err())
		}
		checkLists(rt, v, cut)
		most := r.IntN(20)
		full, err := walk.PartialWithMaxHops(context.Background(), v, q, walk.PartialReceiver{}, most)
		if err != nil {
			rt.Fatal(err)
		}
		hops := 0
		for k, list := range listHops(full) {
			if hops += len(list); !slices.Equal(list, listHops(whole)[k]) {
				rt.Errorf("list %+v differs: got %v, want %v", k, list, listHops(whole)[k])
			}
		}
		if hops > most || full.TimedOut {
			rt.Errorf("%d hops of at most %d, late %v", hops, most, full.TimedOut)
		}
	})
	if late == 0 {
		t.Error("no walk was cut short")
	}
}

// fan returns a store in which one table feeds many, each of which feeds another.
func fan(t *testing.T, wide int) (root graph.ID, v view.View) {
	s := graphtest.NewModel("local")
	table := func(format string, args ...any) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: "db", Name: fmt.Sprintf(format, args...)}
	}
	var deltas []graph.Delta
	job := func(from, to graph.Name) {
		deltas = append(deltas, graph.Delta{Subject: graph.Name{Kind: graph.ProcessKind, Region: "local", Namespace: "jobs", Name: to.Name}, Origin: "declared", State: graph.Declared, Time: 1,
			Content: graph.Content{Reads: []graph.Dataset{{Name: from}}, Writes: []graph.Dataset{{Name: to}}}})
	}
	for i := range wide {
		job(table("root"), table("near%d", i))
		job(table("near%d", i), table("far%d", i))
	}
	graphtest.Feed(t, s, deltas...)
	v, err := s.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = v.Close() })
	return table("root").ID(), v
}

// The walk ends with the level that reaches the limit, and has details of the nearest nodes only.
func TestPartialLimit(t *testing.T) {
	root, v := fan(t, 50)
	for _, c := range []struct {
		name                        string
		enough, depth, lists, nodes int
	}{
		{"no bound", 0, 9, 101, 101},
		{"more than there is", 1000, 9, 101, 101},
		{"some of a level", 10, 9, 51, 10},
		{"the root alone", 1, 9, 1, 1},
		{"no depth", 0, 0, 0, 1},
	} {
		for _, entered := range []bool{false, true} {
			q := walk.PartialRequest{Depth: c.depth, Limit: c.enough, Details: true}
			if entered {
				q.Seeds = []walk.Entry{{ID: root}}
			} else {
				q.Root = root
			}
			l, err := walk.Partial(t.Context(), v, q, walk.PartialReceiver{})
			if err != nil {
				t.Fatal(err)
			}
			lists, nodes := c.lists, c.nodes
			if c.enough == 1 && !entered { // a page of one node must know whether there are more
				lists = 51
			}
			if len(l.Lists) != lists || len(l.Nodes) != nodes {
				t.Errorf("%s, entered %v: %d lists, %d nodes; want %d, %d", c.name, entered, len(l.Lists), len(l.Nodes), lists, nodes)
			}
			if !slices.ContainsFunc(l.Nodes, func(n view.Node) bool { return n.ID == root }) {
				t.Errorf("%s, entered %v: the root is not among the nodes", c.name, entered)
			}
		}
	}
}

func TestPartialOfUnknownNames(t *testing.T) {
	root, v := fan(t, 3)
	nobody := graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: "db", Name: "nobody"}.ID()
	for _, q := range []walk.PartialRequest{
		{Root: nobody, Depth: 9, Details: true},
		{Seeds: []walk.Entry{{ID: nobody}, {ID: nobody.Column("x"), Distance: 1}, {ID: root}}, Depth: 9, Details: true},
		{Lists: []walk.ListRequest{{ID: nobody, Layer: graph.TableLayer}, {ID: root, Layer: graph.TableLayer}}},
	} {
		l, err := walk.Partial(t.Context(), v, q, walk.PartialReceiver{})
		if err != nil {
			t.Fatal(err)
		}
		asked := len(q.Seeds) + len(q.Lists)
		if !q.Root.IsZero() {
			asked++
		}
		if len(l.Resolved) != asked {
			t.Errorf("%+v: %d of %d were resolved", q, len(l.Resolved), asked)
		}
		for k, hops := range listHops(l) {
			if k.Node.Base() == nobody && len(hops) > 0 {
				t.Errorf("%+v: got flows of an unknown node: %v", q, hops)
			}
		}
		if slices.ContainsFunc(l.Nodes, func(n view.Node) bool { return n.ID.Base() == nobody }) {
			t.Errorf("%+v: got details of an unknown node", q)
		}
		if got := len(listHops(l)[listID{Node: root, Layer: graph.TableLayer}]); asked > 1 && got != 3 {
			t.Errorf("%+v: %d flows of the root, want 3", q, got)
		}
	}
}
