package pebble

import (
	"errors"
	"fmt"
	"iter"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/batchrepr"

	"headwater/graph"
)

// Rows leave a store in chunks: for a dump, and for the journal of a remote store. A chunk has the format of a Pebble batch,
// which is that of its write-ahead log and therefore stable.

// chunkBytes is the size at which a chunk is complete.
const chunkBytes = 1 << 20

// A chunker collects writes and passes them on in chunks, which the receiver may keep.
type chunker struct {
	batch pebble.Batch // its methods return no errors, as it has no index
	emit  func(chunk []byte) error
}

func (c *chunker) set(k, v []byte) { _ = c.batch.Set(k, v, nil) }

// add adds a write that eachWrite has read.
func (c *chunker) add(kind pebble.InternalKeyKind, k, v []byte) error {
	switch kind {
	case pebble.InternalKeyKindSet:
		return c.batch.Set(k, v, nil)
	case pebble.InternalKeyKindMerge:
		return c.batch.Merge(k, v, nil)
	case pebble.InternalKeyKindDelete:
		return c.batch.Delete(k, nil)
	case pebble.InternalKeyKindRangeDelete:
		return c.batch.DeleteRange(k, v, nil)
	}
	return fmt.Errorf("write of kind %s: %w", kind, graph.ErrFormat)
}

// endGroup marks a place at which a chunk may end.
func (c *chunker) endGroup() error {
	if c.batch.Len() < chunkBytes {
		return nil
	}
	return c.flush()
}

// flush passes on what has been collected.
func (c *chunker) flush() error {
	if c.batch.Empty() {
		return nil
	}
	chunk := c.batch.Repr()
	c.batch = pebble.Batch{}
	return c.emit(chunk)
}

// chunksOf returns the chunks that write passes to a chunker.
func chunksOf(write func(c *chunker) error) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		c := &chunker{emit: func(chunk []byte) error {
			if !yield(chunk, nil) {
				return errStop
			}
			return nil
		}}
		err := write(c)
		if err == nil {
			err = c.flush()
		}
		if err != nil && !errors.Is(err, errStop) {
			yield(nil, err)
		}
	}
}

// eachWrite calls f with the writes in a chunk, in order.
func eachWrite(chunk []byte, f func(kind pebble.InternalKeyKind, k, v []byte) error) error {
	if len(chunk) < batchrepr.HeaderLen {
		return fmt.Errorf("chunk of %d bytes: %w", len(chunk), graph.ErrFormat)
	}
	for r := batchrepr.Read(chunk); ; {
		kind, k, v, ok, err := r.Next()
		switch {
		case err != nil || ok && len(k) == 0:
			return fmt.Errorf("chunk of rows: %w", errors.Join(graph.ErrFormat, err))
		case !ok:
			return nil
		}
		if err := f(kind, k, v); err != nil {
			return err
		}
	}
}
