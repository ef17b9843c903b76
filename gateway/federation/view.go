package federation

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// A federatedView is one view over all regions. It may be used concurrently: the fields of one GraphQL request share a
// view and with it all that was fetched.
//
// What a walk finds is exact because of these invariants:
//
//  1. Each region is read at one state. Its view is opened once and never reopened; if it is lost, the region becomes a
//     gap.
//  2. What regions have sent (fetchedGraph) is only added to, never taken back. Flow lists are stored with the ids of
//     their region, and translated to nodes when they are read, since what an id resolves to may be learned later.
//  3. Whatever is derived from it (resolutions, expanded nodes) is valid for one epoch. A new epoch starts if a region
//     sends something that changes what was read in this one, becomes a gap, or reports gaps, and if the border index
//     has grown when a region answers. See readEntry, markChanged and startEpoch.
//  4. A walk is finished if in its last repetition it found all flow lists that it read complete, all names that it met
//     resolved by every region that has the node, and the epoch did not change. It has then read what a single store
//     would have given it, through the same walker. See remoteWalk.Fetch.
//  5. Data that a walk needs and can't get is a gap of its answer, never silently missing. See region.
type federatedView struct {
	// index is the border index, of one version of the catalog. indexPosition is its position when the view was opened:
	// cached answers are checked against that.
	index         *border.Index
	indexPosition uint64
	timeout       time.Duration // of a request to a region
	at            view.At
	regions       []*region // sorted by name
	// commonGaps are gaps of every walk: regions whose names are not in the index, and unknown regions of which the
	// caller wants a position.
	commonGaps []view.Gap
	// lifetime ends when the view is closed, and with it all requests.
	lifetime context.Context
	cancel   context.CancelFunc
	// containment has a lock of its own, which may be taken while mu is held.
	containment view.Containment

	mu sync.Mutex // guards all below, and the last fields of each region
	*fetchedGraph
	// resolver caches which names are one node. It is replaced with each epoch.
	resolver *view.Resolver
	// epoch counts from 1. epochStale is set if something has changed that was read in this epoch, and
	// epochIndexPosition is the position of the border index with which it began.
	epoch              int
	epochStale         bool
	epochIndexPosition uint64
	// unknownRegions has a region for each name that is in the data or the index, but not among regions. They can't be
	// asked.
	unknownRegions map[string]*region
	// expectedWalk is the walk that Prefetch has announced, or nil. It will start at one of expectedRoots. rootTargets
	// has what these resolve to by the catalog.
	expectedWalk  *walk.PartialRequest
	expectedRoots []graph.ID
	rootTargets   map[graph.ID]graph.ID
	// reads notes what is read of the view; nil if nobody wants to know.
	reads *readTracker
	// received is set once a region has sent something, and receivedHops counts the flows, of which there may be
	// maxHops.
	received              bool
	receivedHops, maxHops int
	// pending has the partial walks whose details are still in flight.
	pending map[*pendingDetails]bool
	closed  bool
}

// errClosed is returned by a closed view if it would have to ask a region.
var errClosed = errors.New("ask a region: the view is closed")

// startEpoch discards everything that was derived from what the regions sent. It is called with v.mu held, as are all
// methods here that don't lock it.
func (v *federatedView) startEpoch() {
	v.resolver = view.NewResolver(v, plan.Forever)
	v.epochStale = false
	v.epoch++
}

// Prefetch implements walk.Prefetcher. It sends no requests, but from then on the first request for one of the roots
// includes the expected walk.
func (v *federatedView) Prefetch(expected walk.PartialRequest, ids []graph.ID, names []graph.Name) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.expectedWalk, v.expectedRoots, v.rootTargets = &expected, slices.Clone(ids), map[graph.ID]graph.ID{}
	idOf := func(n graph.Name) graph.ID {
		id := n.ID()
		if entry := v.entry(id).base; entry.home == nil {
			entry.home = v.knownRegion(n.Region)
		}
		return id
	}
	for _, n := range names {
		id := idOf(n)
		v.expectedRoots = append(v.expectedRoots, id)
		n.Column = ""
		// The index has only names that a region has reported. By the catalog's rules any name may resolve to another,
		// and then its own region need not be asked.
		if target := v.index.Resolve(n); target != n {
			if to := idOf(target); to != id.Base() {
				v.rootTargets[id.Base()] = to
			}
		}
	}
	v.startEpoch()
}

// Marks implements view.View. It has an entry for every region. If a region has not been opened its mark is the last
// known one, or zero.
func (v *federatedView) Marks() map[string]graph.Mark {
	v.mu.Lock()
	defer v.mu.Unlock()
	marks := make(map[string]graph.Mark, len(v.regions))
	for _, r := range v.regions {
		var m graph.Mark
		if r.view != nil {
			m = r.view.Marks()[r.Name]
		}
		if m == (graph.Mark{}) && r.Mark != nil {
			m = r.Mark()
		}
		marks[r.Name] = m
	}
	return marks
}

// Close cancels the requests in flight and closes the views of the regions.
func (v *federatedView) Close() error {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.closed {
		return nil
	}
	v.closed = true
	v.cancel()
	for p := range v.pending {
		v.mu.Unlock()
		<-p.done
		v.mu.Lock()
	}
	if v.reads != nil {
		v.reads.Incomplete = v.reads.Incomplete || v.hasGaps()
		slices.Sort(v.reads.Nodes) // which speeds up StillValid
	}
	var errs []error
	for _, r := range v.regions {
		if r.view != nil { // a view that is being opened is closed by openRegion
			errs = append(errs, r.view.Close())
		}
	}
	return errors.Join(errs...)
}
