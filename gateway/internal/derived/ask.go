package derived

import (
	"context"
	"errors"
	"sync"

	"headwater/gateway/feed"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
)

// AskAll calls a method of all regions of a graph, and returns their answers in any order.
//
// ok is false if the caller needs an index of its own instead: the graph is one region, or one of its regions runs a release
// without the method.
func AskAll[Q, A any](ctx context.Context, g *feed.Graph, m call.Method[Q, A], q Q) (answers []A, gaps []view.Gap, ok bool) {
	if g.Ask == nil {
		return nil, nil, false
	}
	var mu sync.Mutex
	ok = true
	gaps = g.Ask(ctx, func(ctx context.Context, c *call.Client) error {
		a, err := m.Call(ctx, c, q)
		mu.Lock()
		defer mu.Unlock()
		if err == nil {
			answers = append(answers, a)
		}
		ok = ok && !errors.Is(err, call.ErrUnknown)
		return err
	})
	return answers, gaps, ok
}
