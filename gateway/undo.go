package gateway

import (
	"context"
	"fmt"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/undo"
)

// undoTimeout is how long a gateway waits for a retraction. The region goes on afterwards.
const undoTimeout = 30 * time.Minute

// Undo retracts reports or retires jobs in the regions, or previews that. The caller has authorized the editor.
func (g *Gateway) Undo(ctx context.Context, q undo.Request) (sum undo.Result, _ []view.Gap, _ error) {
	regions := g.regionNames()
	if q.Region != "" {
		if !slices.Contains(regions, q.Region) {
			return sum, nil, &graph.BadInputError{What: fmt.Sprintf("region: there is none named %q", q.Region)}
		}
		regions = []string{q.Region}
	}
	ask := func(ctx context.Context, f *follower) (undo.Result, error) {
		result, err := undo.Method.Call(ctx, f.link.Calls, q)
		if err == nil && q.Apply { // so that no answer from before the change is cached
			f.waitForOffset(ctx, result.Offset, g.o.Lease)
		}
		return result, err
	}
	answers, gaps := askRegions(ctx, g, regions, undoTimeout, ask)
	for _, a := range answers {
		if a.value.Refusal != "" {
			return sum, nil, &graph.BadInputError{What: fmt.Sprintf("region %q: %s", a.region, a.value.Refusal)}
		}
		sum.Merge(a.value)
	}
	if q.Apply && len(sum.Times) > 0 {
		g.retractShared(ctx, &sum)
	}
	sum.Truncate(q.Limit)
	return sum, gaps, nil
}

// retractShared removes what all regions have learned from retracted reports about the existence of tables.
func (g *Gateway) retractShared(ctx context.Context, result *undo.Result) {
	ask := func(ctx context.Context, f *follower) (uint64, error) {
		offset, err := undo.RetractShared.Call(ctx, f.link.Calls, result.Times)
		f.waitForOffset(ctx, offset, g.o.Lease)
		return offset, err
	}
	_, gaps := askRegions(ctx, g, g.regionNames(), undoTimeout, ask)
	for _, gap := range gaps {
		result.Warn(fmt.Sprintf("Region %s did not respond. If the reports dropped one of its tables, "+
			"that table stays deleted until it is written again.", gap.Region))
	}
}
