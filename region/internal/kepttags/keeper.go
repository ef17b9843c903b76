// Package kepttags keeps the tags that would go with a report although no producer has withdrawn them, so that no
// access policy stops applying.
package kepttags

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
)

// A Keeper plans contributions with such tags.
type Keeper struct {
	Store plan.Loader
	// Plan loads what a delta needs, and plans it.
	Plan func(context.Context, *plan.State, *graph.Delta) (plan.Planned, error)
	// Jobs is set if tables also keep the tags of a job that has left them behind.
	Jobs bool
}

// Keep calls planned with the contributions that are needed after the change of a delta.
func (k *Keeper) Keep(
	ctx context.Context, s *plan.State, d *graph.Delta, c *plan.Change, planned func(plan.Planned),
) error {
	if err := k.keepLeftTags(ctx, s, d, c, planned); err != nil {
		return err
	}
	return k.keepDroppedTags(ctx, s, d, c, planned)
}
