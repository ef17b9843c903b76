package plan

import (
	"context"
	"errors"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/internal/jobs/variation"
)

// This file decides whether a State has the head of a long record or all of it; see head.go.

// NewBatchState returns an empty state for the one planner whose batches a store applies. With it, a delta that is not
// late costs the same however many runs its record has.
//
// Each batch must be passed to [State.Finish] before it is applied. [State.Contribution] may return the head of a
// record, except right after [LoadContribution].
func NewBatchState() *State {
	s := NewState()
	s.archives = map[graph.Key]*archive{}
	return s
}

// UseArchives offers the state a store's archives. If it returns false, the store must add only whole records.
func (s *State) UseArchives(store ArchiveReader) bool {
	s.store = store
	return s.archives != nil
}

// A ReadError is a failure of the store while a delta is planned. The delta is not at fault.
type ReadError struct{ Err error }

func (e *ReadError) Error() string { return "read from the store: " + e.Err.Error() }

func (e *ReadError) Unwrap() error { return e.Err }

// errNeedsWhole reports that a delta cannot be planned with the head of its record.
var errNeedsWhole = errors.New("the whole record is needed")

// minStreak is how many deltas in a row must have done without the older runs before a whole record is cut again.
const minStreak = 8

// set replaces a contribution. If it is long, it gets an archive, and reads its parts when they are needed.
func (s *State) set(k graph.Key, c *Contribution) {
	s.contributions[k] = c
	if s.archives == nil || c.archive != nil {
		return
	}
	if len(c.Record.Runs) < headRuns+cutRuns && !c.Record.IsHead() {
		return
	}
	c.archive = &archive{key: k, store: s.store, rows: map[uint64][]byte{}, pages: c.Record.Archived.Pages}
	s.archives[k] = c.archive
	c.setParts(nil)
	if s.store != nil {
		c.loaded = allParts
	}
}

// makeWhole gives a contribution, which need not exist, its archived runs back.
func (s *State) makeWhole(k graph.Key) (err error) {
	c := s.contributions[k]
	if c == nil || c.archive == nil {
		return nil
	}
	c.archive.streak = 0
	if !c.Record.IsHead() {
		return nil
	}
	if c.archive.restored, err = c.Record.readPages(c.archive.read); err != nil {
		return err
	}
	whole := *c
	whole.Record = c.Record.with(c.archive.restored)
	s.contributions[k] = &whole
	return nil
}

// shorten moves the older runs of a long contribution to its archive, if there are enough.
func (s *State) shorten(k graph.Key) {
	c := s.contributions[k]
	cut := c.Record.nextCut()
	if cut == 0 || c.loaded < allParts {
		return
	}
	segs, err := c.segments()
	if err != nil {
		return // the record stays as it is, and planning reports the damage
	}
	ended, rest := variation.Split(c.Record.Variation, c.Record.Runs[cut].Start)
	c.archive.put(page{c.Record.Runs[c.Record.copies():cut], ended})
	head := *c
	head.Record = c.Record.headAt(cut, segs, c.archive.pages)
	head.Record.Variation, head.Record.Archived.HasSpans = rest, c.Record.Archived.HasSpans || len(ended) > 0
	s.contributions[k] = &head
}

// reach makes a delta's record whole unless the delta can only concern its head.
func (s *State) reach(k graph.Key, d *graph.Delta) (err error) {
	c := s.contributions[k]
	if c == nil || c.archive == nil {
		return nil
	}
	r, isOld := &c.Record, false
	switch {
	case d.Task == graph.Expire, d.Task == graph.Retire:
		isOld = true
	case d.Task == graph.SetVariants:
		isOld = r.changesOldSpans(d)
	case d.Task != graph.Report:
	case !r.IsHead():
		isOld = len(r.Runs)-r.firstFrom(d.Time) >= headRuns
	case d.Time <= r.Archived.Cut, max(d.Time, d.Since) <= r.Archived.Until:
		isOld = true
	case d.Run != "" && d.Run == r.Runs[r.copies()].ID:
		isOld = true
	default:
		isOld, err = c.archive.has(hashRunID(d.Run), hashParent(d))
	}
	if err != nil || !isOld {
		return err
	}
	return s.makeWhole(k)
}

// changesOldSpans reports whether a task graph.SetVariants may concern more than the head of a record.
func (r *Record) changesOldSpans(d *graph.Delta) bool {
	if r.Archived.HasSpans && (d.KeepSpans < r.Archived.Cut || d.Variation == nil) {
		return true
	}
	next := Record{Variation: r.variationAfter(d), Archived: r.Archived}
	first := variation.FirstDifference(r.Variation, next.Variation)
	if first == 0 {
		return false
	}
	if !r.IsHead() || first <= r.Archived.Until || r.hasSpans() != next.hasSpans() {
		return true
	}

	// A span needs the latest run of its shape. The head has it if it is recent, or an earlier span has needed it.
	return slices.ContainsFunc((&Record{Variation: d.Variation}).spans(), func(s graph.VariantSpan) bool {
		isEarlier := func(old graph.VariantSpan) bool {
			return old.Shape == s.Shape && old.From <= s.From && old.To > r.Archived.Cut
		}
		isRecent := func(run Run) bool { return run.Shape == s.Shape && run.Start <= s.From && run.effective() }
		return !slices.ContainsFunc(r.spans(), isEarlier) && !slices.ContainsFunc(r.Runs[r.copies():], isRecent)
	})
}

// planLong is Plan for a contribution with an archive.
func (s *State) planLong(k graph.Key, d *graph.Delta) (Planned, error) {
	c := s.contributions[k]
	if c.Record.ignores(d, s.info(d).hash) {
		return Planned{Refresh: Refresh{Key: k, Time: d.Time, Observed: d.Observed}}, nil
	}
	c.archive.streak++
	if c.Record.IsHead() || c.archive.streak > minStreak {
		s.shorten(k)
		if err := s.reach(k, d); err != nil {
			return Planned{}, err
		}
	}

	before := s.contributions[k].Record.Runs
	p, err := s.plan(d)
	if errors.Is(err, errNeedsWhole) {
		if err = s.makeWhole(k); err == nil {
			before = s.contributions[k].Record.Runs
			p, err = s.plan(d)
		}
	}
	p.Refresh.KeepsRuns = keepsRuns(before, s.contributions[k].Record.Runs)
	p.Refresh.SameVariants = err == nil && keepsVariants(&c.Record, &s.contributions[k].Record, d)
	return p, err
}

// checkHead keeps the parts that archived runs use out of a change that was planned with a head. It returns
// errNeedsWhole if these runs may matter in any other way.
func (c *Change) checkHead(old, next *Contribution, content uint64) (err error) {
	if slices.ContainsFunc(c.Index, func(e IndexEdit) bool { return !e.Put }) {
		return errNeedsWhole
	}
	isArchived := func(hash uint64) bool {
		has, failed := old.archive.has(hash)
		err = errors.Join(err, failed)
		return has
	}
	c.DropParts = slices.DeleteFunc(c.DropParts, func(hash uint64) bool { return isArchived(hashPart(hash)) })
	if old.archive.store == nil { // only stores with archives accept a part twice
		maps.DeleteFunc(c.PutParts, func(hash uint64, _ []byte) bool { return isArchived(hashPart(hash)) })
	}

	// A content that returns has its old place in a sum.
	if next.Record.hasSpans() && !old.Record.hasContent(content) && isArchived(content) {
		return errNeedsWhole
	}
	return err
}

// share makes all refreshes of a long record in one batch point to its latest state, so that no other is held.
func (s *State) share(p Planned) Planned {
	a := s.archives[p.Refresh.Key]
	if a == nil || p.Refresh.Record == nil {
		return p
	}
	if a.shared == nil {
		a.shared = new(Record)
	}
	*a.shared, p.Refresh.Record = *p.Refresh.Record, a.shared
	return p
}

// Finish completes a batch that has all that was planned since the last call: it gives long records the form in which
// the store keeps them.
func (s *State) Finish(b *Batch) error {
	for _, k := range slices.SortedFunc(maps.Keys(s.archives), graph.Key.Compare) {
		a := s.archives[k]
		if a.shared == nil {
			continue
		}
		if a.store != nil {
			s.shorten(k)
			a.put(page{}) // a record that stays whole has no archive
		} else if err := s.makeWhole(k); err != nil {
			return err
		}
		*a.shared, b.Archives = s.contributions[k].Record, append(b.Archives, a.edits...)
		a.shared, a.edits = nil, nil
	}
	return nil
}

// LoadSince loads enough of a contribution to know what it has reported from a time on, [Forever] being now.
func LoadSince(ctx context.Context, from Loader, s *State, k graph.Key, at int64) error {
	if _, ok := s.contributions[k]; !ok {
		if err := from.Load(ctx, Need{Contributions: []graph.Key{k}}, s); err != nil {
			return err
		}
	}
	switch c := s.contributions[k]; {
	case c == nil:
	case c.loaded < allParts:
		return from.Load(ctx, Need{Parts: []graph.Key{k}}, s)
	case at <= c.Record.Archived.Until:
		return s.makeWhole(k)
	}
	return nil
}

// HasRun reports whether the contribution, which may be nil, has a run with an ID.
func (c *Contribution) HasRun(id string) (bool, error) {
	if c == nil || id == "" {
		return false, nil
	}
	if has := c.Record.runWith(id) != nil; has || !c.Record.IsHead() {
		return has, nil
	}
	return c.archive.has(hashRunID(id))
}
