package search

import (
	"context"
	"log/slog"

	"headwater/gateway/feed"
	"headwater/gateway/internal/derived"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/service/fresh"
)

// largeIndex is the number of nodes from which a search waits only briefly for the index.
const largeIndex = 20_000

// A Tracker keeps the index of a region up to date. That of a gateway asks the regions instead. It is safe for concurrent use.
type Tracker struct {
	feed   *feed.Feed
	runner *derived.Runner[trackedIndex]
	recent recentChanges
}

// A trackedIndex is an Index as a derived.Index.
type trackedIndex struct{ *Index }

func (x trackedIndex) Set(n *view.Node) {
	if n.Deleted != 0 {
		x.Remove(n.ID)
	} else {
		x.Index.Set(n)
	}
}

// Covers implements derived.Coverer.
func (x trackedIndex) Covers(id graph.ID, columns []plan.ColumnEdit) bool {
	return x.covers(id, columns)
}

func (x trackedIndex) Outdated() bool { return x.garbage() > max(x.Len(), largeIndex) }

// NewTracker returns a tracker, which works while Run does.
func NewTracker(f *feed.Feed, log *slog.Logger) *Tracker {
	return &Tracker{feed: f, runner: derived.NewRunner(derived.Options[trackedIndex]{
		Feed: f, New: func() trackedIndex { return trackedIndex{NewIndex()} }, Name: "words", Version: indexVersion, Log: log,
	}), recent: recentChanges{turn: make(chan struct{}, 1)}}
}

// SaveTo makes the tracker keep its index in a file, and resume from there. It must be called before Run.
func (t *Tracker) SaveTo(file string) { t.runner.File = file }

// Follow makes the tracker of a region keep its index from the start, with the region's batches. It must be called before Run.
func (t *Tracker) Follow(steps *fresh.Queue) { t.runner.Steps = steps }

// Run keeps the index up to date until ctx ends. Without Follow, it begins once the index has been needed.
func (t *Tracker) Run(ctx context.Context) { t.runner.Run(ctx) }

// Len returns the number of data stores and processes in the index.
func (t *Tracker) Len() int { return t.runner.Index().Len() }

// Scans returns how often the tracker has read all nodes.
func (t *Tracker) Scans() uint64 { return t.runner.Scans.Load() }

// Await returns the index, which may be nil, and whether it has all changes from before the call. It waits for these until ctx
// ends, but only briefly if the graph is large. A nil Tracker has nothing to wait for.
func (t *Tracker) Await(ctx context.Context) (_ *Index, current bool) {
	if t == nil {
		return nil, true
	}
	current = t.runner.Await(ctx, func() bool { return t.Len() < largeIndex })
	return t.runner.Index().Index, current
}
