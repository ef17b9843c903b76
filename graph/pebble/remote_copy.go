package pebble

import (
	"bytes"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A nameCopy is a local copy of what a remote store has about a name. With it, the first query of three hops takes 0.5
// instead of 23 ms if a statement takes two. There are copies only of names that a contribution mentions, and not of
// processes of which a contribution is deleted or irregular.
//
// A name gets its copy when it is first mentioned, unless Options.CopyBytes is set, or when a reader has read the
// remote rows. A batch updates or deletes the copies of all names whose remote rows it changes, in the same write as
// its mark. So a copy that a snapshot has is always that of the snapshot's state.
type nameCopy struct {
	name  graph.Name
	facts []view.ReportedFacts // of equal facts with the same rank, the newest
}

// maxCopiedFacts limits the facts of a copy, since a batch that changes one of them writes them all. A name with more
// has no copy.
const maxCopiedFacts = 100

// preventsCopy reports whether a record shows in the node of its process. Copies have no records.
func preventsCopy(r *plan.Record) bool { return r.DeletedAt() != 0 || r.IsIrregular() }

func codeNameCopy(c *codec.Coder, n *nameCopy) {
	graph.CodeName(c, &n.name)
	codec.List(c, &n.facts, 6+idLen, func(c *codec.Coder, f *view.ReportedFacts) {
		codec.Small(c, &f.Rank)
		c.Int64(&f.From)
		graph.CodeID(c, &f.Contribution.Subject)
		c.String(&f.Contribution.Origin)
		graph.CodeFacts(c, &f.Facts)
	})
	var columns []plan.ColumnRow // the copies of format 3 have them
	codec.List(c, &columns, 1+idLen, func(c *codec.Coder, r *plan.ColumnRow) {
		graph.CodeID(c, &r.Column)
		c.String(&r.Display)
	})
}

// readCopy returns the copy of a name, or nil if there is none.
func readCopy(from pebble.Reader, id graph.ID) (*nameCopy, error) {
	b, err := get(from, inSpace(spaceCopy).id(id))
	if b == nil || err != nil {
		return nil, err
	}
	n, err := graph.Decode(b, "copy of a name", codeNameCopy)
	return &n, err
}

// editFacts applies an edit of what a contribution reports. It returns false if the result is not known: when facts are
// withdrawn, the copy does not have who else reports the same.
func (n *nameCopy) editFacts(e *plan.FactsEdit, by graph.Key) bool {
	if e.OldFacts != nil {
		i := n.findFacts(e.Rank, e.OldFacts)
		stays := e.Facts != nil && e.From >= e.OldFrom && e.Facts.Equal(e.OldFacts)
		if i < 0 || n.facts[i].Contribution == by && !stays {
			return false
		}
	}
	if e.Facts == nil {
		return true
	}
	f := view.ReportedFacts{Rank: e.Rank, From: e.From, Contribution: by, Facts: *e.Facts}
	i := n.findFacts(f.Rank, &f.Facts)
	if i < 0 {
		n.facts = append(n.facts, f)
		return len(n.facts) <= maxCopiedFacts
	}
	if have := &n.facts[i]; f.From > have.From || f.From == have.From && f.Contribution.Compare(have.Contribution) < 0 {
		*have = f
	}
	return true
}

func (n *nameCopy) findFacts(rank uint8, facts *graph.Facts) int {
	return slices.IndexFunc(n.facts, func(f view.ReportedFacts) bool { return f.Rank == rank && f.Facts.Equal(facts) })
}

// editCopy applies an edit to the copy of a name, if there is one. If edit returns false, the copy will be deleted.
func (a *applier) editCopy(id graph.ID, edit func(*nameCopy) bool) error {
	n, ok := a.remote.copies[id]
	if !ok {
		var err error
		if n, err = readCopy(a.db, id); err != nil {
			return err
		}
	}
	if n != nil && !edit(n) {
		n = nil
	}
	a.remote.copies[id] = n
	return nil
}

func (a *applier) dropCopy(id graph.ID) { a.remote.copies[id] = nil }

// editCopies updates the copies of all names whose remote rows a change affects.
func (a *applier) editCopies(c *plan.Change) error {
	for i := range c.Facts {
		e := &c.Facts[i]
		if err := a.editCopy(e.Node, func(n *nameCopy) bool { return n.editFacts(e, c.Key) }); err != nil {
			return err
		}
	}
	for _, e := range c.Index {
		if !e.Put && !e.Writes {
			a.dropCopy(e.Node) // perhaps this was the last contribution that mentioned it
		}
	}
	return nil
}

// writeCopies writes the copies that the batch has changed. It also deletes those that do not exist, since a reader may
// write one before the batch is committed.
func (a *applier) writeCopies() {
	for id, n := range a.remote.copies {
		if k := a.newKey(spaceCopy).id(id); n == nil {
			a.delete(k)
		} else {
			encoded := graph.Encode(nil, n, codeNameCopy)
			a.set(k, encoded...)
			a.remote.copyBytes += idLen + len(encoded)
		}
	}
}

// keepCopies writes copies that a reader made of the rows of a state. It does nothing if that is not the newest state,
// because a later batch may have changed the rows.
func (s *Store) keepCopies(at graph.Mark, copies map[graph.ID]*nameCopy) {
	if len(copies) == 0 || !s.copying.TryLock() {
		return
	}
	defer s.copying.Unlock()
	if s.copyable != at {
		return
	}
	b := s.db.NewBatch()
	for id, n := range copies {
		set(b, inSpace(spaceCopy).id(id), graph.Encode(nil, n, codeNameCopy))
	}
	size := b.Len()
	if err := b.Commit(pebble.NoSync); err != nil {
		s.opts.Log.Warn("can't keep a copy of remote rows", "region", s.opts.Region, "err", err)
	}
	s.limitCopies(int64(size))
}

// limitCopies notes that copies have been written, and keeps them within Options.CopyBytes. They may have replaced others, so it
// measures them when the limit seems to be reached. If they take more than half of it, it deletes all: those in use return with
// one read, which is cheaper than recording each use. The caller must hold Store.copying, or be opening the store.
func (s *Store) limitCopies(written int64) {
	limit := s.opts.CopyBytes
	s.copyBytes += written
	if limit == 0 || s.copyBytes <= limit {
		return
	}
	var size int64
	err := scan(s.db, inSpace(spaceCopy), func(id, v []byte) (bool, error) {
		size += int64(len(id) + len(v))
		return size <= limit/2, nil
	})
	if err == nil && size > limit/2 {
		size, err = 0, s.db.DeleteRange(inSpace(spaceCopy), prefixEnd(inSpace(spaceCopy)), pebble.NoSync)
	}
	if err != nil {
		s.opts.Log.Warn("can't limit the copies of remote rows", "region", s.opts.Region, "err", err)
		return
	}
	s.copyBytes = size
}

// checkCopies deletes all copies if an earlier version of headwater, which does not update them, has applied batches.
func (s *Store) checkCopies() error {
	last, err := s.get(metaCopies)
	if now := key(nil).u64(s.ordinal); err != nil || bytes.Equal(last, now) {
		return err
	}
	b := s.db.NewBatch()
	if err := b.DeleteRange(inSpace(spaceCopy), prefixEnd(inSpace(spaceCopy)), nil); err != nil {
		return err
	}
	set(b, metaCopies, key(nil).u64(s.ordinal))
	return b.Commit(pebble.Sync)
}

// readCopies adds the names that have a local copy, and returns the others.
func (a *prefetched) readCopies(v *stateView, names []graph.ID) (others []graph.ID, err error) {
	for _, id := range names {
		v.store.reads.Add(1)
		n, err := readCopy(v.snap, id)
		if err != nil {
			return nil, err
		}
		if n == nil {
			others = append(others, id)
			continue
		}
		a.names[id], a.facts[id] = &n.name, n.facts
		// View.Nodes only needs to know that there is a contributor, and that no record has prevented the copy.
		a.contributors[id], a.records[id] = []graph.Key{{}}, nil
	}
	return others, nil
}

// newCopies returns copies of names that have been read from the remote store.
func (a *prefetched) newCopies(names []graph.ID) map[graph.ID]*nameCopy {
	copies := make(map[graph.ID]*nameCopy, len(names))
	for _, id := range names {
		name, facts := a.names[id], a.facts[id]
		if name == nil || len(facts) > maxCopiedFacts || len(facts)+len(a.contributors[id]) == 0 ||
			slices.ContainsFunc(a.records[id], preventsCopy) {
			continue
		}
		copies[id] = &nameCopy{*name, facts}
	}
	return copies
}
