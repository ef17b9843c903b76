package region

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/region/internal/reconcile"
	"headwater/region/log"
)

// The state of the log has a key for each series that was learned from another region: seriesPrefix and its ID.
const seriesPrefix = "series/"

// openLearnedSeries adds these to the index.
func (n *Node) openLearnedSeries() error {
	return n.eachStoredID(seriesPrefix, func(id graph.ID) {
		n.series.patterns[id] = &datedPattern{isSeries: true, learned: true}
	})
}

// eachStoredID calls f with the IDs that follow a prefix in the keys of the log's state.
func (n *Node) eachStoredID(prefix string, f func(graph.ID)) (err error) {
	state := n.log.BeginReading()
	state.Scan(prefix, ingest.PrefixEnd(prefix), func(key string, _ []byte) bool {
		var id graph.ID
		id, err = graph.ParseID(key[len(prefix):])
		f(id)
		return err == nil
	})
	return errors.Join(err, state.Err())
}

// findSeries implements shared.FindSeries.
func (n *Node) findSeries(_ context.Context, names []graph.ID) ([]graph.ID, error) {
	n.series.mu.Lock()
	defer n.series.mu.Unlock()
	return slices.DeleteFunc(names, func(name graph.ID) bool {
		p := n.series.patterns[cmp.Or(n.series.patternOf[name], name)]
		return p == nil || !p.isSeries
	}), nil
}

// learnSeries implements shared.LearnSeries.
func (n *Node) learnSeries(ctx context.Context, names []graph.ID) (bool, error) {
	n.learning.turn.Lock()
	defer n.learning.turn.Unlock()

	// The planner gives their aliases to names that are stored from now on. Earlier ones wait until theirs are durable.
	x := &n.series
	d := log.Delivery{State: n.log.BeginBeside(), Events: [][]graph.Delta{nil}}
	learned := map[*datedPattern]bool{}
	x.mu.Lock()
	for _, name := range names {
		id := cmp.Or(x.patternOf[name], name)
		p := x.patternLocked(id)
		if learned[p] || p.isSeries && !p.unsaved && len(p.waiting) == 0 {
			continue
		}
		learned[p], p.isSeries, p.learned, p.unsaved, p.evidence = true, true, true, true, nil
		d.State.Set(seriesPrefix+id.String(), []byte{1})
		for _, part := range p.waiting {
			series, _, _ := n.splitDated(part)
			d.Events[0] = append(d.Events[0], seriesDelta(part, series, ruleTime))
		}
	}
	x.mu.Unlock()
	if len(learned) == 0 {
		return true, nil
	}

	if err := n.CanAppend(); err != nil {
		return false, err
	}
	write := func() (uint64, error) {
		offset, err := n.log.AppendDelivery(ctx, d)
		if err == nil {
			n.learning.offset.Store(offset)
		}
		return offset, err
	}
	if err := n.reconciler.Append(d.Events, func(int) uint64 { return reconcile.Now }, write); err != nil {
		return false, err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for p := range learned {
		p.unsaved, p.waiting = false, nil
	}
	return true, nil
}

// storeDates implements shared.StoreDates.
func (n *Node) storeDates(ctx context.Context, names []graph.Name) (bool, error) {
	n.learning.turn.Lock()
	defer n.learning.turn.Unlock()
	d := log.Delivery{State: n.log.BeginBeside()}
	err := n.readStore(ctx, func(v view.View) error {
		for _, name := range names {
			node, err := v.Resolve(ctx, name.ID())
			if err != nil {
				return err
			}
			if series := n.seriesOf(name); series != name && node == name.ID() {
				d.Events = append(d.Events, []graph.Delta{seriesDelta(name, series, ruleTime)})
			}
		}
		return nil
	})
	if err != nil || len(d.Events) == 0 {
		return true, err
	}
	return true, n.appendLearned(ctx, d)
}
