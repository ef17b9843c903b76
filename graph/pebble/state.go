package pebble

import (
	"errors"
	"fmt"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/topology"
	"headwater/graph/view"
)

// A state is the graph after one batch. All views that are taken before the next batch share it.
type state struct {
	rows
	// flows is the topology's view of the same mark, nil if there is no topology.
	flows *topology.View
	// rebuilds is that of the store. Cached facts are validated by the versions of one topology, which the next reuses.
	rebuilds uint64

	mu   *sync.Mutex // Store.views, guards refs
	refs int         // number of views, plus one while this is the newest state
}

// publish makes everything that has been applied the newest state. The caller must hold Store.mu, or be opening the
// store.
func (s *Store) publish() error {
	st := &state{mu: &s.views, refs: 1, rebuilds: s.rebuilds}
	st.rows.store, st.rows.snap, st.rows.remote, st.rows.mark = s, s.db.NewSnapshot(), s.remoteSnapshot(), s.mark
	st.rows.unpacked = s.unpacked
	if s.topology != nil {
		st.flows = s.topology.View()
	}
	s.views.Lock()
	old := s.newest
	s.newest = st
	s.views.Unlock()
	if old == nil {
		return nil
	}
	return old.release()
}

// acquire returns the newest state, which the caller must release.
func (s *Store) acquire() (*state, error) {
	s.views.Lock()
	defer s.views.Unlock()
	if s.newest == nil {
		return nil, errClosed
	}
	s.newest.refs++
	return s.newest, nil
}

var errClosed = errors.New("the graph store is closed")

// release ends one use of the state and frees it with the last.
func (st *state) release() error {
	st.mu.Lock()
	st.refs--
	last := st.refs == 0
	st.mu.Unlock()
	if !last {
		return nil
	}
	if st.flows != nil {
		st.flows.Release()
	}
	return st.rows.Close()
}

// A stateView is the reference that one view holds on a state.
type stateView struct {
	*state
	once sync.Once
}

var (
	_ view.RowReader = (*stateView)(nil)
	_ view.RowCache  = (*stateView)(nil)
)

// Close implements view.RowReader.
func (v *stateView) Close() (err error) {
	v.once.Do(func() { err = v.state.release() })
	return err
}

// Topology implements view.RowCache.
func (v *stateView) Topology() view.Topology {
	if v.flows == nil {
		return nil
	}
	return v.flows
}

// TopologyID returns a number that no other topology has, in this process or another.
func (v *stateView) TopologyID() uint64 { return v.rebuilds }

// A cachedValue is a value of view.RowCache, with the rebuilds of the state that has cached it.
type cachedValue struct {
	value    any
	rebuilds uint64
}

// Cached implements view.RowCache.
func (v *stateView) Cached(key uint64) (any, bool) {
	cached, ok := v.store.factsCache.Get(key)
	return cached.value, ok && cached.rebuilds == v.rebuilds
}

// Cache implements view.RowCache.
func (v *stateView) Cache(key uint64, value any, size int) {
	v.store.factsCache.Set(key, cachedValue{value, v.rebuilds}, int64(size))
}

// publishBatch makes a committed batch visible, after updated has returned (see startTopologyUpdate). The caller must
// hold Store.mu.
func (s *Store) publishBatch(b *plan.Batch, updated func() error) error {
	err := updated()
	if err == nil && s.topology != nil {
		err = s.publishTopology(b)
	}
	if errors.Is(err, topology.ErrFull) {
		s.opts.Log.Warn("the flows exceed the memory limit; reading them from the store from now on, which is slower",
			"region", s.opts.Region, "err", err)
		s.topology = nil
	} else if err != nil {
		s.opts.Log.Error("update of the flows in memory failed; reading them from disk from now on, which is slower",
			"region", s.opts.Region, "err", err)
		s.topology = nil
	}
	if err := s.publish(); err != nil {
		return err
	}
	s.maybeCheckpoint()
	return nil
}

// startTopologyUpdate applies the flows of a batch to the topology in the background, while the rows are written. The
// returned function waits for the end, and may be called more than once. Applying a batch again, after a failed write,
// is harmless.
func (s *Store) startTopologyUpdate(b *plan.Batch) (updated func() error) {
	t := s.topology
	if t == nil || len(b.Changes) == 0 {
		return func() error { return nil }
	}
	done := make(chan error, 1)
	go func() {
		for i := range b.Changes {
			t.Apply(&b.Changes[i])
		}
		done <- t.Flush()
	}()
	return sync.OnceValue(func() error { return <-done })
}

// publishTopology updates the aliases of the topology after a batch has been committed, and publishes it.
func (s *Store) publishTopology(b *plan.Batch) error {
	if len(b.Changes) == 0 {
		return nil
	}
	var linked []graph.ID
	for i := range b.Changes {
		c := &b.Changes[i]
		for _, e := range c.Aliases {
			linked = append(linked, e.From, e.To)
		}
		for _, e := range c.Deletions {
			linked = append(linked, e.Node)
		}
	}
	if len(linked) > 0 {
		links := rows{store: s, snap: s.db.NewSnapshot()}
		if err := errors.Join(s.topology.UpdateAliases(&links, linked), links.Close()); err != nil {
			return err
		}
	}
	if err := s.topology.Publish(); err != nil {
		return err
	}
	if s.opts.TopologyBytes == 0 {
		return nil
	}
	if stats := s.topology.Stats(); s.tooLarge(stats) {
		return fmt.Errorf("flows take %d bytes of memory, %d are allowed: %w", stats.Bytes(), s.opts.TopologyBytes,
			topology.ErrFull)
	}
	return nil
}
