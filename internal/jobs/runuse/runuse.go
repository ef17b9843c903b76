// Package runuse describes what one run has read and written, and compares partitions.
package runuse

import (
	"slices"

	"headwater/graph"
)

// A Basis is how a use is known. A lower one is more reliable.
type Basis uint8

// The bases: an event of the run lists the data store, the run's SQL names it, or only the job is known to use it.
const (
	Reported Basis = iota
	SQL
	Job
)

func (b Basis) String() string { return [...]string{"REPORTED", "SQL", "JOB"}[min(b, Job)] }

// A Mode is what a write does to the rows that were there. Of several writes in one run, the highest counts.
type Mode uint8

// The modes.
const (
	Unknown Mode = iota
	Adds
	Replaces
)

// A Use is a read or a write of a data store.
type Use struct {
	Name graph.Name
	// Partitions is empty if they are not known. A value can be a range of days: dt=2026-03-01..2026-03-07.
	Partitions []string `json:",omitempty"`
	Basis      Basis    `json:",omitempty"`
	Mode       Mode     `json:",omitempty"`
}

// A Set has the uses of one run. It is shared, and must not be modified.
type Set struct {
	Reads, Writes []Use
	// Systems are the source systems that have reported them.
	Systems []string
	// Partial is set if the run has probably used more.
	Partial bool `json:",omitempty"`
}

// With returns the union of two sets, either of which may be nil.
func (s *Set) With(o *Set) *Set {
	if s == nil {
		return o
	}
	if o == nil {
		return s
	}
	return &Set{
		Reads: Merge(slices.Concat(s.Reads, o.Reads)), Writes: Merge(slices.Concat(s.Writes, o.Writes)),
		Systems: union(s.Systems, o.Systems), Partial: s.Partial || o.Partial,
	}
}

// Merge returns one use for each name, sorted.
func Merge(uses []Use) (merged []Use) {
	index := map[graph.ID]int{}
	for _, u := range uses {
		id := u.Name.ID()
		if _, ok := index[id]; !ok {
			index[id], merged = len(merged), append(merged, u)
		}
		m := &merged[index[id]]
		m.Partitions, m.Basis, m.Mode = union(m.Partitions, u.Partitions), min(m.Basis, u.Basis), max(m.Mode, u.Mode)
	}
	slices.SortFunc(merged, func(a, b Use) int { return a.Name.Compare(b.Name) })
	return merged
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}
