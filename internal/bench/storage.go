package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/cockroachdb/pebble/v2"
)

// storage measures what events with SQL leave on disk, and what repeating them adds.
func (r *suite) storage(ctx context.Context) (err error) {
	dir := r.path("storage")
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	err = r.withServer(ctx, dir, func(s *benchServer, c *client) (err error) {
		var states [2]storeState
		var syncs [2]uint64
		for run := range states {
			if _, _, err := r.sendAll(ctx, s, c, sqlBodies(r.intakePlatform(0), run), eventSenders); err != nil {
				return err
			}
			s.Settle()
			if states[run], err = compactedState(ctx, s); err != nil {
				return err
			}
			syncs[run] = s.Syncs()
		}
		if states[0].revision != states[1].revision {
			return fmt.Errorf("unchanged events changed the revision from %d to %d", states[0].revision, states[1].revision)
		}
		perSync, growth := float64(r.Tasks)/float64(syncs[1]-syncs[0]), float64(states[1].bytes)/float64(states[0].bytes)
		r.check(perSync >= 50, "at least 50", "unchanged events per fsync: %.0f", perSync)
		r.check(growth <= 1.15, "at most 1.15", "store size after unchanged events: %.2f times the size before", growth)
		return nil
	})
	if err != nil {
		return err
	}
	return errors.Join(r.countKeys(dir, "graph"), r.countKeys(dir, "log"))
}

// countKeys prints the uncompressed size of each key space in a closed database. A key's first byte names its space.
func (r *suite) countKeys(dir, name string) (err error) {
	db, err := pebble.Open(filepath.Join(dir, name), &pebble.Options{ReadOnly: true})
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
			r.report("%s, key space %q, per job: %.1f keys, %d bytes", name, space, float64(keys[space])/float64(r.Tasks), perJob)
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
