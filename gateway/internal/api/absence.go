package api

import (
	"context"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/doubt"
	"headwater/internal/problem"
)

// doubtOfAbsence explains an empty answer about the past if nothing was reported of its root at that time. Names have no history,
// so such a root is found. If the graph can't be read it returns a doubt about that.
func (s *session) doubtOfAbsence(ctx context.Context, v *sharedView, root *view.Node) []doubt.Doubt {
	if v.asOf == "" {
		return nil
	}
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	known, err := isReported(ctx, v.View, root.ID.Base())
	switch {
	case err != nil:
		return []doubt.Doubt{doubt.OfProblem(doubt.Cut, nil, problem.ExistenceUnchecked.New())}
	case known:
		return nil
	}
	d := doubt.OfProblem(doubt.FailingSource, []graph.ID{root.ID}, problem.NotReportedThen.New(root.Name.Name))
	d.Remedy = "Ask about a later time."
	return []doubt.Doubt{d}
}

// isReported reports whether a data store or a process has facts or flows in a view. If a region is missing, it may have.
func isReported(ctx context.Context, v view.View, id graph.ID) (known bool, err error) {
	ids := []graph.ID{id}
	gaps, err := v.Nodes(ctx, ids, 0, func(n view.Node) error {
		known = n.Updated != 0 || n.Deleted != 0
		return nil
	})
	for _, layer := range []graph.Layer{graph.UseLayer, graph.TableLayer} {
		for _, dir := range []graph.Direction{graph.Upstream, graph.Downstream} {
			if known || len(gaps) > 0 || err != nil {
				return true, err
			}
			gaps, err = v.Flows(ctx, ids, view.FlowQuery{Layer: layer, Dir: dir}, func(flows []view.Flow) error {
				known = known || len(flows) > 0
				return nil
			})
		}
	}
	return known || len(gaps) > 0, err
}
