package reconcile

import (
	"context"
	"errors"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/internal/fault"
	"headwater/region/internal/lifetime"
)

// AwaitsCorrection reports whether a log, in any region, has altered a table since a record last described it. The same
// description once more would show that the change has failed, or has been undone.
//
// Only a record that an examination has dated can be concerned, so most cost no read.
func (r *Reconciler) AwaitsCorrection(ctx context.Context, v view.View, described *plan.Record) (bool, error) {
	for _, binding := range described.Bindings {
		if binding.Written == 0 || r.lifetimes == nil {
			continue
		}
		x := examination{lifetimes: r.lifetimes, view: v}
		altered, err := x.lastAlteration(ctx, binding.Name.ID())
		if errors.Is(err, view.ErrNoHistory) || fault.IsDamaged(err) {
			continue
		}
		if err != nil || altered > described.Runs[len(described.Runs)-1].Start {
			return true, err
		}
	}
	return false, nil
}

// lastAlteration returns when a log in any region has last changed the columns of a table, or 0.
func (x *examination) lastAlteration(ctx context.Context, name graph.ID) (int64, error) {
	h, err := x.cache.historyOf(ctx, x.view, name)
	if err != nil || len(h.Contributions) == 0 {
		return 0, err
	}
	o := x.optionsFor(ctx, h, false)
	own, err := lifetime.Summarize(h, o)
	return max(own.Altered, o.Elsewhere.Altered), err
}
