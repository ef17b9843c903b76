package policy

import (
	"encoding/binary"
	"hash/maphash"
	"maps"
	"slices"
	"strings"
	"weak"

	"headwater/graph"
	"headwater/internal/nametext"
)

var sumSeed = maphash.MakeSeed()

// shortID returns the first 8 bytes of an ID, which a column shares with its data store.
func shortID(id graph.ID) uint64 { return binary.BigEndian.Uint64(id[:]) }

// Decisions record what a view has hidden and shown. An answer from that view can be served to the reader of a later
// one if they hold there, and if what was read from the inner view is unchanged. They are immutable.
type Decisions struct {
	set weak.Pointer[hiddenSet]
	// nodes were looked up by shortID, and texts by bucket. sum is a hash of the results.
	nodes   []uint64
	buckets []nametext.Bucket
	sum     uint64
}

// Decisions returns those that the view has made so far.
func (v *View) Decisions() *Decisions {
	v.mu.Lock()
	defer v.mu.Unlock()
	d := &Decisions{set: weak.Make(v.set), nodes: slices.Collect(maps.Keys(v.consulted))}
	d.buckets = slices.Collect(maps.Keys(v.searched))
	d.sum = d.sumIn(v)
	return d
}

// HoldIn reports whether a view, which may be nil, would decide the same.
func (d *Decisions) HoldIn(v *View) bool {
	return v != nil && (d.set.Value() == v.set || d.sum == d.sumIn(v))
}

// Size returns about how many bytes they take.
func (d *Decisions) Size() int { return 8*len(d.nodes) + 3*len(d.buckets) }

func (d *Decisions) sumIn(v *View) uint64 {
	var h maphash.Hash
	h.SetSeed(sumSeed)
	maphash.WriteComparable(&h, [2]string{string(v.set.key), strings.Join(v.denied, "\x00")})
	maphash.WriteComparable(&h, len(v.set.nodes) > 0) // only then does learn look for namesakes
	for _, node := range d.nodes {
		maphash.WriteComparable(&h, v.set.sums[node])
	}
	for _, b := range d.buckets {
		maphash.WriteComparable(&h, v.set.terms.Sum(b))
	}
	return h.Sum64()
}
