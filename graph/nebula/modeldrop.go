package nebula

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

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

// dropModel drops the model. Its entries in the directory go first, so that whatever an interruption leaves is rebuilt
// if the model is switched on again.
func (e *engine) dropModel(ctx context.Context) error {
	e.opts.Log.Info("dropping the tags and edges for users", "region", e.opts.Region, "space", e.opts.Space)
	if err := e.deletePrivate(privateModelState, privateModelRedo, privateModelQueue, privateResolution); err != nil {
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
			return explainDrop(t, err)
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

// explainDrop adds the remedy to the error of dropping a tag or an edge type on which users have created an index.
func explainDrop(t table, err error) error {
	if !strings.Contains(err.Error(), "index exists") && !strings.Contains(err.Error(), "Conflict") {
		return err
	}
	return fmt.Errorf("drop %s %s: %w; find the indexes on it with SHOW %[1]s INDEXES and SHOW FULLTEXT INDEXES, drop "+
		"them and start again, or start with --init and without --store-no-tags to keep it", t.kind(), t.name, err)
}

// deletePrivate atomically deletes the private entries of the directory that have one of some prefixes.
func (e *engine) deletePrivate(prefixes ...string) error {
	var deleted []pebble.LocalEntry
	for _, prefix := range prefixes {
		for entry, err := range e.dir.Private([]byte(prefix), nil) {
			if err != nil {
				return err
			}
			deleted = append(deleted, pebble.LocalEntry{Key: append([]byte(prefix), entry.Key...)})
		}
	}
	return e.dir.SetPrivate(deleted)
}
