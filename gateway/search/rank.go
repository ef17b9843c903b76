package search

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/binary"
	"slices"
	"strings"

	"headwater/graph"
)

// A Rank is the position of a match: by score, then data stores before columns before processes, then the shortest name first.
// The zero Rank comes before all others.
type Rank struct {
	order uint32
	ID    graph.ID
	// node is what ID resolves to, once that is known.
	node graph.ID
}

func newOrder(score int, kind uint32, length uint16) uint32 {
	return uint32(255-score)<<24 | kind<<16 | uint32(length)
}

func (r Rank) compare(o Rank) int { return cmp.Or(cmp.Compare(r.order, o.order), r.ID.Compare(o.ID)) }

// cursorMark begins a cursor of this package. Those of view.Rank do not have it.
const cursorMark = "."

// String encodes the rank as a cursor.
func (r Rank) String() string {
	return cursorMark + base64.RawURLEncoding.EncodeToString(append(binary.BigEndian.AppendUint32(nil, r.order), r.ID[:]...))
}

// ParseRank decodes a cursor, and reports whether it is one of this package.
func ParseRank(cursor string) (r Rank, ok bool) {
	text, marked := strings.CutPrefix(cursor, cursorMark)
	b, err := base64.RawURLEncoding.DecodeString(text)
	if !marked || err != nil || len(b) != 4+len(r.ID) {
		return r, false
	}
	return Rank{order: binary.BigEndian.Uint32(b), ID: graph.ID(b[4:])}, true
}

// best collects the first ranks after one.
type best struct {
	after Rank
	limit int
	ranks []Rank
	// last is the last rank that can still be among them.
	last Rank
}

// admits reports whether a node of an entry can be among the first, if it has an order or a later one.
func (b *best) admits(order uint32, base *[16]byte) bool {
	return order < b.last.order || order == b.last.order && bytes.Compare(base[:], b.last.ID[:16]) <= 0
}

func (b *best) add(order uint32, base *[16]byte, column [8]byte) {
	if order < b.after.order || !b.admits(order, base) {
		return
	}
	r := Rank{order: order}
	copy(r.ID[copy(r.ID[:], base[:]):], column[:])
	if r.compare(b.last) > 0 || r.compare(b.after) <= 0 {
		return
	}
	if b.ranks = append(b.ranks, r); len(b.ranks) == 2*b.limit {
		b.last = b.sorted()[b.limit-1]
	}
}

func (b *best) sorted() []Rank {
	slices.SortFunc(b.ranks, Rank.compare)
	b.ranks = b.ranks[:min(len(b.ranks), b.limit)]
	return b.ranks
}
