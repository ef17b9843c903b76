// Package packed keeps the messages of a large listing compressed until they are needed.
package packed

import (
	"fmt"
	"slices"

	"github.com/klauspost/compress/s2"
)

// chunkSize is the size in bytes from which a chunk takes no more messages.
const chunkSize = 256 << 10

// Messages is a list of messages. The zero value is empty. It is not safe for concurrent use.
type Messages struct {
	places []place
	// full has the compressed chunks, and last the one that follows them.
	full [][]byte
	last []byte
	// unpacked is nil, or the content of full[unpackedIndex].
	unpacked      []byte
	unpackedIndex int
}

type place struct{ chunk, start, end int }

// Add appends a copy of a message. It must not be called after Get.
func (m *Messages) Add(message []byte) {
	if len(m.last) >= chunkSize {
		//lint:ignore SA1019 S2 is already linked for the stored formats
		m.full, m.last = append(m.full, slices.Clone(s2.Encode(nil, m.last))), m.last[:0]
	}
	m.places = append(m.places, place{len(m.full), len(m.last), len(m.last) + len(message)})
	m.last = append(m.last, message...)
}

// Get returns the message at an index, which the caller may keep. It is fast if the indexes ascend.
func (m *Messages) Get(i int) []byte {
	at := m.places[i]
	if at.chunk == len(m.full) {
		return slices.Clip(m.last[at.start:at.end])
	}
	if m.unpacked == nil || m.unpackedIndex != at.chunk {
		chunk, err := s2.Decode(nil, m.full[at.chunk])
		if err != nil {
			panic(fmt.Sprintf("decompress a chunk that Add has written: %v", err))
		}
		m.unpacked, m.unpackedIndex = chunk, at.chunk
	}
	return slices.Clip(m.unpacked[at.start:at.end])
}
