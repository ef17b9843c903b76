package plan

import (
	"fmt"
	"math"
	"slices"

	"headwater/graph"
)

// A MissingPartError reports that a record refers to a part that the store does not have: the store is damaged.
type MissingPartError struct {
	Key  graph.Key
	Hash uint64
}

func (e *MissingPartError) Error() string {
	return fmt.Sprintf("contribution %s of %s refers to content %016x, which the store does not have", e.Key.Subject, e.Key.Origin, e.Hash)
}

// Plan computes the difference that d makes to the store as s shows it, and adds that difference to s. Missing must
// have returned nothing for d. If Plan returns an error, s is unchanged.
func Plan(s *State, d *graph.Delta) (p Planned, err error) {
	if k := s.info(d).key; s.archives[k] != nil {
		p, err = s.planLong(k, d)
	} else {
		p, err = s.plan(d)
	}
	delete(s.deltas, d) // it refers to the contribution as it was
	return s.share(p), err
}

// plan plans a delta with the runs that the state has of its record.
func (s *State) plan(d *graph.Delta) (Planned, error) {
	old := s.contributions[s.info(d).key]
	if d.Task == graph.Rebind || d.Task == graph.SetRemovals || d.Task == graph.Explain {
		return s.planRebind(old, d)
	}
	if d.Task == graph.SetActivity {
		return s.planActivity(old, d), nil
	}
	if old != nil {
		if n, ok := s.repeats(old, d); ok && n.IsZero() {
			return s.planRepeat(old, d), nil
		}
	}
	return s.planFull(old, d)
}

// planFull plans any delta. old is the contribution before it, or nil.
func (s *State) planFull(old *Contribution, d *graph.Delta) (Planned, error) {
	info := s.info(d)
	k := info.key
	isTask := d.Task == graph.Expire || d.Task == graph.Retire || d.Task == graph.SetVariants
	if isTask && (old == nil || len(old.Record.Runs) == 0) {
		return Planned{}, nil
	}
	if old == nil {
		old = &Contribution{Record: Record{Subject: d.Subject, Origin: d.Origin}, memory: &s.memory, loaded: allParts}
	}
	appends := old.Record.appends(d)
	if old.loaded == noParts || old.loaded == newestParts && !appends {
		return Planned{}, fmt.Errorf("plan %s of origin %s: its parts have not been loaded", d.Subject, d.Origin)
	}
	next := old.successor()
	horizon := int64(math.MinInt64)
	var added Run
	switch d.Task {
	case graph.Expire:
		horizon = d.Time
	case graph.Retire:
		next.Record.retire(d.Time)
	case graph.SetVariants:
		runs, err := next.runsWithShapes()
		if err != nil {
			return Planned{}, err
		}
		next.Record.Runs, next.Record.Variation = runs, old.Record.variationAfter(d)
	default:
		if info.pieces != nil {
			added = *next.addPieces(d, info)
			break
		}
		part := info.hash
		if part != 0 {
			if _, ok := next.parts[part]; !ok {
				next.parts[part] = &storedPart{bytes: info.encoded}
			}
			if p := next.parts[part]; p.content == nil {
				next.setContent(p, new(info.content)) // equals what decoding would return
			}
		}
		run := next.Record.add(d, part)
		var err error
		if run.ContentHash, err = next.contentHash(run); err != nil {
			return Planned{}, err
		}
		if run.Shape, err = next.shape(run); err != nil {
			return Planned{}, err
		}
		added = *run
	}
	was, err := old.segments()
	if err != nil {
		return Planned{}, err
	}
	is, err := next.runSegments()
	if err != nil {
		return Planned{}, err
	}
	// Dropping a run may join two segments, and so make others needless.
	for runs := len(next.Record.Runs); runs > 0; runs = len(next.Record.Runs) {
		if next.Record.prune(is, horizon); len(next.Record.Runs) == runs {
			break
		}
		if is, err = next.runSegments(); err != nil {
			return Planned{}, err
		}
	}
	is = next.setSegments(is)
	p := Planned{Refresh: Refresh{Key: k, Time: d.Time, Observed: d.Observed}}
	if !next.Record.equal(&old.Record) || len(old.Record.Runs) == 0 {
		p.Refresh.Record = &next.Record
	}
	ch := &Change{Key: k}
	ch.diffParts(&old.Record, &next.Record, info.hash, info.encoded)
	for i := 0; i < len(ch.DropParts) && next.archive == nil; i++ {
		delete(next.parts, ch.DropParts[i])
	}
	deletions, err := s.deletionEdits(k, next, d)
	if err != nil {
		return Planned{}, err
	}
	ch.Deletions = deletions
	switch {
	case info.pieces != nil:
		err = ch.putPieces(old, next, &added)
	case appends:
		err = ch.indexNewest(old, next)
	case old.archive != nil && old.Record.onlyGains(d) && len(ch.DropParts) == 0:
		err = ch.indexLate(old, next, &added)
	default:
		err = ch.indexAll(old, next)
	}
	if err == nil && old.Record.IsHead() {
		err = ch.checkHead(old, next, added.ContentHash)
	}
	if err != nil {
		return Planned{}, err
	}
	// A run that repeats a revision may show it from an earlier time on.
	ch.History = !sameSegments(was, is) || p.Refresh.Record != nil && d.Task == graph.Report && old.Record.isRevised(max(d.Time, d.Since))
	sameSum := old.currentSumKey(was) == next.currentSumKey(is)
	ch.History = ch.History || !showsSameVariants(old.Record.Variation, next.Record.Variation) || !sameSum
	samePresent := sameSum && sameSegments(was[max(len(was)-1, 0):], is[max(len(is)-1, 0):])
	if ch.History && (!samePresent || len(next.Record.Bindings) > 0) {
		if err := ch.diffRows(old, was, next, is); err != nil {
			return Planned{}, err
		}
	}
	if len(old.Record.Runs) == 0 && len(ch.Index) == 0 {
		// A subject that has reported nothing yet can be found by its name.
		ch.Names, ch.NameIDs = []graph.Name{d.Subject.Normalized()}, []graph.ID{k.Subject}
		ch.Index = []IndexEdit{{Node: k.Subject, Put: true}}
	}
	edits := len(ch.Flows) + len(ch.Aliases) + len(ch.Deletions) + len(ch.Index)
	ch.SameFlows = edits == 0 && (appends || d.Task == graph.Expire)
	ch.SamePast = appends || d.Task == graph.Expire || d.Task == graph.SetVariants
	if len(ch.PutParts)+len(ch.DropParts) == 0 && !ch.Visible() {
		ch = nil
	}
	p.Change = ch
	s.commit(k, next, ch)
	return p, nil
}

// planRepeat plans a delta that only repeats what the contribution reports: it changes the record and nothing else.
func (s *State) planRepeat(old *Contribution, d *graph.Delta) Planned {
	k := s.info(d)
	next := *old
	run := next.Record.add(d, k.hash)
	n := len(next.Record.Runs) - 1 // the index of the run, which is the newest
	counted := n < len(old.Record.Runs) && old.Record.Runs[n].effective()
	if run.effective() && !counted {
		before := next.Record.effectiveBefore(n)
		run.ContentHash, run.Shape = before.ContentHash, before.Shape
	}
	if k.dropRun >= 0 {
		next.Record.Runs = slices.Delete(next.Record.Runs, k.dropRun, k.dropRun+1)
	}
	p := Planned{Refresh: Refresh{Key: k.key, Time: d.Time, Observed: d.Observed}}
	if !next.Record.equal(&old.Record) {
		p.Refresh.Record = &next.Record
	}
	s.commit(k.key, &next, nil)
	return p
}

// diffParts sets the parts to add and to drop: those that only one of the two records refers to. part and stored are
// the hash and the binary form of the delta's content.
func (c *Change) diffParts(old, next *Record, part uint64, stored []byte) {
	if part != 0 && next.hasPart(part) && !old.hasPart(part) {
		c.PutParts = map[uint64][]byte{part: stored}
	}
	at := 0 // the runs that remain are in the same order
	for i := range old.Runs {
		was := &old.Runs[i]
		for at < len(next.Runs) && next.Runs[at].Start < was.Start {
			at++
		}
		if at < len(next.Runs) && samePartHashes(next.Runs[at].Parts, was.Parts) {
			continue // true for most runs
		}
		for _, p := range was.Parts {
			c.DropParts = append(c.DropParts, p.Hash)
		}
	}
	slices.Sort(c.DropParts)
	isUsed := next.hasPart
	if len(c.DropParts) > maxRuns {
		used := next.partSet()
		isUsed = func(hash uint64) bool { return used[hash] }
	}
	if c.DropParts = slices.DeleteFunc(slices.Compact(c.DropParts), isUsed); len(c.DropParts) == 0 {
		c.DropParts = nil
	}
}

func sameSegments(a, b []Segment) bool {
	return slices.EqualFunc(a, b, func(x, y Segment) bool {
		return x.From == y.From && x.To == y.To && x.Provisional == y.Provisional && x.Deletes == y.Deletes && x.contentHash == y.contentHash && slices.Equal(x.Parts, y.Parts)
	})
}

// diffRows sets the difference between the current rows of old and next, given their segments.
func (c *Change) diffRows(old *Contribution, was []Segment, next *Contribution, is []Segment) error {
	before, from1, err := old.current(was)
	if err != nil {
		return err
	}
	after, from2, err := next.current(is)
	if err != nil {
		return err
	}
	c.diffFlows(before.flows, after.flows)
	c.diffFacts(before.facts, func(node graph.ID) int64 { return old.Record.FactsFrom(node, from1, Forever) },
		after.facts, func(node graph.ID) int64 { return next.Record.FactsFrom(node, from2, Forever) })
	c.indexBound(next.Record.Bindings, after)
	difference(before.columns, after.columns, ColumnRow.compare, func(r ColumnRow, put bool) { c.Columns = append(c.Columns, ColumnEdit{r, put}) })
	difference(before.aliases, after.aliases, compareAliases, func(a [2]graph.ID, put bool) {
		c.Aliases = append(c.Aliases, AliasEdit{From: a[0], To: a[1], Put: put})
	})
	return nil
}

// diffFlows adds the difference between two sorted lists of flows.
func (c *Change) diffFlows(before, after []flowRow) {
	if len(before) == 0 {
		c.Flows = make([]FlowEdit, 0, len(after))
	}
	for len(before)+len(after) > 0 {
		switch order := firstOf(before, after, func(a, b flowRow) int { return a.row.Compare(b.row) }); {
		case order < 0:
			c.Flows = append(c.Flows, FlowEdit{Row: before[0].row, OldTargets: before[0].targets})
			before = before[1:]
		case order > 0:
			c.Flows = append(c.Flows, FlowEdit{Row: after[0].row, Targets: after[0].targets})
			after = after[1:]
		default:
			if !slices.Equal(before[0].targets, after[0].targets) {
				c.Flows = append(c.Flows, FlowEdit{Row: after[0].row, Targets: after[0].targets, OldTargets: before[0].targets})
			}
			before, after = before[1:], after[1:]
		}
	}
}

// facts adds the difference between two sorted lists of facts, which hold since since1 and since2.
func (c *Change) diffFacts(before []FactsRow, since1 func(graph.ID) int64, after []FactsRow, since2 func(graph.ID) int64) {
	for len(before)+len(after) > 0 {
		switch order := firstOf(before, after, func(a, b FactsRow) int { return a.compare(&b) }); {
		case order < 0:
			p := &before[0]
			c.Facts = append(c.Facts, FactsEdit{Node: p.Node, Rank: p.Rank, OldFacts: &p.Facts, OldTagged: p.Tagged, OldFrom: since1(p.Node)})
			before = before[1:]
		case order > 0:
			p := &after[0]
			c.Facts = append(c.Facts, FactsEdit{Node: p.Node, Rank: p.Rank, Facts: &p.Facts, From: since2(p.Node), OldFrom: since1(p.Node)})
			after = after[1:]
		default:
			p, was := &after[0], &before[0]
			if since1(p.Node) != since2(p.Node) || !p.Facts.Equal(&was.Facts) {
				c.Facts = append(c.Facts, FactsEdit{Node: p.Node, Rank: p.Rank, Facts: &p.Facts, From: since2(p.Node), OldFacts: &was.Facts, OldTagged: was.Tagged, OldFrom: since1(p.Node)})
			}
			before, after = before[1:], after[1:]
		}
	}
}

// firstOf compares the first elements of two sorted lists, at most one of which is empty. The result is negative if the
// first element of a comes first.
func firstOf[T any](a, b []T, compare func(a, b T) int) int {
	switch {
	case len(a) == 0:
		return 1
	case len(b) == 0:
		return -1
	}
	return compare(a[0], b[0])
}

// difference calls f with the elements that only one of two sorted lists has; put is true for those of after.
func difference[T any](before, after []T, compare func(a, b T) int, f func(v T, put bool)) {
	for len(before)+len(after) > 0 {
		switch order := firstOf(before, after, compare); {
		case order < 0:
			f(before[0], false)
			before = before[1:]
		case order > 0:
			f(after[0], true)
			after = after[1:]
		default:
			before, after = before[1:], after[1:]
		}
	}
}

// current returns the rows that the contribution implies now, and since when it has reported them.
func (c *Contribution) current(segs []Segment) (derivation, int64, error) {
	s := Current(segs)
	if s == nil || s.Deletes {
		return derivation{}, 0, nil
	}
	whole, err := c.content(s)
	if err != nil {
		return derivation{}, 0, err
	}
	return derive(c.memory, &c.Record, whole.Bound(c.Record.Bindings, Forever), Forever), s.From, nil
}

// deletionEdits recomputes the deletions of the data stores that d may affect.
func (s *State) deletionEdits(k graph.Key, next *Contribution, d *graph.Delta) ([]DeletionsEdit, error) {
	affected, drops, err := s.affected(next, d)
	if err != nil {
		return nil, err
	}
	var edits []DeletionsEdit
	for _, node := range affected {
		was := s.deletions[node]
		if len(was) == 0 && !drops {
			continue
		}
		if !drops && next.Record.followsRevival(d, was) {
			continue
		}
		if next.Record.IsHead() {
			return nil, errNeedsWhole
		}
		writers := []*Contribution{next}
		for w := range s.writers[node] {
			if err := s.makeWhole(w); err != nil {
				return nil, err
			}
			if c := s.contributions[w]; c != nil && w != k {
				writers = append(writers, c)
			}
		}
		deletions, err := DeletionsOf(node, writers)
		if err != nil {
			return nil, err
		}
		if !deletions.equal(was) {
			edits = append(edits, DeletionsEdit{Node: node, Deletions: deletions})
		}
	}
	return edits, nil
}
