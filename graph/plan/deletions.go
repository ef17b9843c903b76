package plan

import (
	"cmp"
	"slices"

	"headwater/graph"
	"headwater/internal/jobs/calendar"
)

// Deletions are the periods during which a data store did not exist, in order: it had been dropped or renamed, and
// nothing had written it since. Few data stores have any.
type Deletions []Deletion

// A Deletion is the time from a drop to the next write.
type Deletion struct {
	Dropped int64
	// Revived is when the data store was written again, or 0.
	Revived int64
	// RenamedTo is the new name if the drop was a rename. During the deletion the old name is an alias of it.
	RenamedTo graph.Name
}

// maxDeletions is how many deletions are kept, the newest ones.
const maxDeletions = 32

// At returns the deletion in effect at a time ([Forever] for now), or nil.
func (l Deletions) At(at int64) *Deletion {
	for i := len(l) - 1; i >= 0; i-- {
		p := &l[i]
		if p.Dropped <= at && (p.Revived == 0 || at < p.Revived) {
			return p
		}
	}
	return nil
}

func (l Deletions) equal(o Deletions) bool { return slices.Equal(l, o) }

// DeletionsOf computes the deletions of a data store from all contributions that wrote or dropped it.
func DeletionsOf(node graph.ID, writers []*Contribution) (Deletions, error) {
	return JointDeletions([]graph.ID{node}, writers)
}

// JointDeletions is like [DeletionsOf] for a data store with several names. A drop or a write under one of them counts for all.
func JointDeletions(names []graph.ID, writers []*Contribution) (Deletions, error) {
	deletions, _, err := dropsAndWrites(names, writers)
	return deletions, err
}

// LastDropAndWrite returns the last deletion of a data store and the time of its last write. Either is zero if there is none.
func LastDropAndWrite(node graph.ID, writers []*Contribution) (drop Deletion, written int64, _ error) {
	deletions, writes, err := dropsAndWrites([]graph.ID{node}, writers)
	if len(deletions) > 0 {
		drop = deletions[len(deletions)-1]
	}
	if len(writes) > 0 {
		written = writes[len(writes)-1]
	}
	return drop, written, err
}

// dropsAndWrites returns the deletions of a data store, and the times of its writes in order.
func dropsAndWrites(names []graph.ID, writers []*Contribution) (deletions Deletions, writes []int64, _ error) {
	isName := func(id graph.ID) bool { return slices.Contains(names, id) }
	for _, c := range writers {
		if c.Record.Origin == graph.RuleOrigin {
			continue
		}
		for i := range c.Record.Runs {
			run := &c.Record.Runs[i]
			if !run.effective() || run.Deletes || c.Record.repeatsDefinition(i) {
				continue
			}
			wrote, drops, err := c.writes(i)
			if err != nil {
				return nil, nil, err
			}
			if slices.ContainsFunc(wrote, isName) {
				writes = append(writes, run.End)
			}
			for _, d := range drops {
				if isName(d.node) {
					deletions = append(deletions, Deletion{Dropped: d.at, RenamedTo: d.to})
					if d.taken {
						writes = append(writes, d.at+1)
					}
				}
			}
		}
	}
	slices.Sort(writes)
	slices.SortFunc(deletions, func(a, b Deletion) int {
		return cmp.Or(cmp.Compare(a.Dropped, b.Dropped), a.RenamedTo.Compare(b.RenamedTo))
	})
	deletions = slices.CompactFunc(deletions, func(a, b Deletion) bool { return a.Dropped == b.Dropped })
	for i := range deletions {
		at, _ := slices.BinarySearch(writes, deletions[i].Dropped+1)
		if at < len(writes) {
			deletions[i].Revived = writes[at]
		}
	}
	if n := len(deletions) - maxDeletions; n > 0 {
		deletions = deletions[n:]
	}
	return deletions, writes, nil
}

// repeatsDefinition reports whether the run at an index is a definition that was read again. That brings back no table.
func (r *Record) repeatsDefinition(i int) bool {
	if r.Runs[i].ID != "" || graph.AuthorityOf(r.Origin, "") != graph.ByDefinition {
		return false
	}
	before := r.effectiveBefore(i)
	return before != nil && !before.Deletes && before.ContentHash == r.Runs[i].ContentHash
}

// followsRevival reports whether a data store was last brought back long before a delta of a long record, which then
// leaves its deletions as they are. The first run of each day still recomputes them, so that expired drops are
// forgotten.
func (r *Record) followsRevival(d *graph.Delta, l Deletions) bool {
	n, revived := len(r.Runs), l[len(l)-1].Revived
	if n < headRuns && !r.IsHead() || revived == 0 {
		return false
	}
	run, before := &r.Runs[n-1], &r.Runs[n-2]
	return run.ID == d.Run && run.End == d.Time && revived < r.Runs[n-maxRuns-1].Start &&
		calendar.DayOf(run.Start) == calendar.DayOf(before.Start)
}
