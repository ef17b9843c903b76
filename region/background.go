package region

import (
	"context"

	"headwater/graph/view"
)

// Background returns a reader for work that nobody waits for. Unlike those of View, its reads do not count as queries,
// for which a machine with few cores applies its log more slowly. It ignores At.AtLeast.
func (n *Node) Background() view.Reader { return backgroundReader{n} }

type backgroundReader struct{ node *Node }

func (r backgroundReader) View(ctx context.Context, at view.At) (view.View, error) {
	v, err := r.node.store.View(ctx, at)
	if err == nil && r.node.redactViews {
		v = redactedView{v}
	}
	return v, err
}
