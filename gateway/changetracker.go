package gateway

import (
	"sync"
	"time"

	"headwater/gateway/internal/nodechanges"
	"headwater/region/bus"
)

// A changeTracker knows at which revision of a region each node last changed, as far as a follower has heard of it. It
// decides when cached answers are invalidated; see federation.ChangeTracker.
//
//  1. Within a generation it has every change that nodes still keeps. Whenever the follower may have missed changes, a
//     new generation begins, and no answer of an older one is valid.
//  2. It answers only while the region is followed and has sent a heartbeat within the lease. After that there may be
//     changes that have not arrived.
type changeTracker struct {
	lease time.Duration // see Options.Lease

	mu         sync.Mutex // guards all below
	generation uint64
	// nodes does not know where it starts until startKnown is set.
	nodes       nodechanges.Log
	startKnown  bool
	following   bool
	lastContact time.Time
}

// maxTracked is the limit of a changeTracker.
const maxTracked = 1 << 19

// beginGeneration begins a new generation that has all changes after a revision. If known is false, the next
// message from the region tells it.
func (c *changeTracker) beginGeneration(revision uint64, known bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.generation++
	c.nodes, c.startKnown = nodechanges.New(revision, maxTracked), known
	c.lastContact, c.following = time.Now(), true
}

// markDisconnected notes that the region is not followed for now.
func (c *changeTracker) markDisconnected() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.following = false
}

// observe notes a message from the region. Only if it is the next entry of the stream, and not a heartbeat or
// duplicate, its changes are added.
func (c *changeTracker) observe(e *bus.Entry, next bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.following = true; e.Heartbeat { // entries may be old
		c.lastContact = time.Now()
	}
	if !c.startKnown {
		c.nodes, c.startKnown = nodechanges.New(e.Mark.Revision, maxTracked), true
	}
	if next {
		c.nodes.Add(e.Mark.Revision, e.Touched)
	}
}

// Generation implements federation.ChangeTracker.
func (c *changeTracker) Generation() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.generation
}

// UnchangedSince implements federation.ChangeTracker.
func (c *changeTracker) UnchangedSince(generation, revision uint64, nodes []uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if generation != c.generation || !c.startKnown {
		return false
	}
	return c.following && time.Since(c.lastContact) <= c.lease && c.nodes.UnchangedSince(revision, nodes)
}
