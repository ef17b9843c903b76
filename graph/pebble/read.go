package pebble

import (
	"context"
	"encoding/binary"
	"errors"
	"sync"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// Reads returns how many rows and scans of rows views have read, for tests and statistics.
func (s *Store) Reads() uint64 { return s.reads.Load() }

// rows are the rows of one snapshot.
type rows struct {
	store    *Store
	snap     *pebble.Snapshot
	remote   RemoteSnapshot // nil if all rows are local
	mark     graph.Mark
	unpacked unpackedNodes
	// cursors has the iterators of a sweep, by space. It is nil for other readers.
	cursors map[byte]*cursor
	brief   bool // see sweep.Brief

	mu        sync.Mutex         // guards iterators
	iterators []*pebble.Iterator // idle iterators, for reuse
}

var _ view.RowReader = (*rows)(nil)

func (r *rows) Marks() map[string]graph.Mark {
	return map[string]graph.Mark{r.store.opts.Region: r.mark}
}

func (r *rows) Close() error {
	err := r.closeIterators()
	if r.remote != nil {
		err = errors.Join(err, r.remote.Close())
	}
	return errors.Join(err, r.snap.Close())
}

func (r *rows) closeIterators() (err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, it := range r.iterators {
		err = errors.Join(err, it.Close())
	}
	for _, c := range r.cursors {
		err = errors.Join(err, c.it.Close())
	}
	r.iterators = nil
	return err
}

// scan is like the function scan, over the snapshot. It reuses iterators, since opening one costs more than a seek.
func (r *rows) scan(prefix []byte, f func(rest, value []byte) (bool, error)) error {
	return r.seek(prefix, nil, func(it *pebble.Iterator) (bool, error) {
		v, err := it.ValueAndErr()
		if err != nil {
			return false, err
		}
		if more, err := f(it.Key()[len(prefix):], v); err != nil || !more {
			return false, err
		}
		return it.Next(), nil
	})
}

// seek positions an iterator at the first key that has the prefix and is not less than from. Then it calls step until
// that returns false; step must advance the iterator.
func (r *rows) seek(prefix, from []byte, step func(it *pebble.Iterator) (bool, error)) error {
	if from == nil && r.cursors != nil {
		return r.advance(prefix, step)
	}
	if from == nil {
		from = prefix
	}
	return r.iterate(prefix, func(it *pebble.Iterator) bool { return it.SeekGE(from) }, step)
}

// iterate is like seek, but begins where start positions the iterator, among the keys with the prefix.
func (r *rows) iterate(prefix []byte, start func(it *pebble.Iterator) bool, step func(it *pebble.Iterator) (bool, error)) error {
	r.store.reads.Add(1)
	it, err := r.iterator()
	if err != nil {
		return err
	}
	it.SetBounds(prefix, prefixEnd(prefix))
	ok := start(it)
	for ok && err == nil {
		ok, err = step(it)
	}
	if err = errors.Join(err, it.Error()); err != nil {
		return errors.Join(err, it.Close())
	}
	r.mu.Lock()
	r.iterators = append(r.iterators, it)
	r.mu.Unlock()
	return nil
}

func (r *rows) iterator() (*pebble.Iterator, error) {
	r.mu.Lock()
	if n := len(r.iterators); n > 0 {
		it := r.iterators[n-1]
		r.iterators = r.iterators[:n-1]
		r.mu.Unlock()
		return it, nil
	}
	r.mu.Unlock()
	return r.snap.NewIter(&pebble.IterOptions{})
}

// AliasTargets implements view.AliasReader.
func (r *rows) AliasTargets(from graph.ID) ([]graph.ID, error) {
	return r.ids(inSpace(spaceAlias).id(from))
}

// AliasSources implements view.AliasReader.
func (r *rows) AliasSources(to graph.ID) ([]graph.ID, error) {
	return r.ids(inSpace(spaceAliasReverse).id(to))
}

// ids lists the distinct IDs that follow a prefix.
func (r *rows) ids(prefix key) ([]graph.ID, error) {
	var ids []graph.ID
	err := r.seek(prefix, nil, func(it *pebble.Iterator) (bool, error) {
		id, _ := cutID(it.Key()[len(prefix):])
		ids = append(ids, id)
		return it.SeekGE(prefixEnd(append(prefix[:len(prefix):len(prefix)], id[:]...))), nil
	})
	return ids, err
}

// Deletions implements view.AliasReader.
func (r *rows) Deletions(id graph.ID) (plan.Deletions, error) {
	if r.store.exists.lacksDeletions(id, r.mark) {
		return nil, nil
	}
	r.store.reads.Add(1)
	b, err := r.get(inSpace(spaceDeletions).id(id))
	if err != nil || b == nil {
		return nil, err
	}
	return plan.DecodeDeletions(b)
}

// Facts implements view.RowReader. It emits equal facts once, however many contributions report them.
func (r *rows) Facts(ctx context.Context, names []graph.ID, emit func(graph.ID, view.ReportedFacts) error) error {
	if r.remote != nil {
		return r.remote.Facts(ctx, names, emit)
	}
	for _, name := range names {
		if r.lacksName(name) {
			continue
		}
		prefix := inSpace(spaceFacts).id(name)
		n := len(prefix)
		err := r.seek(prefix, nil, func(it *pebble.Iterator) (bool, error) {
			k := it.Key()
			v, err := it.ValueAndErr()
			if err != nil {
				return false, err
			}
			facts, err := r.decodeFacts(v)
			if err != nil {
				return false, err
			}
			p := view.ReportedFacts{Rank: k[n], From: int64(^binary.BigEndian.Uint64(k[n+9:])),
				Contribution: cutContribution(k[n+17:]), Facts: facts}
			next := prefixEnd(k[:n+9])
			if err := emit(name, p); err != nil {
				return false, err
			}
			if p.Rank == plan.RankSelf { // these are few, and their authorities may differ
				return it.Next(), ctx.Err()
			}
			if r.cursors == nil { // a step would pass the deleted row of each earlier run
				return it.SeekGE(next), ctx.Err()
			}
			return skipTo(it, next), ctx.Err()
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// Observed implements view.RowReader.
func (r *rows) Observed(ctx context.Context, name graph.ID) (map[string][]byte, error) {
	observed := map[string][]byte{}
	if r.remote != nil {
		return observed, r.remote.Observed(ctx, []graph.ID{name}, func(_ graph.ID, facet string, json []byte) error {
			observed[facet] = json
			return nil
		})
	}
	err := r.scan(inSpace(spaceObserved).id(name), func(rest, v []byte) (bool, error) {
		if len(v) > 8 {
			observed[string(rest)] = append([]byte(nil), v[8:]...)
		}
		return true, nil
	})
	return observed, err
}

// Partitions implements view.RowReader.
func (r *rows) Partitions(ctx context.Context, name graph.ID, emit func(view.Partition) error) error {
	if r.remote != nil {
		return r.remote.Partitions(ctx, []graph.ID{name}, func(_ graph.ID, p view.Partition) error { return emit(p) })
	}
	return r.scan(inSpace(spacePartition).id(name), func(rest, v []byte) (bool, error) {
		if len(v) != 8 {
			return false, graph.ErrFormat
		}
		return true, errors.Join(ctx.Err(), emit(view.Partition{Name: string(rest),
			Created: int64(binary.BigEndian.Uint64(v))}))
	})
}

// AliasedNames implements view.RowReader.
func (r *rows) AliasedNames(ctx context.Context, last graph.ID, emit func(graph.ID) (bool, error)) error {
	prefix := inSpace(spaceAlias)
	from := prefix
	if !last.IsZero() {
		from = prefixEnd(prefix.id(last))
	}
	return r.seek(prefix, from, func(it *pebble.Iterator) (bool, error) {
		id, _ := cutID(it.Key()[1:])
		next := prefixEnd(inSpace(spaceAlias).id(id))
		if more, err := emit(id); err != nil || !more {
			return false, err
		}
		return it.SeekGE(next), ctx.Err()
	})
}
