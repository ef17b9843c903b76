package policy

import (
	"encoding/binary"
	"hash/maphash"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"weak"

	"headwater/graph"
)

var sumSeed = maphash.MakeSeed()

// shortID returns the first 8 bytes of an ID, which a column shares with its data store.
func shortID(id graph.ID) uint64 { return binary.BigEndian.Uint64(id[:]) }

// Decisions record what a view has hidden and shown. An answer from that view can be served to the reader of a later
// one if they hold there, and if what was read from the inner view is unchanged. They are safe for concurrent use.
type Decisions struct {
	// set is the latest in which they are known to hold.
	set atomic.Pointer[weak.Pointer[hiddenSet]]
	// nodes were looked up by shortID, and texts were searched. sum is a hash of the results.
	nodes []uint64
	texts []string
	sum   uint64
}

// Decisions returns those that the view has made so far.
func (v *View) Decisions() *Decisions {
	v.mu.Lock()
	defer v.mu.Unlock()
	d := &Decisions{nodes: slices.Collect(maps.Keys(v.consulted))}
	d.set.Store(new(weak.Make(v.set)))
	for text := range v.searched {
		d.texts = append(d.texts, strings.Clone(text))
	}
	d.sum = d.sumIn(v)
	return d
}

// HoldIn reports whether a view, which may be nil, would decide the same.
func (d *Decisions) HoldIn(v *View) bool {
	if v == nil {
		return false
	}
	if d.set.Load().Value() != v.set {
		if d.sum != d.sumIn(v) {
			return false
		}
		d.set.Store(new(weak.Make(v.set)))
	}
	return true
}

// Size returns about how many bytes they take.
func (d *Decisions) Size() int {
	size := 8 * len(d.nodes)
	for _, text := range d.texts {
		size += 16 + len(text)
	}
	return size
}

func (d *Decisions) sumIn(v *View) uint64 {
	var h maphash.Hash
	h.SetSeed(sumSeed)
	maphash.WriteComparable(&h, [2]string{string(v.set.key), strings.Join(v.denied, "\x00")})
	for _, node := range d.nodes {
		maphash.WriteComparable(&h, v.set.sums[node])
	}
	for _, text := range d.texts {
		for found := range v.set.terms.Find(text) {
			maphash.WriteComparable(&h, found)
			// A name that visible nodes had too may have become a secret.
			maphash.WriteComparable(&h, v.set.index.Version())
		}
	}
	return h.Sum64()
}
