package learning

import (
	"context"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/region/internal/namer"
	"headwater/region/internal/reconcile"
	"headwater/region/log"
)

// A series is one table that stands for many dated ones, such as log_20260301 and log_20260302. Regions that use the
// same tables must agree on their series, or lineage would break between them.

// learnSeries records series that another region has found. It implements shared.LearnSeries.
func (x *Learner) learnSeries(ctx context.Context, names []graph.ID) (bool, error) {
	x.learning.Lock()
	defer x.learning.Unlock()
	return true, x.Names.LearnSeries(names, func(d log.Delivery) error { return x.append(ctx, d) })
}

// storeDates makes each dated name an alias of its series, unless it is an alias already. It implements
// shared.StoreDates.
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
