package log

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"iter"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
)

// A Mirror is a store that has a copy of what the log keeps beside its entries: the state, and the records (see [Record]). The copy
// is that of the store's position, and never ahead of it. So a log that is made from it is consistent with the graph, and queues
// deliver again what the graph lacks.
type Mirror interface {
	// JournalID identifies the store's directory. It changes when that is rebuilt.
	JournalID() string
	// HasLogCopy reports whether the copy is complete. LogCopy yields its keys in order.
	HasLogCopy() (bool, error)
	LogCopy() iter.Seq2[graph.KeyEdit, error]
}

// mirrorKey has the JournalID of the mirror that the log has been joined with. It is no record, and is never copied.
var mirrorKey = []byte("Mmirror")

// A pendingEdit is an edit of a record that the mirror gets with an entry.
type pendingEdit struct {
	graph.KeyEdit
	entry uint64
}

// noteEdit queues an edit of a record for the mirror, if there is one. A nil value is a deletion. entry is the first one that may
// depend on the edit, or 0 for the next one. The caller holds mu.
func (l *Log) noteEdit(entry uint64, k, v []byte) {
	if l.mirrored {
		l.pendingEdits = append(l.pendingEdits, pendingEdit{graph.KeyEdit{Key: k, Value: bytes.Clone(v)}, max(cmp.Or(entry, l.last+1), l.joinEntry)})
	}
}

// Join makes the log consistent with a mirror that is at a position, and then collects edits for it: see Edits. If the mirror has
// no copy, set is called to store one. If it has been rebuilt, the log takes what it lacks from it. Join must be called before
// the log is used.
func (l *Log) Join(m Mirror, position uint64, set func(iter.Seq2[[]graph.KeyEdit, error]) error) error {
	hasCopy, err := m.HasLogCopy()
	if err != nil {
		return err
	}
	joined, err := l.get(mirrorKey)
	switch {
	case err != nil:
	case !hasCopy:
		err = set(keysOf(l.db, recordAndStatePrefixes...))
	case string(joined) != m.JournalID():
		err = l.adopt(m, position)
	}
	if err == nil {
		err = l.set(mirrorKey, []byte(m.JournalID()))
	}
	if err != nil {
		return err
	}
	// Edits that were pending when the last process ended are not known any more, so all records are sent again.
	records, err := l.Records()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.mirrored, l.joinEntry = true, l.last+1
	for _, prefix := range recordPrefixes {
		l.pendingEdits = append(l.pendingEdits, pendingEdit{graph.KeyEdit{Key: prefix, End: prefixEnd(prefix)}, l.joinEntry})
	}
	for _, r := range records {
		l.noteEdit(0, r.Key, append([]byte{}, r.Value...))
	}
	return err
}

var recordAndStatePrefixes = append(slices.Clone(recordPrefixes), []byte(statePrefix))

// adopt takes the records from a mirror. If the log ends before the mirror's position, it also takes the state, and continues
// there. Otherwise it is the log of a standby, whose state, timelines and positions are those of its own end.
func (l *Log) adopt(m Mirror, position uint64) error {
	if err := l.checkHistory(m, position); err != nil {
		return err
	}
	_, last := l.Bounds()
	behind := last < position
	b := l.db.NewBatch()
	if behind {
		for _, prefix := range recordAndStatePrefixes {
			_ = b.DeleteRange(prefix, prefixEnd(prefix), nil) // an error is reported by Commit
		}
	}
	for e, err := range m.LogCopy() {
		if err != nil {
			return err
		}
		own := e.Key[0] == statePrefix[0] || bytes.Equal(e.Key, metaKey(timelinesKey)) && len(l.timelines) > 0 ||
			bytes.Equal(e.Key, metaKey(positionsKey)) && l.Positions() != nil
		if behind || !own {
			_ = b.Set(e.Key, e.Value, nil)
		}
		if b.Len() > stateChunk {
			if err := b.Commit(pebble.NoSync); err != nil {
				return err
			}
			b = l.db.NewBatch()
		}
	}
	if err := b.Commit(pebble.Sync); err != nil {
		return err
	}
	return errors.Join(l.loadTimelines(), l.loadPositions(), l.Advance(position))
}

// checkHistory returns ErrOtherHistory if the log and a mirror differ in the last entry that both have.
func (l *Log) checkHistory(m Mirror, position uint64) error {
	_, last := l.Bounds()
	shared := min(last, position)
	for e, err := range m.LogCopy() {
		if err != nil || shared == 0 || e.Key[0] == statePrefix[0] {
			return err
		}
		if !bytes.Equal(e.Key, metaKey(timelinesKey)) {
			continue
		}
		theirs, err := decodeTimelines(e.Value)
		if a, b := timelineOf(theirs, shared), timelineOf(l.timelines, shared); err == nil && a != b && a != 0 && b != 0 {
			return fmt.Errorf("entry %d of the log %w", shared, ErrOtherHistory)
		}
		return err
	}
	return nil
}

// timelineOf returns the timeline on which an entry was appended, or 0 if that is not known.
func timelineOf(all []timeline, offset uint64) (id uint32) {
	for _, t := range all {
		if t.after < offset {
			id = t.id
		}
	}
	return id
}

// Edits returns what the mirror must apply with the entries from one offset through another. It returns nothing if the log has no
// mirror.
func (l *Log) Edits(from, through uint64) (edits []graph.KeyEdit, err error) {
	l.mu.Lock()
	mirrored := l.mirrored
	for _, e := range l.pendingEdits {
		if from <= e.entry && e.entry <= through {
			edits = append(edits, e.KeyEdit)
		}
	}
	l.mu.Unlock()
	for mirrored && from <= through {
		entries, err := l.readStored(from, through, stateChunk)
		if err != nil || len(entries) == 0 {
			return nil, cmp.Or(err, ErrTrimmed)
		}
		for _, e := range entries {
			if err := eachChange(changesOf(e), func(e graph.KeyEdit) {
				e.Key = bytes.Clone(e.Key)
				edits = append(edits, e)
			}); err != nil {
				return nil, err
			}
		}
		from += uint64(len(entries))
	}
	return edits, nil
}

// changesOf returns the changes of the state in a stored entry that has been decoded before.
func changesOf(entry []byte) []byte {
	n, size := binary.Uvarint(entry[9:])
	rest := entry[9+size:]
	for range n {
		rest = rest[4+binary.BigEndian.Uint32(rest):]
	}
	return rest
}

// NeedsEntry reports whether there are edits for the mirror that wait for a further entry. An empty one will do.
func (l *Log) NeedsEntry() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(l.pendingEdits, func(e pendingEdit) bool { return e.entry > l.last })
}

// keysOf yields edits that set all keys with some prefixes, about stateChunk bytes at a time.
func keysOf(r pebble.Reader, prefixes ...[]byte) iter.Seq2[[]graph.KeyEdit, error] {
	return func(yield func([]graph.KeyEdit, error) bool) {
		for _, prefix := range prefixes {
			if !yieldRange(r, prefix, prefixEnd(prefix), yield) {
				return
			}
		}
	}
}

// yieldRange is keysOf for the keys from lower to before upper. It reports whether to go on.
func yieldRange(r pebble.Reader, lower, upper []byte, yield func([]graph.KeyEdit, error) bool) bool {
	it, err := r.NewIter(&pebble.IterOptions{LowerBound: lower, UpperBound: upper})
	if err != nil {
		yield(nil, err)
		return false
	}
	defer func() { _ = it.Close() }() // it returns the error that Error has
	var edits []graph.KeyEdit
	size := 0
	for ok := it.First(); ok; ok = it.Next() {
		edits = append(edits, graph.KeyEdit{Key: bytes.Clone(it.Key()), Value: append([]byte{}, it.Value()...)})
		if size += len(it.Key()) + len(it.Value()); size >= stateChunk {
			if !yield(edits, nil) {
				return false
			}
			edits, size = nil, 0
		}
	}
	if err := it.Error(); err != nil {
		yield(nil, err)
		return false
	}
	return len(edits) == 0 || yield(edits, nil)
}
