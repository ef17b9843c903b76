package pebble

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph/internal/packed"
)

// A writer collects the writes of one batch and commits them in the order of their keys, which a memtable takes several
// times faster than random order. Of several writes of one key the last one counts, except merges. A writer is reused
// for the next batch.
type writer struct {
	db *pebble.DB
	// buf holds all keys and values. A new key is built at its end.
	buf   key
	ops   []op
	order []sortEntry
	spare []sortEntry // buffer for sort
	// prefixes are those of the keys that the batch deletes after all other writes.
	prefixes []key
	// readable holds the batch's writes of keys that get can read.
	readable map[string][]byte
}

// An op is one write, with key buf[key:value] and value buf[value:end].
type op struct {
	key, value, end int
	kind            opKind
}

// A sortEntry refers to an op and has the first bytes of its key, which mostly suffice to sort it.
type sortEntry struct {
	prefix uint64
	op     int
}

type opKind uint8

const (
	opSet opKind = iota
	opDelete
	opMerge
	// opCounts is a merge of packed.Counts. Those of one key are added up before they are written.
	opCounts
)

// maxKeptBytes limits the memory that a writer keeps for the next batch.
const maxKeptBytes = 64 << 20

func (w *writer) reset() {
	w.buf, w.ops, w.order = w.buf[:0], w.ops[:0], w.order[:0]
	if cap(w.buf) > maxKeptBytes {
		w.buf, w.ops, w.order, w.spare = nil, nil, nil, nil
	}
	clear(w.readable)
	w.prefixes = nil
}

// newKey begins a key at the end of buf. The complete key must be passed to one of the methods below before another is
// begun.
func (w *writer) newKey(space byte) key { return append(w.buf, space) }

// copyKey is newKey for a key that begins with other bytes.
func (w *writer) copyKey(k []byte) key { return append(w.buf, k...) }

// beginValue ends a key. The caller appends its value to buf and then calls endValue or endMerge.
func (w *writer) beginValue(k key) {
	var head [8]byte
	copy(head[:], k[len(w.buf):])
	w.order = append(w.order, sortEntry{binary.BigEndian.Uint64(head[:]), len(w.ops)})
	w.ops = append(w.ops, op{key: len(w.buf), value: len(k)})
	w.buf = k
}

func (w *writer) endValue() { w.ops[len(w.ops)-1].end = len(w.buf) }

// endMerge ends a value that is to be merged with the stored one.
func (w *writer) endMerge() {
	w.endValue()
	w.ops[len(w.ops)-1].kind = opMerge
}

// set writes a value, which may be empty.
func (w *writer) set(k key, value ...byte) {
	w.beginValue(k)
	w.buf = append(w.buf, value...)
	w.endValue()
}

// addCounts adds counts to those that are stored.
func (w *writer) addCounts(k key, counts packed.Counts) {
	w.set(k, counts...)
	w.ops[len(w.ops)-1].kind = opCounts
}

func (w *writer) delete(k key) {
	w.set(k)
	w.ops[len(w.ops)-1].kind = opDelete
}

func (w *writer) deletePrefixes(prefixes ...key) { w.prefixes = append(w.prefixes, prefixes...) }

// setIf writes an empty value if present is set, and deletes the key otherwise.
func (w *writer) setIf(present bool, k key) {
	if present {
		w.set(k)
	} else {
		w.delete(k)
	}
}

// get returns the value of a key that is only written by setReadable, including writes of this batch. It does not
// consume the key.
func (w *writer) get(k key) ([]byte, error) {
	k = k[len(w.buf):]
	if v, ok := w.readable[string(k)]; ok {
		return v, nil
	}
	return get(w.db, k)
}

// setReadable writes a key that get may read later; a nil value deletes it.
func (w *writer) setReadable(k key, v []byte) {
	w.readable[string(k[len(w.buf):])] = v
	if v == nil {
		w.delete(k)
	} else {
		w.set(k, v...)
	}
}

func (w *writer) keyOf(p sortEntry) []byte { return w.buf[w.ops[p.op].key:w.ops[p.op].value] }

// sort orders the writes by key, keeping the order of writes with equal keys. It sorts the first eight bytes of the
// keys by radix sort and compares only keys in which these are equal.
func (w *writer) sort() {
	const bits, digits = 11, 6
	w.spare = slices.Grow(w.spare[:0], len(w.order))[:len(w.order)]
	from, to := w.order, w.spare
	var counts [digits][1 << bits]int32
	for i := range from {
		for d := range digits {
			counts[d][from[i].prefix>>(d*bits)&(1<<bits-1)]++
		}
	}
	for d := range digits {
		at := int32(0)
		for i, n := range &counts[d] {
			counts[d][i] = at
			at += n
		}
		for i := range from {
			c := &counts[d][from[i].prefix>>(d*bits)&(1<<bits-1)]
			to[*c] = from[i]
			*c++
		}
		from, to = to, from
	}
	w.order, w.spare = from, to // after six passes the result is in w.order again
	for i := 0; i < len(from); {
		j := i + 1
		for j < len(from) && from[j].prefix == from[i].prefix {
			j++
		}
		if j-i > 1 {
			slices.SortFunc(from[i:j], func(a, b sortEntry) int {
				return cmp.Or(bytes.Compare(w.keyOf(a), w.keyOf(b)), a.op-b.op)
			})
		}
		i = j
	}
}

// batch returns the collected writes as a Pebble batch, which the caller must close even after an error.
func (w *writer) batch() (*pebble.Batch, error) {
	w.sort()
	b := w.db.NewBatchWithSize(len(w.buf)+16*len(w.ops)+64, pebble.WithMaxRetainedSizeBytes(maxKeptBytes))
	var counts packed.Counts // of the writes before this one with the same key
	for i, at := range w.order {
		o := &w.ops[at.op]
		k, v := w.keyOf(at), []byte(w.buf[o.value:o.end])
		isRepeated := i+1 < len(w.order) && at.prefix == w.order[i+1].prefix && bytes.Equal(k, w.keyOf(w.order[i+1]))
		if o.kind != opCounts {
			counts = counts[:0]
		} else if isRepeated || len(counts) > 0 {
			if counts = append(counts, v...); !isRepeated {
				sum, err := counts.Sum()
				if err != nil {
					return b, err
				}
				v, counts = sum, counts[:0]
			}
		}
		switch { // Commit reports all errors
		case isRepeated && o.kind != opMerge:
		case o.kind == opDelete:
			_ = b.Delete(k, nil)
		case o.kind == opSet:
			_ = b.Set(k, v, nil)
		default:
			_ = b.Merge(k, v, nil)
		}
	}
	for _, prefix := range w.prefixes {
		_ = b.DeleteRange(prefix, prefixEnd(prefix), nil)
	}
	return b, nil
}
