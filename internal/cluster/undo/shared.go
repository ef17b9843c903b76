package undo

import (
	"time"

	"headwater/graph"
	"headwater/internal/cluster/call"
)

// A Scope is what the preview of a retraction has found in one region. The change is held to it.
type Scope struct {
	// Until is the end of the span by the region's clock.
	Until time.Time
	// Shared is what other regions may have learned from the reports. A gateway fills it in.
	Shared []Writes
}

// Writes are the drops and writes of some tables that were reported with some event times, which are sorted. Without
// tables, they are those of any table.
type Writes struct {
	Tables []graph.ID
	Times  []int64
}

// A region stores Scope.Shared before it retracts anything, and returns it as Result.Unfinished from then on. The
// gateway calls RetractWrites in all regions, and only then Finish. So any later retraction completes this step.
const (
	// RetractWrites is RetractShared for certain tables.
	RetractWrites call.Method[[]Writes, uint64] = "undo-writes"
	// Finish removes keys from Result.Unfinished.
	Finish call.Method[[]string, bool] = "undo-finish"
)
