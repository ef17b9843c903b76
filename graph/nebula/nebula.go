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

// ModelRevision returns the revision up to which the tags and edges for users have all changes.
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

// hubProbes is the number of vertices that checkHubRows reads. Each may be on another storaged.
const hubProbes = 4

// checkHubRows checks that storaged returns Options.HubRows rows of one vertex, so that an answer with fewer is known
// to be complete. On first use it writes these rows.
func (e *engine) checkHubRows(ctx context.Context) error {
	vids := make([]graph.ID, hubProbes)
	for i := range vids {
		vids[i] = hashID('q', []byte{byte(i)})
	}
	count := func() (fewest int, err error) {
		n := map[graph.ID]int{}
		rows, err := e.query(ctx, contributorsTable, false, goFrom(&tables[contributorsTable], false),
			map[string]any{"ids": vidTexts(vids)})
		for i := range rows {
			n[rows[i].key.src]++
		}
		fewest = e.opts.HubRows
		for _, v := range vids {
			fewest = min(fewest, n[v])
		}
		return fewest, err
	}
	n, err := count()
	if err != nil || n == e.opts.HubRows {
		return err
	}
	var w statementWriter
	for _, v := range vids {
		for i := range e.opts.HubRows {
			k := rowKey{table: contributorsTable, src: v, dst: v, rank: int64(i)}
			w.beginRow(insertHeads[k.table])
			w.text = append(k.text(w.text), `:("",0)`...)
		}
	}
	if err := e.pool.send(ctx, w.statements()...); err != nil {
		return err
	}
	if n, err = count(); err == nil && n < e.opts.HubRows {
		err = fmt.Errorf("storaged returns only %d of %d rows of one vertex: "+
			"set its max_edge_returned_per_vertex to at least %d", n, e.opts.HubRows, e.opts.HubRows)
	}
	return err
}
