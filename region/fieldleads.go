package region

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/doubt"
)

// leadsOfFields returns the leads for the nested fields that the flows of a process may follow wrongly.
func leadsOfFields(ctx context.Context, v view.View, id graph.ID) (leads []doubt.Lead, _ error) {
	contributions, err := view.StoredContributions(ctx, v, id)
	for _, stored := range contributions {
		current, err := stored.At(plan.Forever)
		if err != nil {
			return nil, err
		}
		if current.Content != nil {
			leads = append(leads, doubt.OfFields(id, current.Content)...)
		}
	}
	return leads, err
}
