package snapshot

import (
	"math"
	"slices"
)

// traits repeat what analyses ask about every neighbour of a node. They fit in the processor's cache where the records
// do not. At a million tasks, the reports would take over 2 s to read them from the records.
type traits struct {
	deleted []uint64 // a bit for each node
	// kind has an index into kinds for each node. It is beyond them if there are too many kinds.
	kind  []uint8
	kinds []string
}

func newTraits(nodes []record, classes []class) traits {
	t := traits{deleted: make([]uint64, len(nodes)/64+1), kind: make([]uint8, len(nodes))}
	kindOf := make([]uint8, len(classes))
	for i := range classes {
		index := slices.Index(t.kinds, classes[i].kind)
		if index < 0 {
			index = len(t.kinds)
		}
		if index == len(t.kinds) && index < math.MaxUint8 {
			t.kinds = append(t.kinds, classes[i].kind)
		}
		kindOf[i] = uint8(index)
	}
	for n := range nodes {
		t.kind[n] = kindOf[nodes[n].class]
		if nodes[n].deleted {
			t.deleted[n/64] |= 1 << (n % 64)
		}
	}
	return t
}
