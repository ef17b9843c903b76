package namer

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"headwater/graph"
	"headwater/ingest"
	"headwater/region/log"
)

// The state of the log has a key for each series that was learned from another region: seriesPrefix and its ID.
const seriesPrefix = "series/"

// openLearnedSeries adds these to the index.
func (n *Namer) openLearnedSeries() error {
	return n.eachStoredID(seriesPrefix, func(id graph.ID) {
		n.series.patterns[id] = &datedPattern{isSeries: true, learned: true}
	})
}

// eachStoredID calls f with the IDs that follow a prefix in the keys of the log's state.
func (n *Namer) eachStoredID(prefix string, f func(graph.ID)) (err error) {
	state := n.Log.BeginReading()
	state.Scan(prefix, ingest.PrefixEnd(prefix), func(key string, _ []byte) bool {
		var id graph.ID
		id, err = graph.ParseID(key[len(prefix):])
		f(id)
		return err == nil
	})
	return errors.Join(err, state.Err())
}

// FindSeries implements shared.FindSeries.
func (n *Namer) FindSeries(_ context.Context, names []graph.ID) ([]graph.ID, error) {
	n.series.mu.Lock()
	defer n.series.mu.Unlock()
	return slices.DeleteFunc(names, func(name graph.ID) bool {
		p := n.series.patterns[cmp.Or(n.series.patternOf[name], name)]
		return p == nil || !p.isSeries
	}), nil
}

// LearnSeries makes series of the patterns of some names, and calls write with what must be stored for that.
func (n *Namer) LearnSeries(names []graph.ID, write func(log.Delivery) error) error {
	// The planner gives their aliases to names that are stored from now on. Earlier ones wait until theirs are durable.
	x := &n.series
	d := log.Delivery{State: n.Log.BeginBeside(), Events: [][]graph.Delta{nil}}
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
			d.Events[0] = append(d.Events[0], SeriesDelta(part, series, RuleTime))
		}
	}
	x.mu.Unlock()
	if len(learned) == 0 {
		return nil
	}

	if err := write(d); err != nil {
		return err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for p := range learned {
		p.unsaved, p.waiting = false, nil
	}
	return nil
}
