package catalog

import (
	"iter"
	"slices"
	"strings"
)

// A list is an immutable map, stored as rows sorted by key, so that every
// replica iterates over it in the same order. Methods that change it return a
// copy. Copying 100,000 rows takes about 0.2 ms, which is fast enough for
// changes by people.
type list[T any] []row[T]

type row[T any] struct {
	key   string
	value T
}

// find returns the index of a key, or where it would be inserted.
func (l list[T]) find(key string) (int, bool) {
	return slices.BinarySearchFunc(l, key, func(r row[T], key string) int { return strings.Compare(r.key, key) })
}

// get returns the value of a key.
func (l list[T]) get(key string) (T, bool) {
	if i, ok := l.find(key); ok {
		return l[i].value, true
	}
	var none T
	return none, false
}

// with returns a copy in which key has the given value.
func (l list[T]) with(key string, value T) list[T] {
	i, ok := l.find(key)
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

// without returns a copy without the key.
func (l list[T]) without(key string) list[T] {
	i, ok := l.find(key)
	if !ok {
		return l
	}
	return slices.Concat(l[:i], l[i+1:])
}

// withPrefix iterates over the values whose keys begin with prefix.
func (l list[T]) withPrefix(prefix string) iter.Seq[T] {
	return func(yield func(T) bool) {
		for i, _ := l.find(prefix); i < len(l) && strings.HasPrefix(l[i].key, prefix); i++ {
			if !yield(l[i].value) {
				return
			}
		}
	}
}

// all iterates over the values in the order of their keys.
func (l list[T]) all() iter.Seq[T] { return l.withPrefix("") }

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

// is reports whether two lists are the same one. A change copies a list, so they then have the same rows.
func (l list[T]) is(o list[T]) bool { return len(l) == len(o) && (len(l) == 0 || &l[0] == &o[0]) }
