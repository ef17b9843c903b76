package pebble

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/internal/packed"
)

// merger combines the observations of a facet, of which the newest is kept, and of a partition, whose creation time is
// the earliest. It adds up the counts of columns. So all these are written without being read.
var merger = &pebble.Merger{
	Merge: func(key, value []byte) (pebble.ValueMerger, error) {
		switch key[0] {
		case spaceLists:
			return newListsMerger(value)
		case spaceColumnCounts:
			return &countsMerger{counts: bytes.Clone(value)}, nil
		}
		m := &observedMerger{keepFirst: key[0] == spacePartition}
		return m, m.add(value)
	},
	// Pebble's default name, so that a store of an older version can be opened and then refused for its format.
	Name: pebble.DefaultMerger.Name,
}

// An observedMerger holds a time and, for a facet, its JSON.
type observedMerger struct {
	keepFirst bool // keep the earliest value, not the newest
	value     []byte
}

func (s *observedMerger) add(value []byte) error {
	if len(value) < 8 {
		return fmt.Errorf("observed value of %d bytes: %w", len(value), graph.ErrFormat)
	}
	if s.value == nil || s.wins(value) {
		s.value = bytes.Clone(value)
	}
	return nil
}

// wins reports whether value replaces the current one.
func (s *observedMerger) wins(value []byte) bool {
	at, have := int64(binary.BigEndian.Uint64(value)), int64(binary.BigEndian.Uint64(s.value))
	if s.keepFirst {
		return at < have
	}
	return graph.Newer(at, value[8:], have, s.value[8:])
}

// MergeNewer implements pebble.ValueMerger.
func (s *observedMerger) MergeNewer(value []byte) error { return s.add(value) }

// MergeOlder implements pebble.ValueMerger.
func (s *observedMerger) MergeOlder(value []byte) error { return s.add(value) }

// Finish implements pebble.ValueMerger.
func (s *observedMerger) Finish(bool) ([]byte, io.Closer, error) { return s.value, nil, nil }

// A countsMerger adds up packed.Counts. An empty sum stays until its name is forgotten: in Pebble 2.1, a compaction
// panics if a DeletableValueMerger deletes a value that has been set.
type countsMerger struct {
	counts     packed.Counts
	hasSeveral bool
}

// MergeNewer implements pebble.ValueMerger.
func (m *countsMerger) MergeNewer(value []byte) error {
	m.counts, m.hasSeveral = append(m.counts, value...), true
	return nil
}

// MergeOlder implements pebble.ValueMerger.
func (m *countsMerger) MergeOlder(value []byte) error { return m.MergeNewer(value) }

// Finish implements pebble.ValueMerger.
func (m *countsMerger) Finish(bool) (sum []byte, _ io.Closer, err error) {
	if sum = m.counts; m.hasSeveral {
		sum, err = m.counts.Sum()
	}
	return sum, nil, err
}
