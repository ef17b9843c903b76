package jinja

import (
	"iter"
	"maps"
	"slices"
)

// A Dict keeps its keys in the order in which they were added. The zero value is empty, and so is nil for reading.
type Dict struct {
	entries []entry
	// index has the position of each hash, once there are too many for a search.
	index map[any]int
}

// An entry has a key as templates see it, and in a form that Go can compare.
type entry struct{ hash, key, value Value }

const maxUnindexed = 32

// NewDict returns a dictionary with keys and values in turn. Keys must be different strings.
func NewDict(pairs ...Value) *Dict {
	d := &Dict{entries: make([]entry, 0, len(pairs)/2)}
	for pair := range slices.Chunk(pairs, 2) {
		d.entries = append(d.entries, entry{pair[0], pair[0], pair[1]})
	}
	d.reindex()
	return d
}

// Len returns the number of keys.
func (d *Dict) Len() int {
	if d == nil {
		return 0
	}
	return len(d.entries)
}

func (d *Dict) find(hash Value) int {
	switch {
	case d == nil:
		return -1
	case d.index == nil:
		return slices.IndexFunc(d.entries, func(e entry) bool { return e.hash == hash })
	}
	if i, ok := d.index[hash]; ok {
		return i
	}
	return -1
}

// Get returns the value for a string or a number.
func (d *Dict) Get(key Value) (Value, bool) {
	if i := d.find(key); i >= 0 {
		return d.entries[i].value, true
	}
	return nil, false
}

// At returns the value for a key, or nil.
func (d *Dict) At(key string) Value {
	v, _ := d.Get(key)
	return v
}

// Set sets the value for a key.
func (d *Dict) Set(key string, v Value) { d.set(entry{key, key, v}) }

func (d *Dict) set(e entry) {
	if i := d.find(e.hash); i >= 0 {
		d.entries[i].value = e.value
		return
	}
	d.entries = append(d.entries, e)
	if d.index != nil {
		d.index[e.hash] = len(d.entries) - 1
	} else {
		d.reindex()
	}
}

func (d *Dict) reindex() {
	d.index = nil
	if len(d.entries) > maxUnindexed {
		d.index = make(map[any]int, len(d.entries))
		for i, e := range d.entries {
			d.index[e.hash] = i
		}
	}
}

// All yields the keys and their values.
func (d *Dict) All() iter.Seq2[Value, Value] {
	return func(yield func(Value, Value) bool) {
		for i := 0; i < d.Len() && yield(d.entries[i].key, d.entries[i].value); i++ {
		}
	}
}

// Clone returns a shallow copy.
func (d *Dict) Clone() *Dict {
	if d == nil {
		return new(Dict)
	}
	return &Dict{slices.Clone(d.entries), maps.Clone(d.index)}
}

// Map returns a copy in which f has replaced each value.
func (d *Dict) Map(f func(Value) Value) *Dict {
	d = d.Clone()
	for i := range d.entries {
		d.entries[i].value = f(d.entries[i].value)
	}
	return d
}

// key returns the hash of a key.
func (s *State) key(v Value) Value {
	type composite string
	switch v := v.(type) {
	case string:
		s.read(v)
		return v
	case nil, bool, int, float64:
		return v
	}
	return composite(s.repr(v))
}

func (s *State) put(d *Dict, key, v Value) {
	s.reserve(4) // an entry and its place in the index
	d.set(entry{s.key(key), key, v})
}
