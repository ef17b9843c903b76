// Package index gives one life cycle to the state that a region derives from its records.
//
// A [Runner] passes each applied batch to its indexes, saves them when the region stops, and loads them when it starts.
// Those that it cannot load are rebuilt by one scan, which also serves all other work that needs every record.
// Retractions and expiry arrive as ordinary batches. Removing secrets rewrites the store, which discards the indexes.
//
// Most indexes are a [Table], which needs only a name and a function.
package index

import (
	"context"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/log"
)

// An Index is derived from records. The runner calls one of these methods at a time.
type Index interface {
	// Apply takes a batch that has been written, also while the index is being rebuilt.
	Apply(*plan.Batch)
	// Rebuild takes a stored record, as described at [Runner.Request].
	Rebuild(graph.Key, *plan.Record)
	// Save returns the state as JSON. Equal states give equal bytes.
	Save() ([]byte, error)
	// Load restores what Save has returned. If it fails, it leaves the index empty.
	Load([]byte) error
}

// Options configure a Runner.
type Options struct {
	Store view.Store
	Log   *log.Log
	// Applied is the position of the store.
	Applied uint64
	// Redaction is the version of the rules by which secrets have been removed from the store, or empty.
	Redaction string
	// Pace returns a function that a scan calls between records, to leave the cores to queries.
	Pace func() func(context.Context)
}

// A Runner has the indexes of one region. It is safe for concurrent use.
type Runner struct {
	options Options
	// scanning has a value while a scan runs.
	scanning chan struct{}

	mu      sync.Mutex // guards the fields below
	applied uint64
	indexes map[string]registered
	// saved has the states from the last stop that no index has taken yet.
	saved map[string]savedIndex
	// requests wait for the next scan.
	requests []*Request
	// newer has the records that were applied since the current scan began. It is nil between scans.
	newer map[graph.Key]*plan.Record
}

type registered struct {
	Index
	version int
	built   *Request
}

// Open returns a runner without indexes.
func Open(o Options) (*Runner, error) {
	r := &Runner{options: o, applied: o.Applied, scanning: make(chan struct{}, 1), indexes: map[string]registered{}}
	return r, r.readCheckpoint()
}

// Add registers an empty index under a unique name. Raise its version when it derives or saves something else. The
// index is complete once Wait of the result has succeeded.
func (r *Runner) Add(name string, version int, index Index) *Request {
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, isTaken := r.indexes[name]; isTaken {
		panic("index: two indexes are named " + name)
	}
	saved, found := r.saved[name]
	delete(r.saved, name)
	isLoaded := found && saved.Version == version && index.Load(saved.State) == nil

	built := &Request{runner: r, visit: index.Rebuild}
	if isLoaded || r.applied == 0 {
		built.done.Store(true)
	} else {
		r.requests = append(r.requests, built)
	}
	r.indexes[name] = registered{index, version, built}
	return built
}

// Apply passes a batch that has been written to all indexes.
func (r *Runner) Apply(b *plan.Batch) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.applied, r.saved = b.Mark.Position, nil
	for _, index := range r.indexes {
		index.Apply(b)
	}
	if r.newer == nil {
		return
	}
	for i := range b.Refreshes {
		if refresh := &b.Refreshes[i]; refresh.Record != nil {
			r.newer[refresh.Key] = refresh.Record
		}
	}
}
