// Package statetest has an ingest.State in memory, for tests of decoders.
package statetest

import (
	"maps"
	"slices"
)

// A Map is an ingest.State whose changes take effect at once.
type Map map[string][]byte

// Get implements ingest.State.
func (m Map) Get(key string) []byte { return m[key] }

// Set implements ingest.State.
func (m Map) Set(key string, value []byte) {
	if m[key] = value; len(value) == 0 {
		delete(m, key)
	}
}

// DeleteRange implements ingest.State.
func (m Map) DeleteRange(from, to string) {
	maps.DeleteFunc(m, func(key string, _ []byte) bool { return from <= key && key < to })
}

// Scan implements ingest.State.
func (m Map) Scan(from, to string, f func(key string, value []byte) bool) {
	for _, key := range slices.Sorted(maps.Keys(m)) {
		if value, ok := m[key]; ok && from <= key && key < to && !f(key, value) {
			return
		}
	}
}
