package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph/pebble/disk"
)

// storage measures what events leave on disk, and what repeating them adds.
func (r *suite) storage(ctx context.Context) (err error) {
	p, plain, withSQL := r.intakePlatform(0), r.path("storage"), r.path("storage-sql")
	defer func() { err = errors.Join(err, os.RemoveAll(plain), os.RemoveAll(withSQL)) }()
	err = errors.Join(
		r.sendTwice(ctx, plain, "events", func(run int) [][]byte { return bodies(p, run, eventsPerBody, nil) }),
		r.sendTwice(ctx, withSQL, "events with SQL", func(run int) [][]byte { return sqlBodies(p, run) }))
	if err != nil {
		return err
	}
	return errors.Join(r.countKeys(withSQL, "graph"), r.countKeys(withSQL, "log"))
}

// sendTwice sends two runs of each task to a new server, and reports what the second one costs.
func (r *suite) sendTwice(ctx context.Context, dir, what string, bodiesOf func(run int) [][]byte) error {
	return r.withServer(ctx, dir, func(s *benchServer, c *client) (err error) {
		var states [2]storeState
		var syncs [2]uint64
		for run := range states {
			if _, _, err := r.sendAll(ctx, s, c, bodiesOf(run), eventSenders); err != nil {
				return err
			}
			s.Settle()
			if states[run], err = compactedState(ctx, s); err != nil {
				return err
			}
			syncs[run] = s.Syncs()
		}
		before, after := states[0], states[1]
		if before.revision != after.revision {
			return fmt.Errorf("unchanged events changed the revision from %d to %d", before.revision, after.revision)
		}
		perSync, growth := float64(r.Tasks)/float64(syncs[1]-syncs[0]), float64(after.bytes)/float64(before.bytes)
		r.check(perSync >= 50, "at least 50", "unchanged %s per fsync: %.0f", what, perSync)
		r.check(growth <= 1.15, "at most 1.15", "store size after unchanged %s: %.2f times the size before",
			what, growth)
		return nil
	})
}

// countKeys prints the uncompressed size of each key space in a closed database. A key's first byte names its space.
func (r *suite) countKeys(dir, name string) (err error) {
	db, err := disk.Open(filepath.Join(dir, name), &pebble.Options{ReadOnly: true}, slog.New(slog.DiscardHandler))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	it, err := db.NewIter(nil)
	if err != nil {
		return err
	}
	keys, size := map[byte]int{}, map[byte]int{}
	for it.First(); it.Valid(); it.Next() {
		keys[it.Key()[0]]++
		size[it.Key()[0]] += len(it.Key()) + len(it.Value())
	}
	for _, space := range slices.Sorted(maps.Keys(keys)) {
		if perJob := size[space] / r.Tasks; perJob > 0 {
			r.report("%s, key space %q, per job: %.1f keys, %d bytes",
				name, space, float64(keys[space])/float64(r.Tasks), perJob)
		}
	}
	return it.Close()
}

// A storeState is the size and revision of a store.
type storeState struct{ bytes, revision uint64 }

// compactedState compacts the store and returns its state.
func compactedState(ctx context.Context, s *benchServer) (storeState, error) {
	if err := s.Store.Compact(ctx); err != nil {
		return storeState{}, err
	}
	mark, err := s.Store.Applied(ctx)
	return storeState{s.Store.DiskBytes(), mark.Revision}, err
}
