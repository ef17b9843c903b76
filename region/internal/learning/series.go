package learning

import (
	"context"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/region/internal/namer"
	"headwater/region/internal/reconcile"
	"headwater/region/log"
)

// learnSeries implements shared.LearnSeries.
func (x *Learner) learnSeries(ctx context.Context, names []graph.ID) (bool, error) {
	x.learning.Lock()
	defer x.learning.Unlock()
	return true, x.Names.LearnSeries(names, func(d log.Delivery) error { return x.append(ctx, d) })
}

// storeDates implements shared.StoreDates.
func (x *Learner) storeDates(ctx context.Context, names []graph.Name) (bool, error) {
	x.learning.Lock()
	defer x.learning.Unlock()
	d := log.Delivery{State: x.Log.BeginBeside()}
	err := reconcile.Read(ctx, x.Store, func(v view.View) error {
		for _, name := range names {
			node, err := v.Resolve(ctx, name.ID())
			if err != nil {
				return err
			}
			if series := x.Names.SeriesOf(name); series != name && node == name.ID() {
				d.Events = append(d.Events, []graph.Delta{namer.SeriesDelta(name, series, namer.RuleTime)})
			}
		}
		return nil
	})
	if err != nil || len(d.Events) == 0 {
		return true, err
	}
	return true, x.appendLearned(ctx, d)
}
