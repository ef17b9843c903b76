package log

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
)

// An Entry is one acknowledged event.
type Entry struct {
	// Offset is the position in the log, from 1.
	Offset uint64
	// Appended is when the event was acknowledged.
	Appended time.Time
	Deltas   []graph.Delta
}

// appendEntry appends the binary form of an entry: format version, time, number of deltas, and each delta with its
// length in 4 bytes. Changes of the state may follow.
func appendEntry(b []byte, now int64, deltas []graph.Delta) []byte {
	b = append(b, graph.FormatVersion)
	b = binary.BigEndian.AppendUint64(b, uint64(now))
	b = binary.AppendUvarint(b, uint64(len(deltas)))
	for i := range deltas {
		at := len(b)
		b = graph.AppendDelta(append(b, 0, 0, 0, 0), &deltas[i])
		binary.BigEndian.PutUint32(b[at:], uint32(len(b)-at-4))
	}
	return b
}

func decodeEntry(offset uint64, b []byte) (Entry, error) {
	e, _, err := decodeEntryAndChanges(offset, b)
	return e, err
}

// decodeEntryAndChanges also returns the changes of the state, in binary form.
func decodeEntryAndChanges(offset uint64, b []byte) (Entry, []byte, error) {
	bad := func() (Entry, []byte, error) {
		return Entry{}, nil, fmt.Errorf("log entry %d of %d bytes: %w", offset, len(b), graph.ErrFormat)
	}
	if len(b) < 10 || b[0] != graph.FormatVersion {
		return bad()
	}
	e := Entry{Offset: offset, Appended: time.Unix(0, int64(binary.BigEndian.Uint64(b[1:]))).UTC()}
	n, size := binary.Uvarint(b[9:])
	if size <= 0 || n > uint64(len(b)) {
		return bad()
	}
	rest := append([]byte(nil), b[9+size:]...) // deltas keep parts of it
	for range n {
		if len(rest) < 4 || uint64(binary.BigEndian.Uint32(rest)) > uint64(len(rest)-4) {
			return bad()
		}
		length := binary.BigEndian.Uint32(rest)
		rest = rest[4:]
		d, err := graph.DecodeDelta(rest[:length:length])
		if err != nil {
			return Entry{}, nil, fmt.Errorf("log entry %d: %w", offset, err)
		}
		e.Deltas = append(e.Deltas, d)
		rest = rest[length:]
	}
	if len(rest) > 0 && rest[0] != opSet && rest[0] != opDeleteRange {
		return bad()
	}
	return e, rest, nil
}

// Read returns entries from an offset on, which must not have been trimmed: at most max of them, and about maxBytes,
// but at least one. It blocks until there is one or ctx ends. Entries are shared with other readers and must not be
// modified. Reading an offset drops earlier entries from memory, so reading those again takes longer.
func (l *Log) Read(ctx context.Context, from uint64, max, maxBytes int) ([]Entry, error) {
	for {
		release, err := l.acquireDB()
		if err != nil {
			return nil, err
		}
		release()
		l.mu.Lock()
		last, grown := l.last, l.appended
		entries := l.recent.read(from, max, maxBytes)
		l.mu.Unlock()
		if len(entries) > 0 {
			return entries, nil
		}
		if last >= from {
			return l.read(from, last, max, maxBytes)
		}
		select {
		case <-grown:
		case <-l.done:
			return nil, ErrClosed
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

func (l *Log) read(from, last uint64, max, maxBytes int) (entries []Entry, err error) {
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
	for ok := it.First(); ok && (len(entries) == 0 || len(entries) < max && maxBytes > 0); ok = it.Next() {
		v, err := it.ValueAndErr()
		if err != nil {
			return nil, err
		}
		offset := binary.BigEndian.Uint64(it.Key()[1:])
		if want := from + uint64(len(entries)); offset != want {
			return nil, fmt.Errorf("log entry %d is missing, %d follows: %w", want, offset, graph.ErrFormat)
		}
		e, err := decodeEntry(offset, v)
		if err != nil {
			return nil, err
		}
		entries = append(entries, e)
		maxBytes -= len(v)
	}
	if err := it.Error(); err != nil {
		return nil, err
	}
	if len(entries) == 0 {
		return nil, fmt.Errorf("log entries from %d to %d are missing: %w", from, last, graph.ErrFormat)
	}
	return entries, nil
}
