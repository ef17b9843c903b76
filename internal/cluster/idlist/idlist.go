// Package idlist sends lists of IDs through gob, which on its own would encode each of their bytes as a number.
package idlist

import (
	"fmt"
	"slices"

	"headwater/graph"
)

// A List is encoded as the bytes of its IDs.
type List []graph.ID

const size = len(graph.ID{})

// MarshalBinary implements encoding.BinaryMarshaler.
func (l List) MarshalBinary() ([]byte, error) {
	b := make([]byte, 0, len(l)*size)
	for i := range l {
		b = append(b, l[i][:]...)
	}
	return b, nil
}

// UnmarshalBinary implements encoding.BinaryUnmarshaler.
func (l *List) UnmarshalBinary(b []byte) error {
	if len(b)%size != 0 {
		return fmt.Errorf("a list of IDs with %d bytes: %w", len(b), graph.ErrFormat)
	}
	*l = make(List, 0, len(b)/size)
	for id := range slices.Chunk(b, size) {
		*l = append(*l, graph.ID(id))
	}
	return nil
}
