package graphtest

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"math/rand/v2"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/testkit/longtest"
)

// A StreamStore is a store that also keeps the region's change stream.
type StreamStore interface {
	view.Store
	Stream(ctx context.Context, from uint64) iter.Seq2[plan.StreamEntry, error]
	StreamBounds(ctx context.Context) (first, last uint64, err error)
	TrimStream(ctx context.Context, through uint64) error
}

// A TestStore is a store under test that can be closed, crashed and opened again. Its methods fail the test on errors.
type TestStore interface {
	// Store returns the open store.
	Store() StreamStore
	// Reopen closes the store and opens it again. Files that only speed up opening are then unchanged (how is 0), older
	// (1), missing (2) or damaged (3).
	Reopen(t testing.TB, how int)
	// Crash opens the store again in a state that a crash could leave: what was not durable may be lost.
	Crash(t testing.TB, r *rand.Rand)
	// Revisions returns the changed nodes of all revisions after the given one.
	Revisions(t testing.TB, after uint64) []Revision
}

// A Revision says which contribution made a revision, and which nodes it may have changed.
type Revision struct {
	Revision, Position uint64
	Contribution       graph.Key
	Nodes              []graph.ID
}

// A Suite is a set of tests for a store engine.
type Suite struct {
	// Open opens a new store of region "local" for the duration of the test. If memory is set, its flows are kept in
	// memory.
	Open func(t testing.TB, memory bool) TestStore
	// Histories is the number of random histories, and Rounds the number of batches in each. After each batch two
	// queries are compared with the model. Default: 40 and 125, fewer unless tests are long.
	Histories, Rounds int
	// DiskEvery makes every n-th history use a store without flows in memory. Default: 4; 1 means all.
	DiskEvery int
}

// Run runs the tests.
func (suite Suite) Run(t *testing.T) {
	suite.Histories, suite.Rounds, suite.DiskEvery = cmp.Or(suite.Histories, longtest.Sizes(40, 16, 4)), cmp.Or(suite.Rounds, longtest.Size(125, 60)),
		cmp.Or(suite.DiskEvery, 4)
	t.Run("answers_match_model", suite.testAnswers)
	t.Run("views_are_immutable", suite.testImmutableViews)
	t.Run("recovery_after_crash", suite.testCrashes)
	t.Run("answer_validity", suite.testValidity)
	t.Run("change_stream", suite.testStream)
	t.Run("change_stream_after_crash", suite.testStreamAfterCrash)
	t.Run("changed_nodes", suite.testRevisions)
	t.Run("overview", suite.testOverview)
	t.Run("nested_fields", suite.testNestedFields)
}

// inMemory reports whether the store of a history has its flows in memory.
func (suite *Suite) inMemory(number int) bool { return number%suite.DiskEvery != suite.DiskEvery-1 }

// A History is a sequence of random batches and a model that has all of them.
type History struct {
	*Random
	Model   *Model
	batches [][]graph.Delta
	feeder  Feeder
}

// NewHistory returns an empty history.
func NewHistory(seed uint64) *History {
	return &History{Random: NewRandom(seed), Model: NewModel("local"), feeder: Feeder{Region: "local"}}
}

// Extend adds n batches and applies them to the model.
func (h *History) Extend(t testing.TB, n int) {
	t.Helper()
	for range n {
		var batch []graph.Delta
		for range 1 + h.IntN(3) {
			batch = append(batch, h.Delta())
		}
		h.batches = append(h.batches, batch)
		if err := h.feeder.Feed(context.Background(), []view.Store{h.Model}, batch...); err != nil {
			t.Fatal(err)
		}
	}
}

// CatchUp applies all batches to a store that it does not have yet.
func (h *History) CatchUp(ctx context.Context, s view.Store) error {
	for {
		mark, err := s.Applied(ctx)
		if err != nil {
			return err
		}
		if h.Complete(mark) {
			if mark.Revision != h.feeder.revision {
				return fmt.Errorf("the store is at revision %d after %d batches, the model at %d", mark.Revision,
					mark.Position, h.feeder.revision)
			}
			return nil
		}
		if err := h.ApplyNext(ctx, s); err != nil {
			return err
		}
	}
}

// ApplyNext applies the next batches to a store, up to three of them as one, as a region does after a restart.
func (h *History) ApplyNext(ctx context.Context, s view.Store) error {
	mark, err := s.Applied(ctx)
	if err != nil {
		return err
	}
	first := mark.Position
	last := min(first+1+uint64(h.IntN(3)), uint64(len(h.batches)))
	b := plan.Batch{Region: h.Region, Mark: graph.Mark{Position: last, Revision: mark.Revision}}
	state := plan.NewState()
	for _, batch := range h.batches[first:last] {
		for i := range batch {
			p, err := plan.LoadAndPlan(ctx, s, state, &batch[i])
			if err != nil {
				return err
			}
			b.Add(p)
		}
	}
	return s.Apply(ctx, b)
}

// Batch returns batch i, from 0.
func (h *History) Batch(i int) []graph.Delta { return h.batches[i] }

// Complete reports whether a store with this mark has all batches.
func (h *History) Complete(mark graph.Mark) bool { return mark.Position == uint64(len(h.batches)) }

// Compare runs a random query on the model and on a store, and returns an error if the results differ.
func (h *History) Compare(ctx context.Context, s view.Reader) error {
	query, answers, err := RandomQuery(ctx, h.Random, view.Reader(h.Model), s)
	if err != nil {
		return err
	}
	return diffAnswers(query, answers[0], answers[1])
}

// diffAnswers returns an error that shows the first difference between two results, or nil if they are equal.
func diffAnswers(query, want, got string) error {
	if got == want {
		return nil
	}
	a, b := strings.Split(want, "\n"), strings.Split(got, "\n")
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	line := func(list []string) string {
		if n < len(list) {
			return list[n]
		}
		return "(end)"
	}
	return fmt.Errorf("%s\nline %d: want %s\ngot %s\ncomplete answer, want:\n%s\ngot:\n%s", query, n+1,
		line(a), line(b), want, got)
}

func (suite *Suite) testAnswers(t *testing.T) {
	var queries atomic.Int64
	t.Run("histories", func(t *testing.T) {
		for number := range suite.Histories {
			t.Run(strconv.Itoa(number), func(t *testing.T) {
				t.Parallel()
				h, ts := NewHistory(uint64(number)), suite.Open(t, suite.inMemory(number))
				for round := range suite.Rounds {
					if round%20 == 19 {
						ts.Reopen(t, (number+round/20)%4)
					}
					h.Extend(t, 1)
					if err := h.CatchUp(t.Context(), ts.Store()); err != nil {
						t.Fatalf("round %d: %v", round, err)
					}
					for range 2 {
						queries.Add(1)
						if err := h.Compare(t.Context(), ts.Store()); err != nil {
							t.Fatalf("round %d: %v", round, err)
						}
					}
					if want, got := changesText(t, h.Model), changesText(t, ts.Store()); want != got {
						t.Fatalf("round %d: latest changes: want\n%sgot\n%s", round, want, got)
					}
				}
			})
		}
	})
	t.Logf("%d queries", queries.Load())
}

// changesText returns the latest changes as text.
func changesText(t testing.TB, s view.Reader) string {
	t.Helper()
	v, err := s.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = v.Close() }()
	changes, gaps, err := v.Changes(t.Context(), 5)
	if err != nil || len(gaps) > 0 {
		t.Fatal(gaps, err)
	}
	text := ""
	for _, c := range changes {
		text += fmt.Sprintln(c.Node, c.Time, c.Kind)
	}
	return text
}

func (suite *Suite) testCrashes(t *testing.T) {
	for number := range suite.Histories / 4 {
		t.Run(strconv.Itoa(number), func(t *testing.T) {
			t.Parallel()
			h, ts := NewHistory(1000+uint64(number)), suite.Open(t, suite.inMemory(number))
			lost := uint64(0)
			for round := range 12 {
				h.Extend(t, 1+h.IntN(8))
				if err := h.CatchUp(t.Context(), ts.Store()); err != nil {
					t.Fatalf("round %d: %v", round, err)
				}
				ts.Crash(t, h.Rand)
				mark, err := ts.Store().Applied(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				lost += uint64(len(h.batches)) - mark.Position
				if err := h.CatchUp(t.Context(), ts.Store()); err != nil {
					t.Fatalf("round %d, from %d: %v", round, mark.Position, err)
				}
				for range 5 {
					if err := h.Compare(t.Context(), ts.Store()); err != nil {
						t.Fatalf("round %d, from %d: %v", round, mark.Position, err)
					}
				}
			}
			t.Logf("%d batches, %d applied again after crashes", len(h.batches), lost)
		})
	}
}
