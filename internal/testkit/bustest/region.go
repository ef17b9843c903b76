// Package bustest tests implementations of bus.Stream.
//
// Run executes the conformance tests for the stream that a Harness opens. The tests drive a Region, which writes what
// they tell it to and can crash or be restored from a backup, and follow its stream like a gateway.
package bustest

import (
	"context"
	"fmt"
	"sync"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/bus"
)

// A Store holds the graph and the change stream of a Region.
type Store interface {
	view.Store
	bus.Store
}

// A Region is a region without a log, which applies what a test tells it to. It can be restarted with only a part of
// its data, as after a crash or from a backup.
type Region struct {
	t    testing.TB
	open func() Store

	mu    sync.Mutex // guards the fields below
	store Store
	head  bus.Head
	moved chan struct{}
	// batches are all that were applied, entries those of the stream.
	batches []plan.Batch
	entries []bus.Entry
	ctx     context.Context
	cancel  context.CancelFunc
}

// NewRegion returns an empty region. open returns an empty store; it is called again for each restart.
func NewRegion(t testing.TB, open func() Store) *Region {
	r := &Region{t: t, open: open, moved: make(chan struct{})}
	r.head.Cursor.Epoch = bus.NewEpoch()
	r.store = open()
	r.ctx, r.cancel = context.WithCancel(context.Background())
	t.Cleanup(func() { r.cancel() })
	return r
}

// Store returns the current store, which changes with each restart.
func (r *Region) Store() Store {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.store
}

// Context returns a context that is canceled when the region restarts or the test ends.
func (r *Region) Context() context.Context {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.ctx
}

// Head has the semantics of region.Node.Head.
func (r *Region) Head() (bus.Head, <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.head, r.moved
}

// Apply applies one batch, with a log entry for each list of names, which it reports. An empty list changes nothing
// that readers can see.
func (r *Region) Apply(lists ...[]graph.Name) {
	r.t.Helper()
	r.mu.Lock()
	defer r.mu.Unlock()
	b := plan.Batch{Region: "eu", Mark: r.head.Mark}
	cursor := r.head.Cursor
	for _, names := range lists {
		b.Mark.Position++
		if len(names) == 0 {
			continue
		}
		b.Mark.Revision++
		c := plan.Change{Key: graph.Key{Subject: job(int(b.Mark.Position)).ID(), Origin: "test"}, History: true}
		for _, n := range names {
			c.Names, c.NameIDs = append(c.Names, n), append(c.NameIDs, n.ID())
			c.Deletions = append(c.Deletions, plan.DeletionsEdit{Node: n.ID()})
		}
		b.Changes = append(b.Changes, c)
		e, stored := bus.NewEntry(cursor, b.Mark, int64(b.Mark.Position), b.Changes[len(b.Changes)-1:])
		b.Stream = append(b.Stream, stored)
		r.entries = append(r.entries, e)
		cursor = e.Cursor()
	}
	if err := r.store.Apply(context.Background(), b); err != nil {
		r.t.Fatal(err)
	}
	r.batches = append(r.batches, b)
	r.head.Mark, r.head.Cursor = b.Mark, cursor
	close(r.moved)
	r.moved = make(chan struct{})
}

// Entries returns the entries of the stream from a sequence on.
func (r *Region) Entries(from uint64) []bus.Entry {
	r.mu.Lock()
	defer r.mu.Unlock()
	return append([]bus.Entry(nil), r.entries[from-1:]...)
}

// Trim removes the entries of the stream up to and including a sequence.
func (r *Region) Trim(through uint64) {
	if err := r.Store().TrimStream(context.Background(), through); err != nil {
		r.t.Error(err)
	}
}

// Restart restarts the region with only its first batches. recoveryEnd is the end of its log: if it is later than the
// last of these batches, the region reports that it is recovering.
func (r *Region) Restart(batches int, recoveryEnd uint64) {
	r.t.Helper()
	store := r.open()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.cancel()
	r.ctx, r.cancel = context.WithCancel(context.Background())
	epoch := r.head.Cursor.Epoch
	r.store, r.batches, r.entries = store, r.batches[:batches:batches], nil
	r.head = bus.Head{Cursor: bus.Cursor{Epoch: epoch}}
	for _, b := range r.batches {
		if err := store.Apply(context.Background(), b); err != nil {
			r.t.Fatal(err)
		}
		r.head.Mark = b.Mark
		for _, stored := range b.Stream {
			e, err := bus.DecodeEntry(stored.Value)
			if err != nil {
				r.t.Fatal(err)
			}
			r.entries = append(r.entries, e)
			r.head.Cursor = e.Cursor()
		}
	}
	r.head.RecoveryEnd = max(recoveryEnd, r.head.Mark.Position)
}

// Batches returns all applied batches.
func (r *Region) Batches() []plan.Batch {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.batches
}

// table returns the folded name of a data store.
func table(namespace, name string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: namespace, Name: name}
}

func job(n int) graph.Name {
	return graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "jobs", Name: fmt.Sprint("job", n)}
}

// tables returns n names with the given prefix.
func tables(text string, n int) []graph.Name {
	var names []graph.Name
	for i := range n {
		names = append(names, table("pg://db", fmt.Sprintf("%s%05d", text, i)))
	}
	return names
}
