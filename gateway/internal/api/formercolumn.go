package api

import (
	"context"

	"headwater/graph"
	"headwater/graph/view"
)

// A viewWithFormer also has the columns that only ended flows refer to. That a column has lost its last reader is the
// answer to a question about its impact, and no reason to refuse the question.
type viewWithFormer struct{ view.View }

func (v viewWithFormer) Nodes(
	ctx context.Context, ids []graph.ID, want view.Want, emit func(view.Node) error,
) ([]view.Gap, error) {
	return v.View.Nodes(ctx, ids, want.Union(view.WantFormer), emit)
}

// findChanging is findNode for the root of an impact. It also returns a view that has the node.
func (s *session) findChanging(
	ctx context.Context, v *sharedView, of NodeRef,
) (*view.Node, view.View, []view.Gap, error) {
	root, gaps, err := s.findNode(ctx, v, "of", of, 0)
	if e, ok := err.(*clientError); ok && e.code == codeNotFound && v.restricted == nil {
		wider := viewWithFormer{v.View}
		if former, gaps, err := s.findNode(ctx, wider, "of", of, 0); err == nil {
			return former, wider, gaps, nil
		}
	}
	return root, v.View, gaps, err
}
