package notify

import (
	"context"

	"headwater/graph"
	"headwater/internal/doubt"
)

// addDoubts adds to each finding what the lineage around its cause may lack. A change concerns all readers of its node, and a
// problem may come from a writer that is not known.
func (e *detection) addDoubts(ctx context.Context) error {
	if e.Doubts == nil || len(e.found.List) == 0 {
		return nil
	}
	type question struct {
		node     graph.ID
		isChange bool
	}
	knowledge, answers := e.Doubts(ctx), map[question][]string{}
	for i := range e.found.List {
		f := &e.found.List[i]
		q := question{f.Cause.Node.ID(), isChange(f.Cause.Event)}
		if _, ok := answers[q]; !ok {
			scope := doubt.Scope{Root: q.node, Writers: []graph.ID{q.node}}
			if q.isChange {
				scope = doubt.Scope{Root: q.node, Readers: []graph.ID{q.node}, ByColumn: q.node.IsColumn()}
			}
			found, err := knowledge.Find(ctx, e.sources.View, scope, false)
			if err != nil {
				return err
			}
			answers[q] = nil
			for _, d := range doubt.Sorted(found) {
				if d.Origin.Accepted == nil {
					answers[q] = append(answers[q], d.Message)
				}
			}
		}
		f.Doubts = answers[q]
	}
	return nil
}
