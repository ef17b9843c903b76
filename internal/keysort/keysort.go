// Package keysort sorts long lists by integer keys. It computes each key once and uses a radix sort, which for millions
// of items is many times faster than comparisons that look the items up in other tables.
package keysort

import (
	"math"
	"slices"
)

type entry struct {
	major        uint64
	minor, index uint32
}

// Sort sorts fewer than 2³² items by a major and then a minor key. Items with equal keys keep their order.
func Sort[T any](items []T, key func(T) (major uint64, minor uint32)) {
	entries := make([]entry, len(items))
	for i, item := range items {
		major, minor := key(item)
		entries[i] = entry{major, minor, uint32(i)}
	}
	unsorted := slices.Clone(items)
	for i, e := range sortEntries(entries) {
		items[i] = unsorted[e.index]
	}
}

// Descending returns a key that sorts larger numbers first.
func Descending(x float64) uint64 {
	if x < 0 {
		return math.Float64bits(x)
	}
	return math.MaxInt64 - math.Float64bits(math.Abs(x))
}

// digit returns one of the 12 bytes of the keys, counted from the least significant.
func (e *entry) digit(i uint) byte {
	if i < 4 {
		return byte(e.minor >> (8 * i & 31))
	}
	return byte(e.major >> (8 * (i - 4) & 63))
}

func sortEntries(entries []entry) []entry {
	var differing entry
	for _, e := range entries {
		differing.major |= e.major ^ entries[0].major
		differing.minor |= e.minor ^ entries[0].minor
	}
	spare := make([]entry, len(entries))
	for digit := range uint(12) {
		if differing.digit(digit) == 0 {
			continue
		}
		var next [256]uint32
		for i := range entries {
			next[entries[i].digit(digit)]++
		}
		var start uint32
		for value, count := range next {
			next[value], start = start, start+count
		}
		for i := range entries {
			at := &next[entries[i].digit(digit)]
			spare[*at] = entries[i]
			*at++
		}
		entries, spare = spare, entries
	}
	return entries
}
