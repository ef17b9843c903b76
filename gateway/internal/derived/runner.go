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
	"headwater/internal/service/fresh"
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
	// quietInterval is the time without a step that ends a longer pause, since an update then takes nothing from intake.
	quietInterval = time.Second / 2
	// shortWait is how long Await waits at least.
	shortWait = 30 * time.Millisecond
	// saveInterval is how often it is saved, if it has changed.
	saveInterval = 10 * time.Minute
	// rescanPause is how many times as long as a scan that failed or had gaps took the runner waits before the next. A scan
	// that takes less than quickScan is repeated at once.
	rescanPause, quickScan = 10, time.Second
)

// A Runner keeps an index up to date. Without Steps, it reads nothing until somebody has asked for the index, now or
// before it was saved. It is safe for concurrent use.
type Runner[T Index] struct {
	// File, unless empty, is where the index is saved. It must be set before Run.
	File string
	// Steps, unless nil, has the batches of the only region, and makes the runner keep the index from the start. It must
	// be set before Run.
	Steps *fresh.Queue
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
	region              *regionSource // nil without Steps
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
	var from source = feedSource{r.options.Feed}
	if r.Steps != nil {
		r.region = &regionSource{feed: r.options.Feed, steps: r.Steps}
		from = r.region
	}
	// A region's index is built or resumed at once.
	for failed, pause := false, time.Duration(0); r.awaitTurn(ctx, pause); {
		r.mu.Lock()
		u := r.next
		r.next = &update{done: make(chan struct{})}
		r.mu.Unlock()
		began := time.Now()
		var err error
		u.current, err = r.update(ctx, from)
		close(u.done)
		if err != nil && !failed && ctx.Err() == nil {
			r.options.Log.Warn("updating an index failed; trying again when it is needed", "index", r.options.Name, "err", err)
		}
		pause, failed = max(followInterval, followShare*min(time.Since(began), time.Minute)), err != nil
		if time.Since(r.savedAt) > saveInterval {
			r.save()
		}
	}
}

// awaitTurn waits until somebody needs the index, or an update is due after a pause. Meanwhile it takes the steps of
// the region. It returns false if ctx ends.
func (r *Runner[T]) awaitTurn(ctx context.Context, pause time.Duration) bool {
	var due, quiet <-chan time.Time
	var stepped <-chan struct{}
	switch {
	case r.region != nil:
		due, stepped = time.After(pause), r.Steps.Added()
	case r.cursor != "":
		due = time.After(max(pause, followInterval))
	}
	for {
		select {
		case <-r.wake:
			return true
		case <-due:
			return true
		case <-quiet:
			return true
		case <-stepped:
			r.region.takeSteps(ctx, r.region.cursor)
			if pause > followInterval {
				quiet = time.After(quietInterval)
			}
		case <-ctx.Done():
			return false
		}
	}
}

// update reads the changes up to now, or scans the graph. It reports whether all regions were read.
func (r *Runner[T]) update(ctx context.Context, from source) (complete bool, err error) {
	if r.region != nil && !r.region.isReady(ctx) {
		return false, nil
	}
	if r.cursor != "" && !r.Index().Outdated() {
		if r.cursor, complete, err = from.follow(ctx, r.Index(), r.cursor); !errors.Is(err, feed.ErrCursor) {
			return complete, err
		}
	}
	if time.Now().Before(r.rescanAt) {
		return false, nil
	}

	// Readers use the first index while it grows, and later the previous one.
	began, next := time.Now(), r.options.New()
	r.index.CompareAndSwap(nil, &next)
	r.Scans.Add(1)
	r.savedCursor, r.savedAt = "", time.Time{}
	r.cursor, complete, err = from.scan(ctx, next)
	if err == nil {
		r.index.Store(&next)
	}
	if took := time.Since(began); r.cursor == "" && took > quickScan {
		r.rescanAt = time.Now().Add(min(rescanPause*took, 10*time.Minute))
	}
	return complete, err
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
