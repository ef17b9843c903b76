package search

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"headwater/gateway/feed"
	"headwater/graph"
)

const (
	// largeIndex is the number of nodes from which a search waits no longer than shortWait for the index.
	largeIndex = 20_000
	shortWait  = 30 * time.Millisecond
	// rescanPause is how many times as long as a scan that failed or had gaps took the tracker waits before the next.
	rescanPause = 10
)

// A Tracker keeps an index up to date, from a scan and then from the feed. It reads only when a search asks for it. It is safe
// for concurrent use.
type Tracker struct {
	feed *feed.Feed
	log  *slog.Logger

	index atomic.Pointer[Index]
	wake  chan struct{}
	// large is closed once an index has reached largeIndex.
	large    chan struct{}
	setLarge func()

	mu   sync.Mutex // guards next
	next *update

	// The rest belongs to Run. cursor is empty until a scan has read all regions.
	cursor   string
	rescanAt time.Time
}

// An update can be waited for. current is set before done is closed.
type update struct {
	done    chan struct{}
	current bool
}

// NewTracker returns a tracker, which works while Run does.
func NewTracker(f *feed.Feed, log *slog.Logger) *Tracker {
	t := &Tracker{feed: f, log: log, wake: make(chan struct{}, 1), large: make(chan struct{}), next: &update{done: make(chan struct{})}}
	t.setLarge = sync.OnceFunc(func() { close(t.large) })
	return t
}

// Len returns the number of data stores and processes in the index.
func (t *Tracker) Len() int { return t.index.Load().Len() }

// Await returns the index, which may be nil, and whether it has all changes from before the call. It waits for these until ctx
// ends, but only briefly if the graph is large. A nil Tracker has nothing to wait for.
func (t *Tracker) Await(ctx context.Context) (_ *Index, current bool) {
	if t == nil {
		return nil, true
	}
	t.mu.Lock()
	u := t.next
	t.mu.Unlock()
	select {
	case t.wake <- struct{}{}:
	default:
	}
	select {
	case <-u.done:
		current = u.current
	case <-ctx.Done():
	case <-t.large:
		select {
		case <-u.done:
			current = u.current
		case <-time.After(shortWait):
		}
	}
	return t.index.Load(), current
}

// Run updates the index whenever Await asks for it, until ctx ends.
func (t *Tracker) Run(ctx context.Context) {
	for failed := false; ; {
		select {
		case <-t.wake:
		case <-ctx.Done():
			return
		}
		t.mu.Lock()
		u := t.next
		t.next = &update{done: make(chan struct{})}
		t.mu.Unlock()
		var err error
		u.current, err = t.update(ctx)
		close(u.done)
		if err != nil && !failed && ctx.Err() == nil {
			t.log.Warn("updating the index for searches failed; the next search tries again", "err", err)
		}
		failed = err != nil
	}
}

// update reads the changes up to now, or scans the graph. It reports whether all regions were read.
func (t *Tracker) update(ctx context.Context) (complete bool, err error) {
	x := t.index.Load()
	if t.cursor != "" && x.garbage() <= max(x.Len(), largeIndex) {
		complete = true
		err := t.feed.Since(ctx, t.cursor, t.applyTo(x, &complete))
		if _, reset := errors.AsType[*feed.ResetError](err); !reset && !errors.Is(err, feed.ErrCursor) {
			return complete && err == nil, err
		}
	}
	if t.cursor = ""; time.Now().Before(t.rescanAt) {
		return false, nil
	}
	// Searches use the first index while it grows, and later the previous one.
	began, next := time.Now(), NewIndex()
	t.index.CompareAndSwap(nil, next)
	complete = true
	if err = t.feed.Scan(ctx, feed.Selection{Columns: true}, t.applyTo(next, &complete)); err == nil {
		t.index.Store(next)
	}
	if t.cursor == "" && next.Len() >= largeIndex {
		t.rescanAt = time.Now().Add(min(rescanPause*time.Since(began), 10*time.Minute))
	}
	return complete && err == nil, err
}

// applyTo returns a function that applies events to an index. It clears complete if a region is missing.
func (t *Tracker) applyTo(x *Index, complete *bool) func([]feed.Event) error {
	return func(events []feed.Event) error {
		for i := range events {
			switch e := &events[i]; {
			case e.Type == feed.Gap:
				*complete = false
			case e.Type == feed.Checkpoint, e.Type == feed.End:
				t.cursor = e.Cursor
			case e.Type == feed.NodeSet && e.Node.Deleted.IsZero():
				x.Set(e.Node.View())
			case e.Node != nil:
				x.Remove(graph.ID(e.Node.ID))
			}
		}
		if x.Len() >= largeIndex {
			t.setLarge()
		}
		return nil
	}
}
