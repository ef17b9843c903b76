package plan

import (
	"iter"
	"maps"
	"slices"

	"headwater/graph"
)

// A Need lists what Plan must read from the store.
type Need struct {
	Contributions []graph.Key
	// Parts are contributions whose parts are all needed; for those in NewestParts the ones that Record.NewestParts
	// lists are enough.
	Parts, NewestParts []graph.Key
	Deletions          []graph.ID
	// Writers are data stores whose writers are needed: every contribution that ever wrote or dropped them.
	Writers []graph.ID
}

// IsZero reports whether nothing is needed.
func (n Need) IsZero() bool {
	return len(n.Contributions)+len(n.Parts)+len(n.NewestParts)+len(n.Deletions)+len(n.Writers) == 0
}

// A State is the part of the store that planning has read, together with the changes planned since. It is not safe for
// concurrent use.
type State struct {
	contributions map[graph.Key]*Contribution // nil: the store has none
	deletions     map[graph.ID]Deletions
	writers       map[graph.ID]map[graph.Key]bool
	// writerChanges are the planned changes to the sets of writers, in order. They are applied again when a set is
	// loaded only afterwards.
	writerChanges map[graph.ID][]writerChange

	// archives has those of the long records. It is nil unless NewBatchState has made the state.
	archives map[graph.Key]*archive
	store    ArchiveReader

	memory planMemory
	// deltas caches what was computed about each delta, since Missing is called repeatedly.
	deltas map[*graph.Delta]*deltaInfo
}

// A writerChange adds a contribution to the writers of a data store, or removes it.
type writerChange struct {
	by     graph.Key
	writes bool
}

// A deltaInfo is what was computed about a delta.
type deltaInfo struct {
	key graph.Key
	// content, encoded and hash are the results of Delta.Seal.
	content graph.Content
	encoded []byte
	hash    uint64
	// pieces, unless nil, take the place of the content.
	pieces []Piece
	// affected and drops are the results of State.appendAffected for the delta's content.
	affected []graph.ID
	drops    bool
	// repeats and dropRun are the results of Record.repeats for forContribution.
	forContribution *Contribution
	repeats         bool
	dropRun         int
}

// NewState returns an empty state.
func NewState() *State {
	return &State{contributions: map[graph.Key]*Contribution{}, deletions: map[graph.ID]Deletions{}, writers: map[graph.ID]map[graph.Key]bool{},
		writerChanges: map[graph.ID][]writerChange{}, deltas: map[*graph.Delta]*deltaInfo{}}
}

// PutContribution adds what the store has for a key: the record, or nil if it has none, and the binary form of its
// parts.
func (s *State) PutContribution(k graph.Key, r *Record, parts map[uint64][]byte) {
	s.PutRecord(k, r)
	s.PutParts(k, parts)
}

// PutRecord is PutContribution without the parts. Few deltas need them; Missing asks for them if this one does.
func (s *State) PutRecord(k graph.Key, r *Record) {
	if _, ok := s.contributions[k]; ok {
		return
	}
	if r == nil {
		s.contributions[k] = nil
		return
	}
	s.set(k, &Contribution{Record: *r, memory: &s.memory})
}

// PutParts adds all parts of a contribution whose record has been added before.
func (s *State) PutParts(k graph.Key, parts map[uint64][]byte) {
	if c := s.contributions[k]; c != nil && c.loaded < allParts {
		c.setParts(parts)
		c.loaded = allParts
	}
}

// PutNewestParts adds the parts that Record.NewestParts lists.
func (s *State) PutNewestParts(k graph.Key, parts map[uint64][]byte) {
	if c := s.contributions[k]; c != nil && c.loaded == noParts {
		c.setParts(parts)
		c.loaded = newestParts
	}
}

// PutDeletions adds the deletions of a data store, nil if it was never deleted.
func (s *State) PutDeletions(node graph.ID, l Deletions) {
	if _, ok := s.deletions[node]; !ok {
		s.deletions[node] = l
	}
}

// HasDeletions reports whether a data store, whose deletions have been loaded, was ever dropped or renamed.
func (s *State) HasDeletions(node graph.ID) bool { return len(s.deletions[node]) > 0 }

// PutWriters adds the contributions that ever wrote or dropped a data store.
func (s *State) PutWriters(node graph.ID, keys []graph.Key) {
	set := s.writers[node]
	if set == nil {
		set = map[graph.Key]bool{}
		s.writers[node] = set
	}
	for _, k := range keys {
		set[k] = true
	}
	for _, w := range s.writerChanges[node] {
		if w.writes {
			set[w.by] = true
		} else {
			delete(set, w.by)
		}
	}
}

// Writers returns the contributions that ever wrote or dropped a data store, in any order. They must have been loaded.
func (s *State) Writers(node graph.ID) iter.Seq[graph.Key] { return maps.Keys(s.writers[node]) }

// info returns what is computed about a delta, computing it on the first call.
func (s *State) info(d *graph.Delta) *deltaInfo {
	k := s.deltas[d]
	if k == nil {
		sealed := *d
		content, hash := sealed.Seal()
		k = &deltaInfo{key: graph.Key{Subject: s.memory.ID(d.Subject), Origin: d.Origin}, content: sealed.Content, encoded: content, hash: hash}
		k.affected, k.drops = s.appendAffected(nil, &k.content)
		s.deltas[d] = k
	}
	return k
}

// Missing returns what must be loaded before d can be planned. Call it again after each load until it returns nothing.
// d must not change in between.
func (s *State) Missing(d *graph.Delta) (Need, error) {
	k := s.info(d)
	if err := s.reach(k.key, d); err != nil {
		return Need{}, err
	}
	c, ok := s.contributions[k.key]
	if !ok {
		return Need{Contributions: []graph.Key{k.key}}, nil
	}
	if d.Task == graph.SetActivity || c != nil && c.archive != nil && c.Record.ignores(d, k.hash) {
		return Need{}, nil
	}
	if c != nil && c.loaded < allParts {
		if n, ok := s.repeats(c, d); ok && c.loaded == noParts {
			return n, nil
		}
		switch {
		case !c.Record.appends(d), c.archive != nil && c.archive.streak >= minStreak:
			return Need{Parts: []graph.Key{k.key}}, nil
		case c.loaded == noParts:
			return Need{NewestParts: []graph.Key{k.key}}, nil
		}
	}
	affected, drops, err := s.affected(c, d)
	if err != nil {
		return Need{}, err
	}
	var n Need
	for _, id := range affected {
		deletions, ok := s.deletions[id]
		if !ok {
			n.Deletions = append(n.Deletions, id)
			continue
		}
		if len(deletions) == 0 && !drops {
			continue
		}
		if c != nil && c.loaded < allParts {
			n.Parts = append(n.Parts, k.key)
		}
		set, ok := s.writers[id]
		if !ok {
			n.Writers = append(n.Writers, id)
			continue
		}
		for w := range set {
			if c, ok := s.contributions[w]; !ok {
				n.Contributions = append(n.Contributions, w)
			} else if c != nil && c.loaded < allParts {
				n.Parts = append(n.Parts, w)
			}
		}
	}
	n.Contributions, n.Parts = sortUnique(n.Contributions, graph.Key.Compare), sortUnique(n.Parts, graph.Key.Compare)
	return n, nil
}

// repeats reports whether planning d would change nothing but the record, as far as that can be determined without
// parts. The need it returns lists the deletions that must be loaded to be certain.
func (s *State) repeats(c *Contribution, d *graph.Delta) (Need, bool) {
	k := s.info(d)
	if k.forContribution != c {
		k.forContribution = c
		k.dropRun, k.repeats = c.Record.repeats(d, k.hash)
	}
	if !k.repeats || k.drops {
		return Need{}, false
	}
	var n Need
	for _, id := range k.affected {
		if deletions, ok := s.deletions[id]; !ok {
			n.Deletions = append(n.Deletions, id)
		} else if len(deletions) > 0 {
			return Need{}, false
		}
	}
	return n, true
}

// affected returns, sorted, the data stores whose deletions may depend on d: all that its run writes. drops is set if
// the run drops or renames any of them. It may then be any, since a run's parts may each report a piece of it.
func (s *State) affected(c *Contribution, d *graph.Delta) (affected []graph.ID, drops bool, err error) {
	k := s.info(d)
	affected, drops = slices.Clone(k.affected), k.drops
	if c != nil && d.Run != "" {
		for i := range c.Record.Runs {
			if c.Record.Runs[i].ID != d.Run {
				continue
			}
			for _, p := range c.Record.Runs[i].Parts {
				content, err := c.part(p.Hash)
				if err != nil {
					return nil, false, err
				}
				var more bool
				affected, more = s.appendAffected(affected, content)
				drops = drops || more
			}
		}
	}
	slices.SortFunc(affected, graph.ID.Compare)
	return slices.Compact(affected), drops, nil
}

// appendAffected appends the data stores that a content writes, drops or renames.
func (s *State) appendAffected(affected []graph.ID, content *graph.Content) (_ []graph.ID, drops bool) {
	for i := range content.Writes {
		w := &content.Writes[i]
		affected = append(append(affected, s.memory.ID(w.Name)), w.AliasTargets(&s.memory.IDCache)...)
		if !w.RenamedFrom.IsZero() {
			affected = append(affected, s.memory.ID(w.RenamedFrom))
		}
		drops = drops || w.Drops()
	}
	return affected, drops
}

// commit adds a planned change to the state.
func (s *State) commit(k graph.Key, next *Contribution, c *Change) {
	s.set(k, next)
	if c == nil {
		return
	}
	for _, e := range c.Deletions {
		s.deletions[e.Node] = e.Deletions
	}
	for _, e := range c.Index {
		if !e.Writes {
			continue
		}
		s.writerChanges[e.Node] = append(s.writerChanges[e.Node], writerChange{k, e.Put})
		if s.writers[e.Node] != nil {
			s.PutWriters(e.Node, nil)
		}
	}
}

// Current returns the content that a contribution reports now, and the newest run that reported it. content is nil if
// there is none. The parts must have been loaded, as they are after a delta of the contribution was planned in full.
func (s *State) Current(k graph.Key) (content *graph.Content, run Run, provisional bool, err error) {
	c, now, err := s.current(k)
	if now == nil || err != nil {
		return nil, run, false, err
	}
	content, err = c.content(now)
	return content, c.Record.Runs[now.run], now.Provisional, err
}

// CurrentRuns returns the contents that add up to what [State.Current] returns, one for each run, and the index of the newest.
func (s *State) CurrentRuns(k graph.Key) (contents []*graph.Content, newest int, err error) {
	c, now, err := s.current(k)
	if now == nil || err != nil {
		return nil, 0, err
	}
	return c.contents(now)
}

// current returns a contribution and its current segment, or nil if it reports nothing.
func (s *State) current(k graph.Key) (*Contribution, *Segment, error) {
	c := s.contributions[k]
	if c == nil || c.loaded == noParts {
		return nil, nil, nil
	}
	segs, err := c.segments()
	if now := Current(segs); now != nil && !now.Deletes {
		return c, now, err
	}
	return nil, nil, err
}

// Contribution returns the contribution of a key, or nil if the store has none or it has not been loaded.
func (s *State) Contribution(k graph.Key) *Contribution { return s.contributions[k] }
