package bus

import (
	"crypto/rand"
	"encoding/binary"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// An Entry reports what one entry of the region's log has changed for readers.
type Entry struct {
	// Epoch, Sequence and Hash form the cursor of the entry.
	Epoch    string
	Sequence uint64
	Hash     uint64
	// Mark is the state of the region after the entry, or a later one: a view of that state includes the change. While
	// the region recovers from a crash, the mark may be lower than before.
	Mark graph.Mark
	// At is when the region acknowledged the event that caused the change, in nanoseconds since 1970.
	At int64
	// Heartbeat marks an entry that is not part of the stream. It has the cursor of the entry before it and the current
	// mark.
	Heartbeat bool
	// Names are data stores that are reported for the first time by a contribution, folded and sorted. Names that do
	// not match the follower's filter are left out. Jobs of other regions are among them once the region has a part of them.
	Names []graph.Name
	// Touched lists the nodes that may have changed, by ShortID, sorted.
	Touched []uint64
}

// Cursor returns the position after the entry.
func (e *Entry) Cursor() Cursor { return Cursor{e.Epoch, e.Sequence, e.Hash} }

// ShortID returns the first 8 bytes of a node's ID, by which Entry.Touched lists nodes. A column has the ShortID of its
// data store.
func ShortID(id graph.ID) uint64 { return binary.BigEndian.Uint64(id[:8]) }

// NewEpoch returns a random, unique epoch.
func NewEpoch() string { return rand.Text()[:12] }

// NewEntry returns the entry after a cursor for those of the changes that readers can see, together with its encoded
// form.
func NewEntry(c Cursor, mark graph.Mark, at int64, changes []plan.Change) (Entry, plan.StreamEntry) {
	e := Entry{Epoch: c.Epoch, Sequence: c.Sequence + 1, Mark: mark, At: at}
	for i := range changes {
		change := &changes[i]
		if !change.Visible() {
			continue
		}
		for _, id := range change.Nodes() {
			e.Touched = append(e.Touched, ShortID(id))
		}
		e.Names = append(e.Names, change.ForeignJobs...)
		for j := range change.Names {
			// Data stores are listed in addition to their columns.
			if n := &change.Names[j]; n.Kind == graph.DataStoreKind && n.Column == "" {
				e.Names = append(e.Names, *n)
			}
		}
	}
	slices.Sort(e.Touched)
	e.Touched = slices.Compact(e.Touched)
	slices.SortFunc(e.Names, graph.Name.Compare)
	e.Names = slices.Compact(e.Names)
	stored := plan.StreamEntry{Sequence: e.Sequence, Value: e.encode(c.Hash)}
	return e, stored
}
