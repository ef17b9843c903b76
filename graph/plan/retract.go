package plan

import (
	"context"
	"maps"
	"math"
	"slices"

	"headwater/graph"
	"headwater/internal/jobs/calendar"
)

// Key returns what identifies the run in its record.
func (r *Run) Key() graph.RunKey {
	k := graph.RunKey{ID: r.ID, Deletes: r.Deletes}
	if r.ID == "" {
		k.Time = r.Start
	}
	return k
}

// Retract loads what a retraction from a contribution needs, and plans it. Even an empty one counts as a change of the
// history, so that all conclusions from the contribution are examined again.
func Retract(ctx context.Context, from Loader, s *State, k graph.Key, r *graph.Retraction) (Planned, error) {
	if err := LoadContribution(ctx, from, s, k); err != nil {
		return Planned{}, err
	}
	old := s.contributions[k]
	if old == nil || len(old.Record.Runs) == 0 {
		return Planned{}, nil
	}
	next, err := old.without(r)
	if err != nil {
		return Planned{}, err
	}

	ch := &Change{Key: k, History: true, PutParts: map[uint64][]byte{}}
	before, after := old.Record.partSet(), next.Record.partSet()
	for hash := range after {
		if !before[hash] {
			ch.PutParts[hash] = next.parts[hash].bytes
		}
	}
	for _, hash := range slices.Sorted(maps.Keys(before)) {
		if !after[hash] {
			ch.DropParts = append(ch.DropParts, hash)
		}
	}
	if next.archive == nil {
		maps.DeleteFunc(next.parts, func(hash uint64, _ *storedPart) bool { return !after[hash] })
	}

	if ch.Deletions, err = s.deletionsAfter(ctx, from, old, next); err != nil {
		return Planned{}, err
	}
	if err := ch.indexAll(old, next); err != nil {
		return Planned{}, err
	}
	was, err := old.segments()
	if err != nil {
		return Planned{}, err
	}
	is, err := next.segments()
	if err != nil {
		return Planned{}, err
	}
	if err := ch.diffRows(old, was, next, is); err != nil {
		return Planned{}, err
	}
	s.commit(k, next, ch)
	last, _ := old.Record.LastEvents()
	return s.share(Planned{Change: ch, Refresh: Refresh{Key: k, Record: &next.Record, Time: last}}), nil
}

func (r *Record) hasPart(hash uint64) bool {
	for i := len(r.Runs) - 1; i >= 0; i-- {
		for _, p := range r.Runs[i].Parts {
			if p.Hash == hash {
				return true
			}
		}
	}
	return false
}

func (r *Record) partSet() map[uint64]bool {
	set := map[uint64]bool{}
	for i := range r.Runs {
		for _, p := range r.Runs[i].Parts {
			set[p.Hash] = true
		}
	}
	return set
}

// without returns the contribution after a retraction. It still has all parts.
func (c *Contribution) without(r *graph.Retraction) (_ *Contribution, err error) {
	next := c.successor()
	record, gone := &next.Record, map[graph.RunKey]bool{}
	for _, k := range r.Runs {
		gone[k] = true
	}
	record.Runs = slices.DeleteFunc(slices.Clone(record.Runs), func(run Run) bool { return gone[run.Key()] })
	record.mute()

	// Nothing is pruned in between: an old run would lose its first event before its last one is added.
	for _, d := range r.Kept {
		encoded, hash := d.Seal()
		if hash != 0 && next.parts[hash] == nil {
			next.parts[hash] = &storedPart{bytes: encoded}
		}
		run := record.add(&d, hash)
		if run.ContentHash, err = next.contentHash(run); err != nil {
			return nil, err
		}
		if run.Shape, err = next.shape(run); err != nil {
			return nil, err
		}
	}

	// A deletion of what was never reported goes too. Derived lineage is about to be computed again.
	_, isDerived := graph.SourceOrigin(record.Origin)
	reports := func(run Run) bool { return !run.Deletes || isDerived || len(gone) == 0 }
	if !slices.ContainsFunc(record.Runs, reports) {
		*record = Record{Subject: record.Subject, Origin: record.Origin}
		if isDerived {
			record.Bindings, record.Removals = c.Record.Bindings, c.Record.Removals
		}
		return next, nil
	}
	record.removeDays(r.Days)
	if v := record.Variation; v != nil && v.Horizon == 0 && len(gone) > 0 { // all rhythms can be learnt again
		record.Variation = new(*v)
		record.Variation.Rhythms = nil
	}

	for runs := 0; runs != len(record.Runs); {
		runs = len(record.Runs)
		segments, err := next.runSegments()
		if err != nil {
			return nil, err
		}
		record.prune(segments, math.MinInt64)
	}
	return next, nil
}

// removeDays takes the days that start at some times out of the calendar, unless a run of the record is on them.
func (r *Record) removeDays(starts []int64) {
	var days calendar.Days
	for day := range r.Days.All() {
		isOn := func(run Run) bool {
			return run.ID != "" && !run.Deletes && (calendar.DayOf(run.Start) == day || calendar.DayOf(run.End) == day)
		}
		if !slices.Contains(starts, day.Start()) || slices.ContainsFunc(r.Runs, isOn) {
			days = days.With(day)
		}
	}
	r.Days = days
}

// deletionsAfter recomputes the deletions of all data stores that a contribution writes before or after a retraction.
func (s *State) deletionsAfter(ctx context.Context, from Loader, old, next *Contribution) ([]DeletionsEdit, error) {
	// A report with all these writes needs the same rows, and affects the same deletions.
	probe := &graph.Delta{Subject: old.Record.Subject, Origin: old.Record.Origin}
	info := s.info(probe)
	for _, c := range [...]*Contribution{old, next} {
		if err := c.EachContent(func(content *graph.Content) {
			var drops bool
			info.affected, drops = s.appendAffected(info.affected, content)
			info.drops = info.drops || drops
		}); err != nil {
			return nil, err
		}
	}
	if err := LoadFor(ctx, from, s, probe); err != nil {
		return nil, err
	}
	return s.deletionEdits(info.key, next, probe)
}
