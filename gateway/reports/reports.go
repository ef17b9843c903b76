// Package reports computes the reports on the whole graph, on demand and in the background.
//
//	registry.go                   the reports by name, and their options
//	service.go                    when a report is computed, and which result a request gets
//	input.go                      what a report can read, and the snapshot that all share
//	history.go                    the daily record of quality
//	demand.go                     reads and calls, by node of a snapshot
//	heat.go, cost.go …            load what an analysis needs, and call it
//
// [Input.Snapshot] has gateway/feed apply the edits to the last snapshot if the graph has changed; snapshots.go
// saves its nodes for the next start. What reports read about single nodes is kept until these change (memo.go).
// Reasons and nodes are added only to the rows of the requested page (analysis/report/select.go).
package reports

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"headwater/analysis/health"
	"headwater/gateway/catalog"
	"headwater/gateway/tagging"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/ingest/usage"
	"headwater/internal/doubt"
	"headwater/region/cdc"
)

// Sources are what reports read. All are required unless they say otherwise.
type Sources struct {
	// Scan returns a snapshot of the present graph, and Reader reads the same graph.
	Scan   func(context.Context) (*snapshot.Snapshot, error)
	Reader view.Reader
	Usage  func(context.Context, usage.Question) (usage.Answer, []view.Gap, error)
	// UsageNames returns the names under which Usage counts the reads of a node with some names. If it is nil, they are the same.
	UsageNames func([]graph.Name) []graph.Name
	Runs       health.Source
	// Arrivals returns when recent changes of processes were received.
	Arrivals func(context.Context) ([]cdc.Arrival, []view.Gap, error)
	// AnyBack reports whether the region of one of some gaps answers again. It may be nil.
	AnyBack func([]view.Gap) bool
	// Doubts returns what the regions know to lack. It may be nil.
	Doubts func(context.Context) *doubt.Knowledge
	// Catalog returns the present state. It is nil in a region that has no catalog.
	Catalog func() *catalog.State
	// Tags is nil there, too.
	Tags *tagging.Tracker
	SQL  *derive.Deriver
	Log  *slog.Logger
}

// Stats count what a Service has done.
type Stats struct {
	Snapshots, Reports, Failures atomic.Uint64
	// Nodes and ScanTime, in nanoseconds, are those of the last snapshot.
	Nodes, ScanTime atomic.Int64
}

const (
	// quickTime is how long a computation may take to be repeated for each request. It is a quarter of a request's default time.
	quickTime = 2500 * time.Millisecond
	// restFactor is how many times its own duration passes before a slower one is repeated.
	restFactor = 4
)

// A timing says when a computation ended, and how long it took.
type timing struct {
	ended time.Time
	took  time.Duration
	// awaited, unless nil, are the gaps whose end makes it due at once. A slice would keep programs from comparing a Result.
	awaited *[]view.Gap
}

func timingSince(began time.Time) timing { return timing{ended: time.Now(), took: time.Since(began)} }

// await notes the gaps of a computation, unless it was begun because they seemed to be over: else it would be repeated without a rest.
func (t *timing) await(s *Sources, gaps []view.Gap, repeated bool) {
	if t.awaited = &gaps; repeated && t.lacksWhatIsBack(s) {
		t.awaited = nil
	}
}

// lacksWhatIsBack reports whether a region that the computation lacked answers again.
func (t *timing) lacksWhatIsBack(s *Sources) bool {
	return s.AnyBack != nil && t.awaited != nil && s.AnyBack(*t.awaited)
}

// isDue reports whether the computation may be repeated.
func (t timing) isDue() bool { return t.took < quickTime || time.Since(t.ended) >= restFactor*t.took }
