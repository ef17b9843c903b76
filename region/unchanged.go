package region

import (
	"context"
	"errors"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest"
)

// AppendChanges is Append for a source that lists all it has again and again. It leaves out the reports that would
// only confirm what is stored, and first waits until the log has been applied.
//
// Reports are compared with the store in the form in which they would be logged. So one is appended again if it is
// decoded, named or redacted differently now, or if its subject has been overwritten, retired or deleted since.
func (n *Node) AppendChanges(ctx context.Context, events [][]graph.Delta) (receipt ingest.Receipt, err error) {
	if err := n.WaitApplied(ctx, n.Receipt()); err != nil {
		return receipt, err
	}
	d := ingest.Delivery{Events: slices.Clone(events)}
	if n.needsState(events) {
		_, receipt, err = n.update(ctx, func(ingest.State) (ingest.Delivery, error) { return d, nil }, onlyChanges)
	} else {
		receipt, err = n.deliver(ctx, d, nil, onlyChanges)
	}
	if err != nil {
		return receipt, err
	}
	return receipt, n.awaitStandby(ctx, receipt, false)
}

// A selection says which reports of a delivery are logged.
type selection uint8

const (
	allReports selection = iota
	onlyChanges
)

// withoutConfirmations returns prepared events without the deltas that change nothing. If the store can't be read, it
// returns all: prepared events must be appended, and repeating a report is harmless.
func (n *Node) withoutConfirmations(ctx context.Context, events [][]graph.Delta) [][]graph.Delta {
	var deltas []*graph.Delta
	for _, e := range events {
		for i := range e {
			e[i].Seal()
			deltas = append(deltas, &e[i])
		}
	}
	confirming, err := n.confirmations(ctx, deltas)
	if err != nil {
		n.options.Log.Warn("can't compare a listing with the graph; storing all of it", "err", err)
		return events
	}

	// The store knows nothing of the deltas that are kept, so what follows one about the same subject is kept too.
	changes := make([][]graph.Delta, len(events))
	changed := map[graph.Key]bool{}
	for e := range events {
		for i := range events[e] {
			if d := &events[e][i]; !confirming[d] || changed[d.Key()] {
				changes[e], changed[d.Key()] = append(changes[e], *d), true
			}
		}
	}
	return changes
}

// confirmations returns the deltas that, each on its own, would change no answer.
func (n *Node) confirmations(ctx context.Context, deltas []*graph.Delta) (_ map[*graph.Delta]bool, err error) {
	var keys []graph.Key
	for _, d := range deltas {
		keys = append(keys, d.Key())
	}
	stored, err := n.loadRecords(ctx, keys)
	if err != nil {
		return nil, err
	}
	v, err := n.store.View(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()

	confirming := map[*graph.Delta]bool{}
	var repeated []*graph.Delta // with a later time
	for _, d := range deltas {
		confirms, exact := stored.Confirms(d)
		if confirms && !exact {
			matters, err := timeMatters(ctx, v, d)
			if err != nil {
				return nil, err
			}
			confirms, repeated = !matters, append(repeated, d)
		}
		if confirms {
			confirming[d] = true
		}
	}
	correcting, err := corrections(ctx, v, stored, repeated)
	if err != nil {
		return nil, err
	}
	for _, d := range correcting {
		delete(confirming, d)
	}
	return confirming, n.removeNewlyObserved(ctx, confirming)
}

// corrections returns those of some repeated descriptions whose tables a log has altered since their last report. They
// show that the change has failed, or has been undone.
func corrections(ctx context.Context, v view.View, stored *plan.State, deltas []*graph.Delta) ([]*graph.Delta, error) {
	descriptions := map[graph.ID][]*graph.Delta{}
	for _, d := range deltas {
		if graph.AuthorityOf(d.Origin, d.Content.Facts.Kind) == graph.ByDefinition {
			continue
		}
		for i := range d.Content.Writes {
			if w := &d.Content.Writes[i]; len(w.Facts.Schema()) > 0 {
				node, err := v.Resolve(ctx, w.Name.ID())
				if err != nil {
					return nil, err
				}
				descriptions[node] = append(descriptions[node], d)
			}
		}
	}

	var found []*graph.Delta
	_, err := v.Nodes(ctx, slices.Collect(maps.Keys(descriptions)), view.WantReports, func(n view.Node) error {
		for _, d := range descriptions[n.ID] {
			runs := stored.Contribution(d.Key()).Record.Runs
			altersLater := func(p view.ReportedFacts) bool {
				isLogged := p.Contribution.Origin == graph.LoggedSchemaOrigin
				return isLogged && p.Facts.IsAltered() && p.From > runs[len(runs)-1].Start
			}
			if slices.ContainsFunc(n.Reports.Facts, altersLater) {
				found = append(found, d)
			}
		}
		return nil
	})
	return found, err
}

// loadRecords returns a state with the records of some contributions. It modifies keys.
func (n *Node) loadRecords(ctx context.Context, keys []graph.Key) (*plan.State, error) {
	slices.SortFunc(keys, graph.Key.Compare)
	stored := plan.NewState()
	return stored, n.store.Load(ctx, plan.Need{Contributions: slices.Compact(keys)}, stored)
}

// timeMatters reports whether a stored report has an effect if it is repeated with a later time.
func timeMatters(ctx context.Context, v view.View, d *graph.Delta) (bool, error) {
	switch {
	case d.Origin == "openlineage": // an event has its own time, which the history of writes and tests shows
		return true, nil
	case graph.AuthorityOf(d.Origin, "") == graph.ByDefinition: // reading it again neither revives nor drops a table
		return false, nil
	}
	var ids graph.IDCache
	for i := range d.Content.Writes {
		w := &d.Content.Writes[i]
		id := w.Name.ID()
		node, err := v.Resolve(ctx, id)
		if err != nil || !w.RenamedFrom.IsZero() {
			return true, err
		}
		for _, name := range graph.SortedSet(append(w.AliasTargets(&ids), id, node)) {
			deletions, err := view.StoredDeletions(v, name)
			isDropped := deletions.At(plan.Forever) != nil
			if err != nil || isDropped != (w.Lifecycle == graph.LifecycleDrop) {
				return true, err
			}
		}
	}
	return false, nil
}
