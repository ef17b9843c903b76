package reports

import (
	"context"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/jobstate"
)

// inactiveJobs returns the jobs that have dormant or one-off flows.
func (in *Input) inactiveJobs(ctx context.Context, s *snapshot.Snapshot) (map[graph.ID]*jobstate.Job, error) {
	jobs := map[graph.ID]*jobstate.Job{}
	for batch := range slices.Chunk(slices.Collect(s.Processes()), batchSize) {
		err := in.Read(ctx, func(v view.View) ([]view.Gap, error) {
			index, ids := jobstate.NewIndex(v), s.IDs(batch...)
			err := index.Load(ctx, ids)
			for _, id := range ids {
				if job := index.Job(id); job.HasInactiveFlows() {
					jobs[id] = job
				}
			}
			return index.Gaps, err
		})
		if err != nil {
			return nil, fmt.Errorf("the activity of jobs: %w", err)
		}
	}
	return jobs, nil
}
