package api

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

// A waitingReader waits for positions until the context ends, as the storage engines do.
type waitingReader struct{ view.Reader }

func (r waitingReader) View(ctx context.Context, at view.At) (view.View, error) {
	if at.AtLeast["eu"].Offset > 1 {
		<-ctx.Done()
		return nil, fmt.Errorf("wait for eu: %w", ctx.Err())
	}
	return r.Reader.View(ctx, at)
}

func TestPositionNotReachedInTimeIsGap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := graphtest.NewModel("eu")
		graphtest.Feed(t, store, samplePlatform()...)
		s := serve(t, Options{Reader: waitingReader{store}, Timeout: 2 * time.Second})
		r := s.ask(lineageOf, "of", ref(sales), "atLeast", "eu@1042")
		r.want(`[{"region":"eu","reason":"is at eu@1, behind eu@1042"}]`, "lineage", "gaps")
		wantText(t, nodesOf(r), "-1 shop.customers, -1 shop.orders, 0 mart.sales, 1 mart.view, 1 revenue")
	})
}

// A slowView does not return flows before the context ends.
type slowView struct {
	view.View
	after int // after is the number of calls that return at once.
	calls int
}

func (v *slowView) Flows(ctx context.Context, ids []graph.ID, ask view.FlowQuery,
	emit func([]view.Flow) error) ([]view.Gap, error) {
	if v.calls++; v.calls > v.after {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	return v.View.Flows(ctx, ids, ask, emit)
}

func TestDeadlineTruncatesLineage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serve(t, Options{}, samplePlatform()...)
		s.reader.wrap = func(v view.View) view.View { return &slowView{View: v, after: 1} }
		r := s.ask(lineageOf, "of", ref(revenue), "direction", "UPSTREAM")
		wantText(t, nodesOf(r), "0 revenue")
		r.want(`"DEADLINE"`, "lineage", "truncated", "reason")
		if after := r.at("lineage", "truncated", "after"); after == nil || after == "" {
			t.Errorf("truncated.after is %v", after)
		}
		r.want(`false`, "lineage", "complete")
	})
}

func TestDeadlineOutsideWalkIsTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serve(t, Options{}, samplePlatform()...)
		s.reader.wrap = func(v view.View) view.View { return &slowView{View: v} }
		r := s.post(`query($of: NodeRef!) { node(of: $of) { name ... on DataStore { producers { name } } } }`, "of",
			ref(sales))
		if len(r.Errors) != 1 || r.Errors[0].Extensions["code"] != "TIMEOUT" ||
			!strings.Contains(r.Errors[0].Message, "10s") {
			t.Errorf("got %s", r.body)
		}
	})
}

// A gapView misses one region in all answers.
type gapView struct{ view.View }

var unavailableRegion = []view.Gap{{Region: "us", Reason: "no answer in 2s; is it up?"}}

func (v gapView) Flows(ctx context.Context, ids []graph.ID, ask view.FlowQuery,
	emit func([]view.Flow) error) ([]view.Gap, error) {
	g, err := v.View.Flows(ctx, ids, ask, emit)
	return append(g, unavailableRegion...), err
}

func (v gapView) Nodes(ctx context.Context, ids []graph.ID, want view.Want,
	emit func(view.Node) error) ([]view.Gap, error) {
	g, err := v.View.Nodes(ctx, ids, want, emit)
	return append(g, unavailableRegion...), err
}

func TestUnavailableRegionIsOneGap(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	s.reader.wrap = func(v view.View) view.View { return gapView{v} }
	r := s.ask(lineageOf, "of", ref(sales))
	r.want(`[{"region":"us","reason":"no answer in 2s; is it up?"}]`, "lineage", "gaps")
	r.want(`false`, "lineage", "complete")
	r = s.ask(`query($a: NodeRef!, $b: NodeRef!) { paths(from: $a, to: $b) { complete gaps { region } } }`, "a",
		ref(orders), "b", ref(revenue))
	r.want(`{"complete":false,"gaps":[{"region":"us"}]}`, "paths")
}

func TestGapsWithoutGapsFieldAreErrors(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	s.reader.wrap = func(v view.View) view.View { return gapView{v} }
	r := s.post(`query($of: NodeRef!) { node(of: $of) { name ... on DataStore { producers { name } } } }`, "of",
		ref(sales))
	r.want(`{"name":"mart.sales","producers":[{"name":"load_sales"}]}`, "node")
	if len(r.Errors) != 2 || r.Errors[0].Extensions["code"] != "UNAVAILABLE" ||
		r.Errors[1].Extensions["code"] != "UNAVAILABLE" {
		t.Errorf("got %s", r.body)
	}
	s.wantError("UNAVAILABLE", `{ node(of: {namespace: "nowhere", name: "x"}) { name } }`)
}

func TestViewErrorIsInternal(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	s.reader.wrap = func(v view.View) view.View { return failingView{v, errors.New("disk on fire")} }
	s.wantError("INTERNAL", lineageOf, "of", ref(sales))
}

type failingView struct {
	view.View
	err error
}

func (v failingView) Flows(context.Context, []graph.ID, view.FlowQuery, func([]view.Flow) error) ([]view.Gap, error) {
	return nil, v.err
}
