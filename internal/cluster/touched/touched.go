// Package touched tells caches of contributions which of them are stale.
//
// The change stream is not enough for that. It has no entry if a logged statement runs a second time, or if a dbt model
// gets its first result, because neither changes the lineage.
package touched

import (
	"math/rand/v2"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/cluster/call"
)

// Method returns the Changes of a region. Its question has the cursors of all regions, by name.
const Method call.Method[map[string]Cursor, Changes] = "touched"

// A Cursor is a position in one Log. The zero value is valid in none.
type Cursor struct{ Epoch, Sequence uint64 }

// Changes has the names that were touched in a region between an earlier cursor and Cursor.
type Changes struct {
	Region string
	Cursor Cursor
	// Complete is false if the names are not known, for example after a restart. Any name may have been touched then.
	Complete bool
	Names    []graph.ID
}

// maxNames limits a log to about 10 MiB. It keeps at least half as many of the latest names.
const maxNames = 400_000

// A Log lists the names that batches have touched in some way. It is kept in memory, and records nothing until Since is
// first called. The zero value is ready for concurrent use.
type Log struct {
	mu    sync.Mutex
	first Cursor // the position before names
	names []graph.ID
}

// Add records the names that a function selects in a batch. The caller has made the batch visible to readers.
func (l *Log) Add(b *plan.Batch, namesIn func(*plan.Batch) []graph.ID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.first.Epoch == 0 {
		return
	}
	l.names = append(l.names, graph.SortedSet(namesIn(b))...)
	if len(l.names) > maxNames {
		dropped := len(l.names) - maxNames/2
		l.names = slices.Clone(l.names[dropped:])
		l.first.Sequence += uint64(dropped)
	}
}

// Contributions selects the names whose contributions or aliases have changed, except for further runs in run events.
func Contributions(b *plan.Batch) (names []graph.ID) {
	for i := range b.Changes {
		if c := &b.Changes[i]; c.Visible() {
			names = append(names, c.Key.Subject)
			for _, a := range c.Aliases {
				names = append(names, a.From, a.To)
			}
			for _, d := range c.Deletions { // they include renames
				names = append(names, d.Node)
			}
		}
	}
	for i := range b.Refreshes {
		if r := &b.Refreshes[i]; r.Record != nil && graph.AuthorityOf(r.Key.Origin, "") != graph.ByRun {
			names = append(names, r.Key.Subject)
		}
	}
	return names
}

// Refreshes selects the names whose runs, facets or partitions have changed.
func Refreshes(b *plan.Batch) (names []graph.ID) {
	for i := range b.Refreshes {
		r := &b.Refreshes[i]
		names = append(names, r.Key.Subject)
		for j := range r.Observed {
			names = append(names, r.Observed[j].Name.ID().Base())
		}
	}
	for _, o := range b.Expired.Observed {
		names = append(names, o.Node.Base())
	}
	return names
}

// Since returns the changes after a cursor, without their Region. A view that is opened afterwards has all of them.
func (l *Log) Since(after Cursor) Changes {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.first.Epoch == 0 {
		l.first.Epoch = rand.Uint64() | 1
	}
	end := Cursor{l.first.Epoch, l.first.Sequence + uint64(len(l.names))}
	if after.Epoch != end.Epoch || after.Sequence < l.first.Sequence || after.Sequence > end.Sequence {
		return Changes{Cursor: end}
	}
	return Changes{Cursor: end, Complete: true, Names: slices.Clone(l.names[after.Sequence-l.first.Sequence:])}
}
