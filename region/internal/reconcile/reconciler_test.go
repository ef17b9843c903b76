package reconcile

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/service/fresh"
	"headwater/region/internal/index"
	"headwater/region/log"
)

// emptyStore has no flows. The stages of these tests read nothing else.
type emptyStore struct{ view.Store }

type emptyView struct{ view.View }

func (emptyStore) View(context.Context, view.At) (view.View, error) { return emptyView{}, nil }

func (emptyView) Close() error { return nil }

func (emptyView) Flows(context.Context, []graph.ID, view.FlowQuery, func([]view.Flow) error) ([]view.Gap, error) {
	return nil, nil
}

// A rig is a reconciler whose log the test applies by hand.
type rig struct {
	*Reconciler
	t     *testing.T
	log   *log.Log
	names map[graph.ID]string
	// examined has the nodes of each batch.
	examined []string
}

func openLog(t *testing.T) *log.Log {
	l, err := log.Open("log", log.Options{FS: vfs.NewMem(), Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l
}

func newRig(t *testing.T, l *log.Log, applied uint64) *rig {
	indexes, err := index.Open(index.Options{Store: emptyStore{}, Log: l, Applied: applied})
	if err != nil {
		t.Fatal(err)
	}
	r, err := New(Options{
		Store: emptyStore{}, Log: l, Logger: slog.New(slog.DiscardHandler), Indexes: indexes, Applied: applied,
	})
	if err != nil {
		t.Fatal(err)
	}
	return &rig{Reconciler: r, t: t, log: l, names: map[graph.ID]string{}}
}

func (r *rig) delta(name string) graph.Delta {
	subject := graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "jobs", Name: name}
	r.names[subject.ID()] = name
	return graph.Delta{Subject: subject, Origin: "test"}
}

// stage adds one for the nodes whose names begin with its own. conclude returns the names that its conclusions change.
func (r *rig) stage(name string, conclude func(node string) ([]string, error)) {
	dirty := func(changes []plan.Change, _ []plan.Refresh, mark func(graph.ID, reason)) {
		for _, c := range changes {
			if strings.HasPrefix(r.names[c.Key.Subject], name) {
				mark(c.Key.Subject, 0)
			}
		}
	}
	r.addStage(&stage{doing: name, dirty: dirty, examine: func(ctx context.Context, b *batch) error {
		if !slices.IsSortedFunc(b.items, func(a, b item) int { return a.id.Compare(b.id) }) {
			r.t.Error("the nodes of a batch are not sorted")
		}
		var nodes []string
		var deltas []graph.Delta
		for _, it := range b.items {
			nodes = append(nodes, r.names[it.id])
			changed, err := conclude(r.names[it.id])
			if err != nil {
				return err
			}
			for _, name := range changed {
				deltas = append(deltas, r.delta(name))
			}
		}
		r.examined = append(r.examined, strings.Join(slices.Sorted(slices.Values(nodes)), " "))
		return b.conclude(ctx, deltas, nil)
	}})
}

func nothing(string) ([]string, error) { return nil, nil }

// send appends an event for each name.
func (r *rig) send(names ...string) {
	for _, name := range names {
		if _, err := r.log.Append(r.t.Context(), [][]graph.Delta{{r.delta(name)}}); err != nil {
			r.t.Fatal(err)
		}
	}
}

// apply applies the rest of the log as one batch, and lets the reconciler do all that it can.
func (r *rig) apply() {
	r.t.Helper()
	entries, err := r.log.Read(r.t.Context(), r.applied+1, 100, 1<<20)
	if err != nil {
		r.t.Fatal(err)
	}
	var b plan.Batch
	var spans []Span
	for i, cause := range r.Causes(entries[0].Offset, len(entries)) {
		for _, d := range entries[i].Deltas {
			b.Changes = append(b.Changes, plan.Change{Key: d.Key()})
		}
		b.Mark.Position, spans = entries[i].Offset, append(spans, Span{Cause: cause, Changes: len(b.Changes)})
	}
	r.Applied(&b, spans, &fresh.Names{})
	synctest.Wait()
}

func (r *rig) want(settled uint64, examined ...string) {
	r.t.Helper()
	if r.Settled() != settled || !slices.Equal(r.examined, examined) {
		r.t.Errorf("%d is settled after examining %q, want %d after %q", r.Settled(), r.examined, settled, examined)
	}
}

func TestEarlierStagesGoFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, openLog(t), 0)
		r.stage("a", func(node string) ([]string, error) { return map[string][]string{"a1": {"a3"}}[node], nil })
		r.stage("b", nothing)
		go r.Run(t.Context())

		r.send("b1", "a2", "a1")
		r.apply()
		r.want(0, "a1 a2") // its conclusion has not been applied
		r.apply()
		r.want(4, "a1 a2", "a3", "b1")
	})
}

func TestLaterEventsDoNotHoldUpARound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, openLog(t), 0)
		r.stage("a", func(node string) ([]string, error) { return []string{"b" + node}, nil })
		r.stage("b", nothing)
		go r.Run(t.Context())

		// Each batch has the conclusion from one event, and the next event.
		r.send("a1")
		r.apply()
		r.send("a2")
		r.apply()
		r.want(1, "a1", "ba1", "a2")
		r.send("a3")
		r.apply()
		r.want(3, "a1", "ba1", "a2", "ba2", "a3")
	})
}

func TestRoundEndsAtTheAwaitedOffset(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, openLog(t), 0)
		r.stage("a", func(node string) ([]string, error) { return map[string][]string{"a3": {"b"}}[node], nil })
		go func() { _, _ = r.WaitSettled(t.Context(), 2) }()
		for _, name := range []string{"a1", "a2", "a3"} {
			r.send(name)
			r.apply()
		}

		go r.Run(t.Context())
		synctest.Wait()
		r.want(2, "a1 a2", "a3") // the conclusion from a3 has not been applied
	})
}

func TestFailingStageKeepsItsWorkAndStopsNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, openLog(t), 0)
		failure := errors.New("the store is down")
		r.stage("a", func(string) ([]string, error) {
			defer func() { failure = nil }()
			return nil, failure
		})
		r.stage("b", nothing)
		go r.Run(t.Context())

		r.send("a1", "b1")
		r.apply()
		r.want(0, "b1")
		began := time.Now()
		if _, err := r.WaitSettled(t.Context(), 2); err != nil || time.Since(began) != retryPause {
			t.Errorf("waiting took %s: %v", time.Since(began), err)
		}
		r.want(2, "b1", "a1")
	})
}

func TestEndlessConclusionsStarveNoLaterWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, openLog(t), 0)
		r.stage("a", func(node string) ([]string, error) {
			return map[string][]string{"a_endless": {"a_endless"}}[node], nil
		})
		go r.Run(t.Context())

		r.send("a_endless")
		r.apply()
		r.send("a_later")
		for range maxPasses {
			r.apply()
		}
		if last := r.examined[len(r.examined)-1]; last != "a_endless a_later" || r.Settled() != 0 {
			t.Errorf("%d is settled, and the last batch was %q", r.Settled(), last)
		}
	})
}

func TestLogIsKeptFromTheSettledOffsetOn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, openLog(t), 0)
		r.stage("a", nothing)
		checkpoint := func(want uint64) {
			t.Helper()
			if got, err := r.Checkpoint(false, func() error { return nil }); err != nil || got != want {
				t.Errorf("the log may be trimmed through %d, want %d; error: %v", got, want, err)
			}
		}
		r.send("b1")
		r.apply()
		r.send("a1", "b2")
		r.apply()
		checkpoint(1)
		go r.Run(t.Context())
		synctest.Wait()
		checkpoint(3)

		// The entry that carries a checkpoint to NebulaGraph leads to no further one.
		if _, err := r.log.Append(t.Context(), [][]graph.Delta{nil}); err != nil {
			t.Fatal(err)
		}
		r.apply()
		checkpoint(3)
	})
}

func TestCheckpointCountsOnlyForItsOwnLog(t *testing.T) {
	for name, c := range map[string]struct {
		stored  checkpoint
		applied uint64
		// from is the offset after which work is looked for, or -1 if there is no need.
		from int
	}{
		"all_is_settled":      {checkpoint{rulesVersion, 3, 3, 0, analysis{}}, 3, -1},
		"some_is_not":         {checkpoint{rulesVersion, 1, 3, 0, analysis{}}, 3, 1},
		"the_graph_is_behind": {checkpoint{rulesVersion, 3, 3, 0, analysis{}}, 1, 3},
		"the_log_is_shorter":  {checkpoint{rulesVersion, 3, 4, 0, analysis{}}, 3, 0},
		"another_history":     {checkpoint{rulesVersion, 3, 3, 7, analysis{}}, 3, 0},
		"other_rules":         {checkpoint{rulesVersion + 1, 3, 3, 0, analysis{}}, 3, 0},
		"of_an_older_release": {checkpoint{}, 3, 0},
	} {
		t.Run(name, func(t *testing.T) {
			l := openLog(t)
			encoded, _ := json.Marshal(c.stored)
			_, err := l.Append(t.Context(), make([][]graph.Delta, 3))
			if err = errors.Join(err, l.SetMeta(checkpointKey, encoded)); err != nil {
				t.Fatal(err)
			}
			r := newRig(t, l, c.applied)
			got, want := fmt.Sprint(r.Pending(), r.Settled(), r.resumed.Settled), fmt.Sprint(1, 0, c.from)
			if c.from < 0 {
				want = "0 3 3"
			}
			if got != want {
				t.Errorf("pending, settled and resumed are %s, want %s", got, want)
			}
		})
	}
}
