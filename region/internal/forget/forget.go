package forget

import (
	"context"
	"errors"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/identity/dated"
	"headwater/region/internal/fault"
	"headwater/region/internal/namer"
	"headwater/region/log"
)

// What has no history of its own is forgotten by tasks graph.Forget. These invariants hold:
//
//  1. A task only names a candidate. What it removes is decided when it is planned, so a name that has been reported
//     in between stays, and every copy of the region removes the same.
//  2. An entry of such tasks is a batch of its own, planned after all earlier ones have been written, and written
//     before the next is planned.
//  3. A name is removed only if no version of any contribution mentions it. A later report adds it as a new one.

// A removingStore is a store that can remove names and observations; see pebble.Store.
type removingStore interface {
	StoredIDs(ctx context.Context, f func([]graph.ID) error) error
	Expired(ctx context.Context, ids []graph.ID, horizon int64) (plan.Expired, error)
	TrimChanges(ctx context.Context, now, horizon time.Time) error
}

// RowsPerEntry is the number of names and observations after which an entry of tasks ends.
const RowsPerEntry = 5000

// Once removes, at the time now, what region.Options.ForgetAfter lists if it is from a horizon or earlier. It does not
// wait until its tasks have been applied.
func (f *Forgetter) Once(ctx context.Context, now, horizon time.Time) error {
	store, ok := f.Store.(removingStore)
	if !ok {
		return nil
	}
	var tasks []graph.Delta
	rows := 0
	flush := func() error {
		if len(tasks) == 0 {
			return nil
		}
		err := f.Append(ctx, [][]graph.Delta{tasks})
		tasks, rows = nil, 0
		return err
	}

	yield := f.Pace()
	if err := store.StoredIDs(ctx, func(ids []graph.ID) error {
		yield(ctx)
		x, _, err := f.expired(ctx, store, ids, horizon.UnixNano())
		if err != nil {
			return err
		}
		due := slices.Concat(x.IDs, x.Unused)
		for i := range x.Observed {
			due = append(due, x.Observed[i].Node)
		}
		rows += len(due)
		for _, id := range graph.SortedSet(due) {
			tasks = append(tasks, graph.Delta{Task: graph.Forget, Node: id, Time: horizon.UnixNano()})
		}
		if rows < RowsPerEntry {
			return nil
		}
		return flush()
	}); err != nil {
		return err
	}
	return errors.Join(flush(), store.TrimChanges(ctx, now, horizon), f.forgetDeadLetters(ctx, horizon))
}

// forgetDeadLetters deletes those up to a horizon.
func (f *Forgetter) forgetDeadLetters(ctx context.Context, horizon time.Time) error {
	for ctx.Err() == nil {
		oldest, err := f.Log.DeadLetters("", 1)
		if err != nil || len(oldest) == 0 || oldest[0].At.After(horizon) {
			return err
		}
		if err := f.Log.DeleteDeadLetter(oldest[0].ID); err != nil && !errors.Is(err, log.ErrNoDeadLetter) {
			return err
		}
	}
	return ctx.Err()
}

// expired returns what can be forgotten under some IDs: rows of the store, and the contributions of x.Unused.
func (f *Forgetter) expired(ctx context.Context, store removingStore, ids []graph.ID, horizon int64) (
	x plan.Expired, remains []*plan.Contribution, err error) {
	x, err = store.Expired(ctx, ids, horizon)
	if err != nil {
		return x, nil, err
	}
	v, err := f.Store.View(ctx, view.At{})
	if err != nil {
		return x, nil, err
	}
	x.Unused = slices.DeleteFunc(x.Unused, func(id graph.ID) bool {
		found, failed := f.remainsOf(ctx, v, id, horizon)
		if !errors.Is(failed, view.ErrNoHistory) && !fault.IsDamaged(failed) {
			err = errors.Join(err, failed)
		}
		remains = append(remains, found...)
		return len(found) == 0
	})
	return x, remains, errors.Join(err, v.Close())
}

// MaxRemains is how many contributions a data store may have, and still be examined by remainsOf.
const MaxRemains = 200

// remainsOf returns the contributions of a data store if they are all that is left of it: aliases from rules, and
// reports about a table that was dropped by the horizon. These never end, so the retention does not remove them.
func (f *Forgetter) remainsOf(
	ctx context.Context, v view.View, id graph.ID, horizon int64,
) ([]*plan.Contribution, error) {
	own, err := view.StoredContributions(ctx, v, id)
	if err != nil || len(own) == 0 {
		return nil, err
	}

	// A retracted name takes the alias with it that a rule has given it, even if the table stays.
	isOnlyRuled := len(own) == 1 && own[0].Record.Origin == graph.RuleOrigin
	if isRetraction(horizon) && isOnlyRuled && !f.Names.HasConfiguredAlias(own[0].Record.Subject) {
		return own, nil
	}

	// The names of a table go together. A date goes alone: its name resolves to the series without an alias.
	h := view.NameHistory{Name: own[0].Record.Subject, IDs: []graph.ID{id}, Contributions: own}
	if !slices.ContainsFunc(own, func(c *plan.Contribution) bool { return c.Record.Origin == graph.SeriesOrigin }) ||
		dated.IsPattern(h.Name) {
		if h, err = view.HistoryOf(ctx, v, id, MaxRemains); err != nil {
			return nil, err
		}
	}
	deletions, err := view.StoredDeletions(v, h.Name.ID())
	if err != nil {
		return nil, err
	}
	isDropped := deletions.At(plan.Forever) != nil && deletions.At(horizon) != nil

	for _, c := range h.Contributions {
		current, err := c.At(plan.Forever)
		last, _ := c.Record.LastEvents()
		isOwn := slices.Contains(h.IDs, c.Record.Subject.ID())
		if err != nil || last > horizon || !isOwn || f.lasts(&current, isDropped) {
			return nil, err
		}
	}
	return h.Contributions, nil
}

// lasts reports whether a report about a data store is needed although no job uses that.
func (f *Forgetter) lasts(v *plan.Version, isDropped bool) bool {
	r := &v.Record
	switch {
	case graph.System(r.Origin) == graph.RuleOrigin:
		return f.Names.HasConfiguredAlias(r.Subject)
	case !isDropped || v.Content == nil: // a report that has ended is left to the retention
		return true
	case graph.IsDeclaration(r.Origin) || v.Authority() == graph.ByDefinition:
		return true
	}

	// Tags protect copies in other regions, and a rename keeps the former name deleted.
	return slices.ContainsFunc(slices.Concat(v.Content.Reads, v.Content.Writes), func(d graph.Dataset) bool {
		return len(d.Facts.Tags) > 0 || !d.RenamedFrom.IsZero()
	})
}

// IsEntry reports whether an entry consists of tasks graph.Forget, or of tasks graph.Unobserve.
func IsEntry(e log.Entry) bool {
	return len(e.Deltas) > 0 && (e.Deltas[0].Task == graph.Forget || e.Deltas[0].Task == graph.Unobserve)
}

// Split returns the first entries that can be one batch, and whether that forgets.
func Split(entries []log.Entry) (_ []log.Entry, isForget bool) {
	if i := slices.IndexFunc(entries, IsEntry); i >= 0 {
		return entries[:max(i, 1)], i == 0
	}
	return entries, false
}

// PlanEntry plans an entry of tasks graph.Forget, which have one time. It returns the rows to remove.
func (f *Forgetter) PlanEntry(ctx context.Context, s *plan.State, tasks []graph.Delta, planned func(plan.Planned)) (
	plan.Expired, error) {
	store, ok := f.Store.(removingStore)
	if !ok {
		return plan.Expired{}, nil
	}
	var ids []graph.ID
	for i := range tasks {
		ids = append(ids, tasks[i].Node)
	}
	x, remains, err := f.expired(ctx, store, graph.SortedSet(ids), tasks[0].Time)
	if err != nil {
		return x, err
	}

	x.KeepPaths = isRetraction(tasks[0].Time)

	// These leave no deletion behind, which would outrank the alias that a rule gives the name if it returns.
	erased := map[graph.Key]bool{}
	for _, c := range remains {
		r := &c.Record
		if erased[r.Key()] {
			continue
		}
		erased[r.Key()] = true
		f.Names.ForgetAlias(r.Subject.ID())
		last, _ := r.LastEvents()
		for _, d := range [...]graph.Delta{{State: graph.Deleting}, {Task: graph.Expire}} {
			d.Subject, d.Origin, d.Time = r.Subject, r.Origin, last+1
			p, err := f.Plan(ctx, s, &d)
			if fault.IsOfDelta(err) {
				f.Logger.Warn("can't forget a damaged report", "subject", r.Subject.String(), "err", err)
				break
			} else if err != nil {
				return x, err
			}
			planned(p)
		}
	}
	return x, f.forgetNames(ctx, x.Names, planned)
}

// forgetNames plans the removal of the deletions of names, and takes them out of the region's sets.
func (f *Forgetter) forgetNames(ctx context.Context, names []graph.Name, planned func(plan.Planned)) error {
	v, err := f.Store.View(ctx, view.At{})
	if err != nil {
		return err
	}
	slices.SortFunc(names, graph.Name.Compare)
	for _, name := range names {
		id := name.ID()
		deletions, failed := view.StoredDeletions(v, id)
		if len(deletions) > 0 {
			key := graph.Key{Subject: id, Origin: graph.RuleOrigin}
			planned(plan.Planned{Change: &plan.Change{Key: key, Deletions: []plan.DeletionsEdit{{Node: id}}}})
		}
		err = errors.Join(err, failed)
		f.Names.Forget(id)
		f.Derivation.Forget(id)
	}
	return errors.Join(err, v.Close())
}

// isRetraction reports whether the time of a task means that its names were retracted, and have not aged.
func isRetraction(horizon int64) bool { return horizon <= namer.RuleTime }
