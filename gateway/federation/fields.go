package federation

// A copy of a struct and the reader of its field may report to different regions, so only the gateway can follow
// fields. Regions report which data stores have nested columns, and send the lists that the gateway will need.

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

// Nodes implements view.View.
func (v *federatedView) Nodes(
	ctx context.Context, ids []graph.ID, want view.Want, emit func(view.Node) error,
) ([]view.Gap, error) {
	return v.containment.Nodes(ctx, ids, want, emit, v.storedNodes)
}

// markNested notes that a data store has nested columns. Walks that took it for flat start again in the next epoch.
func (v *federatedView) markNested(store *nodeEntry) {
	if !store.nested {
		store.nested, v.hasNested, v.epochStale = true, true, true
	}
}

// mayNest reports whether a node is a column of a data store that has nested columns in some region. v.mu is held.
func (v *federatedView) mayNest(id graph.ID) bool {
	return v.hasNested && id.IsColumn() &&
		slices.ContainsFunc(v.parts(v.nodeOf(v.entry(id))), func(n *regionNode) bool { return n.entry.nested })
}

// needsContainment reports whether the stored flows of a frontier may not be all of its flows. v.mu is held.
func (t *walkHandles) needsContainment(frontier []view.Handle, level int) bool {
	v := t.walk.federatedView
	return (v.hasNested || level == 0) && slices.ContainsFunc(frontier, func(h view.Handle) bool {
		return v.mayNest(t.ID(h)) || v.containment.HasCarried(t.ID(h))
	})
}

// fieldFlows is Flows for a query that follows fields.
func (w *remoteWalk) fieldFlows(
	ctx context.Context, frontier []graph.ID, query view.FlowQuery, emit func([]view.Flow) error,
) ([]view.Gap, error) {
	return w.containment.Flows(ctx, readingAhead{w}, frontier, query, func(id graph.ID) bool {
		w.mu.Lock()
		defer w.mu.Unlock()
		return w.mayNest(id)
	}, emit)
}

// readingAhead reads, with some data stores, the others whose columns regions have walked through. A chain of copies
// then takes one request for the paths of its columns, instead of one for each hop.
type readingAhead struct{ *remoteWalk }

// maxReadAhead is how many further data stores are read at a time.
const maxReadAhead = 500

// Nodes implements view.View.
func (w readingAhead) Nodes(
	ctx context.Context, ids []graph.ID, want view.Want, emit func(view.Node) error,
) ([]view.Gap, error) {
	w.mu.Lock()
	var ahead []graph.ID
	if len(w.detailRequests(ids, want, want)) > 0 {
		n := min(len(w.walkedStores), maxReadAhead)
		ahead, w.walkedStores = slices.Concat(ids, w.walkedStores[:n]), w.walkedStores[n:]
	}
	w.mu.Unlock()
	if _, err := w.storedNodes(ctx, graph.SortedSet(ahead), want, func(view.Node) error { return nil }); err != nil {
		return nil, err
	}
	return w.storedNodes(ctx, ids, want, emit)
}

// mergeNesting adds what a partial walk reports about nested columns.
func (v *federatedView) mergeNesting(source *fetchedWalk) {
	for _, id := range source.partial.Nested {
		v.markNested(v.entry(id))
	}
	if !v.hasNested {
		return
	}
	for _, e := range source.entries {
		if e.id.IsColumn() && !e.base.walked {
			e.base.walked, v.walkedStores = true, append(v.walkedStores, e.base.id)
		}
	}
}
