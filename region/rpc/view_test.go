package rpc

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"path"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/graphtest"
)

// A switchingReader reads the store that a test has set.
type switchingReader struct{ view.Reader }

// requireEqual fails the test if two views return different results.
func requireEqual(t interface{ Fatalf(string, ...any) }, what string, want, got any, wantErr, gotErr error) {
	if (wantErr == nil) != (gotErr == nil) {
		t.Fatalf("%s: %v, want %v", what, gotErr, wantErr)
	}
	contents := cmp.Comparer(func(a, b *graph.Content) bool {
		return a == b || a != nil && b != nil && bytes.Equal(graph.AppendContent(nil, a), graph.AppendContent(nil, b))
	})
	noRanks := cmpopts.IgnoreFields(view.SearchPage{}, "Ranks") // remote views have none
	if diff := cmp.Diff(want, got, cmpopts.EquateEmpty(), contents, noRanks); diff != "" {
		t.Fatalf("%s, want - got +:\n%s", what, diff)
	}
}

// collect returns everything that is emitted, and the gaps.
func collect[T any](ask func(emit func(T) error) ([]view.Gap, error)) (all struct {
	Items []T
	Gaps  []view.Gap
}, err error) {
	all.Gaps, err = ask(func(item T) error {
		all.Items = append(all.Items, item)
		return nil
	})
	return all, err
}

// flows returns all flows, however they are divided when they are emitted.
func flows(ctx context.Context, v view.View, ids []graph.ID, f view.FlowQuery) ([]view.Flow, []view.Gap, error) {
	var all []view.Flow
	gaps, err := v.Flows(ctx, ids, f, func(fs []view.Flow) error {
		all = append(all, fs...)
		return nil
	})
	return all, gaps, err
}

// compareViews sends random requests of each kind to two views, and expects equal results.
func compareViews(
	ctx context.Context, t interface{ Fatalf(string, ...any) }, r *graphtest.Random, local, remote view.View,
) {
	ids := []graph.ID{r.AnyID(), r.AnyID(), r.AnyID(), r.AnyID()}
	want, err1 := local.Resolve(ctx, ids[0])
	got, err2 := remote.Resolve(ctx, ids[0])
	requireEqual(t, "resolve", want, got, err1, err2)

	for _, wanted := range []view.Want{0, view.WantColumns | view.WantPartitions | view.WantObserved} {
		nodes := func(v view.View) (any, error) {
			return collect(func(emit func(view.Node) error) ([]view.Gap, error) {
				return v.Nodes(ctx, ids, wanted, emit)
			})
		}
		want, err1 := nodes(local)
		got, err2 := nodes(remote)
		requireEqual(t, fmt.Sprintf("nodes %v", ids), want, got, err1, err2)
	}

	ask := view.FlowQuery{Layer: graph.Layer(1 + r.IntN(4)), Dir: graph.Direction(r.IntN(2)),
		IncludeColumns: r.IntN(2) == 0, CoarseOnly: r.IntN(4) == 0, FromDeleted: r.IntN(2) == 0}
	if r.IntN(3) == 0 {
		ask.Kinds, ask.Origins = graph.DirectKinds, []string{"openlineage", "atlas"}
	}
	f1, g1, err1 := flows(ctx, local, ids, ask)
	f2, g2, err2 := flows(ctx, remote, ids, ask)
	requireEqual(t, fmt.Sprintf("flows %v %+v", ids, ask), f1, f2, err1, err2)
	requireEqual(t, "gaps of flows", g1, g2, nil, nil)

	contributions := func(v view.View) (any, error) {
		return collect(func(emit func(plan.Version) error) ([]view.Gap, error) {
			return v.Contributions(ctx, ids, emit)
		})
	}
	s1, err1 := contributions(local)
	s2, err2 := contributions(remote)
	requireEqual(t, fmt.Sprintf("contributions of %v", ids), s1, s2, err1, err2)

	query := view.SearchQuery{Text: []string{"order", "s", "", "id", "zzz"}[r.IntN(5)], Limit: 1 + r.IntN(6),
		Columns: r.IntN(3) == 0}
	p1, err1 := local.Search(ctx, query)
	p2, err2 := remote.Search(ctx, query)
	requireEqual(t, fmt.Sprintf("search %+v", query), p1, p2, err1, err2)
	if query.After = p1.Next; query.After != "" {
		p1, err1 = local.Search(ctx, query)
		p2, err2 = remote.Search(ctx, query)
		requireEqual(t, fmt.Sprintf("search %+v", query), p1, p2, err1, err2)
	}

	c1, _, err1 := local.Conflicts(ctx, graph.ID{}, 10)
	c2, _, err2 := remote.Conflicts(ctx, graph.ID{}, 10)
	requireEqual(t, "conflicts", c1, c2, err1, err2)

	q := walk.PartialRequest{Direction: graph.Direction(r.IntN(3)), Granularity: graph.Granularity(r.IntN(3)),
		Depth: 1 + r.IntN(5), Limit: r.IntN(20), Details: r.IntN(2) == 0}
	if r.IntN(2) == 0 {
		q.Root = ids[0]
	}
	for _, id := range ids[1:] {
		q.Seeds = append(q.Seeds, walk.Entry{ID: id, Distance: r.IntN(3), Dir: graph.Direction(r.IntN(2))})
	}
	l1, err1 := walk.Partial(ctx, local, q, walk.PartialReceiver{})
	l2, err2 := remote.(walk.PartialWalker).PartialWalk(ctx, q, walk.PartialReceiver{})
	requireEqual(t, fmt.Sprintf("partial walk %+v", q), l1, l2, err1, err2)
	var given []view.Node
	l3, err3 := remote.(walk.PartialWalker).PartialWalk(ctx, q, walk.PartialReceiver{Node: func(n *view.Node) error {
		given = append(given, *n)
		return nil
	}})
	if err3 == nil {
		l3.Nodes = append(l3.Nodes, given...)
	}
	requireEqual(t, fmt.Sprintf("partial walk %+v with a receiver", q), l1, l3, err1, err3)

	requireEqual(t, "marks", local.Marks(), remote.Marks(), nil, nil)
}

func TestRemoteViewEqualsLocalView(t *testing.T) {
	var store switchingReader
	c, _ := startRegion(t, HandlerOptions{Reader: &store})
	rapid.Check(t, func(t *rapid.T) {
		ctx := t.Context()
		r := graphtest.NewRandom(rapid.Uint64().Draw(t, "seed"))
		m := graphtest.NewModel("local")
		store.Reader = m
		feeder := graphtest.Feeder{Region: "local"}
		for range rapid.IntRange(1, 6).Draw(t, "batches") {
			var deltas []graph.Delta
			for range 1 + r.IntN(8) {
				deltas = append(deltas, r.Delta())
			}
			if err := feeder.Feed(ctx, []view.Store{m}, deltas...); err != nil {
				t.Fatal(err)
			}
		}
		var at view.At
		if r.IntN(3) == 0 {
			at.AsOf = time.Unix(0, r.Time())
		}
		local, err := m.View(ctx, at)
		if err != nil {
			t.Fatal(err)
		}
		remote, err := c.View(ctx, at)
		if err != nil {
			t.Fatal(err)
		}
		for range 3 {
			compareViews(ctx, t, r, local, remote)
		}
		if err := errors.Join(local.Close(), remote.Close()); err != nil {
			t.Fatal(err)
		}
	})
}

// TestQueriesOverRemoteViews runs the queries of package walk, which read a view many times.
func TestQueriesOverRemoteViews(t *testing.T) {
	r := graphtest.NewRandom(11)
	m := graphtest.NewModel("local")
	for range 12 {
		graphtest.Feed(t, m, r.Delta(), r.Delta(), r.Delta())
	}
	c, _ := startRegion(t, HandlerOptions{Reader: m})
	for range 100 {
		query, answers, err := graphtest.RandomQuery[view.Reader](shortContext(t), r, m, remoteStore{m, c})
		if err != nil {
			t.Fatal(err)
		}
		if answers[0] != answers[1] {
			t.Fatalf("%s\ngot\n%s\nwant\n%s", query, answers[1], answers[0])
		}
	}
}

// A remoteStore is a store whose views are read over the network.
type remoteStore struct {
	view.Store
	c *Client
}

func (s remoteStore) View(ctx context.Context, at view.At) (view.View, error) {
	return s.c.View(ctx, at)
}

func TestConcurrentRequestsShareLease(t *testing.T) {
	r := graphtest.NewRandom(5)
	m := graphtest.NewModel("local")
	for range 10 {
		graphtest.Feed(t, m, r.Delta(), r.Delta(), r.Delta())
	}
	c, h := startRegion(t, HandlerOptions{Reader: m, Requests: 3})
	local, remote := open(t, walkerReader{m}), open(t, c)
	var wg sync.WaitGroup
	for i := range uint64(8) {
		wg.Go(func() {
			r := graphtest.NewRandom(100 + i)
			for range 4 {
				compareViews(t.Context(), t, r, local, remote)
			}
		})
	}
	wg.Wait()
	if n := h.leases.count(); n != 1 {
		t.Errorf("%d leases, want 1", n)
	}
}

// A walkerReader adds PartialWalk to the views of a reader.
type walkerReader struct{ view.Reader }

type walker struct{ view.View }

func (m walkerReader) View(ctx context.Context, at view.At) (view.View, error) {
	v, err := m.Reader.View(ctx, at)
	return walker{v}, err
}

func (w walker) PartialWalk(
	ctx context.Context, q walk.PartialRequest, to walk.PartialReceiver,
) (*walk.PartialWalk, error) {
	return walk.Partial(ctx, w.View, q, to)
}

func TestViewSendsNoRequest(t *testing.T) {
	marks := map[string]graph.Mark{"eu": {Position: 42, Revision: 7}}
	var methods []string
	h := newHandler(t, HandlerOptions{Reader: readerOf(&fakeView{marks: marks})})
	c := newClient(t, ClientOptions{}, listen(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		methods = append(methods, path.Base(r.URL.Path))
		h.ServeHTTP(w, r)
	}), nil))
	first, second := open(t, c), open(t, c)
	if got := first.Marks(); len(got) != 0 {
		t.Errorf("marks %v before the first response, want none", got)
	}
	if _, err := first.Resolve(shortContext(t), graph.ID{1}); err != nil {
		t.Fatal(err)
	}
	for _, v := range []view.View{first, second} {
		if got := v.Marks(); !maps.Equal(got, marks) {
			t.Errorf("marks %v, want %v", got, marks)
		}
	}
	s, err := c.Status(shortContext(t))
	if want := (Status{Region: "eu", Marks: marks}); err != nil || !cmp.Equal(s, want) {
		t.Errorf("status %+v, %v, want %+v", s, err, want)
	}
	if want := []string{"Resolve", "Status"}; !slices.Equal(methods, want) {
		t.Errorf("requests %q, want %q", methods, want)
	}
}

func TestFirstRequestSelectsState(t *testing.T) {
	var got []view.At
	c, _ := startRegion(t, HandlerOptions{Reader: reader(func(_ context.Context, at view.At) (view.View, error) {
		got = append(got, at)
		return &fakeView{}, nil
	})})
	for _, want := range []view.At{
		{}, {AtLeast: map[string]graph.LogPosition{"eu": {Offset: 42, Timeline: 9}, "us": {Offset: 7}}},
		{AsOf: time.Date(2026, 3, 1, 12, 0, 0, 5, time.UTC)}, {AsOf: time.Unix(0, 0)},
	} {
		v, err := c.View(t.Context(), want)
		if err != nil {
			t.Fatal(err)
		}
		resolve(t, v, nil)
		resolve(t, v, nil)
		if err := v.Close(); err != nil {
			t.Fatal(err)
		}
		if len(got) != 1 || !maps.Equal(got[0].AtLeast, want.AtLeast) || !got[0].AsOf.Equal(want.AsOf) ||
			got[0].AsOf.IsZero() != want.AsOf.IsZero() {
			t.Errorf("the region opened %+v, want %+v", got, want)
		}
		got = nil
	}
}

func TestEmitErrorStopsResponse(t *testing.T) {
	stopped := make(chan error, 1)
	random := rand.New(rand.NewPCG(1, 2))
	fake := &fakeView{nodes: func(ctx context.Context, emit func(view.Node) error) ([]view.Gap, error) {
		for {
			n := view.Node{Name: graph.Name{Kind: graph.DataStoreKind, Name: fmt.Sprint(random.Uint64())}}
			if err := emit(n); err != nil {
				stopped <- err
				return nil, err
			}
		}
	}}
	c, _ := startRegion(t, HandlerOptions{Reader: readerOf(fake)})
	for _, mine := range []error{io.EOF, &graph.NotFoundError{What: "what I look for"}} {
		count := 0
		// The response is endless, so this only returns because it is streamed.
		_, err := open(t, c).Nodes(shortContext(t), nil, 0, func(view.Node) error {
			if count++; count == 1000 {
				return mine
			}
			return nil
		})
		if err != mine {
			t.Errorf("%v, want the very error of emit", err)
		}
		if err := <-stopped; err == nil {
			t.Error("the region was not stopped")
		}
	}
}

func TestResponseIsStreamed(t *testing.T) {
	seen := make(chan bool)
	fake := &fakeView{nodes: func(ctx context.Context, emit func(view.Node) error) ([]view.Gap, error) {
		for range 2 * batchSize {
			if err := emit(view.Node{Facts: graph.Facts{Description: fmt.Sprint(ctx)}}); err != nil {
				return nil, err
			}
		}
		select {
		case <-seen:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
		return []view.Gap{{Region: "us", Reason: "behind"}}, nil
	}}
	c, _ := startRegion(t, HandlerOptions{Reader: readerOf(fake)})
	count := 0
	gaps, err := open(t, c).Nodes(shortContext(t), nil, 0, func(view.Node) error {
		if count++; count == 1 {
			close(seen)
		}
		return nil
	})
	if want := []view.Gap{{Region: "us", Reason: "behind"}}; err != nil || count != 2*batchSize ||
		!slices.Equal(gaps, want) {
		t.Errorf("%d nodes, gaps %v, %v", count, gaps, err)
	}
}
