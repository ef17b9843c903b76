package server

import (
	"cmp"
	"context"
	"errors"
	"time"

	"headwater/analysis/health"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/jobs/runuse"
	"headwater/region"
)

// answerRunsWithLineage is answerRuns for all topics. The SQL of runs is analyzed here, since only their region knows
// how its tables are named, and only now, so that intake does not pay for it.
func (s *Region) answerRunsWithLineage(ctx context.Context, q health.Question) (health.Answer, error) {
	if !q.Topic.IsLineage() {
		return s.answerRuns(ctx, q)
	}
	v, err := s.Node.View(ctx, view.At{})
	if err != nil {
		return health.Answer{}, err
	}
	sql := func(job graph.Name, c *graph.Content) (uses runuse.Set, failed error) {
		uses = s.deriver.Uses(ctx, job, c, func(table []string) (graph.Name, bool) {
			name, ok, err := region.FindTable(ctx, v, job, c.Dialect, table)
			failed = cmp.Or(failed, err)
			return name, ok
		})
		return uses, cmp.Or(failed, ctx.Err())
	}
	a, err := s.history.AnswerLineage(ctx, s.Log.BeginBeside(), q, time.Now(), sql)
	return a, errors.Join(err, v.Close())
}

// runsWithLineage is Runs for all topics.
func (s *Region) runsWithLineage(ctx context.Context, q health.Question) (health.Answer, []view.Gap, error) {
	if !q.Topic.IsLineage() {
		return s.Runs(ctx, q)
	}
	a, err := s.answerRunsWithLineage(ctx, q)
	return a, s.ownGaps(), err
}
