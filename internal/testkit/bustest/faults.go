package bustest

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/region/bus"
)

// testSnapshot runs random histories of a writer and a follower, with writes during snapshots, and compares the names
// that both have in the end.
func testSnapshot(t *testing.T, h Harness) {
	rounds := 0
	rapid.Check(t, func(rt *rapid.T) {
		if rounds++; h.MaxHistories > 0 && rounds > h.MaxHistories {
			return
		}
		r := h.start(t)
		s := h.Serve(t, r)
		defer func() { r.cancel() }()
		filter := bus.Filter{All: true}
		if rapid.Bool().Draw(rt, "filtered") {
			filter = bus.Filter{Namespaces: []string{"pg://db"},
				Prefixes: []bus.QualifiedName{{Namespace: "s3://lake", Name: "a"}}}
		}
		w := newFollower(t, s, filter)
		written := 0
		write := func() {
			for range rapid.IntRange(1, 5).Draw(rt, "entries") {
				written++
				r.Apply([]graph.Name{table("pg://db", fmt.Sprint("t", written)),
					table("s3://lake", fmt.Sprint("a", written))}, nil,
					[]graph.Name{table("s3://lake", fmt.Sprint("b", written)), table("kafka://b", "t")})
			}
		}
		snapshot := func() {
			w.names, w.entries = map[graph.Name]bool{}, nil
			c, err := s.Snapshot(context.Background(), filter, func(names []graph.Name) error {
				write()
				for _, n := range names {
					w.names[n] = true
				}
				return nil
			})
			if err != nil {
				t.Fatal(err)
			}
			w.cursor = c
		}
		for range rapid.IntRange(1, 8).Draw(rt, "steps") {
			steps := []string{"write", "write", "follow", "snapshot", "restart", "restore"}
			switch rapid.SampledFrom(steps).Draw(rt, "step") {
			case "write":
				write()
			case "snapshot":
				snapshot()
			case "follow":
				head, _ := r.Head()
				if head.Cursor.Sequence > w.cursor.Sequence {
					part := rapid.Uint64Range(w.cursor.Sequence+1, head.Cursor.Sequence).Draw(rt, "until")
					err := w.followUntil(func() bool { return w.cursor.Sequence >= part })
					if errors.Is(err, bus.ErrDiverged) || errors.Is(err, bus.ErrExpired) {
						snapshot()
					}
				}
			case "restart":
				// The log is complete, so the region recovers.
				batches := r.Batches()
				keep := rapid.IntRange(0, len(batches)).Draw(rt, "keep")
				head, _ := r.Head()
				r.Restart(keep, head.Mark.Position)
				r.replay(batches[keep:])
				s = h.Serve(t, r)
				w.stream = s
			case "restore":
				r.Restart(rapid.IntRange(0, len(r.Batches())).Draw(rt, "keep"), 0)
				s = h.Serve(t, r)
				w.stream = s
			}
		}
		write()
		head, _ := r.Head()
		w.sync(head.Cursor)
		want, matcher := map[graph.Name]bool{}, filter.Matcher()
		for n, err := range r.Store().Names(context.Background()) {
			if err != nil {
				t.Fatal(err)
			}
			if n.Kind == graph.DataStoreKind && matcher.Match(n) {
				want[n] = true
			}
		}
		for n := range want {
			if !w.names[n] {
				rt.Fatalf("%s is missing", n)
			}
		}
	})
}

// replay applies batches again, one log entry at a time.
func (r *Region) replay(batches []plan.Batch) {
	for _, b := range batches {
		at, _ := r.Head()
		byPosition := map[uint64]*plan.Change{}
		for i, stored := range b.Stream {
			e, err := bus.DecodeEntry(stored.Value)
			if err != nil {
				r.t.Fatal(err)
			}
			byPosition[e.Mark.Position] = &b.Changes[i]
		}
		for p := at.Mark.Position + 1; p <= b.Mark.Position; p++ {
			if c := byPosition[p]; c != nil {
				r.Apply(c.Names)
			} else {
				r.Apply(nil)
			}
		}
	}
}

func testExpired(t *testing.T, h Harness) {
	r := h.start(t)
	for i := range 20 {
		r.Apply(tables(fmt.Sprint("a", i), 2))
	}
	r.Trim(10)
	s := h.Serve(t, r)
	entries := r.Entries(1)
	for _, c := range []bus.Cursor{{}, entries[0].Cursor(), entries[8].Cursor()} {
		w := newFollower(t, s, all)
		w.cursor = c
		err := w.followUntil(func() bool { return false })
		var cursorErr *bus.CursorError
		if !errors.Is(err, bus.ErrExpired) || !errors.As(err, &cursorErr) || cursorErr.Cursor != c ||
			cursorErr.Oldest <= 10 || cursorErr.Newest.Sequence != 20 {
			t.Errorf("from %s: %v, want ErrExpired", c, err)
		}
	}
	w := newFollower(t, s, all)
	w.snapshot()
	r.Apply(tables("late", 1))
	w.followThrough(21)
	if len(w.names) != 41 || w.snapshots != 1 {
		t.Errorf("%d names after %d snapshots, want 41 after one", len(w.names), w.snapshots)
	}
}

// truncatedRegion returns a region of 20 entries that was restarted with its first 10, and a follower that has applied
// all 20.
func truncatedRegion(t *testing.T, h Harness, recoveryEnd uint64) (*Region, *follower) {
	r := h.start(t)
	w := newFollower(t, h.Serve(t, r), all)
	for i := range 20 {
		r.Apply(tables(fmt.Sprint("a", i), 2))
	}
	w.followThrough(20)
	r.Restart(10, recoveryEnd)
	w.stream = h.Serve(t, r)
	return r, w
}

func testRecovery(t *testing.T, h Harness) {
	r, w := truncatedRegion(t, h, 20)
	first := newFollower(t, w.stream, all)
	first.followThrough(10)
	var lists [][]graph.Name
	for i := 10; i < 20; i++ {
		lists = append(lists, tables(fmt.Sprint("a", i), 2))
	}
	// The batches differ from those before the crash.
	r.Apply(lists[:7]...)
	r.Apply(lists[7:]...)
	r.Apply(tables("late", 1))
	w.followThrough(21)
	first.followThrough(21)
	if diff := cmp.Diff(r.Entries(1), w.entries); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff(r.Entries(1), first.entries); diff != "" {
		t.Error(diff)
	}
}

func testRestored(t *testing.T, h Harness) {
	r, w := truncatedRegion(t, h, 0)
	for i := range 15 {
		r.Apply(tables(fmt.Sprint("b", i), 1))
	}
	err := w.followUntil(func() bool { return false })
	var cursorErr *bus.CursorError
	if !errors.Is(err, bus.ErrDiverged) || !errors.As(err, &cursorErr) || cursorErr.Cursor != w.cursor ||
		cursorErr.Newest.Sequence < 10 {
		t.Errorf("from %s: %v, want ErrDiverged", w.cursor, err)
	}
	head, _ := r.Head()
	w.sync(head.Cursor)
	r.Apply(tables("late", 1))
	w.followThrough(26)
	if len(w.names) != 20+15+1 {
		t.Errorf("%d names, want 36 without those of the lost entries", len(w.names))
	}
}

func testRestoredBehind(t *testing.T, h Harness) {
	r, w := truncatedRegion(t, h, 0)
	err := w.followUntil(func() bool { return false })
	if !errors.Is(err, bus.ErrDiverged) {
		t.Errorf("from %s: %v, want ErrDiverged", w.cursor, err)
	}
	w.snapshot()
	r.Apply(tables("late", 1))
	w.followThrough(11)
	if len(w.names) != 21 {
		t.Errorf("%d names, want 21", len(w.names))
	}
}

func testNewEpoch(t *testing.T, h Harness) {
	r, w := truncatedRegion(t, h, 0)
	r.Restart(0, 0)
	r.mu.Lock()
	r.head.Cursor.Epoch = bus.NewEpoch()
	r.mu.Unlock()
	w.stream = h.Serve(t, r)
	for i := range 20 {
		r.Apply(tables(fmt.Sprint("a", i), 2))
	}
	if err := w.followUntil(func() bool { return false }); !errors.Is(err, bus.ErrDiverged) {
		t.Errorf("from %s: %v, want ErrDiverged", w.cursor, err)
	}
	head, _ := r.Head()
	w.sync(head.Cursor)
	if len(w.names) != 40 {
		t.Errorf("%d names, want 40", len(w.names))
	}
}
