// Package retract takes reports out of a region, retires jobs, and shows beforehand what would change.
//
// A retraction selects reports in the journal, which is written together with the log. It appends tasks that remove
// their runs from the records and restore the runs that they had displaced (graph/plan/retract.go).
package retract

import (
	"context"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/region/internal/journal"
	"headwater/region/internal/namer"
	"headwater/region/log"
)

// A Retractor carries out the retractions, retirements and previews of a region. It has no state of its own.
type Retractor struct {
	Region  string
	Store   view.Store
	Log     *log.Log
	Journal *journal.Journal
	Names   *namer.Namer
	Sink    Sink
	// History and Retention are the settings of the same names in region.Options.
	History interface {
		Record(s ingest.State, events [][]graph.Delta) (committed func())
	}
	Retention time.Duration

	// Tables returns what is derived from the SQL of a content without any schema, or nil.
	Tables func(ctx context.Context, v view.View, subject graph.Name, c *graph.Content) *graph.Content
	// IsActiveElsewhere reports whether a job still runs in another region.
	IsActiveElsewhere func(job graph.ID) bool
	// WaitOffset waits until an entry has been applied, and AwaitStandby until a standby has the whole log if one must.
	WaitOffset   func(ctx context.Context, offset uint64) error
	AwaitStandby func(context.Context) error
}

// A Sink is the write path of a region.
type Sink interface {
	Append(context.Context, [][]graph.Delta) (ingest.Receipt, error)
	CanAppend() error
	Receipt() ingest.Receipt
	WaitDerived(context.Context, ingest.Receipt) error
	WaitSettled(context.Context, ingest.Receipt) error
}
