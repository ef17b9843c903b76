package nebula

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/pebble"
)

// ErrFenced means that another process has taken the space over.
var ErrFenced = fmt.Errorf("%w: another process has taken over the space in NebulaGraph", graph.ErrUnavailable)

// ErrInUse means that an empty directory meets the space of another one, without Options.TakeOver.
var ErrInUse = errors.New("it is in use, but the region's directory is empty. If the region's former directory is lost, " +
	"start with --take-over, which rebuilds it from the space and stops any process that still writes there")

// A takenOverError refuses a directory whose space has another one. It matches ErrFenced, so that a former primary which was down
// during the takeover continues like one that was running.
type takenOverError struct{}

func (takenOverError) Error() string {
	return "it belongs to another directory, which may have taken it over. To take it back, start on an empty directory with --take-over"
}

func (takenOverError) Is(target error) bool { return target == ErrFenced }

// Attach implements pebble.Journal. It makes this process the only writer of the space, and rebuilds the directory if that takes
// the place of another one. A process that is refused has written nothing, and disturbs no other.
func (e *engine) Attach(ctx context.Context, d pebble.Directory) error {
	e.dir = d
	if err := e.attach(ctx); err != nil {
		return fmt.Errorf("space %s in NebulaGraph: %w", e.opts.Space, err)
	}
	return nil
}

func (e *engine) attach(ctx context.Context) error {
	if err := e.loadPrivate(); err != nil {
		return err
	}
	s, err := e.survey(ctx)
	if err != nil {
		return err
	}
	rebuild, err := e.admit(&s)
	if err != nil {
		return err
	}
	if len(s.rows) > 0 {
		if s, err = e.fence(ctx, &s); err != nil {
			return err
		}
		// The former writer may have committed a batch in the meantime.
		if err := e.checkBatches(&s, rebuild); err != nil {
			return err
		}
	}
	if rebuild {
		if err := e.rebuild(ctx, s.oldest()); err != nil {
			return err
		}
	}
	e.model.version.Store(e.journal.Model)
	e.committed.Store(&position{batch: e.journal.Batch, journal: e.journal.String()})
	return e.readIntents(ctx, &s)
}

// admit returns an error if the directory may not use the space, and otherwise whether it has to be rebuilt.
func (e *engine) admit(s *survey) (rebuild bool, err error) {
	owner, d := s.owner(), &e.dir
	switch {
	case len(s.rows) == 0 && (!d.Empty || d.Marked):
		return false, errors.New("it is empty, but the region's directory is not: is the URL right, or was the space dropped?")
	case len(s.rows) == 0:
		return false, nil
	case owner.region != e.opts.Region:
		return false, fmt.Errorf("it belongs to region %q, not %q", owner.region, e.opts.Region)
	case owner.layout != rowLayout && owner.layout != unpackedLayout:
		return false, fmt.Errorf("it has layout %d; this headwater reads %d", owner.layout, rowLayout)
	case d.Marked || d.Empty && e.opts.TakeOver:
		rebuild = true
	case owner.folder == d.ID:
	case d.Empty:
		return false, ErrInUse
	default:
		return false, takenOverError{}
	}
	return rebuild, e.checkBatches(s, rebuild)
}

// checkBatches returns an error if the directory cannot continue from the batches that the space has. Partitions differ by one
// batch while that is being committed.
func (e *engine) checkBatches(s *survey, rebuild bool) error {
	switch oldest, newest := s.oldest(), s.newestBatch(); {
	case rebuild && newest > oldest.batch+1:
		return fmt.Errorf("a partition has lost the batches %d to %d, as after a power cut without wal_sync. "+
			"Only the directory that wrote them can repair that; without it, restore a backup into a new space", oldest.batch+1, newest)
	case !rebuild && newest > max(e.journal.Batch, e.begun):
		return fmt.Errorf("it has batch %d, the region's directory only batch %d: the directory is older, perhaps from a backup. "+
			"Start on an empty directory with --take-over", newest, e.journal.Batch)
	}
	return nil
}

// fence stops the former writer, ends its sessions, and returns the progress that it has left.
func (e *engine) fence(ctx context.Context, before *survey) (survey, error) {
	e.writer.Store(nextWriter(before.owner().writer))
	announce := statement{Text: e.progressStatement(&position{batch: fenceBatch, sessions: e.pool.sessionIDs()})}
	if err := e.pool.send(ctx, announce); err != nil {
		return survey{}, err
	}
	s, err := e.survey(ctx)
	if err != nil {
		return s, err
	}
	if s.owner().writer != e.writer.Load() {
		return s, ErrFenced
	}
	sessions, err := e.notedSessions()
	if err != nil {
		return s, err
	}
	for _, p := range s.rows {
		sessions = append(sessions, p.sessions)
	}
	if err := e.pool.killAbandoned(ctx, sessions); err != nil {
		e.opts.Log.Warn("can't end the sessions with NebulaGraph that an earlier process left", "err", err)
	}
	return s, nil
}

// resume begins a new writer at the last committed batch. If partitions have lost batches, it repairs them first.
func (e *engine) resume(ctx context.Context) error {
	var s survey
	err := e.pool.retry(ctx, func() (err error) {
		if s, err = e.survey(ctx); err != nil {
			return finalError{err} // it has been retried
		}
		if s.owner().writer > e.writer.Load() {
			return finalError{e.health.fence()}
		}
		at := *e.committed.Load()
		if s.lacks(&at) {
			e.health.setLost()
			if err := e.repair(ctx, &s); err != nil {
				return err
			}
		}
		e.writer.Store(nextWriter(e.writer.Load()))
		if len(e.pending) > 0 {
			if _, err := e.writeIntent(ctx, intentKey{e.writer.Load(), at.batch + 1, true}); err != nil {
				return err
			}
		}
		at.sessions = e.pool.sessionIDs()
		if err := e.pool.sendOnce(ctx, statement{Text: e.progressStatement(&at)}); err != nil {
			return err
		}
		e.committed.Store(&at)
		return nil
	})
	if err != nil {
		return err
	}
	e.unfinished = false
	e.health.setIntact()
	var w statementWriter
	for _, p := range s.rows {
		anchor := e.pool.anchors[p.part]
		w.row(deleteHeads[progressTable], edgeText(anchor, anchor, p.writer))
	}
	// Rows of earlier writers do no harm, and the next writer deletes those that are left.
	_ = e.pool.sendOnce(ctx, w.statements()...)
	return nil
}

// An intentKey identifies the keys of the rows that a writer may write in a batch. If inherited is set, they are those of
// earlier writers' attempts at the batch.
type intentKey struct {
	writer, batch int64
	inherited     bool
}

// blob returns the vertex of one of the intent's chunks.
func (k intentKey) blob(i int) graph.ID { return hashID('i', fmt.Append(nil, k, i)) }

// intentRows is the number of keys in a chunk of an intent.
const intentRows = 20_000

// writeIntent stores the keys of the pending rows in the space, and returns the blobs.
func (e *engine) writeIntent(ctx context.Context, key intentKey) (blobs []graph.ID, err error) {
	var w statementWriter
	keys := make([]byte, 0, min(len(e.pending), intentRows)*rowKeyLen)
	flush := func() {
		blobs = append(blobs, key.blob(len(blobs)))
		w.insertBlob(blobs[len(blobs)-1], compress(keys))
		keys = keys[:0]
	}
	for k := range e.pending {
		if keys = k.append(keys); len(keys) == intentRows*rowKeyLen {
			flush()
		}
	}
	flush()
	e.intents = append(e.intents, blobs...)
	statements := w.statements()
	return blobs, e.pool.retry(ctx, func() error { return e.pool.sendTogether(ctx, statements) })
}

// readIntents adds the rows that former writers may have written after the last batch to the pending ones.
func (e *engine) readIntents(ctx context.Context, s *survey) error {
	var writers []int64
	for _, p := range s.rows {
		if p.batch != fenceBatch && !slices.Contains(writers, p.writer) {
			writers = append(writers, p.writer)
		}
	}
	last := e.journal.Batch
	var keys []intentKey
	for _, w := range writers {
		keys = append(keys, intentKey{w, last, false}, intentKey{w, last + 1, false}, intentKey{w, last + 1, true})
	}

	// Each interrupted start adds a writer, so all are read together. keys are the intents that may have chunk i.
	for i := 0; len(keys) > 0; i++ {
		ids := make([]graph.ID, len(keys))
		for j, key := range keys {
			ids[j] = key.blob(i)
		}
		chunks, err := e.readChunks(ctx, ids...)
		if err != nil {
			return err
		}
		var found []intentKey
		for j, key := range keys {
			if chunks[j] == nil {
				continue
			}
			found, e.intents = append(found, key), append(e.intents, ids[j])
			if key.batch == last { // this one is only read to be deleted
				continue
			}
			e.interrupted = true
			if err := e.addPending(chunks[j]); err != nil {
				return err
			}
		}
		keys = found
	}
	return nil
}

// rebuild fills the directory from the journal of a position.
func (e *engine) rebuild(ctx context.Context, at progress) (err error) {
	began := time.Now()
	if e.journal, err = parseJournal(at.journal); err != nil {
		return err
	}
	e.redo = redoLog{prefix: privateRedo}
	e.opts.Log.Info("rebuilding the region's directory from NebulaGraph", "region", e.opts.Region, "batch", at.batch)
	err = e.dir.Rebuild(e.readJournal(ctx), pebble.LocalEntry{Key: []byte(privateJournal), Value: []byte(e.journal.String())},
		begunEntry(at.batch+1)) // some partitions may have that one
	if err != nil {
		return fmt.Errorf("rebuild the region's directory: %w", err)
	}
	e.opts.Log.Info("rebuilt the region's directory", "region", e.opts.Region, "took", time.Since(began).Round(time.Millisecond))
	return nil
}
