package plan

import (
	"cmp"
	"slices"

	"headwater/graph"
)

// What is derived from a job with hundreds of variants is large, and changes a little with each new variant. Such a
// content is stored in pieces: parts of one run that have no data store in common, and so fold to the content in any
// order. Runs share the pieces that have not changed, and most work only needs to look at the others.

// A Piece is a part of a content. It is shared and must not be modified.
type Piece struct {
	Content *graph.Content
	Hash    uint64

	encoded []byte
	// affected and drops are the results of State.appendAffected.
	affected []graph.ID
	drops    bool
}

// NewPiece returns a piece with a content. Its hash is 0 if the content reports nothing.
func (s *State) NewPiece(c *graph.Content) Piece {
	d := &graph.Delta{Content: *c}
	p := Piece{Content: &d.Content}
	p.encoded, p.Hash = d.Seal()
	p.affected, p.drops = s.appendAffected(nil, p.Content)
	return p
}

// SetPieces gives a delta without a content the one that some results of NewPiece fold to, until it is planned. The
// delta must complete a new run of derived lineage, and no two pieces may list the same data store.
func (s *State) SetPieces(d *graph.Delta, pieces []Piece) {
	info := s.info(d)
	info.pieces = pieces
	for _, p := range pieces {
		info.hash ^= p.Hash
		info.affected, info.drops = append(info.affected, p.affected...), info.drops || p.drops
	}
}

// isInPieces reports whether the parts of the run are pieces. Its content hash then combines theirs.
func (r *Run) isInPieces() bool {
	var hash uint64
	for _, p := range r.Parts {
		hash ^= p.Hash
	}
	return len(r.Parts) > 1 && hash == r.ContentHash
}

// addPieces adds the run of a delta that has pieces, and returns it.
func (c *Contribution) addPieces(d *graph.Delta, info *deltaInfo) *Run {
	run := c.Record.add(d, 0)
	run.Parts, run.ContentHash = make([]Part, len(info.pieces)), info.hash
	for i, p := range info.pieces {
		run.Parts[i] = Part{Hash: p.Hash, First: d.Time, Last: d.Time}
		if c.parts[p.Hash] == nil {
			c.parts[p.Hash] = &storedPart{bytes: p.encoded}
			c.setContent(c.parts[p.Hash], p.Content)
		}
	}
	slices.SortFunc(run.Parts, func(a, b Part) int { return cmp.Compare(a.Hash, b.Hash) })
	return run
}

// putPieces stores and indexes the pieces of a new run that the record did not have.
func (c *Change) putPieces(old, next *Contribution, run *Run) error {
	var known, own []uint64
	for i := old.Record.firstFrom(run.Start) - 1; i >= 0 && known == nil; i-- {
		if before := &old.Record.Runs[i]; before.isInPieces() {
			known = before.hashes(Forever)
		}
	}
	for i := next.Record.firstFrom(run.Start); i < next.Record.firstFrom(run.Start+1); i++ {
		if next.Record.Runs[i].ID == run.ID { // it has not been pruned
			own = run.hashes(Forever)
		}
	}
	var added, replaced []uint64
	c.PutParts = map[uint64][]byte{}
	difference(known, own, cmp.Compare[uint64], func(hash uint64, isNew bool) {
		if !isNew {
			replaced = append(replaced, hash)
		} else if !old.Record.hasPart(hash) {
			added, c.PutParts[hash] = append(added, hash), next.parts[hash].bytes
		}
	})
	if known == nil || len(c.DropParts) > 0 {
		return c.indexAll(old, next)
	}

	m := next.memory.nameSet()
	for i := range replaced {
		if err := m.add(old, replaced[i:i+1], nil); err != nil {
			return err
		}
	}
	for i := range added {
		if err := m.add(next, added[i:i+1], c); err != nil {
			return err
		}
	}
	c.sortIndex()
	return nil
}

// piecesOf returns the pieces of a run.
func (c *Contribution) piecesOf(run *Run) (pieces []Piece, err error) {
	pieces = make([]Piece, len(run.Parts))
	for i := 0; i < len(pieces) && err == nil; i++ {
		pieces[i].Hash = run.Parts[i].Hash
		pieces[i].Content, err = c.part(pieces[i].Hash)
	}
	return pieces, err
}
