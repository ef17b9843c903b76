package graphtest

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/testkit/longtest"
)

// A viewReader is a Reader with a single view.
type viewReader struct{ v view.View }

// View implements view.Reader, for the present only.
func (h viewReader) View(context.Context, view.At) (view.View, error) {
	return unclosableView{h.v}, nil
}

// An unclosableView ignores Close.
type unclosableView struct{ view.View }

// Close does nothing.
func (unclosableView) Close() error { return nil }

// Handles returns the view's HandleGraph, nil if it has none.
func (h unclosableView) Handles() view.HandleGraph {
	if n, ok := h.View.(interface{ Handles() view.HandleGraph }); ok {
		return n.Handles()
	}
	return nil
}

// testImmutableViews holds views of the present and the past while batches are applied, and checks that they repeat
// their answers.
func (suite *Suite) testImmutableViews(t *testing.T) {
	type heldView struct {
		view    view.View
		query   string
		answers []string
		seed    uint64
	}
	const queries = 8
	for number := range suite.Histories / 4 {
		t.Run(strconv.Itoa(number), func(t *testing.T) {
			t.Parallel()
			h, ts := NewHistory(2000+uint64(number)), suite.Open(t, suite.inMemory(number))
			var views []heldView
			answer := func(a *heldView, n uint64) string {
				if n%2 == 0 {
					a.query = "everything"
					dump, err := Dump(t.Context(), a.view, h.IDs())
					if err != nil {
						t.Fatal(err)
					}
					return dump
				}
				query, answers, err := RandomQuery(t.Context(), NewRandom(a.seed+n), viewReader{a.view})
				if err != nil {
					t.Fatalf("%s: %v", query, err)
				}
				a.query = query
				return answers[0]
			}
			release := func(i int) {
				if err := views[i].view.Close(); err != nil {
					t.Error(err)
				}
				views = slices.Delete(views, i, i+1)
			}
			for round := range longtest.Size(30, 10) {
				h.Extend(t, 1+h.IntN(2))
				if err := h.CatchUp(t.Context(), ts.Store()); err != nil {
					t.Fatalf("round %d: %v", round, err)
				}
				for i := range views {
					a := &views[i]
					n := h.IntN(queries)
					age := len(h.batches) - int(a.view.Marks()["local"].Position)
					got := answer(a, uint64(n))
					what := fmt.Sprintf("round %d, view that is %d batches old: %s", round, age, a.query)
					if err := diffAnswers(what, a.answers[n], got); err != nil {
						t.Fatal(err)
					}
				}
				if len(views) > 0 && h.chance(40) {
					release(h.IntN(len(views)))
				}
				if len(views) == 0 && h.chance(30) {
					ts.Reopen(t, 0)
				}
				if len(views) < 6 && h.chance(60) {
					at := view.At{}
					if h.chance(50) {
						at.AsOf = time.Unix(0, h.Time())
					}
					v, err := ts.Store().View(t.Context(), at)
					if err != nil {
						t.Fatal(err)
					}
					a := heldView{view: v, seed: uint64(number)<<32 | uint64(round)<<16}
					for n := range uint64(queries) {
						a.answers = append(a.answers, answer(&a, n))
					}
					views = append(views, a)
				}
			}
			for len(views) > 0 {
				release(0)
			}
		})
	}
}

// A trackingStore records what is read from its views.
type trackingStore struct {
	view.Store
	t *view.ReadSet
}

func (s trackingStore) View(ctx context.Context, at view.At) (view.View, error) {
	v, err := s.Store.View(ctx, at)
	if err != nil {
		return nil, err
	}
	return view.Track(v, s.t), nil
}

// testValidity checks view.Validator: an answer that is reported to be still valid after some changes must not have
// changed, and most answers must remain valid. Without flows in memory no answer is reported to be valid.
func (suite *Suite) testValidity(t *testing.T) {
	ctx := t.Context()
	valid, changed := 0, 0
	for seed := range uint64(3 * suite.Histories / 4) {
		h, ts := NewHistory(seed), suite.Open(t, suite.DiskEvery > 1)
		s := ts.Store()
		feed := func(n int) {
			h.Extend(t, n)
			if err := h.CatchUp(ctx, s); err != nil {
				t.Fatal(err)
			}
		}
		feed(15)
		type trackedAnswer struct {
			seed   uint64
			answer string
			t      *view.ReadSet
		}
		var all []trackedAnswer
		for round := range longtest.Size(12, 5) {
			for n := range uint64(25) {
				a := trackedAnswer{seed: seed<<32 | uint64(round)<<16 | n, t: &view.ReadSet{}}
				a.answer = randomAnswer(t, a.seed, trackingStore{s, a.t})
				if !a.t.Incomplete {
					all = append(all, a)
				}
			}
			feed(1 + h.IntN(2))
			v, err := s.View(ctx, view.At{})
			if err != nil {
				t.Fatal(err)
			}
			validator, ok := v.(interface{ Handles() view.HandleGraph }).Handles().(view.Validator)
			if !ok && len(all) > 0 {
				t.Fatalf("%d answers are tracked, but the view does not implement view.Validator", len(all))
			}
			remaining := all[:0]
			for _, a := range all {
				if !validator.StillValid(a.t) {
					changed++
					continue
				}
				valid++
				remaining = append(remaining, a)
				if got := randomAnswer(t, a.seed, s); got != a.answer {
					t.Fatalf("seed %d, round %d: reported to be still valid:\n%s\nbut the answer is now:\n%s",
						seed, round, a.answer, got)
				}
			}
			all = remaining
			if err := v.Close(); err != nil {
				t.Fatal(err)
			}
		}
	}
	t.Logf("%d answers stayed valid after a change, %d did not", valid, changed)
	if suite.DiskEvery > 1 && (valid < changed/2 || changed == 0) {
		t.Errorf("%d answers stayed valid, %d did not", valid, changed)
	}
}

// randomAnswer returns the answer to a random query that depends on seed only: facts and contributions of some nodes,
// or a RandomQuery.
func randomAnswer(t *testing.T, seed uint64, s view.Store) string {
	t.Helper()
	ctx, r := context.Background(), NewRandom(seed)
	if r.IntN(4) > 0 {
		query, answers, err := RandomQuery(ctx, r, s)
		if err != nil {
			t.Fatalf("%s: %v", query, err)
		}
		return query + "\n" + answers[0]
	}
	v, err := s.View(ctx, view.At{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = v.Close() }()
	var lines []string
	if _, err := v.Nodes(ctx, []graph.ID{r.AnyID(), r.AnyID()}, view.WantColumns, func(n view.Node) error {
		column := n.Column
		n.Column = nil
		lines = append(lines, fmt.Sprintf("%+v column %+v", n, column))
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	if _, err := v.Contributions(ctx, []graph.ID{r.AnyID()}, func(version plan.Version) error {
		if version.Content != nil {
			lines = append(lines, fmt.Sprintf("%s reports %q since %d", version.Record.Origin,
				graph.AppendContent(nil, version.Content), version.From))
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}
