package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/internal/synthetic"
	"headwater/internal/testkit/graphtest"
)

const region = "local"

// platform returns the generated platform with a number of tasks.
func (r *suite) platform(tasks int) *synthetic.Platform {
	return &synthetic.Platform{Tasks: tasks, Seed: 1, Region: region}
}

// tableID returns the ID of a table of the platform.
func tableID(t synthetic.Table) graph.ID { return tableName(t).ID() }

func tableName(t synthetic.Table) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: region, Namespace: t.Namespace, Name: t.Name}
}

// buildPlatform returns the data folder of a server with a platform, and builds it if necessary.
func (r *suite) buildPlatform(ctx context.Context, tasks int) (string, error) {
	p := r.platform(tasks)
	return r.buildStore(ctx, fmt.Sprintf("platform-%d", tasks), tasks, func(i int) graph.Delta { return p.Delta(i, 0) })
}

// copyPlatform returns a data folder with a copy of the platform, which the caller may change and must remove.
func (r *suite) copyPlatform(ctx context.Context) (string, error) {
	from, err := r.buildPlatform(ctx, r.Tasks)
	if err != nil {
		return "", err
	}
	return copyStore(from)
}

// copyStore returns a data folder with a copy of the graph in another.
func copyStore(from string) (string, error) {
	dir := from + "-copy"
	return dir, errors.Join(os.RemoveAll(dir), copyData(filepath.Join(from, "graph"), filepath.Join(dir, "graph")))
}

// buildStore returns the data folder of a server with n deltas, and builds it if necessary.
func (r *suite) buildStore(ctx context.Context, name string, n int, delta func(i int) graph.Delta) (string, error) {
	return r.buildRegionStore(ctx, name, region, n, delta)
}

// buildRegionStore is buildStore for a given region.
func (r *suite) buildRegionStore(ctx context.Context, name, of string, n int, delta func(i int) graph.Delta) (
	dir string, err error,
) {
	dir = r.path(name)
	done := r.path(name, "whole")
	if _, err := os.Stat(done); err == nil {
		return dir, nil
	}
	if err := os.RemoveAll(dir); err != nil {
		return "", err
	}
	s, err := openStore(r.path(name, "graph"), of)
	if err != nil {
		return "", err
	}
	if err = errors.Join(r.fill(ctx, s, name, of, n, delta), s.Close()); err != nil {
		return "", err
	}
	return dir, os.WriteFile(done, nil, 0o600)
}

func openStore(dir, of string) (*pebble.Store, error) {
	return pebble.Open(dir, pebble.Options{Region: of, Log: slog.New(slog.DiscardHandler)})
}

// fill plans and applies deltas in batches, like a region.
func (r *suite) fill(ctx context.Context, s *pebble.Store, name, of string, n int, delta func(i int) graph.Delta) error {
	const batch = 1000
	began, lastReport := time.Now(), time.Now()
	feeder := graphtest.Feeder{Region: of}
	for from := 0; from < n; from += batch {
		deltas := make([]graph.Delta, min(batch, n-from))
		for i := range deltas {
			deltas[i] = delta(from + i)
		}
		if err := feeder.Feed(ctx, []view.Store{s}, deltas...); err != nil {
			return err
		}
		if time.Since(lastReport) > 5*time.Second {
			lastReport = time.Now()
			r.log("%s: %d of %d", name, from+len(deltas), n)
		}
	}
	r.log("%s: %d in %s", name, n, time.Since(began).Round(time.Millisecond))
	return nil
}

// withStore opens the store in a data folder and calls f with it and a view of it.
func withStore(ctx context.Context, dir string, f func(*pebble.Store, view.View) error) error {
	s, err := openStore(dir+"/graph", region)
	if err != nil {
		return err
	}
	v, err := s.View(ctx, view.At{})
	if err != nil {
		return errors.Join(err, s.Close())
	}
	err = f(s, v)
	return errors.Join(err, v.Close(), s.Close())
}
