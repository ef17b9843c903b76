package learning

import (
	"context"

	"headwater/graph"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/shared"
	"headwater/region/log"
)

// handleLifetimes makes a server answer the calls about names that have been used again.
func (x *Learner) handleLifetimes(s *call.Server) {
	shared.FindLifetimes.Handle(s, func(ctx context.Context, names []graph.ID) ([]shared.Lifetimes, error) {
		return x.Reconciler.Lifetimes(ctx, names, false)
	})
	shared.ReadLifetimes.Handle(s, func(ctx context.Context, names []graph.ID) ([]shared.Lifetimes, error) {
		return x.Reconciler.Lifetimes(ctx, names, true)
	})
	shared.LearnLifetimes.Handle(s, func(ctx context.Context, lessons []shared.Lifetimes) (bool, error) {
		x.learning.Lock()
		defer x.learning.Unlock()
		return true, x.Reconciler.LearnLifetimes(lessons, func(d log.Delivery) error { return x.append(ctx, d) })
	})
}
