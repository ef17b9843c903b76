package region

import (
	"context"
	"fmt"
	"math"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
)

// listings are the events of sources that are appended a part at a time, and have not all been applied.
type listings struct {
	mu   sync.Mutex // guards open, and its elements
	open []*listing
}

type listing struct {
	// subjects are those of its events. It is nil once one of them has changed the graph.
	subjects map[graph.ID]bool
	// end is the offset of its last entry, once that is known.
	end uint64
	// ended is closed then.
	ended chan struct{}
}

// BeginListing announces events about some subjects, which the caller appends in parts before it calls end. From
// the first change that they make until all are applied, answers have a doubt. If they change nothing, there is none.
// Settle waits for the call of end.
func (n *Node) BeginListing(subjects []graph.ID) (end func()) {
	l := &listing{subjects: make(map[graph.ID]bool, len(subjects)), end: math.MaxUint64}
	l.ended = make(chan struct{})
	for _, id := range subjects {
		l.subjects[id] = true
	}
	all := &n.listings
	all.mu.Lock()
	defer all.mu.Unlock()
	all.open = append(all.open, l)
	return func() {
		last, applied := n.Receipt().Offset, n.mark().Position
		all.mu.Lock()
		defer all.mu.Unlock()
		l.end = last
		close(l.ended)
		all.dropApplied(applied)
	}
}

// wait blocks until the listings that have begun have ended.
func (all *listings) wait(ctx context.Context) error {
	all.mu.Lock()
	open := slices.Clone(all.open)
	all.mu.Unlock()
	for _, l := range open {
		select {
		case <-l.ended:
		case <-ctx.Done():
			return fmt.Errorf("a source is still being read or stored: %w", ctx.Err())
		}
	}
	return nil
}

// note records which listings a batch changes, before it is written on top of a position.
func (all *listings) note(applied uint64, b *plan.Batch) {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.dropApplied(applied)
	for _, l := range all.open {
		for i := 0; i < len(b.Changes) && l.subjects != nil; i++ {
			if c := &b.Changes[i]; l.subjects[c.Key.Subject] && c.Visible() {
				l.subjects = nil
			}
		}
	}
}

// isHalfStored reports whether a position has only a part of the changes of some listing.
func (all *listings) isHalfStored(applied uint64) bool {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.dropApplied(applied)
	return slices.ContainsFunc(all.open, func(l *listing) bool { return l.subjects == nil })
}

func (all *listings) dropApplied(applied uint64) {
	all.open = slices.DeleteFunc(all.open, func(l *listing) bool { return l.end <= applied })
}
