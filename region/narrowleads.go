package region

import (
	"cmp"
	"context"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/doubt"
	"headwater/internal/mention"
)

// narrowLeads returns the leads that concern a part of a process: unresolved columns, nested fields that its flows may
// follow wrongly, and data stores whose use is unclear.
func narrowLeads(ctx context.Context, v view.View, id graph.ID) (leads []doubt.Lead, _ error) {
	contributions, err := view.StoredContributions(ctx, v, id)
	ofColumns, unresolved := doubt.Lead{Kind: doubt.PartlyUnderstood, Job: id}, ""
	var scripts []*graph.Content
	for _, stored := range contributions {
		current, err := stored.At(plan.Forever)
		if err != nil {
			return nil, err
		}
		if current.Content != nil {
			leads = append(leads, doubt.OfFields(id, current.Content)...)
			leads = append(leads, doubt.OfUnclearUses(stored.Record.Subject, current.Content)...)
			leads = append(leads, doubt.OfGuessedSchemas(stored.Record.Subject, current.Content)...)
			unresolved = cmp.Or(unresolved, unresolvedColumnsOf(&current.Content.Facts))
			ofColumns.Namespace = stored.Record.Subject.Namespace
			if current.Content.SQL != "" {
				scripts = append(scripts, current.Content)
			}
			addUses(&ofColumns, current.Content)
		}
	}
	if unresolved == "" || err != nil {
		return leads, err
	}
	ofColumns.Checksum = checksumOfJob(&ofColumns, scripts)
	ofColumns.LimitToColumns(mention.SplitUnresolved(unresolved))
	err = finishLead(ctx, v, &ofColumns)
	return append(leads, ofColumns), err
}
