package pebble

import (
	"context"
	"fmt"
	"maps"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/memory"
)

// Apply implements view.Store: it writes the batch and its mark atomically.
func (s *Store) Apply(ctx context.Context, b plan.Batch) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if b.Mark.Position <= s.mark.Position {
		return nil
	}
	return s.apply(ctx, b, nil)
}

// rewrite applies a batch that does not come from the log, with the rows that extra writes. The mark stays.
func (s *Store) rewrite(ctx context.Context, b plan.Batch, extra func(*applier) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	b.Mark = s.mark
	return s.apply(ctx, b, extra)
}

// apply writes a batch. If extra is not nil, it writes further rows, and the changes count as no revisions. The caller must
// hold Store.mu.
func (s *Store) apply(ctx context.Context, b plan.Batch, extra func(*applier) error) error {
	a := &s.applier
	updated := func() error { return nil }
	if s.opts.Remote == nil {
		updated = s.startTopologyUpdate(&b)
	} else {
		a.remote.reset()
	}
	done := false
	defer func() {
		_ = updated() // publishBatch reports the error
		if !done {
			a.forgetKnown()
			s.exists.doubt(maps.Keys(a.newNames))
		}
		a.reset()
	}()
	if err := s.prepareRows(ctx, &b); err != nil {
		return fmt.Errorf("read the rows of the batch up to %d: %w", b.Mark.Position, err)
	}
	revision := s.mark.Revision
	for i := range b.Changes {
		c := &b.Changes[i]
		if err := a.change(c); err != nil {
			return fmt.Errorf("apply change of %s by %s: %w", c.Key.Subject, c.Key.Origin, err)
		}
		if c.Visible() && extra == nil {
			revision++
			entry := Change{Position: b.Mark.Position, Contribution: c.Key, Nodes: changedNodes(c)}
			a.set(a.newKey(spaceChange).u64(revision), entry.encode()...)
		}
	}
	a.archives(b.Archives)
	written := make(map[*plan.Record]bool, len(b.Refreshes)) // the refreshes of a long record share it
	for i, t := range b.Refreshes {
		if written[t.Record] {
			t.Record = nil
		}
		written[t.Record] = true
		if err := a.refresh(&t); err != nil {
			return fmt.Errorf("apply touch of %s by %s: %w", b.Refreshes[i].Key.Subject, b.Refreshes[i].Key.Origin, err)
		}
	}
	if err := a.forget(&b.Expired); err != nil {
		return fmt.Errorf("remove expired names: %w", err)
	}
	for i := range b.Stream {
		a.set(a.newKey(spaceStream).u64(b.Stream[i].Sequence), b.Stream[i].Value...)
		if edits := b.Stream[i].Edits; len(edits) > 0 {
			a.set(a.newKey(spaceEdits).u64(b.Stream[i].Sequence), edits...)
		}
	}
	if extra != nil {
		if err := extra(a); err != nil {
			return err
		}
	}
	if a.remote != nil {
		a.writeCopies()
		if err := a.excludeUnnamed(); err != nil {
			return err
		}
	}
	if !s.hasPackedFormat || s.unpacked != nil {
		a.writeFormat()
	}
	a.set(a.copyKey(metaMark), key(nil).u64(b.Mark.Position).u64(b.Mark.Revision)...)
	w, err := a.batch()
	defer func() { _ = w.Close() }() // this only releases memory
	if err != nil {
		return err
	}
	editLogCopy(w, b.LogEdits)
	// Remove old entries of the change log, a thousand at a time.
	if keep := s.opts.KeepChanges; revision > keep && revision/1000 != s.mark.Revision/1000 {
		_ = w.DeleteRange(inSpace(spaceChange), inSpace(spaceChange).u64(revision-keep), nil)
	}
	s.exists.add(a.newNames, a.newDeletions)
	if err := s.commit(ctx, &b, w); err != nil {
		return fmt.Errorf("apply batch up to %d: %w", b.Mark.Position, err)
	}
	s.mark, s.hasPackedFormat, s.unpacked = b.Mark, true, a.packer.unpacked
	a.trimKnown()
	done = true
	if s.opts.Remote != nil {
		// Only now: if the write had failed, the region might have sent a different batch instead.
		updated = s.startTopologyUpdate(&b)
	}
	if err := s.publishBatch(&b, updated); err != nil || len(b.Expired.Names) == 0 {
		return err
	}
	if err := s.releaseNames(ctx); err != nil { // the batch has been applied nevertheless
		s.opts.Log.Warn("freeing the memory of expired names failed", "region", s.opts.Region, "err", err)
	}
	return nil
}

// An applier turns planned changes into writes of one batch.
type applier struct {
	writer
	packer packer
	// These are known to be in the store, or in the current batch, so that they need not be read or written again:
	// column paths, columns by their columnPrint, and words. They are caches, not complete.
	paths   map[string]struct{}
	columns map[uint64]struct{}
	words   map[string]struct{}
	exists  *existenceFilter
	// newNames, with their hashes, and newDeletions are what the batch adds to the existence filter.
	newNames     map[graph.ID]uint64
	newDeletions []graph.ID
	remote       *remoteBatch // nil if the large rows are stored locally
	encoded      []byte       // a buffer for one value
}

func newApplier(db *pebble.DB, t *existenceFilter) applier {
	a := applier{writer: writer{db: db, readable: map[string][]byte{}}, exists: t, newNames: map[graph.ID]uint64{}}
	a.forgetKnown()
	return a
}

// reset prepares the applier for the next batch.
func (a *applier) reset() {
	a.writer.reset()
	clear(a.newNames)
	a.newDeletions = a.newDeletions[:0]
}

// forgetKnown clears what is known to be in the store, after a batch was not written.
func (a *applier) forgetKnown() {
	a.paths, a.columns, a.words = map[string]struct{}{}, map[uint64]struct{}{}, map[string]struct{}{}
}

// knownEntryBytes is roughly the memory for one entry in each of these caches. A column takes far less than the others,
// so their cache has columnsPerEntry times as many.
const knownEntryBytes, columnsPerEntry = 256, 6

// trimKnown clears the caches that have grown too large.
func (a *applier) trimKnown() {
	maxKnown := int(memory.Known.Bytes() / knownEntryBytes)
	if len(a.paths) > maxKnown {
		clear(a.paths)
	}
	if len(a.columns) > columnsPerEntry*maxKnown {
		clear(a.columns)
	}
	if len(a.words) > maxKnown {
		clear(a.words)
	}
}

// change writes the rows of a change.
func (a *applier) change(c *plan.Change) error {
	if a.remote != nil {
		a.remote.add(*c)
	} else {
		a.largeRows(c)
	}
	if err := a.packRows(c); err != nil {
		return err
	}
	for _, e := range c.Aliases {
		a.setIf(e.Put, a.newKey(spaceAlias).id(e.From).id(e.To).contribution(c.Key))
		a.setIf(e.Put, a.newKey(spaceAliasReverse).id(e.To).id(e.From).contribution(c.Key))
	}
	for _, e := range c.Deletions {
		if err := a.deletions(e); err != nil {
			return err
		}
	}
	for i := range c.Names {
		if err := a.name(&c.Names[i], c.NameIDs[i]); err != nil {
			return err
		}
	}
	if a.remote != nil {
		return a.editCopies(c)
	}
	return nil
}

// largeRows writes those rows of a change that a remote store would keep.
func (a *applier) largeRows(c *plan.Change) {
	for h, b := range c.PutParts {
		a.set(a.newKey(spacePart).id(c.Key.Subject).text(c.Key.Origin).u64(h), b...)
	}
	for _, h := range c.DropParts {
		a.delete(a.newKey(spacePart).id(c.Key.Subject).text(c.Key.Origin).u64(h))
	}
	for i := range c.Facts {
		e := &c.Facts[i]
		if e.OldFacts != nil {
			a.encoded = graph.AppendFacts(a.encoded[:0], e.OldFacts)
			a.delete(a.factsKey(e, a.encoded, e.OldFrom, c.Key))
		}
		if e.Facts != nil {
			a.encoded = graph.AppendFacts(a.encoded[:0], e.Facts)
			a.set(a.factsKey(e, a.encoded, e.From, c.Key), a.encoded...)
		}
	}
}

// factsKey returns the key of reported facts. Rows with equal facts are adjacent, the newest first.
func (a *applier) factsKey(e *plan.FactsEdit, facts []byte, from int64, by graph.Key) key {
	return a.newKey(spaceFacts).id(e.Node).byte(e.Rank).u64(hash(facts)).u64(^uint64(from)).contribution(by)
}

// deletions replaces the deletions of a node, and the reverse aliases of its renamings.
func (a *applier) deletions(e plan.DeletionsEdit) error {
	k := a.newKey(spaceDeletions).id(e.Node)
	b, err := a.get(k)
	if err != nil {
		return err
	}
	var previous plan.Deletions
	if b != nil {
		if previous, err = plan.DecodeDeletions(b); err != nil {
			return err
		}
	}
	if len(e.Deletions) == 0 {
		a.setReadable(k, nil)
	} else {
		a.setReadable(k, plan.AppendDeletions(nil, e.Deletions))
		a.newDeletions = append(a.newDeletions, e.Node)
	}
	for _, l := range []struct {
		deletions plan.Deletions
		put       bool
	}{{previous, false}, {e.Deletions, true}} {
		for _, p := range l.deletions {
			if !p.RenamedTo.IsZero() {
				a.setIf(l.put, a.newKey(spaceAliasReverse).id(p.RenamedTo.ID()).id(e.Node).contribution(renameKey))
			}
		}
	}
	return nil
}

// refresh writes a contribution's record, and the facets and partitions that were observed.
func (a *applier) refresh(t *plan.Refresh) error {
	if a.remote != nil {
		return a.remoteRecord(t)
	}
	if t.Record != nil {
		k := a.newKey(spaceRecord).contribution(t.Key)
		if len(t.Record.Runs) == 0 {
			a.delete(k)
		} else {
			a.beginValue(k)
			a.buf = plan.AppendRecord(a.buf, t.Record)
			a.endValue()
		}
	}
	for i := range t.Observed {
		s := &t.Observed[i]
		id := s.Name.ID()
		err := graph.EachFacet(s.Facets, func(name string, facet []byte) {
			a.beginValue(append(a.newKey(spaceObserved).id(id), name...))
			a.buf = append(a.buf.u64(uint64(t.Time)), facet...)
			a.endMerge()
		})
		if err != nil {
			return err
		}
		for _, p := range s.Partitions {
			a.beginValue(append(a.newKey(spacePartition).id(id), p...))
			a.buf = a.buf.u64(uint64(t.Time))
			a.endMerge()
		}
	}
	return nil
}
