package bustest

import (
	"context"
	"errors"
	"testing"
	"time"

	"headwater/graph"
	"headwater/region/bus"
)

// errStop is returned by emit to end Follow.
var errStop = errors.New("enough")

// testTimeout is how long a test waits for an expected entry.
const testTimeout = 30 * time.Second

// A follower records what it receives from a stream.
type follower struct {
	t      testing.TB
	stream bus.Stream
	filter bus.Filter

	cursor  bus.Cursor
	mark    graph.Mark
	entries []bus.Entry // since the last snapshot
	names   map[graph.Name]bool
	// snapshots and duplicates are counters.
	snapshots, duplicates int
}

func newFollower(t testing.TB, s bus.Stream, f bus.Filter) *follower {
	return &follower{t: t, stream: s, filter: f, names: map[graph.Name]bool{}}
}

// followUntil follows the stream from the cursor until done returns true. It returns the error if Follow ends before.
func (w *follower) followUntil(done func() bool) error {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	defer cancel()
	err := w.follow(ctx, done)
	if errors.Is(err, errStop) {
		return nil
	}
	return err
}

func (w *follower) follow(ctx context.Context, done func() bool) error {
	return w.stream.Follow(ctx, w.cursor, w.filter, func(entries []bus.Entry) error {
		for i := range entries {
			w.apply(&entries[i])
			if done() {
				return errStop
			}
		}
		return nil
	})
}

// apply applies an entry, and fails the test if it must not follow the cursor.
func (w *follower) apply(e *bus.Entry) {
	verdict := bus.Check(w.cursor, e, w.filter.All)
	switch verdict {
	case bus.Next:
		w.cursor, w.mark = e.Cursor(), e.Mark
		w.entries = append(w.entries, *e)
		for _, n := range e.Names {
			w.names[n] = true
		}
	case bus.Duplicate:
		w.duplicates++
	case bus.Heartbeat:
		w.mark = e.Mark
	default:
		w.t.Errorf("received entry %s after %s: %s", e.Cursor(), w.cursor, verdict)
	}
}

// snapshot replaces all state by a snapshot.
func (w *follower) snapshot() {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	defer cancel()
	w.names, w.entries = map[graph.Name]bool{}, nil
	w.snapshots++
	c, err := w.stream.Snapshot(ctx, w.filter, func(names []graph.Name) error {
		for _, n := range names {
			w.names[n] = true
		}
		return nil
	})
	if err != nil {
		w.t.Fatal(err)
	}
	w.cursor = c
}

// followThrough follows the stream up to a sequence. Any error fails the test.
func (w *follower) followThrough(sequence uint64) {
	w.t.Helper()
	if w.cursor.Sequence >= sequence {
		return
	}
	if err := w.followUntil(func() bool { return w.cursor.Sequence >= sequence }); err != nil {
		w.t.Fatalf("follow until %d: at %s: %v", sequence, w.cursor, err)
	}
}

// sync follows the stream up to a cursor, as a gateway does: it takes a snapshot if its own cursor has expired or
// diverged.
func (w *follower) sync(to bus.Cursor) {
	w.t.Helper()
	deadline := time.Now().Add(testTimeout)
	for w.cursor != to && time.Now().Before(deadline) {
		err := w.followUntil(func() bool { return w.cursor == to })
		switch {
		case errors.Is(err, bus.ErrExpired), errors.Is(err, bus.ErrDiverged):
			w.snapshot()
		case err != nil:
			w.t.Logf("%v; retrying", err)
		}
	}
	if w.cursor != to {
		w.t.Fatalf("at %s, want %s", w.cursor, to)
	}
}
