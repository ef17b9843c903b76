package reconcile

import (
	"cmp"
	"math"
	"slices"

	"headwater/graph"
)

// A followUp is an entry of the log that the region has appended because of an earlier one.
type followUp struct {
	offset, cause uint64
	// nodes are those whose flows it may change.
	nodes []graph.ID
}

// followUps has those that have not been applied, and the newest of the others: a view may be older than these.
type followUps struct {
	// list is sorted by offset.
	list []followUp
	// forgotten is the offset of the newest one that has been dropped from the list.
	forgotten uint64
}

// keptFollowUps is how many applied follow-ups are kept at least: those of several seconds at the highest rate.
const keptFollowUps = 20_000

// after returns those with an offset above a position.
func (f *followUps) after(position uint64) []followUp {
	i, _ := slices.BinarySearchFunc(f.list, position+1, func(u followUp, offset uint64) int {
		return cmp.Compare(u.offset, offset)
	})
	return f.list[i:]
}

// firstCauseAfter returns the earliest cause of those after a position, or the highest number if there are none.
func (f *followUps) firstCauseAfter(position uint64) uint64 {
	first := uint64(math.MaxUint64)
	for _, u := range f.after(position) {
		first = min(first, u.cause)
	}
	return first
}

// last returns the offset of the newest one, or 0.
func (f *followUps) last() uint64 {
	if len(f.list) == 0 {
		return 0
	}
	return f.list[len(f.list)-1].offset
}

// forget drops the oldest ones if many have been applied.
func (f *followUps) forget(applied uint64) {
	if old := len(f.list) - len(f.after(applied)) - keptFollowUps; old > keptFollowUps {
		f.forgotten, f.list = f.list[old-1].offset, slices.Clone(f.list[old:])
	}
}

// Append calls write, which appends one entry to the log for each of some events and returns the offset of the last.
// It registers them as follow-ups, with the cause that causeOf returns for the index of each.
func (r *Reconciler) Append(events [][]graph.Delta, causeOf func(int) uint64, write func() (uint64, error)) error {
	added := make([]followUp, len(events))
	for i, deltas := range events {
		added[i] = followUp{cause: causeOf(i), nodes: subjectsOf(deltas)}
	}
	_, err := r.append(added, write)
	return err
}

// subjectsOf returns the nodes that some deltas are about.
func subjectsOf(deltas []graph.Delta) []graph.ID {
	nodes := make([]graph.ID, len(deltas))
	for i := range deltas {
		if d := &deltas[i]; d.Task == graph.RederiveUsers {
			nodes[i] = d.Node
		} else {
			nodes[i] = d.Subject.ID()
		}
	}
	return nodes
}

// append is Append for follow-ups that lack only their offsets. It returns that of the last.
func (r *Reconciler) append(added []followUp, write func() (uint64, error)) (last uint64, err error) {
	r.appending.Lock()
	defer r.appending.Unlock()
	last, err = write()
	if err != nil {
		return 0, err
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	for i := range added {
		added[i].offset, added[i].cause = last-uint64(len(added)-1-i), r.causeLocked(added[i].cause)
	}
	r.appended.Add(uint64(len(added)))
	r.followUps.list = append(r.followUps.list, added...)
	return last, nil
}

// Causes returns the cause of each entry of a batch that is about to be planned. All events from outside get the first
// offset, since no view shows only a part of a batch.
func (r *Reconciler) Causes(first uint64, entries int) []uint64 {
	r.appending.Lock()
	defer r.appending.Unlock()
	r.mu.Lock()
	defer r.mu.Unlock()
	if first <= r.replayEnd {
		return slices.Repeat([]uint64{unknownCause}, entries)
	}
	causes := slices.Repeat([]uint64{first}, entries)
	for _, u := range r.followUps.after(first - 1) {
		if u.offset >= first+uint64(entries) {
			break
		}
		causes[u.offset-first] = u.cause
	}
	return causes
}
