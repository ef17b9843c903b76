package pebble

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A remoteBatch collects the information that a RemoteStore needs about the current batch.
type remoteBatch struct {
	info        BatchInfo
	recordIndex map[graph.Key]int // index in info.Records
	// lists caches lists of flows that the local index has for certain.
	lists map[graph.ID]uint16
	// copies has the copies of all names whose remote rows the batch changes, nil for those that will be deleted.
	copies map[graph.ID]*nameCopy
	// copyBytes is their size once they are written. copyNew is set if new names get a copy.
	copyBytes int
	copyNew   bool
}

func (w *remoteBatch) reset() {
	w.info, w.recordIndex, w.copies = BatchInfo{}, map[graph.Key]int{}, map[graph.ID]*nameCopy{}
	w.copyBytes = 0
}

// openRemote opens the remote store with the contents of the local directory.
func (s *Store) openRemote(ctx context.Context) error {
	b, err := s.get(metaOrdinal)
	if err != nil {
		return err
	}
	if b != nil {
		s.ordinal = binary.BigEndian.Uint64(b)
	}
	if err := s.checkCopies(); err != nil {
		return err
	}
	s.copyable = s.mark
	s.limitCopies(s.opts.CopyBytes + 1) // their size is not known yet
	s.applier.remote = &remoteBatch{lists: map[graph.ID]uint16{}, copyNew: s.opts.CopyBytes == 0}
	return s.opts.Remote.Open(ctx, s.id, s.ordinal, s.localEntries())
}

// localEntries yields the entries of the remote store.
func (s *Store) localEntries() iter.Seq2[LocalEntry, error] {
	return func(yield func(LocalEntry, error) bool) {
		err := scan(s.db, inSpace(spaceLocalEntry), func(rest, v []byte) (bool, error) {
			return yield(LocalEntry{Key: bytes.Clone(rest), Value: bytes.Clone(v)}, nil), nil
		})
		if err != nil {
			yield(LocalEntry{}, err)
		}
	}
}

// commit writes a batch. With a remote store, the remote rows are written first; they become visible with the local
// commit, which is synced to disk.
func (s *Store) commit(ctx context.Context, b *plan.Batch, w *pebble.Batch) error {
	e := s.opts.Remote
	if e == nil {
		return w.Commit(pebble.NoSync)
	}
	n := s.ordinal + 1
	before, err := e.Prepare(ctx, n, b, &s.applier.remote.info)
	if err != nil {
		return err
	}
	if len(before) > 0 {
		first := s.db.NewBatch()
		setEntries(first, spaceLocalEntry, before)
		if err := first.Commit(pebble.Sync); err != nil {
			return err
		}
	}
	with, err := e.Write(ctx)
	if err != nil {
		return err
	}
	setEntries(w, spaceLocalEntry, with)
	set(w, metaOrdinal, key(nil).u64(n))
	set(w, metaCopies, key(nil).u64(n))
	if err := s.commitJournal(ctx, w); err != nil {
		return err
	}
	s.copying.Lock()
	defer s.copying.Unlock()
	s.copyable = graph.Mark{} // until it is known that the batch was committed
	if err := w.Commit(pebble.Sync); err != nil {
		return err
	}
	s.copyable = b.Mark
	s.limitCopies(int64(s.applier.remote.copyBytes))
	s.ordinal = n
	e.Committed()
	return nil
}

func setEntries(w *pebble.Batch, space byte, entries []LocalEntry) {
	for _, n := range entries {
		k := append(inSpace(space), n.Key...)
		if n.Value == nil {
			_ = w.Delete(k, nil)
		} else {
			set(w, k, n.Value)
		}
	}
}

// remoteSnapshot returns the remote rows of the last applied batch, nil if there is no remote store.
func (s *Store) remoteSnapshot() RemoteSnapshot {
	if s.opts.Remote == nil {
		return nil
	}
	return s.opts.Remote.Snapshot()
}

// currentRows returns the rows of the last applied batch.
func (s *Store) currentRows() *rows {
	return &rows{store: s, snap: s.db.NewSnapshot(), remote: s.remoteSnapshot(), mark: s.mark}
}

// recordLists adds to the local index which lists of flows the change's nodes have.
func (a *applier) recordLists(c *plan.Change) {
	for i := range c.Flows {
		e := &c.Flows[i]
		if e.Targets == nil {
			continue
		}
		lists := listBit(e.Row.Layer, e.Row.Dir, false)
		if slices.ContainsFunc(e.Targets, func(t graph.Target) bool { return t.Coarse }) {
			lists |= listBit(e.Row.Layer, e.Row.Dir, true)
		}
		if a.remote.lists[e.Row.Node]&lists == lists {
			continue
		}
		a.remote.lists[e.Row.Node] |= lists
		a.beginValue(a.newKey(spaceLists).id(e.Row.Node))
		a.buf = binary.BigEndian.AppendUint16(a.buf, lists)
		a.endMerge()
	}
}

// listBit returns the bit for the flows of a layer and direction; coarse selects the bit that says that some of them
// are coarse.
func listBit(layer graph.Layer, dir graph.Direction, coarse bool) uint16 {
	bit := 2 * (layer - graph.TableLayer)
	if dir == graph.Upstream {
		bit++
	}
	if coarse {
		bit += 8
	}
	return 1 << bit
}

// A listsMerger combines the list bits of a node.
type listsMerger uint16

func newListsMerger(value []byte) (pebble.ValueMerger, error) {
	o := new(listsMerger)
	return o, o.MergeNewer(value)
}

// MergeNewer implements pebble.ValueMerger.
func (o *listsMerger) MergeNewer(value []byte) error {
	if len(value) != 2 {
		return fmt.Errorf("list bits of %d bytes: %w", len(value), graph.ErrFormat)
	}
	*o |= listsMerger(binary.BigEndian.Uint16(value))
	return nil
}

// MergeOlder implements pebble.ValueMerger.
func (o *listsMerger) MergeOlder(value []byte) error { return o.MergeNewer(value) }

// Finish implements pebble.ValueMerger.
func (o *listsMerger) Finish(bool) ([]byte, io.Closer, error) {
	return binary.BigEndian.AppendUint16(nil, uint16(*o)), nil, nil
}

// remoteName is name for a remote store: the local row only has a hash, to detect two names with one ID.
func (a *applier) remoteName(n *graph.Name, id graph.ID) error {
	if have, ok := a.names[id]; ok {
		if have != *n {
			return fmt.Errorf("names %s and %s share the id %s", have, n, id)
		}
		return nil
	}
	sum := key(nil).u64(hash(graph.AppendName(nil, n)))
	var have []byte
	if a.exists.hasName(id) {
		var err error
		if have, err = a.get(a.newKey(spaceName).id(id)); err != nil {
			return err
		}
	}
	switch {
	case have == nil:
		a.setReadable(a.newKey(spaceName).id(id), sum)
		a.indexText(view.SearchText(*n), id)
		a.newNames = append(a.newNames, id)
		a.remote.info.Names, a.remote.info.NameIDs = append(a.remote.info.Names, *n), append(a.remote.info.NameIDs, id)
		a.dropCopy(id) // so that it is not looked for
		if a.remote.copyNew {
			a.remote.copies[id] = &nameCopy{name: *n}
		}
	case !bytes.Equal(have, sum):
		return fmt.Errorf("name %s and another name share the id %s", n, id)
	}
	a.names[id] = graph.Name{Kind: n.Kind, Region: strings.Clone(n.Region), Namespace: strings.Clone(n.Namespace),
		Name: strings.Clone(n.Name)}
	return nil
}

// noteObserved lists a node with observations if it has no name, so that a dump finds it. A run that has not completed may report
// such a node.
func (a *applier) noteObserved(id graph.ID) {
	if _, named := a.names[id]; !named && (id.IsColumn() || !a.exists.hasName(id)) {
		a.set(a.newKey(spaceUnnamed).id(id))
	}
}

// remoteRecord stores the hash of a contribution's record, and passes the record on to the remote store.
func (a *applier) remoteRecord(t *plan.Refresh) error {
	for i := range t.Observed {
		a.noteObserved(t.Observed[i].Name.ID())
	}
	if t.Record == nil {
		return nil
	}
	if len(t.Record.Runs) == 0 || preventsCopy(t.Record) {
		a.dropCopy(t.Key.Subject)
	}
	w := a.remote
	i, ok := w.recordIndex[t.Key]
	if !ok {
		b, err := get(a.db, recordKey(t.Key))
		if err != nil {
			return err
		}
		e := RecordEdit{Key: t.Key}
		if b != nil {
			e.OldHash = binary.BigEndian.Uint64(b)
		}
		i = len(w.info.Records)
		w.recordIndex[t.Key], w.info.Records = i, append(w.info.Records, e)
	}
	e := &w.info.Records[i]
	if len(t.Record.Runs) == 0 {
		e.Record, e.NewHash = nil, 0
		a.delete(a.newKey(spaceRecord).contribution(t.Key))
		return nil
	}
	e.Record = plan.AppendRecord(nil, t.Record)
	e.NewHash = max(hash(e.Record), 1)
	a.set(a.newKey(spaceRecord).contribution(t.Key), key(nil).u64(e.NewHash)...)
	return nil
}
