package log

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"iter"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
)

// A Dump is everything that a log has at one moment, except for the entries that a graph has applied. It must be closed before the
// log.
type Dump struct {
	snapshot      *pebble.Snapshot
	applied, last uint64
}

// Dump returns a dump for a graph that has applied the log up to an offset. It returns ErrTrimmed if the log no longer has all
// entries after that.
func (l *Log) Dump(applied uint64) (*Dump, error) {
	release, err := l.acquireDB()
	if err != nil {
		return nil, err
	}
	defer release()
	l.commitMu.Lock()
	d := &Dump{snapshot: l.db.NewSnapshot(), applied: applied}
	_, d.last = l.Bounds()
	l.commitMu.Unlock()
	if d.last > applied {
		_, closer, err := d.snapshot.Get(offsetKey(entryPrefix, applied+1))
		if errors.Is(err, pebble.ErrNotFound) {
			err = ErrTrimmed
		}
		if err != nil {
			return nil, errors.Join(err, d.Close())
		}
		_ = closer.Close() // it only releases memory
	}
	return d, nil
}

// Last returns the offset of the newest entry.
func (d *Dump) Last() uint64 { return d.last }

// Close releases the dump.
func (d *Dump) Close() error { return d.snapshot.Close() }

// Chunks yields the dump in chunks of a few megabytes, in the format of Pebble's batches.
func (d *Dump) Chunks() iter.Seq2[[]byte, error] { return d.Rewritten(nil) }

// Rewritten is Chunks with the values of the state that rewrite returns. Where that is nil or returns nil, they stay.
func (d *Dump) Rewritten(rewrite func(key string, value []byte) ([]byte, error)) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		encode := func(edits []graph.KeyEdit, err error) bool {
			var b pebble.Batch
			for _, e := range edits {
				if key, inState := bytes.CutPrefix(e.Key, []byte(statePrefix)); inState && rewrite != nil && err == nil {
					var value []byte
					if value, err = rewrite(string(key), e.Value); value != nil {
						e.Value = value
					}
				}
				_ = b.Set(e.Key, e.Value, nil) // a batch without an index returns no errors
			}
			return yield(b.Repr(), err)
		}
		trimmed := []graph.KeyEdit{{Key: trimmedKey, Value: binary.BigEndian.AppendUint64(nil, d.applied)}}
		if encode(trimmed, nil) && yieldRange(d.snapshot, offsetKey(entryPrefix, d.applied+1), offsetKey(entryPrefix, d.last+1), encode) {
			keysOf(d.snapshot, recordAndStatePrefixes...)(encode)
		}
	}
}

// Import creates a log in a directory from the chunks of a [Dump]. After an error the directory must be deleted.
func Import(dir string, o Options, chunks iter.Seq2[[]byte, error]) (err error) {
	l, err := Open(dir, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.Close()) }()
	if _, last := l.Bounds(); last > 0 {
		return fmt.Errorf("import a log: %s has one", dir)
	}
	for chunk, err := range chunks {
		if err != nil {
			return err
		}
		b := l.db.NewBatch()
		if err := b.SetRepr(chunk); err != nil {
			return err
		}
		if err := b.Commit(pebble.Sync); err != nil {
			return err
		}
	}
	return nil
}
