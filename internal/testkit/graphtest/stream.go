package graphtest

import (
	"context"
	"iter"
	"slices"
	"sort"

	"headwater/graph/plan"
)

// Stream yields the entries of the change stream from a sequence number on, as a StreamStore does.
func (m *Model) Stream(_ context.Context, from uint64) iter.Seq2[plan.StreamEntry, error] {
	return func(yield func(plan.StreamEntry, error) bool) {
		m.mu.Lock()
		kept := m.stream[m.streamIndex(from):]
		m.mu.Unlock()
		for _, e := range kept {
			if !yield(plan.StreamEntry{Sequence: e.Sequence, Value: slices.Clone(e.Value)}, nil) {
				return
			}
		}
	}
}

// StreamBounds returns the sequence numbers of the oldest and the newest entry, or 0 and 0 if there is none.
func (m *Model) StreamBounds(context.Context) (first, last uint64, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.stream) == 0 {
		return 0, 0, nil
	}
	return m.stream[0].Sequence, m.stream[len(m.stream)-1].Sequence, nil
}

// TrimStream deletes the entries of the change stream up to a sequence number.
func (m *Model) TrimStream(_ context.Context, through uint64) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.stream = m.stream[m.streamIndex(through+1):]
	return nil
}

// streamIndex returns the index of the first entry from a sequence number on. The caller must hold m.mu.
func (m *Model) streamIndex(from uint64) int {
	return sort.Search(len(m.stream), func(i int) bool { return m.stream[i].Sequence >= from })
}
