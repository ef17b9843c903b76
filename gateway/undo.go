package gateway

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/undo"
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
		if err == nil { // so that the border has the names of a preview, and no answer from before a change is cached
			f.waitForOffset(ctx, result.Offset, g.o.Lease)
		}
		return result, err
	}
	answers, gaps := askRegions(ctx, g, regions, undoTimeout, ask)
	var shared []undo.Writes
	unfinished := map[string][]string{}
	for _, a := range answers {
		if a.value.Refusal != "" {
			return sum, nil, &graph.BadInputError{What: fmt.Sprintf("region %q: %s", a.region, a.value.Refusal)}
		}
		if scope, ok := a.value.Scopes[a.region]; ok {
			scope.Shared = g.onBorder(a.value.Writes)
			a.value.Scopes[a.region] = scope
		} else if len(a.value.Times) > 0 { // an older region does not name the tables
			shared = append(shared, undo.Writes{Times: a.value.Times})
		}
		for key, writes := range a.value.Unfinished {
			shared, unfinished[a.region] = append(shared, writes...), append(unfinished[a.region], key)
		}
		sum.Merge(a.value)
	}
	if q.Apply && len(shared) > 0 && g.retractShared(ctx, shared, &sum) {
		_, _ = callEach(ctx, g, undo.Finish, unfinished) // otherwise the next retraction repeats the step
	}
	sum.Truncate(q.Limit)
	return sum, gaps, nil
}

// onBorder returns the writes of the tables that several regions know, with the names that these have in all regions.
func (g *Gateway) onBorder(writes []undo.Writes) (shared []undo.Writes) {
	index := g.sharingBasis().index
	for _, w := range writes {
		var names []graph.ID
		for _, table := range w.Tables {
			for _, node := range appendBorderNodes(nil, index, table) {
				names = append(append(names, node), index.Sources(node)...)
			}
		}
		if len(names) > 0 {
			shared = append(shared, undo.Writes{Tables: graph.SortedSet(names), Times: w.Times})
		}
	}
	return shared
}

// retractShared removes what all regions have learned from retracted reports about the existence of tables. It reports
// whether all have responded.
func (g *Gateway) retractShared(ctx context.Context, writes []undo.Writes, result *undo.Result) bool {
	ask := func(ctx context.Context, f *follower) (uint64, error) {
		offset, err := undo.RetractWrites.Call(ctx, f.link.Calls, writes)
		if errors.Is(err, call.ErrUnknown) {
			var times []int64
			for _, w := range writes {
				times = append(times, w.Times...)
			}
			offset, err = undo.RetractShared.Call(ctx, f.link.Calls, times)
		}
		f.waitForOffset(ctx, offset, g.o.Lease)
		return offset, err
	}
	_, gaps := askRegions(ctx, g, g.regionNames(), undoTimeout, ask)
	for _, gap := range gaps {
		result.Warn(fmt.Sprintf("Region %s did not respond. If the reports dropped one of its tables, "+
			"that table stays deleted until you run the retraction again.", gap.Region))
	}
	return len(gaps) == 0
}
