package pebble

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"iter"
	"maps"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
)

// A remoteBatch collects the information that a RemoteStore needs about the current batch.
type remoteBatch struct {
	info        BatchInfo
	recordIndex map[graph.Key]int // index in info.Records
	// changes are those of the batch as the remote store gets them.
	changes []plan.Change
	// rows has the remote packed rows that the batch edits or writes.
	rows map[PartRef][]byte
	// copies has the copies of all names whose remote rows the batch changes, nil for those that will be deleted.
	copies map[graph.ID]*nameCopy
	// copyBytes is their size once they are written. copyNew is set if new names get a copy.
	copyBytes int
	copyNew   bool
}

func (w *remoteBatch) reset() {
	w.info, w.recordIndex, w.copies = BatchInfo{Unobserved: map[graph.ID]bool{}}, map[graph.Key]int{}, map[graph.ID]*nameCopy{}
	w.changes, w.rows, w.copyBytes = nil, map[PartRef][]byte{}, 0
}

// add adds a change without the edits that go into packed rows.
func (w *remoteBatch) add(c plan.Change) {
	c.Flows, c.Columns, c.Index = nil, nil, nil
	w.changes = append(w.changes, c)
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
	s.applier.remote = &remoteBatch{copyNew: s.opts.CopyBytes == 0}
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
	remote := *b
	remote.Changes = s.applier.remote.changes
	before, err := e.Prepare(ctx, n, &remote, &s.applier.remote.info)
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
	return &rows{store: s, snap: s.db.NewSnapshot(), remote: s.remoteSnapshot(), mark: s.mark, unpacked: s.unpacked}
}

// remoteName passes a new name on to the remote store. The local row only has its hash, to detect two names with one ID.
func (a *applier) remoteName(n *graph.Name, id graph.ID) {
	a.remote.info.Names, a.remote.info.NameIDs = append(a.remote.info.Names, *n), append(a.remote.info.NameIDs, id)
	a.dropCopy(id) // so that it is not looked for
	if a.remote.copyNew {
		a.remote.copies[id] = &nameCopy{name: *n}
	}
}

// noteObserved lists a node with observations if it has no name, so that a dump finds it. A run that has not completed may report
// such a node.
func (a *applier) noteObserved(id graph.ID) {
	_, isNew := a.newNames[id]
	if sum, _ := a.exists.nameHash(id); !isNew && (id.IsColumn() || sum == 0) {
		a.set(a.newKey(spaceUnnamed).id(id))
	}
}

// excludeUnnamed takes the new names out of BatchInfo.Unobserved that were observed before they had one. Such rows are
// few, so one iterator finds them faster than a lookup of each name.
func (a *applier) excludeUnnamed() error {
	unobserved := a.remote.info.Unobserved
	if len(unobserved) == 0 {
		return nil
	}
	it, err := a.db.NewIter(&pebble.IterOptions{LowerBound: []byte{spaceUnnamed}, UpperBound: []byte{spaceUnnamed + 1}})
	if err != nil {
		return err
	}
	for _, id := range slices.SortedFunc(maps.Keys(unobserved), graph.ID.Compare) {
		k := inSpace(spaceUnnamed).id(id)
		if !it.SeekGE(k) {
			break
		}
		unobserved[id] = !bytes.Equal(it.Key(), k)
	}
	return errors.Join(it.Error(), it.Close())
}

// remoteRecord stores the hash of a contribution's record, and passes the record on to the remote store.
func (a *applier) remoteRecord(t *plan.Refresh) error {
	for i := range t.Observed {
		id := t.Observed[i].Name.ID()
		if _, isNew := a.newNames[id]; isNew {
			a.remote.info.Unobserved[id] = true // see excludeUnnamed
		}
		a.noteObserved(id)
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
		e := RecordEdit{Key: t.Key}
		if a.exists.hasName(t.Key.Subject) {
			b, err := get(a.db, recordKey(t.Key))
			if err != nil {
				return err
			}
			if b != nil {
				e.OldHash = binary.BigEndian.Uint64(b)
			}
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
