package nebula

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"sync/atomic"
	"time"

	"headwater/graph"
	"headwater/graph/pebble"
)

// An engine keeps the large rows of a pebble.Store in NebulaGraph. It makes batches atomic as follows:
//
//  1. Batches have consecutive ordinals. A row has the ordinal of the batch that wrote it, and its key depends on all
//     of its contents, so nothing else is ever written under the same key.
//  2. Prepare plans a batch and notes the keys of new rows in the local directory. Write inserts the rows. They are
//     invisible, since no snapshot has this ordinal before the local commit.
//  3. Rows that a batch removes are not touched. Their keys are recorded in hiddenRows, in memory and in the local
//     directory, with the ordinal from which on they are hidden. A later batch deletes them, when no snapshot can see
//     them any more.
//  4. If a batch fails or the process crashes, the next attempt gets the same ordinal. Rows of the failed attempt that
//     it does not write (strays) are hidden by it.
//  5. All statements are idempotent and may be sent again. A write that timed out may still take effect for
//     Options.settleTime; until then nothing is deleted, and a row that was being deleted is pinned if it is written again.
//  6. A batch also appends its local writes to the journal, and last of all updates the progress of every partition, which
//     commits it in the space. Before it sends a row, it stores the keys of all in the space too (the intent). So an empty
//     directory can be rebuilt, and then continues as after a crash.
//  7. After it has stored the intent and before it sends a row, a batch checks that there is no newer writer, and that no
//     partition has lost a batch. So a new writer knows all rows that the former may still write.
//  8. A process begins as a new writer, and so does an attempt after a failed one. Progress, intents and journal are stored
//     under the writer's number, so that late statements of an earlier one cannot change them.
type engine struct {
	opts                  *Options
	pool                  *pool
	tables                []table // the variable tables, except during a migration
	dir                   pebble.Directory
	rowsRead, rowsWritten atomic.Uint64

	hidden *hiddenRows
	pinned atomic.Pointer[pinnedRows] // nil if there are none
	cache  *cache                     // nil if disabled
	// probedAt is when the last successful checkEdgeLimit began, or nil if one has found a limit since.
	probedAt atomic.Pointer[time.Time]

	writer        atomic.Int64 // see progress.writer
	committed     atomic.Pointer[position]
	health        *health                    // nil if reads are not checked
	checkpoint    atomic.Pointer[checkpoint] // one that the next batch adopts or discards
	checkpointDue atomic.Bool                // set if the journal needs one whatever its size
	model         model
	conversion    conversion

	// The following fields are used by the writer only.
	last    uint64 // ordinal of the last committed batch
	begun   int64  // see privateBegun; as of the start
	journal journal
	redo    redoLog
	// pending has the keys of rows that an uncommitted batch with the next ordinal may have written.
	pending        map[rowKey]struct{}
	pendingEntries int // number of local entries that list pending
	// intents are the blobs of intents that have not been deleted.
	intents []graph.ID
	plan    writePlan
	// unfinished is set from when a batch sends statements until it is committed. It stays set after writePlan.late, so
	// that the next batch has a new writer.
	unfinished bool
	// interrupted is set if the former writer had begun a batch.
	interrupted bool
	// settledAt is when writes that were sent before this process started can no longer take effect.
	settledAt time.Time
}

var _ pebble.Journal = (*engine)(nil)

func newEngine(p *pool, tables []table) *engine {
	return &engine{opts: p.opts, pool: p, tables: tables, hidden: newHiddenRows(), pending: map[rowKey]struct{}{}}
}

// A writePlan lists what Commit does, and what Committed then records.
type writePlan struct {
	ordinal                 uint64
	batch                   *batch
	inserts                 []int // indexes in batch.ops
	hides, unhides, deletes []rowKey
	// strays are rows that an earlier attempt at this ordinal may have written.
	strays []rowKey
	// pins are among the inserts. restores are those of unpins that are written again.
	pins, unpins, restores pinnedRows

	// Commit sets the rest: the state after the batch.
	journal    journal
	checkpoint *checkpoint
	position   position
	intent     []graph.ID
	redo       redoLog
	// late is set if the progress may be written again after that of a later batch, which would look like a loss.
	late bool
}

// Open implements pebble.RemoteStore.
func (e *engine) Open(ctx context.Context, _ string, last uint64, entries iter.Seq2[pebble.LocalEntry, error]) error {
	if err := e.load(last, entries); err != nil {
		return err
	}
	if last > 0 || e.pendingEntries > 0 || e.interrupted { // statements of the former process may still take effect
		e.settledAt = time.Now().Add(e.opts.settleTime)
		for k, h := range e.hidden.rows {
			h.deletionSent = true
			e.hidden.rows[k] = h
		}
	}
	if err := e.resume(ctx); err != nil {
		return fmt.Errorf("space %s in NebulaGraph: %w", e.opts.Space, err)
	}
	if e.pool.unwantedModel {
		if err := e.dropModel(ctx); err != nil {
			return fmt.Errorf("drop the tags and edges for users in space %s: %w", e.opts.Space, err)
		}
	}
	return e.checkEdgeLimit(ctx, e.opts.HubRows)
}

// load takes over the ordinal and the local entries of the directory.
func (e *engine) load(last uint64, entries iter.Seq2[pebble.LocalEntry, error]) error {
	e.last = last
	for n, err := range entries {
		if err != nil {
			return err
		}
		if err := e.loadEntry(n); err != nil {
			return err
		}
	}
	return nil
}

// loadEntry loads a local entry.
func (e *engine) loadEntry(n pebble.LocalEntry) error {
	if len(n.Key) == 0 {
		return fmt.Errorf("local entry without a key: %w", graph.ErrFormat)
	}
	switch n.Key[0] {
	case entryHidden:
		k, err := parseRowKey(n.Key[1:])
		if err != nil || len(n.Value) != 8 {
			return errors.Join(err, graph.ErrFormat)
		}
		e.hidden.rows[k] = hiddenRow{spans: []span{{fromBytes(n.Value), forever}}}
	case entryPinned:
		k, err := parseRowKey(n.Key[1:])
		if err != nil {
			return err
		}
		e.pinned.CompareAndSwap(nil, &pinnedRows{})
		e.pinnedRows()[k] = append([]byte{}, n.Value...) // nothing reads yet
	case entryPending:
		e.pendingEntries++
		return e.addPending(n.Value)
	default:
		return fmt.Errorf("unknown local entry %q: %w", n.Key[0], graph.ErrFormat)
	}
	return nil
}

// addPending adds encoded keys to the pending rows.
func (e *engine) addPending(keys []byte) error {
	for b := keys; len(b) > 0; b = b[rowKeyLen:] {
		k, err := parseRowKey(b[:min(len(b), rowKeyLen)])
		if err != nil {
			return err
		}
		e.pending[k] = struct{}{}
	}
	return nil
}

// Close implements pebble.RemoteStore.
func (e *engine) Close() error {
	e.pool.close()
	return nil
}
