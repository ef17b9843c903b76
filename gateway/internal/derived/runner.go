// Package derived keeps indexes that are derived from all nodes of a graph. One [Runner] scans, follows the changes, saves and
// resumes, so an [Index] only applies, saves and loads.
//
// Regions have the indexes, over the names that were reported to them. Gateways ask all regions ([AskAll]) and resolve the
// answers. So nothing is read again when a gateway starts or the catalog changes, and more regions hold more.
package derived

import (
	"context"
	"encoding/gob"
	"errors"
	"io/fs"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"headwater/gateway/feed"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cachefile"
)

// An Index is derived from data stores, with their columns, and processes. Only one goroutine at a time changes or saves it, while
// others read it.
type Index interface {
	// Set adds or replaces a node, which may be deleted. Remove is for one that has become an alias, or is no longer mentioned.
	Set(*view.Node)
	Remove(graph.ID)
	// Outdated reports whether the index should be built again, although it has all changes.
	Outdated() bool
	// Save writes what Load reads into a new index.
	Save(*gob.Encoder) error
	Load(*gob.Decoder) error
}

// Options configure a Runner.
type Options[T Index] struct {
	Feed *feed.Feed
	// New returns an empty index.
	New func() T
	// Name says in the log what the index is. Version changes with what Save writes, and with what is derived from a node.
	Name    string
	Version int
	Log     *slog.Logger
}

const (
	// followInterval is how often an index gets the changes while nobody waits for it, unless that would take more than a
	// followShare of the time.
	followInterval, followShare = 5 * time.Second, 4
	// shortWait is how long Await waits at least.
	shortWait = 30 * time.Millisecond
	// saveInterval is how often it is saved, if it has changed.
	saveInterval = 10 * time.Minute
	// rescanPause is how many times as long as a scan that failed or had gaps took the runner waits before the next. A scan
	// that takes less than quickScan is repeated at once.
	rescanPause, quickScan = 10, time.Second
)

// A Runner keeps an index up to date. It reads nothing until somebody has asked for the index, now or before it was saved. It is
// safe for concurrent use.
type Runner[T Index] struct {
	// File, unless empty, is where the index is saved. It must be set before Run.
	File string
	// Scans counts how often all nodes were read.
	Scans atomic.Uint64

	options Options[T]
	index   atomic.Pointer[T]
	wake    chan struct{}

	mu   sync.Mutex // guards next
	next *update

	// The rest belongs to Run. cursor is empty until a scan has read all regions.
	cursor, savedCursor string
	rescanAt, savedAt   time.Time
}

// An update can be waited for. current is set before done is closed.
type update struct {
	done    chan struct{}
	current bool
}

// NewRunner returns a runner, which works while Run does.
func NewRunner[T Index](o Options[T]) *Runner[T] {
	return &Runner[T]{options: o, wake: make(chan struct{}, 1), next: &update{done: make(chan struct{})}}
}

// Index returns the index as it is, or the zero value if there is none. The first one can be read while it is being built.
func (r *Runner[T]) Index() (index T) {
	if p := r.index.Load(); p != nil {
		return *p
	}
	return index
}

// Await waits until the index has all changes from before the call, and reports whether it has. It gives up when ctx ends, or
// when patient returns false. That may be nil, and is called every few milliseconds.
func (r *Runner[T]) Await(ctx context.Context, patient func() bool) (current bool) {
	r.mu.Lock()
	u := r.next
	r.mu.Unlock()
	select {
	case r.wake <- struct{}{}:
	default:
	}
	for {
		select {
		case <-u.done:
			return u.current
		case <-ctx.Done():
			return false
		case <-time.After(shortWait):
			if patient != nil && !patient() {
				return false
			}
		}
	}
}

// Run keeps the index up to date until ctx ends, and then saves it.
func (r *Runner[T]) Run(ctx context.Context) {
	r.load()
	defer r.save()
	var took time.Duration
	for failed := false; ; {
		var due <-chan time.Time
		if r.cursor != "" {
			due = time.After(max(followInterval, followShare*took))
		}
		select {
		case <-r.wake:
		case <-due:
		case <-ctx.Done():
			return
		}
		r.mu.Lock()
		u := r.next
		r.next = &update{done: make(chan struct{})}
		r.mu.Unlock()
		began := time.Now()
		var err error
		u.current, err = r.update(ctx)
		close(u.done)
		if err != nil && !failed && ctx.Err() == nil {
			r.options.Log.Warn("updating an index failed; trying again when it is needed", "index", r.options.Name, "err", err)
		}
		took, failed = min(time.Since(began), time.Minute), err != nil
		if time.Since(r.savedAt) > saveInterval {
			r.save()
		}
	}
}

// update reads the changes up to now, or scans the graph. It reports whether all regions were read.
func (r *Runner[T]) update(ctx context.Context) (complete bool, err error) {
	if r.cursor != "" && !r.Index().Outdated() {
		complete = true
		err := r.options.Feed.StateSince(ctx, r.cursor, r.applyTo(r.Index(), &complete))
		if _, reset := errors.AsType[*feed.ResetError](err); !reset && !errors.Is(err, feed.ErrCursor) {
			return complete && err == nil, err
		}
	}
	if time.Now().Before(r.rescanAt) {
		return false, nil
	}

	// Readers use the first index while it grows, and later the previous one.
	began, next := time.Now(), r.options.New()
	r.index.CompareAndSwap(nil, &next)
	r.Scans.Add(1)
	r.cursor, r.savedAt, complete = "", time.Time{}, true
	err = r.options.Feed.Scan(ctx, feed.Selection{Columns: true}, r.applyTo(next, &complete))
	if err == nil {
		r.index.Store(&next)
	}
	if took := time.Since(began); r.cursor == "" && took > quickScan {
		r.rescanAt = time.Now().Add(min(rescanPause*took, 10*time.Minute))
	}
	r.savedCursor = ""
	return complete && err == nil, err
}

// applyTo returns a function that applies events to an index. It clears complete if a region is missing.
func (r *Runner[T]) applyTo(index T, complete *bool) func([]feed.Event) error {
	return func(events []feed.Event) error {
		for i := range events {
			switch e := &events[i]; e.Type {
			case feed.Gap:
				*complete = false
			case feed.Checkpoint, feed.End:
				r.cursor = e.Cursor
			case feed.NodeSet:
				index.Set(e.Node.View())
			case feed.NodeRemoved:
				index.Remove(graph.ID(e.Node.ID))
			}
		}
		return nil
	}
}

// load resumes from the saved index, if there is one.
func (r *Runner[T]) load() {
	if r.File == "" {
		return
	}
	index := r.options.New()
	cursor, err := cachefile.Read(r.File, r.options.Version, index.Load)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		r.options.Log.Warn("can't read a saved index; it is built again when it is needed", "index", r.options.Name, "err", err)
	default:
		r.index.Store(&index)
		r.cursor, r.savedCursor, r.savedAt = cursor, cursor, time.Now()
	}
}

// save saves the index, unless it is not complete or has not changed.
func (r *Runner[T]) save() {
	if r.File == "" || r.cursor == "" || r.cursor == r.savedCursor {
		return
	}
	r.savedAt = time.Now()
	if err := cachefile.Write(r.File, r.options.Version, r.cursor, r.Index().Save); err != nil {
		r.options.Log.Warn("can't save an index; the next start takes longer", "index", r.options.Name, "err", err)
		return
	}
	r.savedCursor = r.cursor
}
