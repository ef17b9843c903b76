package pebble

import (
	"context"
	"encoding/binary"
	"errors"
	"iter"
	"maps"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
)

// errStop ends an iteration that the caller has stopped.
var errStop = errors.New("iteration stopped")

// remoteContributions implements Store.Contributions.
func (s *Store) remoteContributions(ctx context.Context, after graph.Key) iter.Seq2[plan.Record, error] {
	return func(yield func(plan.Record, error) bool) {
		from := inSpace(spaceRecord)
		if after != (graph.Key{}) {
			from = recordKey(after).byte(0)
		}
		err := s.listChunks(ctx, spaceRecord, from, contributionsPerRead, func(r *rows, keys, values [][]byte) error {
			refs := make([]RecordRef, len(keys))
			for i := range keys {
				refs[i] = RecordRef{cutContribution(keys[i]), binary.BigEndian.Uint64(values[i])}
			}
			records, err := r.intactRecords(ctx, refs)
			if err != nil {
				return err
			}
			for _, record := range records {
				if !yield(*record, nil) {
					return errStop
				}
			}
			return nil
		})
		if err != nil && !errors.Is(err, errStop) {
			yield(plan.Record{}, err)
		}
	}
}

// intactRecords is fetchRecords without the damaged ones.
func (r *rows) intactRecords(ctx context.Context, refs []RecordRef) ([]*plan.Record, error) {
	records, err := r.fetchRecords(ctx, refs)
	if !errors.Is(err, graph.ErrFormat) {
		return records, err
	}
	for i := range refs {
		one, err := r.fetchRecords(ctx, refs[i:i+1])
		if err != nil && !r.store.skipsDamaged(refs[i].Key, err) {
			return nil, err
		}
		records = append(records, one...)
	}
	return records, nil
}

// remoteNames implements Store.Names.
func (s *Store) remoteNames(ctx context.Context) iter.Seq2[graph.Name, error] {
	return func(yield func(graph.Name, error) bool) {
		// IDs of column paths have no kind and sort before all others.
		err := s.listChunks(ctx, spaceName, inSpace(spaceName).byte(1<<6), rowsPerRead,
			func(r *rows, keys, _ [][]byte) error {
				ids := make([]graph.ID, len(keys))
				for i := range keys {
					ids[i], _ = cutID(keys[i])
				}
				names := make(map[graph.ID]graph.Name, len(ids))
				if err := r.remote.Names(ctx, ids, func(id graph.ID, n graph.Name) error {
					names[id] = n
					return nil
				}); err != nil {
					return err
				}
				for _, id := range slices.SortedFunc(maps.Keys(names), graph.ID.Compare) {
					if !yield(names[id], nil) {
						return errStop
					}
				}
				return nil
			})
		if err != nil && !errors.Is(err, errStop) {
			yield(graph.Name{}, err)
		}
	}
}

// listChunks calls f with the keys and values of a space from a key on, up to most at a time, in the newest state. Keys
// come without the byte of the space.
func (s *Store) listChunks(ctx context.Context, in byte, from key, most int,
	f func(r *rows, keys, values [][]byte) error) (err error) {
	st, err := s.acquire()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, st.release()) }()
	for {
		var keys, values [][]byte
		if err := st.seek(inSpace(in), from, func(it *pebble.Iterator) (bool, error) {
			v, err := it.ValueAndErr()
			if err != nil {
				return false, err
			}
			keys, values = append(keys, slices.Clone(it.Key()[1:])), append(values, slices.Clone(v))
			return len(keys) < most && it.Next(), nil
		}); err != nil {
			return err
		}
		if len(keys) == 0 {
			return ctx.Err()
		}
		if err := f(&st.rows, keys, values); err != nil {
			return err
		}
		if len(keys) < most {
			return ctx.Err()
		}
		from = append(inSpace(in), keys[len(keys)-1]...).byte(0)
	}
}
