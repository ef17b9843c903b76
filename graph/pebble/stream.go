package pebble

import (
	"context"
	"encoding/binary"
	"errors"
	"iter"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph/plan"
)

// Stream yields the entries of the region's change stream from a sequence number on, in order. Entries that are applied
// meanwhile may or may not be included. A value is only valid until the next one.
func (s *Store) Stream(ctx context.Context, from uint64) iter.Seq2[plan.StreamEntry, error] {
	return func(yield func(plan.StreamEntry, error) bool) {
		stopped := false
		err := s.stream(func(it *pebble.Iterator) error {
			for ok := it.SeekGE(inSpace(spaceStream).u64(from)); ok; ok = it.Next() {
				v, err := it.ValueAndErr()
				if err = errors.Join(err, ctx.Err()); err != nil {
					return err
				}
				if !yield(plan.StreamEntry{Sequence: sequenceOf(it), Value: v}, nil) {
					stopped = true
					return nil
				}
			}
			return nil
		})
		if err != nil && !stopped {
			yield(plan.StreamEntry{}, err)
		}
	}
}

// StreamBounds returns the sequence numbers of the oldest and the newest entry, or 0 and 0 if there is none.
func (s *Store) StreamBounds(context.Context) (first, last uint64, err error) {
	err = s.stream(func(it *pebble.Iterator) error {
		if it.First() {
			first = sequenceOf(it)
		}
		if it.Last() {
			last = sequenceOf(it)
		}
		return nil
	})
	return first, last, err
}

// TrimStream deletes the entries of the change stream up to a sequence number. Some may reappear after a crash.
func (s *Store) TrimStream(_ context.Context, through uint64) error {
	b := s.db.NewBatch()
	for _, space := range [...]byte{spaceStream, spaceEdits} {
		_ = b.DeleteRange(inSpace(space).u64(0), inSpace(space).u64(through+1), nil) // an error is reported by Commit
	}
	return b.Commit(pebble.NoSync)
}

// Edits returns the edits of an entry of the change stream, or nil if it has none or was trimmed.
func (s *Store) Edits(sequence uint64) ([]byte, error) {
	return s.get(inSpace(spaceEdits).u64(sequence))
}

func (s *Store) stream(f func(*pebble.Iterator) error) (err error) {
	it, err := s.db.NewIter(&pebble.IterOptions{LowerBound: inSpace(spaceStream), UpperBound: inSpace(spaceStream + 1)})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, it.Close()) }()
	return errors.Join(f(it), it.Error())
}

func sequenceOf(it *pebble.Iterator) uint64 { return binary.BigEndian.Uint64(it.Key()[1:]) }
