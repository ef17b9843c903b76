package region

import (
	"context"
	"errors"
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
	for _, d := range deltas {
		confirms, exact := stored.Confirms(d)
		if confirms && !exact {
			matters, err := n.timeMatters(ctx, v, d, &stored.Contribution(d.Key()).Record)
			if err != nil {
				return nil, err
			}
			confirms = !matters
		}
		if confirms {
			confirming[d] = true
		}
	}
	return confirming, n.removeNewlyObserved(ctx, confirming)
}

// loadRecords returns a state with the records of some contributions. It modifies keys.
func (n *Node) loadRecords(ctx context.Context, keys []graph.Key) (*plan.State, error) {
	slices.SortFunc(keys, graph.Key.Compare)
	stored := plan.NewState()
	return stored, n.store.Load(ctx, plan.Need{Contributions: slices.Compact(keys)}, stored)
}

// timeMatters reports whether a stored report has an effect if it is repeated with a later time.
func (n *Node) timeMatters(ctx context.Context, v view.View, d *graph.Delta, stored *plan.Record) (bool, error) {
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
	return n.reconciler.AwaitsCorrection(ctx, v, stored)
}
