package pebble

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/klauspost/compress/s2"

	"headwater/graph"
	"headwater/graph/topology"
)

// When a store is opened, the topology is loaded from the last checkpoint, and the rows of nodes that have changed
// since are read again. Without a usable checkpoint it is built from all rows. Checkpoints are written when the store
// is closed, and sometimes before, so that opening is fast after a crash too.
const (
	checkpointName = "topology"
	// checkpointChanges is the number of revisions after which a checkpoint is written. Writing them takes at most
	// 1/checkpointShare of the time.
	checkpointChanges = 50_000
	checkpointShare   = 30
)

// loadTopology loads or builds the topology. A graph that is too large for it is served from its rows.
func (s *Store) loadTopology(ctx context.Context) error {
	began := time.Now()
	how := "checkpoint"
	t, err := s.loadCheckpoint(ctx)
	if err != nil {
		// Log the error's text only, without its stack trace.
		s.opts.Log.Info("reading all flows from disk: the checkpoint can't be used",
			"region", s.opts.Region, "err", err.Error())
		how = "rows"
		if t, err = s.buildTopology(ctx); err != nil {
			if errors.Is(err, topology.ErrFull) {
				s.opts.Log.Warn("the graph is too large for memory; reading flows from disk", "region", s.opts.Region)
				return nil
			}
			return err
		}
	}
	stats := t.Stats()
	if s.tooLarge(stats) {
		s.opts.Log.Warn("the flows exceed the memory limit; reading them from the store",
			"region", s.opts.Region, "bytes", stats.Bytes())
		return nil
	}
	s.topology = t
	s.opts.Log.Debug("flows loaded into memory", "region", s.opts.Region, "from", how, "flows", stats.Flows,
		"bytes", stats.Bytes(), "took", time.Since(began))
	return nil
}

func (s *Store) tooLarge(stats topology.Stats) bool {
	return s.opts.TopologyBytes > 0 && stats.Bytes() > s.opts.TopologyBytes
}

func (s *Store) buildTopology(ctx context.Context) (t *topology.Topology, err error) {
	r := s.currentRows()
	defer func() { err = errors.Join(err, r.Close()) }()
	if r.unpacked == nil {
		return topology.Build(ctx, packedRows{r}, s.opts.TopologyBytes)
	}
	return topology.Build(ctx, r, s.opts.TopologyBytes)
}

func (s *Store) loadCheckpoint(ctx context.Context) (*topology.Topology, error) {
	if s.mark == (graph.Mark{}) {
		return topology.New(), nil // an empty store has no checkpoint
	}
	f, err := s.opts.FS.Open(s.opts.FS.PathJoin(s.dir, checkpointName), vfs.SequentialReadsOption)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // it was only read
	content, size, err := checkpointContent(f)
	if err != nil {
		return nil, err
	}
	if limit := s.opts.TopologyBytes; limit > 0 && size > limit { // building stops at the limit, and loading does not
		return nil, fmt.Errorf("it has %d bytes, and flows may take %d", size, limit)
	}
	t, mark, err := topology.Load(content, s.opts.Region)
	if err != nil {
		return nil, err
	}
	if mark.Revision > s.mark.Revision {
		return nil, fmt.Errorf("%w: it is at revision %d, the graph at %d", topology.ErrCheckpoint, mark.Revision,
			s.mark.Revision)
	}
	s.checkpointed = mark
	return t, s.catchUp(ctx, t, mark.Revision)
}

// compressedMagic begins a stream of S2. Earlier releases have not compressed checkpoints.
const compressedMagic = "\xff\x06\x00\x00S2sTwO"

// checkpointContent returns the uncompressed content of a checkpoint file, and its size.
func checkpointContent(f vfs.File) (content io.ReadSeeker, size int64, err error) {
	info, err := f.Stat()
	if err != nil {
		return nil, 0, err
	}
	content = io.NewSectionReader(f, 0, info.Size())
	var head [len(compressedMagic)]byte
	if _, err := f.ReadAt(head[:], 0); err != nil || string(head[:]) != compressedMagic {
		return content, info.Size(), nil // topology.Load says what is wrong with it
	}
	if content, err = s2.NewReader(content).ReadSeeker(true, nil); err != nil {
		return nil, 0, err
	}
	size, err = content.Seek(0, io.SeekEnd)
	return content, size, err
}

// catchUp reads the nodes again that have changed after a revision. It returns an error if rebuilding the topology is
// necessary or cheaper.
func (s *Store) catchUp(ctx context.Context, t *topology.Topology, revision uint64) error {
	changed := map[graph.ID]bool{}
	next := revision + 1
	for c, err := range s.Changes(ctx, revision) {
		if err != nil {
			return err
		}
		if c.Revision != next {
			break
		}
		next++
		for _, id := range c.Nodes {
			changed[id] = true
		}
	}
	if next != s.mark.Revision+1 {
		return fmt.Errorf("%w: changes after revision %d have been deleted", topology.ErrCheckpoint, revision)
	}
	stats := t.Stats()
	if nodes := stats.DataStores + stats.Processes; len(changed) > 1000 && len(changed) > nodes/8 {
		return fmt.Errorf("%w: %d of %d nodes have changed since", topology.ErrCheckpoint, len(changed), nodes)
	}
	if len(changed) == 0 {
		return nil
	}
	ids := make([]graph.ID, 0, len(changed))
	for id := range changed {
		ids = append(ids, id)
	}
	slices.SortFunc(ids, graph.ID.Compare)
	r := s.currentRows()
	err := t.Refresh(ctx, r, ids)
	if err = errors.Join(err, r.Close()); err != nil {
		return err
	}
	return t.Publish()
}

// maybeCheckpoint starts writing a checkpoint in the background if one is due. The caller must hold Store.mu.
func (s *Store) maybeCheckpoint() {
	if s.topology == nil || s.mark.Revision-s.checkpointed.Revision < checkpointChanges ||
		time.Since(s.checkpointedAt) < checkpointShare*s.checkpointTook {
		return
	}
	if !s.checkpointing.TryLock() {
		return // already in progress
	}
	st, err := s.acquire()
	if err != nil {
		s.checkpointing.Unlock()
		return
	}
	s.background.Go(func() {
		defer s.checkpointing.Unlock()
		began := time.Now()
		err := s.writeCheckpoint(st)
		if err = errors.Join(err, st.release()); err != nil {
			s.opts.Log.Error("writing a checkpoint of the flows failed", "region", s.opts.Region, "err", err)
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		if err == nil {
			s.checkpointed = st.rows.mark
		}
		s.checkpointedAt, s.checkpointTook = time.Now(), time.Since(began)
	})
}

// writeCheckpoint saves the topology of a state. It makes the rows durable first, so that the checkpoint is never ahead
// of them.
func (s *Store) writeCheckpoint(st *state) (err error) {
	if err := s.flush(); err != nil {
		return err
	}
	fs, name := s.opts.FS, s.opts.FS.PathJoin(s.dir, checkpointName)
	f, err := fs.Create(name+".new", vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	// A vfs.File may modify what it is given to write, so it must get a copy of what s2 shares among its writers.
	buffer := bufio.NewWriterSize(f, 1<<20)
	w := s2.NewWriter(buffer, s2.WriterAddIndex(), s2.WriterConcurrency(1))
	if err = errors.Join(st.flows.Save(w, s.opts.Region, st.rows.mark), w.Close(), buffer.Flush()); err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	if err := fs.Rename(name+".new", name); err != nil {
		return err
	}
	return syncDir(fs, s.dir)
}

// LinkedNames implements topology.Rows.
func (r *rows) LinkedNames(ctx context.Context, emit func(graph.ID) error) error {
	if err := r.AliasedNames(ctx, graph.ID{}, func(id graph.ID) (bool, error) { return true, emit(id) }); err != nil {
		return err
	}
	return r.scan(inSpace(spaceDeletions), func(rest, _ []byte) (bool, error) {
		id, _ := cutID(rest)
		return true, emit(id)
	})
}

// FlowStats returns the sizes of the topology, and false if flows are not kept in memory. While a batch is applied it
// returns the previous result instead of waiting.
func (s *Store) FlowStats() (topology.Stats, bool) {
	if s.mu.TryLock() {
		var now *topology.Stats
		if s.topology != nil {
			stats := s.topology.Stats()
			now = &stats
		}
		s.flowStats.Store(now)
		s.mu.Unlock()
	}
	if last := s.flowStats.Load(); last != nil {
		return *last, true
	}
	return topology.Stats{}, false
}
