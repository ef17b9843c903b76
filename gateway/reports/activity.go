package reports

import (
	"context"
	"fmt"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/jobs/jobstate"
)

// longestQuarter is for how long a one-off may be the first run of a quarterly job, which may start on a working day.
const longestQuarter = 98 * 24 * time.Hour

// inactiveReads returns cost.UnusedQuery.Inactive, which is nil if no job has dormant or one-off flows.
func (in *Input) inactiveReads(ctx context.Context, s *snapshot.Snapshot) (func(_, _ snapshot.Node) bool, error) {
	jobs := map[snapshot.Node]*jobstate.Job{}
	irregular := slices.DeleteFunc(slices.Collect(s.Processes()), func(n snapshot.Node) bool { return !s.Irregular(n) })
	for batch := range slices.Chunk(irregular, batchSize) {
		err := in.Read(ctx, func(v view.View) ([]view.Gap, error) {
			index, ids := jobstate.NewIndex(v), s.IDs(batch...)
			err := index.Load(ctx, ids)
			for i, id := range ids {
				if job := index.Job(id); job.HasInactiveFlows() {
					jobs[batch[i]] = job
				}
			}
			return index.Gaps, err
		})
		if err != nil {
			return nil, fmt.Errorf("the activity of jobs: %w", err)
		}
	}
	if len(jobs) == 0 {
		return nil, nil
	}
	return func(store, task snapshot.Node) bool {
		job := jobs[task]
		if job == nil {
			return false
		}
		state := job.Flow(s.ID(store), graph.ID{})
		mayReturn := state.Activity == graph.OneOff && in.Now.Sub(time.Unix(0, state.LastRun)) < longestQuarter
		awaitsRepair := job.Activity == graph.Dormant && job.HasFailed
		return !state.IsActive() && !mayReturn && !awaitsRepair
	}, nil
}
