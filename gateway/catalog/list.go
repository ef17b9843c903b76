package catalog

import (
	"iter"
	"slices"
	"strings"
)

// A list is an immutable map, stored as rows sorted by key, so that every
// replica iterates over it in the same order. Functions that change it return
// a copy. Copying 100,000 rows takes about 0.2 ms, which is fast enough for
// changes by people.
//
// It has no methods, because the compiler would instantiate each of them for
// all lists of a State in every package that mentions one: 650 functions in
// each of 16 packages.
type list[T any] []row[T]

type row[T any] struct {
	key   string
	value T
}

// findRow returns the index of a key, or where it would be inserted.
func findRow[T any](l list[T], key string) (int, bool) {
	return slices.BinarySearchFunc(l, key, func(r row[T], key string) int { return strings.Compare(r.key, key) })
}

// getRow returns the value of a key.
func getRow[T any](l list[T], key string) (T, bool) {
	if i, ok := findRow(l, key); ok {
		return l[i].value, true
	}
	var none T
	return none, false
}

// withRow returns a copy in which key has the given value.
func withRow[T any](l list[T], key string, value T) list[T] {
	i, ok := findRow(l, key)
	if ok {
		l = slices.Clone(l)
		l[i].value = value
		return l
	}
	more := make(list[T], len(l)+1)
	copy(more, l[:i])
	more[i] = row[T]{key, value}
	copy(more[i+1:], l[i:])
	return more
}

// withoutRow returns a copy without the key.
func withoutRow[T any](l list[T], key string) list[T] {
	i, ok := findRow(l, key)
	if !ok {
		return l
	}
	return slices.Concat(l[:i], l[i+1:])
}

// rowsWithPrefix iterates over the values whose keys begin with prefix.
func rowsWithPrefix[T any](l list[T], prefix string) iter.Seq[T] {
	return func(yield func(T) bool) {
		for i, _ := findRow(l, prefix); i < len(l) && strings.HasPrefix(l[i].key, prefix); i++ {
			if !yield(l[i].value) {
				return
			}
		}
	}
}

// allRows iterates over the values in the order of their keys.
func allRows[T any](l list[T]) iter.Seq[T] { return rowsWithPrefix(l, "") }

// sortRows sorts rows by key and keeps the order of rows with equal keys.
func sortRows[T any](rows list[T]) {
	slices.SortStableFunc(rows, func(a, b row[T]) int { return strings.Compare(a.key, b.key) })
}

// mergeRows merges two sorted lists that have no key in common.
func mergeRows[T any](a, b list[T]) list[T] {
	out := make(list[T], 0, len(a)+len(b))
	for len(a) > 0 && len(b) > 0 {
		if a[0].key < b[0].key {
			out, a = append(out, a[0]), a[1:]
		} else {
			out, b = append(out, b[0]), b[1:]
		}
	}
	return append(append(out, a...), b...)
}

// sameList reports whether two lists are the same one. A change copies a list, so they then have the same rows.
func sameList[T any](l, o list[T]) bool { return len(l) == len(o) && (len(l) == 0 || &l[0] == &o[0]) }
