package nebula

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"headwater/graph/pebble"
	"headwater/internal/retry"
)

// Run implements pebble.Journal. It watches the space, writes checkpoints, and keeps the model current.
func (e *engine) Run(ctx context.Context, s *pebble.Store) {
	var running sync.WaitGroup
	defer running.Wait()
	running.Go(func() { e.noteSessions(ctx) })
	if e.opts.heartbeat < 0 {
		return
	}
	running.Go(func() { e.repeat(ctx, "checking the space", e.newWatcher()) })
	running.Go(func() { e.repeat(ctx, "writing a checkpoint of the directory", e.checkpointIfDue) })
	running.Go(func() { e.repeat(ctx, "dropping the edge types of an earlier layout", e.dropUnpacked) })
	if !e.opts.Local.Import && !e.opts.NoModel {
		running.Go(func() {
			e.repeat(ctx, "updating the tags and edges for users", func(ctx context.Context) error { return e.updateModel(ctx, s) })
		})
	}
}

// repeat calls f once in each heartbeat until ctx ends or the writer is fenced. It logs the first of consecutive errors.
func (e *engine) repeat(ctx context.Context, what string, f func(context.Context) error) {
	for failing := false; retry.Sleep(ctx, e.opts.heartbeat) && !e.health.isFenced(); {
		err := f(ctx)
		if err != nil && !failing && ctx.Err() == nil && !errors.Is(err, ErrFenced) {
			e.opts.Log.Warn(what+" in NebulaGraph failed; trying again", "region", e.opts.Region, "err", err)
		}
		failing = err != nil
	}
}

// newWatcher returns a function that checks the space. If there has been no batch since its last call, it commits an empty one for
// what batches do in passing: repairs, deletions, adopting a checkpoint, and recording sessions.
func (e *engine) newWatcher() func(context.Context) error {
	var before int64
	return func(ctx context.Context) error {
		err := e.check(ctx)
		if err != nil && !errors.Is(err, errLost) {
			return err
		}
		at := e.committed.Load()
		idle := at.batch == before
		before = at.batch
		if err != nil || idle && at.batch > 0 && e.isUntidy(at) {
			// If closing the store interrupted the batch, the next process would have to wait for its statements.
			patient, cancel := context.WithCancel(context.WithoutCancel(ctx))
			defer cancel()
			defer context.AfterFunc(ctx, func() { time.AfterFunc(connectTimeout, cancel) })()
			return e.dir.Tidy(patient)
		}
		return nil
	}
}

// isUntidy reports whether an empty batch would have anything to do.
func (e *engine) isUntidy(at *position) bool {
	j, _ := parseJournal(at.journal) // it has just been encoded
	recorded := slices.Concat(at.sessions...)
	unrecorded := func(id int64) bool { return !slices.Contains(recorded, id) }
	return j.Model != e.model.version.Load() || len(j.Obsolete) > 0 ||
		e.checkpoint.Load() != nil || slices.ContainsFunc(slices.Concat(e.pool.sessionIDs()...), unrecorded) ||
		e.unsettledUntil().IsZero() && (e.hidden.hasDeletable() || len(e.pinnedRows()) > 0)
}

// checkpointIfDue writes a checkpoint if the journal needs one, and the last has been adopted or discarded.
func (e *engine) checkpointIfDue(ctx context.Context) error {
	if e.checkpoint.Load() != nil || e.health.isLost() {
		return nil
	}
	j, _ := parseJournal(e.committed.Load().journal)
	forced := e.checkpointDue.Swap(false)
	if !forced && !j.needsCheckpoint(e.opts.journalBytes) {
		return nil
	}
	err := e.writeCheckpoint(ctx)
	if err != nil && forced {
		e.checkpointDue.Store(true)
	}
	return err
}
