// Package pebble stores a region's graph on a local disk, in a Pebble database. It is the default store engine.
//
// Open returns a Store, which implements view.Store: the region applies batches of planned changes to it, and readers
// take views. The flows of the graph are also kept in memory, in a topology, so that walks do not read the disk. If
// Options have a RemoteStore, the large rows are kept there and the directory only holds an index of them; package
// nebula uses this.
//
//	store.go        Store: marks, durability, closing
//	open.go         options, opening
//	keys.go         the key spaces
//	apply.go        turning a batch into one atomic write; applynames.go for names and their search entries
//	applypacked.go  writing flows, columns and mentions as packed rows; readpacked.go reads them
//	convert.go      converting a store of format 3 while it serves; unpacked.go reads its rows
//	writer.go       collecting and sorting the writes of a batch
//	merge.go        merge operator for observed facets, partitions and the counts of columns
//	existence.go    in-memory filter for lookups of new names
//	load.go         what planning reads
//	archive.go      the older runs of long records
//	state.go        the state after a batch, which views share
//	read.go         the rows of a state (view.RowReader)
//	search.go       searching names by prefix, word and substring
//	topology.go     flows in memory: loading, following batches, checkpoints
//	changes.go      which nodes each revision changed
//	stream.go       the region's change stream
//	remote.go       RemoteStore, the interface for rows that are stored elsewhere
//	remote_*.go     writing, reading and listing them
//	prefetch.go     reading remote rows of many nodes at once
//	journal.go      Journal, a remote store from which the directory can be rebuilt
//	logcopy.go      the copy of the log's state that a journal gets
//	dump.go         a state without derived rows; import.go fills a store with it, chunk.go has its format
package pebble

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"iter"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cespare/xxhash/v2"
	"github.com/cockroachdb/pebble/v2"
	"github.com/dgraph-io/ristretto/v2"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/topology"
	"headwater/graph/view"
)

// A Store is the graph of one region in a directory.
//
// These invariants hold:
//
//  1. A batch is one atomic write: its rows, the log of changed nodes, the entries of the change stream, and its mark
//     (the position in the region's log and the revision). A batch whose position has been applied already is ignored,
//     so the log can be replayed from any earlier position.
//  2. The region's log serves as write-ahead log; Pebble's own is disabled. Memtables reach the disk in order, so after
//     a crash the store has the state of some earlier mark, and the log must be replayed from there. Only the log up to
//     Durable may be removed; Sync makes everything that was applied durable.
//  3. With a RemoteStore, Pebble's write-ahead log is enabled and a batch is durable when Apply returns. Remote rows
//     are written first, and stay invisible until the local batch, which has their ordinal, is committed.
//  4. The topology follows the rows: it is updated while a batch is written (or after that, if there is a RemoteStore),
//     and published only after the commit. A state pairs a snapshot of the rows with the topology's view of the same
//     mark, and all readers use such states. If the topology fails to follow, it is dropped and flows are read from the
//     rows.
//  5. A checkpoint of the topology is never ahead of the durable rows: these are flushed first, and the file is
//     replaced by renaming. Opening the store reads the nodes that have changed since the checkpoint again, or rebuilds
//     the topology.
//  6. What the writer remembers about the store may be incomplete, but must be true. After a failed batch it is
//     forgotten.
type Store struct {
	db   *pebble.DB
	dir  string
	opts Options
	// id identifies the directory if there is a remote store.
	id string
	// stop ends the background work.
	stop context.CancelFunc
	pace conversionPace
	// factsCache has the merged facts of nodes, for view.RowCache.
	factsCache *ristretto.Cache[uint64, cachedValue]
	reads      atomic.Uint64
	exists     existenceFilter
	flowStats  atomic.Pointer[topology.Stats] // last result of FlowStats, nil if there is no topology

	mu      sync.Mutex // guards the fields below; held while a batch is applied
	mark    graph.Mark
	ordinal uint64 // ordinal of the last batch, if there is a remote store
	// hasPackedFormat is set once the directory has it. unpacked says how far it has been converted.
	hasPackedFormat bool
	unpacked        unpackedNodes
	applier         applier
	topology        *topology.Topology // nil if flows are not kept in memory
	rebuilds        uint64             // counts the replacements of the topology, from a random start
	// checkpointed is the mark of the topology's last checkpoint, checkpointedAt the time when it was written, and
	// checkpointTook how long that took.
	checkpointed   graph.Mark
	checkpointedAt time.Time
	checkpointTook time.Duration

	copying sync.Mutex // guards the fields below; held while copies of remote rows are written
	// copyable is the mark of the state of which readers may write copies, the last one that was committed.
	copyable graph.Mark
	// copyBytes is at least the size of all copies, if that is limited.
	copyBytes int64

	checkpointing sync.Mutex // held while a checkpoint is written
	background    sync.WaitGroup

	views  sync.Mutex // guards newest and the refs of states
	newest *state
}

var _ view.Store = (*Store)(nil)

var (
	metaFormat = append(inSpace(spaceMeta), "format"...)
	metaRegion = append(inSpace(spaceMeta), "region"...)
	metaMark   = append(inSpace(spaceMeta), "mark"...)
	// These exist if there is a remote store: the ID of this directory, and the ordinal of the last batch.
	metaStoreID = append(inSpace(spaceMeta), "folder"...)
	metaOrdinal = append(inSpace(spaceMeta), "ordinal"...)
	// The ordinal of the last batch that has updated the copies of remote rows.
	metaCopies = append(inSpace(spaceMeta), "copies"...)
)

func readMark(r pebble.Reader) (graph.Mark, error) {
	b, err := get(r, metaMark)
	if err != nil || b == nil {
		return graph.Mark{}, err
	}
	return decodeMark(b)
}

func decodeMark(b []byte) (graph.Mark, error) {
	if len(b) != 16 {
		return graph.Mark{}, fmt.Errorf("mark of %d bytes: %w", len(b), graph.ErrFormat)
	}
	return graph.Mark{Position: binary.BigEndian.Uint64(b), Revision: binary.BigEndian.Uint64(b[8:])}, nil
}

// get returns a copy of the value of a key, or nil if there is none.
func get(r pebble.Reader, k []byte) ([]byte, error) {
	v, closer, err := r.Get(k)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	c := append(make([]byte, 0, len(v)), v...)
	return c, closer.Close()
}

func (s *Store) get(k []byte) ([]byte, error) { return get(s.db, k) }

func set(b *pebble.Batch, k, v []byte) { _ = b.Set(k, v, nil) } // an error is reported by Commit

// scan calls f with every key that begins with prefix, without the prefix, and its value, until f returns false. Both
// slices are only valid during the call.
func scan(r pebble.Reader, prefix []byte, f func(rest, value []byte) (bool, error)) error {
	return scanFrom(r, prefix, nil, f)
}

// scanFrom is scan for the keys whose rest is not less than from.
func scanFrom(r pebble.Reader, prefix, from []byte, f func(rest, value []byte) (bool, error)) (err error) {
	it, err := r.NewIter(&pebble.IterOptions{LowerBound: slices.Concat(prefix, from), UpperBound: prefixEnd(prefix)})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, it.Close()) }()
	for ok := it.First(); ok; ok = it.Next() {
		v, err := it.ValueAndErr()
		if err != nil {
			return err
		}
		if more, err := f(it.Key()[len(prefix):], v); err != nil || !more {
			return err
		}
	}
	return it.Error()
}

// Applied implements view.Store. It does not wait for a batch that is being applied, which may take long with a remote
// store.
func (s *Store) Applied(context.Context) (graph.Mark, error) {
	s.views.Lock()
	defer s.views.Unlock()
	if s.newest == nil {
		return graph.Mark{}, errClosed
	}
	return s.newest.rows.mark, nil
}

// Sync makes everything that was applied durable, and returns its mark.
func (s *Store) Sync() (graph.Mark, error) {
	m, err := s.Applied(context.Background())
	if err != nil {
		return m, err
	}
	if durable, err := s.Durable(); err != nil || durable == m {
		return m, err
	}
	return m, s.flush()
}

// Durable returns the mark up to which applied batches survive a crash.
func (s *Store) Durable() (m graph.Mark, err error) {
	if s.opts.Remote != nil {
		return s.Applied(context.Background())
	}
	it, err := s.db.NewIter(&pebble.IterOptions{LowerBound: metaMark, UpperBound: prefixEnd(metaMark),
		OnlyReadGuaranteedDurable: true})
	if err != nil {
		return m, err
	}
	defer func() { err = errors.Join(err, it.Close()) }()
	if !it.First() {
		return m, it.Error()
	}
	b, err := it.ValueAndErr()
	if err != nil {
		return m, err
	}
	return decodeMark(b)
}

// flushTimeout limits how long a flush may take: Pebble retries forever if the disk is full.
const flushTimeout = 30 * time.Second

// flush writes the memtables to disk.
func (s *Store) flush() error {
	flushed, err := s.db.AsyncFlush()
	if err != nil {
		return err
	}
	select {
	case <-flushed:
		return nil
	case <-time.After(flushTimeout):
		return fmt.Errorf("flush the graph to disk: not finished after %s; is the disk full?", flushTimeout)
	}
}

// View implements view.Store. It returns the newest state without waiting; waiting for a mark is up to the region.
func (s *Store) View(_ context.Context, at view.At) (view.View, error) {
	st, err := s.acquire()
	if err != nil {
		return nil, err
	}
	when := int64(plan.Forever)
	if !at.AsOf.IsZero() {
		when = at.AsOf.UnixNano()
	}
	return view.NewView(&stateView{state: st}, when), nil
}

// skipsDamaged reports whether an error shows that a record is damaged, and logs that.
func (s *Store) skipsDamaged(k graph.Key, err error) bool {
	if !errors.Is(err, graph.ErrFormat) {
		return false
	}
	s.opts.Log.Error("skipping a damaged record; restore the region from a backup to repair it",
		"region", s.opts.Region, "subject", k.Subject.String(), "origin", k.Origin, "err", err)
	return true
}

// Contributions implements view.Store. It logs and skips damaged records, so that one does not hide all that follow.
func (s *Store) Contributions(ctx context.Context, after graph.Key) iter.Seq2[plan.Record, error] {
	if s.opts.Remote != nil {
		return s.remoteContributions(ctx, after)
	}
	return func(yield func(plan.Record, error) bool) {
		var from key
		if after != (graph.Key{}) {
			from = from.contribution(after).byte(0) // the least key that is greater
		}
		snap, more := s.db.NewSnapshot(), true
		err := scanFrom(snap, inSpace(spaceRecord), from, func(k, v []byte) (bool, error) {
			r, err := decodeWhole(snap, v)
			if s.skipsDamaged(cutContribution(k), err) {
				return true, ctx.Err()
			}
			if err != nil {
				return false, err
			}
			more = yield(r, nil)
			return more, ctx.Err()
		})
		if err = errors.Join(err, snap.Close()); err != nil && more {
			yield(plan.Record{}, err)
		}
	}
}

// Names implements view.Store.
func (s *Store) Names(ctx context.Context) iter.Seq2[graph.Name, error] {
	if s.opts.Remote != nil {
		return s.remoteNames(ctx)
	}
	return func(yield func(graph.Name, error) bool) {
		err := scan(s.db, inSpace(spaceName), func(_, v []byte) (bool, error) {
			n, err := graph.DecodeName(v)
			if err != nil || n.Column != "" {
				return true, err // a column's path
			}
			return yield(n, nil), ctx.Err()
		})
		if err != nil {
			yield(graph.Name{}, err)
		}
	}
}

// Compact flushes the memtables and compacts all data.
func (s *Store) Compact(ctx context.Context) error {
	if err := s.db.Flush(); err != nil {
		return err
	}
	return s.db.Compact(ctx, []byte{0}, []byte{0xff}, true)
}

// DiskBytes returns the disk space that the store uses.
func (s *Store) DiskBytes() uint64 { return s.db.Metrics().DiskSpaceUsage() }

// Close makes everything durable, writes a checkpoint of the topology, and closes the store. All views must be closed
// before.
func (s *Store) Close() error {
	s.stop()
	s.background.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.views.Lock()
	st := s.newest
	s.newest = nil
	s.views.Unlock()
	if st == nil {
		return nil
	}
	err := s.flush()
	if st.flows != nil && s.checkpointed.Revision != st.rows.mark.Revision {
		if e := s.writeCheckpoint(st); e != nil {
			s.opts.Log.Warn("writing a checkpoint of the flows failed; opening will take longer", "region",
				s.opts.Region, "err", e)
		}
	}
	s.factsCache.Close()
	err = errors.Join(err, st.release(), s.db.Close())
	if s.opts.Remote != nil {
		err = errors.Join(err, s.opts.Remote.Close())
	}
	return err
}

func hash(b []byte) uint64 { return xxhash.Sum64(b) }
