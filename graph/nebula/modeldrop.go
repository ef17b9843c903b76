package nebula

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/internal/retry"
)

// findUnwantedModel sets unwantedModel. A model that is no longer updated would look current to its users, so it must be dropped.
// That waits until this process is the writer, since it may still be refused.
func (p *pool) findUnwantedModel(ctx context.Context) error {
	if !p.opts.NoModel {
		return nil
	}
	for _, t := range modelTables {
		_, err := p.runUntilReady(ctx, true, spaceNotReady, fmt.Sprintf(describeTable, t.kind(), t.name))
		switch {
		case errors.Is(err, graph.ErrUnavailable):
			return fmt.Errorf("space %s: %w", p.opts.Space, err)
		case err != nil: // it does not exist
		case !p.opts.Init:
			return fmt.Errorf("space %s has tags and edges for users, which are switched off; start once with --init, which drops them", p.opts.Space)
		default:
			p.unwantedModel = true
			return nil
		}
	}
	return nil
}

// dropModel drops the model. Its redo log and its progress go first, so that whatever an interruption leaves is compared with the
// graph from the first revision on if the model is switched on again.
func (e *engine) dropModel(ctx context.Context) error {
	e.opts.Log.Info("dropping the tags and edges for users", "region", e.opts.Region, "space", e.opts.Space)
	var redo redoLog
	if err := redo.load(e.dir, privateModelRedo); err != nil {
		return err
	}
	var deleted []pebble.LocalEntry
	for _, b := range redo.batches {
		deleted = append(deleted, pebble.LocalEntry{Key: redo.key(b.ordinal)})
	}
	if err := e.dir.SetPrivate(deleted); err != nil {
		return err
	}

	ctx, cancel := e.pool.untilReady(ctx)
	defer cancel()
	for _, t := range slices.Backward(modelTables) {
		if slices.Contains(indexedTags, t.name) {
			if _, err := e.pool.runUntilReady(ctx, true, never, fmt.Sprintf(dropIndex, t.name)); err != nil {
				return err
			}
		}
		if _, err := e.pool.runUntilReady(ctx, true, never, fmt.Sprintf(dropTable, t.kind(), t.name)); err != nil {
			return err
		}
	}

	// Until its next heartbeat, a graphd would take a new tag of the same name for the dropped one, and its rows would be lost.
	return e.pool.throughEachGraphd(ctx, func(one *pool) error {
		for {
			_, err := one.runUntilReady(ctx, true, never, modelTables[0].probe(e.pool.anchors))
			switch {
			case schemaNotReady(err):
				return nil
			case err != nil:
				return err
			case !retry.Sleep(ctx, e.opts.pollInterval):
				return waitError(ctx)
			}
		}
	})
}
