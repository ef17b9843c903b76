// Package forget removes what has no history of its own, once it is old or unused: names, facets, partitions and dead
// letters.
package forget

import (
	"context"
	"log/slog"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/internal/derivation"
	"headwater/region/internal/namer"
	"headwater/region/log"
)

// A Forgetter works in two steps, both in forget.go. Once a day, the region calls Once, which finds candidates and
// appends tasks for them. When the planner reaches these tasks, PlanEntry checks the candidates again and removes them.
type Forgetter struct {
	Store      view.Store
	Log        *log.Log
	Logger     *slog.Logger
	Names      *namer.Namer
	Derivation *derivation.Engine
	// Append appends tasks to the log.
	Append func(context.Context, [][]graph.Delta) error
	// Plan loads what a delta needs, and plans it.
	Plan func(context.Context, *plan.State, *graph.Delta) (plan.Planned, error)
	// Pace returns a function that long work calls between its steps.
	Pace func() func(context.Context)
}
