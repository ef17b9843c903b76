package snapshot

import (
	"cmp"
	"encoding/binary"
	"slices"
	"strings"

	"headwater/internal/keysort"
)

// NameRanks returns the position of each node in the order of names: by the name itself, then by graph.Name.Compare.
// The first call sorts the nodes. Snapshots that are derived from this one only insert their new nodes.
func (s *Snapshot) NameRanks() []uint32 {
	if s.Len() == 0 {
		return nil
	}
	if s.ranks.Load() == nil {
		order := make([]Node, s.Len())
		for i := range order {
			order[i] = Node(i)
		}
		s.sortByName(order, 0)
		s.setNameOrder(order)
	}
	return *s.ranks.Load()
}

func (s *Snapshot) setNameOrder(order []Node) {
	ranks := make([]uint32, len(order))
	for rank, n := range order {
		ranks[n] = uint32(rank)
	}
	s.ranks.Store(&ranks)
}

func (s *Snapshot) shortName(n Node) string { return s.names[s.nodes[n].offset:][:s.nodes[n].length] }

func (s *Snapshot) compareNames(a, b Node) int {
	if order := strings.Compare(s.shortName(a), s.shortName(b)); order != 0 {
		return order
	}
	return cmp.Or(s.Name(a).Compare(s.Name(b)), cmp.Compare(a, b))
}

// sortByName sorts nodes whose names share their first skip bytes. Long lists are sorted eight bytes at a time, because
// each comparison of two names would miss the processor's cache.
func (s *Snapshot) sortByName(nodes []Node, skip int) {
	const width, short, maxSkip = 8, 64, 256
	if len(nodes) <= short || skip > maxSkip {
		slices.SortFunc(nodes, s.compareNames)
		return
	}
	part := func(n Node) uint64 {
		var b [width]byte
		name := s.shortName(n)
		copy(b[:], name[min(skip, len(name)):])
		return binary.BigEndian.Uint64(b[:])
	}
	keysort.Sort(nodes, func(n Node) (uint64, uint32) { return part(n), 0 })
	for len(nodes) > 0 {
		first, end := part(nodes[0]), 1
		for end < len(nodes) && part(nodes[end]) == first {
			end++
		}
		s.sortByName(nodes[:end], skip+width)
		nodes = nodes[end:]
	}
}

// inheritNameOrder derives the order of names from that of an older snapshot, if it is known there. kept has the new
// index of each old node or None, and inserted lists the other nodes.
func (s *Snapshot) inheritNameOrder(old *Snapshot, kept, inserted []Node) {
	ranks := old.ranks.Load()
	if ranks == nil {
		return
	}
	rest := make([]Node, len(kept))
	for n, rank := range *ranks {
		rest[rank] = kept[n]
	}
	rest = slices.DeleteFunc(rest, func(n Node) bool { return n == None })
	s.sortByName(inserted, 0)
	order := make([]Node, 0, s.Len())
	for _, n := range inserted {
		at, _ := slices.BinarySearchFunc(rest, n, s.compareNames)
		order, rest = append(append(order, rest[:at]...), n), rest[at:]
	}
	s.setNameOrder(append(order, rest...))
}
