package pebble

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"slices"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph/pebble/disk"
	"headwater/graph/plan"
)

// A Journal is a RemoteStore that also keeps everything that batches write to the directory, so that a lost directory can be
// rebuilt. It does not interpret these writes: a new kind of local row needs no change there.
type Journal interface {
	RemoteStore
	// Attach is called before Open. It may rebuild the directory.
	Attach(ctx context.Context, d Directory) error
	// Commit is called after Write, which may leave its work to it. It makes the batch durable in the remote store, together
	// with the chunks of the local batch. It returns private entries, which are committed with the local batch.
	Commit(ctx context.Context, chunks [][]byte) (private []LocalEntry, err error)
	// Run does background work from when the store is open until ctx ends.
	Run(ctx context.Context, s *Store)
}

// journaled reports whether a journal has the row with a key. Copies are a cache, and the rest belongs to this directory alone.
func journaled(k []byte) bool {
	return k[0] != spaceCopy && k[0] != spacePrivate && !bytes.Equal(k, metaStoreID)
}

// commitJournal passes a local batch to the journal, if there is one, and adds the journal's private entries to it.
func (s *Store) commitJournal(ctx context.Context, w *pebble.Batch) error {
	j, ok := s.opts.Remote.(Journal)
	if !ok {
		return nil
	}
	var chunks [][]byte
	for chunk, err := range chunksOf(func(c *chunker) error {
		return eachWrite(w.Repr(), func(kind pebble.InternalKeyKind, k, v []byte) error {
			if !journaled(k) {
				return nil
			}
			return errors.Join(c.add(kind, k, v), c.endGroup())
		})
	}) {
		if err != nil {
			return err
		}
		chunks = append(chunks, chunk)
	}
	private, err := j.Commit(ctx, chunks)
	setEntries(w, spacePrivate, private)
	return err
}

// A Directory is the local part of a store, as its Journal sees it.
type Directory struct {
	// ID is what RemoteStore.Open gets as storeID.
	ID string
	// Empty is set if no batch has been committed. Marked is set if the directory is marked for a rebuild; see MarkForRebuild.
	Empty, Marked bool

	s *Store
}

// Private yields the private entries whose keys have a prefix, from a key on. They are only valid until the next one.
func (d Directory) Private(prefix, from []byte) iter.Seq2[LocalEntry, error] {
	return func(yield func(LocalEntry, error) bool) {
		err := scanFrom(d.s.db, append(inSpace(spacePrivate), prefix...), from, func(rest, v []byte) (bool, error) {
			return yield(LocalEntry{Key: rest, Value: v}, nil), nil
		})
		if err != nil {
			yield(LocalEntry{}, err)
		}
	}
}

// SetPrivate durably changes private entries apart from a batch.
func (d Directory) SetPrivate(entries []LocalEntry) error {
	b := d.s.db.NewBatch()
	setEntries(b, spacePrivate, entries)
	return b.Commit(pebble.Sync)
}

// Checkpoint calls emit with chunks that have all journaled rows of the newest state. It returns the value that a private entry
// had in this state.
func (d Directory) Checkpoint(private []byte, emit func(chunk []byte) error) (value []byte, err error) {
	d.s.mu.Lock()
	snap := d.s.db.NewSnapshot()
	d.s.mu.Unlock()
	defer func() { err = errors.Join(err, snap.Close()) }()
	c := chunker{emit: emit}
	if err := scan(snap, nil, func(k, v []byte) (bool, error) {
		if journaled(k) {
			c.set(k, v)
		}
		return true, c.endGroup()
	}); err != nil {
		return nil, err
	}
	if err := c.flush(); err != nil {
		return nil, err
	}
	return get(snap, append(inSpace(spacePrivate), private...))
}

// Rebuild replaces the rows of the directory by those of a checkpoint and of the batches after it, and by private entries. It
// may only be called by Attach. If it is interrupted, the directory stays marked for a rebuild.
func (d Directory) Rebuild(chunks iter.Seq2[[]byte, error], private ...LocalEntry) error {
	s := d.s
	if err := writeRebuildMark(s.opts.FS, s.dir); err != nil {
		return err
	}
	if err := s.opts.FS.Remove(s.opts.FS.PathJoin(s.dir, checkpointName)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	first := s.db.NewBatch()
	_ = first.DeleteRange([]byte{0}, []byte{0xff}, nil) // an error is reported by Commit
	s.setIdentity(first)
	set(first, metaStoreID, []byte(d.ID))
	setEntries(first, spacePrivate, private)
	if err := first.Commit(pebble.NoSync); err != nil {
		return err
	}
	for chunk, err := range chunks {
		if err != nil {
			return err
		}
		b := s.db.NewBatch()
		if err := b.SetRepr(chunk); err != nil {
			return err
		}
		if err := b.Commit(pebble.NoSync); err != nil {
			return err
		}
	}
	if err := s.db.LogData(nil, pebble.Sync); err != nil {
		return err
	}
	if err := s.opts.FS.Remove(s.opts.FS.PathJoin(s.dir, rebuildMark)); err != nil {
		return err
	}
	return syncDir(s.opts.FS, s.dir)
}

// Converting reports whether the store may still read flows, columns or contributors from the remote store.
func (d Directory) Converting() bool { return d.s.Converting() }

// Tidy commits a batch without changes, in which the journal can do what it has postponed.
func (d Directory) Tidy(ctx context.Context) error {
	return d.s.rewrite(ctx, plan.Batch{}, func(*applier) error { return nil })
}

// rebuildMark is the name of the file that marks a directory for a rebuild.
const rebuildMark = "REBUILD"

// MarkForRebuild makes the next store that opens a directory rebuild it from its Journal, whichever directory that has served
// so far. It creates the directory if necessary, and returns an error if it has a graph without a remote store.
func MarkForRebuild(dir string, o Options) error {
	o.defaults()
	if files, _ := o.FS.List(dir); len(files) > 0 && !slices.Contains(files, rebuildMark) {
		db, err := disk.Open(dir, pebbleOptions(&o), o.Log)
		if err != nil {
			return fmt.Errorf("open graph store in %s: %w", dir, err)
		}
		id, err := get(db, metaStoreID)
		if err = errors.Join(err, db.Close()); err != nil {
			return err
		}
		if id == nil {
			return fmt.Errorf("%s has a complete local graph, without a remote store", dir)
		}
	}
	return writeRebuildMark(o.FS, dir)
}

func writeRebuildMark(files vfs.FS, dir string) error {
	if err := files.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	name := files.PathJoin(dir, rebuildMark)
	if _, err := files.Stat(name); err == nil {
		return nil
	}
	f, err := files.Create(name, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	_, err = f.Write([]byte("The graph is in NebulaGraph. This folder is rebuilt from there when it is opened.\n"))
	return errors.Join(err, f.Sync(), f.Close(), syncDir(files, dir))
}

func syncDir(files vfs.FS, dir string) error {
	d, err := files.OpenDir(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

// isMarked reports whether the directory is marked for a rebuild.
func (s *Store) isMarked() bool {
	_, err := s.opts.FS.Stat(s.opts.FS.PathJoin(s.dir, rebuildMark))
	return err == nil
}

// attachRemote gives the directory its ID, and lets a journal rebuild it.
func (s *Store) attachRemote(ctx context.Context) error {
	id, err := s.get(metaStoreID)
	if err != nil {
		return err
	}
	if id == nil && s.mark.Position > 0 {
		return errors.New("it has a complete local graph, without a remote store: `headwater backup` and `restore` move it")
	}
	marked := s.isMarked()
	if id == nil || marked {
		id = []byte(newStoreID())
		if err := s.db.Set(metaStoreID, id, pebble.Sync); err != nil {
			return err
		}
	}
	s.id = string(id)
	j, ok := s.opts.Remote.(Journal)
	if !ok {
		return nil
	}
	ordinal, err := s.get(metaOrdinal)
	if err != nil {
		return err
	}
	if err := j.Attach(ctx, Directory{ID: s.id, Empty: ordinal == nil, Marked: marked, s: s}); err != nil {
		return err
	}
	s.mark, err = readMark(s.db)
	return err
}
