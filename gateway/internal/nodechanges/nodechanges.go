// Package nodechanges tells a cached answer whether any of the nodes that it has read has changed since.
package nodechanges

import (
	"slices"
	"sort"
)

// A Log knows at which revision each node has last changed. Nodes are given by the first 8 bytes of their IDs.
//
// It has every change after the revision completeSince. When it is full, it drops the nodes that have not changed for
// longest, and completeSince moves on.
type Log struct {
	completeSince, newest uint64
	// recent and older have the revision of each node. When recent has limit nodes, it replaces older.
	recent, older map[uint64]uint64
	limit         int
	olderNewest   uint64 // the newest revision in older
	// latest has all changes after the revision latestSince, in the order of their arrival.
	latest      []nodeChange
	latestSince uint64
}

type nodeChange struct{ node, revision uint64 }

// maxLatest is the length at which latest loses its older half.
const maxLatest = 4096

// New returns one that will be given all changes after a revision.
func New(after uint64, limit int) Log {
	return Log{completeSince: after, newest: after, recent: map[uint64]uint64{}, limit: limit}
}

// Add records that some nodes have changed at a revision.
func (c *Log) Add(revision uint64, nodes []uint64) {
	if len(c.recent)+len(nodes) > c.limit {
		c.completeSince = max(c.completeSince, c.olderNewest)
		c.older, c.olderNewest, c.recent = c.recent, c.newest, map[uint64]uint64{}
	}
	c.newest = max(c.newest, revision)
	for _, node := range nodes {
		c.recent[node] = revision
		if len(c.latest) == maxLatest {
			c.latestSince = c.latest[maxLatest/2-1].revision
			c.latest = slices.Delete(c.latest, 0, maxLatest/2)
		}
		c.latest = append(c.latest, nodeChange{node, c.newest})
	}
}

// UnchangedSince reports whether it is known that none of some nodes has changed after a revision.
func (c *Log) UnchangedSince(revision uint64, nodes []uint64) bool {
	if revision < c.completeSince {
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
