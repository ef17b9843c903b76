package gateway

import (
	"cmp"
	"slices"
	"sort"
	"sync"
	"time"

	"headwater/region/bus"
)

// A changeTracker knows at which revision of a region each node last changed, as far as a follower has heard of it. It
// decides when cached answers are invalidated; see federation.ChangeTracker.
//
//  1. Within a generation it has every change after the revision completeSince. Whenever the follower may have
//     missed changes, a new generation begins, and no answer of an older one is valid.
//  2. It answers only while the region is followed and has sent a heartbeat within the lease. After that there may be
//     changes that have not arrived.
//  3. If it is full it drops the nodes that have not changed for longest, and completeSince moves on.
type changeTracker struct {
	lease time.Duration // see Options.Lease
	limit int           // replaces maxTracked unless it is 0

	mu         sync.Mutex // guards all below
	generation uint64
	// completeSince is not known until startKnown is set.
	completeSince uint64
	startKnown    bool
	// recent and older map nodes, by the first 8 bytes of their ids, to the revision of their last change. When recent
	// is full it replaces older.
	recent, older map[uint64]uint64
	olderNewest   uint64 // the newest revision in older
	newest        uint64
	// latest has all changes after the revision latestSince, in the order of their arrival.
	latest      []nodeChange
	latestSince uint64
	following   bool
	lastContact time.Time
}

type nodeChange struct{ node, revision uint64 }

// maxLatest is the length at which latest loses its older half.
const maxLatest = 4096

// maxTracked is how many nodes recent and older have each at most.
const maxTracked = 1 << 19

// beginGeneration begins a new generation that has all changes after a revision. If known is false, the next
// message from the region tells it.
func (c *changeTracker) beginGeneration(revision uint64, known bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.generation++
	c.completeSince, c.newest, c.startKnown = revision, revision, known
	c.recent, c.older = map[uint64]uint64{}, nil
	c.latest, c.latestSince = nil, 0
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
		c.completeSince, c.newest, c.startKnown = e.Mark.Revision, e.Mark.Revision, true
	}
	if !next {
		return
	}
	if len(c.recent)+len(e.Touched) > cmp.Or(c.limit, maxTracked) {
		c.completeSince = max(c.completeSince, c.olderNewest)
		c.older, c.olderNewest, c.recent = c.recent, c.newest, map[uint64]uint64{}
	}
	c.newest = max(c.newest, e.Mark.Revision)
	for _, node := range e.Touched {
		c.recent[node] = e.Mark.Revision
		if len(c.latest) == maxLatest {
			c.latestSince = c.latest[maxLatest/2-1].revision
			c.latest = slices.Delete(c.latest, 0, maxLatest/2)
		}
		c.latest = append(c.latest, nodeChange{node, c.newest})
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
	if generation != c.generation || !c.startKnown || revision < c.completeSince {
		return false
	}
	if !c.following || time.Since(c.lastContact) > c.lease {
		return false
	}
	if c.newest <= revision {
		return true
	}

	// For a large answer, it is faster to look for the few changes among its nodes.
	first := sort.Search(len(c.latest), func(i int) bool { return c.latest[i].revision > revision })
	if since := c.latest[first:]; revision >= c.latestSince && 4*len(since) < len(nodes) && slices.IsSorted(nodes) {
		return !slices.ContainsFunc(since, func(change nodeChange) bool {
			_, found := slices.BinarySearch(nodes, change.node)
			return found
		})
	}
	for _, node := range nodes {
		if c.recent[node] > revision || c.older[node] > revision {
			return false
		}
	}
	return true
}
