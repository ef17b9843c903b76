package api

import (
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/view"
)

// requestMemory is memory that one request after the other uses. It holds the nodes, the edge sources and the text of
// an answer, which otherwise would be 90 % of what a request allocates.
type requestMemory struct {
	cacheKey []byte // see session.cacheKey

	mu      sync.Mutex // guards the rest
	ids     arena[graph.ID]
	nodes   arena[view.Node]
	sources arena[flowSource]
	writers []*jsonWriter
	used    int // number of writers in use, from the first
}

// What is kept between requests at most: elements of each arena, and bytes of all JSON writers.
const (
	maxArena       = 4096
	maxWriterBytes = 1 << 20
)

func (m *requestMemory) allocIDs(n int) []graph.ID {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.ids.alloc(n)
}

func (m *requestMemory) allocNodes(n int) []view.Node {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.nodes.alloc(n)
}

func (m *requestMemory) allocSources(n int) []flowSource {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.sources.alloc(n)
}

func (m *requestMemory) jsonWriter() *jsonWriter {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.used == len(m.writers) {
		m.writers = append(m.writers, &jsonWriter{})
	}
	m.used++
	return m.writers[m.used-1]
}

// releaseNodes releases everything but the text of the answer, which a slow client may take long to read.
func (m *requestMemory) releaseNodes() {
	m.ids.reset(maxArena)
	m.nodes.reset(maxArena)
	m.sources.reset(maxArena)
}

// reset makes the memory available to the next request. Nothing that was allocated from it may be used afterwards.
func (m *requestMemory) reset() {
	m.releaseNodes()
	size := 0
	m.writers, m.used = slices.DeleteFunc(m.writers, func(w *jsonWriter) bool {
		size += cap(w.buf)
		return size > maxWriterBytes
	}), 0
}

// An arena allocates slices from one array, which is reused after reset.
type arena[T any] struct {
	all, free []T
	allocated int // since the last reset, including what did not fit
}

// alloc returns an empty slice with capacity n.
func (a *arena[T]) alloc(n int) []T {
	a.allocated += n
	if n > len(a.free) {
		return make([]T, 0, n)
	}
	s := a.free[:0:n]
	a.free = a.free[n:]
	return s
}

// reset frees all slices. If the array was too small for them it is replaced by one that fits, up to limit elements.
func (a *arena[T]) reset(limit int) {
	if a.allocated > len(a.all) && a.allocated <= limit {
		a.all = make([]T, a.allocated)
	}
	a.free, a.allocated = a.all, 0
}
