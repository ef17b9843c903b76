// Package embedded serves a region's change stream from the region's own store.
//
// Stream serves it in process, Handler over HTTP, and Client follows a Handler. Followers read from the store at their
// own pace: a slow one neither blocks the region nor takes memory in it.
package embedded

import (
	"context"
	"iter"
	"time"

	"headwater/graph"
	"headwater/region/bus"
)

// A Store is a graph store that also holds the change stream.
type Store interface {
	bus.Store
	Names(ctx context.Context) iter.Seq2[graph.Name, error]
}

// Options configure a Stream. Store and Head are required.
type Options struct {
	Store Store
	// Head returns how far the region is, and a channel that is closed when it advances (region.Node.Head).
	Head func() (bus.Head, <-chan struct{})
	// MarkInterval is the delay after which a heartbeat reports a new mark that no entry has reported. Default: 20 ms.
	MarkInterval time.Duration
	// IdleInterval is the longest interval between heartbeats, unless the follower is behind. Default: 300 ms. Gateways take a
	// region for lost after a second without one.
	IdleInterval time.Duration
}

// A Stream is the change stream of a region in this process.
type Stream struct{ options Options }

var _ bus.Stream = (*Stream)(nil)

// New returns the stream of a region.
func New(o Options) *Stream {
	if o.MarkInterval == 0 {
		o.MarkInterval = 20 * time.Millisecond
	}
	if o.IdleInterval == 0 {
		o.IdleInterval = 300 * time.Millisecond
	}
	return &Stream{o}
}

// A follower is the state of one call of Follow.
type follower struct {
	options *Options
	cursor  bus.Cursor
	matcher *bus.Matcher
	emit    func([]bus.Entry) error
	// lastMark is the mark of the last entry or heartbeat, lastEmit the time when it was sent.
	lastMark      graph.Mark
	lastEmit      time.Time
	lastHeartbeat time.Time
}

// Follow implements bus.Stream.
func (s *Stream) Follow(ctx context.Context, c bus.Cursor, f bus.Filter, emit func([]bus.Entry) error) error {
	w := follower{options: &s.options, cursor: c, matcher: f.Matcher(), emit: emit}
	for {
		began := time.Now()
		head, moved := s.options.Head()
		if err := w.catchUp(ctx, head); err != nil {
			return err
		}
		if err := w.wait(ctx, head, began, moved); err != nil {
			return err
		}
	}
}

// catchUp emits the stored entries after the cursor.
func (w *follower) catchUp(ctx context.Context, head bus.Head) error {
	if w.cursor.Sequence > head.Cursor.Sequence && head.Mark.Position < head.RecoveryEnd {
		// After a crash the region reproduces the entries that it lost. Only when it has done so can the cursor be
		// checked.
		return ctx.Err()
	}
	for {
		entries, err := bus.ReadAfter(ctx, w.options.Store, w.cursor, head)
		if err != nil || len(entries) == 0 {
			return err
		}
		last := &entries[len(entries)-1]
		at, mark := last.Cursor(), last.Mark
		for i := range entries {
			w.matcher.FilterNames(&entries[i])
		}
		if err := w.emit(entries); err != nil {
			return err
		}
		w.cursor, w.lastMark, w.lastEmit = at, mark, time.Now()
	}
}

// wait waits until the region advances from head, where it was at the time at. Meanwhile, and if the last heartbeat was long
// ago, it sends heartbeats.
func (w *follower) wait(ctx context.Context, head bus.Head, at time.Time, moved <-chan struct{}) error {
	for {
		due := w.lastHeartbeat.Add(w.options.IdleInterval)
		if marked := w.lastEmit.Add(w.options.MarkInterval); head.Mark != w.lastMark && marked.Before(due) {
			due = marked
		}
		timer := time.NewTimer(time.Until(due))
		select {
		case <-moved:
			timer.Stop()
			// A follower that can't keep up gets no heartbeats.
			if now := time.Now(); now.Before(due) || now.Sub(at) > w.options.IdleInterval {
				return ctx.Err()
			}
		case <-ctx.Done():
			timer.Stop()
			return ctx.Err()
		case <-timer.C:
		}
		heartbeat := bus.Entry{
			Epoch: w.cursor.Epoch, Sequence: w.cursor.Sequence, Hash: w.cursor.Hash,
			Mark: head.Mark, At: time.Now().UnixNano(), Heartbeat: true,
		}
		if err := w.emit([]bus.Entry{heartbeat}); err != nil {
			return err
		}
		w.lastMark, w.lastEmit = head.Mark, time.Now()
		w.lastHeartbeat = w.lastEmit
	}
}

// Snapshot emits up to snapshotBatch names at a time. It emits an empty batch after snapshotScan names that do not
// match, so that the connection does not appear dead.
const (
	snapshotBatch = 1024
	snapshotScan  = 100_000
)

// Snapshot implements bus.Stream.
func (s *Stream) Snapshot(ctx context.Context, f bus.Filter, emit func([]graph.Name) error) (bus.Cursor, error) {
	head, _ := s.options.Head() // later names are among those emitted, or after the cursor, or both
	if f.IsEmpty() {
		return head.Cursor, nil
	}
	matcher := f.Matcher()
	names := make([]graph.Name, 0, snapshotBatch)
	flush := func() error {
		err := emit(names)
		names = names[:0]
		return err
	}
	scanned := 0
	for n, err := range s.options.Store.Names(ctx) {
		if err != nil {
			return bus.Cursor{}, err
		}
		if scanned++; scanned%snapshotScan == 0 {
			if err := flush(); err != nil {
				return bus.Cursor{}, err
			}
		}
		if !matcher.Match(n) {
			continue
		}
		n.Namespace, n.Name = n.Folded()
		if names = append(names, n); len(names) == snapshotBatch {
			if err := flush(); err != nil {
				return bus.Cursor{}, err
			}
		}
	}
	if err := ctx.Err(); err != nil {
		return bus.Cursor{}, err
	}
	return head.Cursor, flush()
}
