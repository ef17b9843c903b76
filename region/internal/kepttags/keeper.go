// Package kepttags preserves tags that would be lost when a report is replaced, although no producer has withdrawn
// them. For example, after a column tagged pii is dropped, its copies still hold the data and must stay restricted.
package kepttags

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
)

// A Keeper stores such tags in contributions of the region, which outlive the report.
type Keeper struct {
	Store plan.Loader
	// Plan loads what a delta needs, and plans it.
	Plan func(context.Context, *plan.State, *graph.Delta) (plan.Planned, error)
	// Jobs is region.Options.Jobs. With it, a table also keeps a job's tags after the job has stopped writing it.
	Jobs bool
}

// Keep finds the tags that a delta's change removes, and calls planned with the contributions that preserve them.
func (k *Keeper) Keep(
	ctx context.Context, s *plan.State, d *graph.Delta, c *plan.Change, planned func(plan.Planned),
) error {
	if err := k.keepLeftTags(ctx, s, d, c, planned); err != nil {
		return err
	}
	return k.keepDroppedTags(ctx, s, d, c, planned)
}
