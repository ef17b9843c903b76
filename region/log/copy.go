package log

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
)

// ErrTrimmed means that entries are requested that have been trimmed.
var ErrTrimmed = errors.New("the entries are no longer in the log")

// A Segment is a part of a log in its stored form, from which a standby makes an equal log.
type Segment struct {
	// First is the offset of the first entry, if there is any.
	First   uint64
	Entries [][]byte
	// Undecoded are the dead letters for messages among the entries. Others are found again when entries are applied.
	Undecoded []Record
	// Timelines are all timelines of the log, in binary form, and Positions those in queues, if the segment reaches the end
	// of the log.
	Timelines, Positions []byte
}

// Continues returns nil if the log has all entries after a position, which another log has reached. Otherwise it returns
// ErrTrimmed or ErrOtherHistory.
func (l *Log) Continues(after graph.LogPosition) error {
	if err := l.Check(after); err != nil {
		return err
	}
	first, last := l.Bounds()
	switch {
	case after.Offset > last:
		return fmt.Errorf("position %s is after the end of the log at %d: %w", after, last, ErrOtherHistory)
	case after.Offset+1 < first:
		return fmt.Errorf("entry %d is older than the oldest one, %d: %w", after.Offset+1, first, ErrTrimmed)
	}
	return nil
}

// ReadSegment returns the entries after a position: as many as fit into maxBytes, but at least one. It blocks until
// there is one. If ctx ends before that, it returns a segment without entries. It returns an error if the log does not
// continue from the position.
func (l *Log) ReadSegment(ctx context.Context, after graph.LogPosition, maxBytes int) (s Segment, err error) {
	for {
		l.mu.Lock()
		last, appended, next := l.last, l.appended, l.positions
		s = Segment{First: after.Offset + 1, Timelines: encodeTimelines(l.timelines)}
		l.mu.Unlock()
		if err := l.Continues(after); err != nil {
			return s, err
		}
		if s.First <= last {
			if s.Entries, err = l.readStored(s.First, last, maxBytes); err != nil {
				return s, err
			}
			end := s.First + uint64(len(s.Entries))
			if end > last {
				s.Positions = next.encode()
			}
			s.Undecoded, err = l.readUndecoded(s.First, end)
			return s, err
		}
		select {
		case <-appended:
		case <-l.done:
			return s, ErrClosed
		case <-ctx.Done():
			return s, nil
		}
	}
}

// readStored returns entries in their stored form, none after last: Pebble shows a commit to readers before it is durable.
// It returns ErrTrimmed if the first has been trimmed meanwhile.
func (l *Log) readStored(from, last uint64, maxBytes int) (entries [][]byte, err error) {
	release, err := l.acquireDB()
	if err != nil {
		return nil, err
	}
	defer release()
	it, err := l.db.NewIter(&pebble.IterOptions{LowerBound: offsetKey(entryPrefix, from), UpperBound: offsetKey(entryPrefix, last+1)})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, it.Close()) }()
	for ok := it.First(); ok && (len(entries) == 0 || maxBytes > 0); ok = it.Next() {
		v, err := it.ValueAndErr()
		if err != nil {
			return nil, err
		}
		if offset := binary.BigEndian.Uint64(it.Key()[1:]); offset != from+uint64(len(entries)) {
			return nil, ErrTrimmed
		}
		entries = append(entries, append([]byte(nil), v...))
		maxBytes -= len(v)
	}
	return entries, it.Error()
}

// readUndecoded returns the dead letters for messages from one offset to before another.
func (l *Log) readUndecoded(from, to uint64) ([]Record, error) {
	release, err := l.acquireDB()
	if err != nil {
		return nil, err
	}
	defer release()
	all, err := l.records(offsetKey(deadPrefix, from), offsetKey(deadPrefix, to))
	return slices.DeleteFunc(all, func(r Record) bool { return r.Value[0] != undecodedFormat }), err
}

// AppendSegment durably appends a segment of the log that this one is a copy of.
func (l *Log) AppendSegment(s Segment) error {
	timelines, err := decodeTimelines(s.Timelines)
	if err != nil {
		return err
	}
	next, err := decodePositions(s.Positions)
	if err != nil {
		return err
	}
	release, err := l.acquireDB()
	if err != nil {
		return err
	}
	defer release()
	l.commitMu.Lock()
	defer l.commitMu.Unlock()
	l.mu.Lock()
	last, current := l.last, encodeTimelines(l.timelines)
	l.mu.Unlock()
	if len(s.Entries) == 0 && bytes.Equal(s.Timelines, current) {
		return nil
	}
	if len(s.Entries) > 0 && s.First != last+1 {
		return fmt.Errorf("entry %d of another log can't follow entry %d: %w", s.First, last, graph.ErrFormat)
	}
	b := l.db.NewBatch()
	defer func() { _ = b.Close() }() // it only gives its memory back
	for _, e := range s.Entries {
		last++
		_, changes, err := decodeEntryAndChanges(last, e)
		if err != nil {
			return err
		}
		if err := applyChanges(b, changes); err != nil {
			return err
		}
		_ = b.Set(offsetKey(entryPrefix, last), e, nil)
	}
	for _, r := range s.Undecoded {
		_ = b.Set(r.Key, r.Value, nil)
	}
	if len(s.Positions) > 0 {
		_ = b.Set(metaKey(positionsKey), s.Positions, nil)
	}
	_ = b.Set(metaKey(timelinesKey), s.Timelines, nil)
	if err := b.Commit(pebble.Sync); err != nil {
		return fmt.Errorf("append a copy of %d entries to the log: %w", len(s.Entries), err)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.last, l.timelines = last, timelines
	if len(s.Positions) > 0 {
		l.positions = next
	}
	return nil
}

// A Record is one of the other things that the log's database has: a dead letter, or a value stored by SetMeta.
type Record struct{ Key, Value []byte }

// Records returns them all.
func (l *Log) Records() (all []Record, err error) {
	release, err := l.acquireDB()
	if err != nil {
		return nil, err
	}
	defer release()
	for _, prefix := range recordPrefixes {
		some, err := l.records(prefix, prefixEnd(prefix))
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	return all, nil
}

// records returns those with keys from lower to before upper. The caller has acquired the database.
func (l *Log) records(lower, upper []byte) (all []Record, err error) {
	it, err := l.db.NewIter(&pebble.IterOptions{LowerBound: lower, UpperBound: upper})
	if err != nil {
		return nil, err
	}
	for ok := it.First(); ok; ok = it.Next() {
		all = append(all, Record{append([]byte(nil), it.Key()...), append([]byte(nil), it.Value()...)})
	}
	return all, errors.Join(it.Error(), it.Close())
}

// SetRecords durably replaces them by those of the log that this one is a copy of. It keeps the positions in queues, if
// there are any, and the timelines unless the records have a later one: those that came with segments may be newer.
func (l *Log) SetRecords(all []Record) error {
	release, err := l.acquireDB()
	if err != nil {
		return err
	}
	defer release()
	l.commitMu.Lock()
	defer l.commitMu.Unlock()
	l.mu.Lock()
	keep := map[string][]byte{timelinesKey: encodeTimelines(l.timelines), positionsKey: l.positions.encode()}
	l.mu.Unlock()
	b := l.db.NewBatch()
	defer func() { _ = b.Close() }() // it only gives its memory back
	for _, prefix := range recordPrefixes {
		_ = b.DeleteRange(prefix, prefixEnd(prefix), nil)
	}
	for _, r := range all {
		name := string(bytes.TrimPrefix(r.Key, metaKey("")))
		if value, ok := keep[name]; ok && (len(value) == 0 || name == timelinesKey && hasLaterTimeline(r.Value, value)) {
			keep[name] = r.Value
		}
		_ = b.Set(r.Key, r.Value, nil)
	}
	for name, value := range keep {
		if len(value) > 0 {
			_ = b.Set(metaKey(name), value, nil)
		}
	}
	timelines, err := decodeTimelines(keep[timelinesKey])
	if err != nil {
		return err
	}
	next, err := decodePositions(keep[positionsKey])
	if err != nil {
		return err
	}
	if err := b.Commit(pebble.Sync); err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.timelines, l.positions = timelines, next
	return nil
}

var recordPrefixes = [][]byte{{deadPrefix}, metaKey("")}

func prefixEnd(prefix []byte) []byte {
	end := append([]byte(nil), prefix...)
	end[len(end)-1]++
	return end
}
