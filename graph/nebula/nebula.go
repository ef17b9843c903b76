package nebula

import (
	"context"
	"fmt"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
)

// A Store is a graph whose large rows are in NebulaGraph and whose other rows are in a local directory.
type Store struct {
	*pebble.Store
	e *engine
}

var _ view.Store = (*Store)(nil)

// Open opens the graph with directory dir, or creates it. With Options.Init it also creates the space, which can take up to a
// minute to become usable, or migrates one of an earlier layout; Open waits for that. A space belongs to one directory. Open
// refuses others, except for an empty one with Options.TakeOver, and one that pebble.MarkForRebuild has marked.
func Open(ctx context.Context, dir string, o Options) (*Store, error) {
	if err := migrate(ctx, dir, o); err != nil {
		return nil, fmt.Errorf("open the graph in NebulaGraph: %w", err)
	}
	return open(ctx, dir, o)
}

// open is Open without a migration.
func open(ctx context.Context, dir string, o Options) (*Store, error) {
	p, err := dial(ctx, &o)
	if err != nil {
		return nil, fmt.Errorf("open the graph in NebulaGraph: %w", err)
	}
	if err := ensureSchema(ctx, p); err != nil {
		p.close()
		return nil, fmt.Errorf("open the graph in NebulaGraph: %w", err)
	}
	e := newEngine(p, tables)
	e.cache, e.health = newCache(o.CacheBytes), newHealth()
	s, err := pebble.OpenContext(ctx, dir, o.local(e))
	if err != nil {
		return nil, err
	}
	return &Store{Store: s, e: e}, nil
}

// local returns the options of the directory.
func (o *Options) local(remote pebble.RemoteStore) pebble.Options {
	f := o.Local
	f.Region, f.OnDisk, f.TopologyBytes, f.Log, f.Remote = o.Region, o.OnDisk, o.TopologyBytes, o.Log, remote
	return f
}

// Fenced returns a channel that is closed once another process has taken the space over. That is noticed within about a second
// if NebulaGraph can be reached. From then on, batches and all reads of NebulaGraph fail with [ErrFenced].
func (s *Store) Fenced() <-chan struct{} { return s.e.health.fenced }

// Ping returns an error if the space can't be read. It sends one small statement, which no cache answers.
func (s *Store) Ping(ctx context.Context) error {
	_, err := s.e.blobs(ctx, []graph.ID{intentKey{}.blob(0)})
	return err
}

// ModelRevision returns the revision up to which the tags and edges for users have all changes, or 0 with Options.NoModel.
func (s *Store) ModelRevision() uint64 { return s.e.model.revision.Load() }

// Counts are statistics of the requests to NebulaGraph since the store was opened.
type Counts struct {
	// Statements counts the statements that were sent, including retries, and Rows the rows that were read.
	Statements, Rows uint64
	// Hits and Misses count lookups in the cache of flows.
	Hits, Misses uint64
}

// Counts returns the current statistics.
func (s *Store) Counts() Counts {
	c := Counts{Statements: s.e.pool.statements(), Rows: s.e.rowsRead.Load()}
	if s.e.cache != nil {
		c.Hits, c.Misses = s.e.cache.hits.Load(), s.e.cache.misses.Load()
	}
	return c
}
