package api

import (
	"context"
	"time"

	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/doubt"
)

// An inventory has the names of all data stores and processes, also those that the client may not see. Its snapshot is nil while
// the first one is being built.
type inventory struct{ *snapshot.Snapshot }

// inventory returns the snapshot that the reports share.
func (a *runAnalysis) inventory(ctx context.Context) (inventory, error) {
	if a.untracked().Reports == nil {
		return inventory{}, badInput("this server can't list all of its nodes")
	}
	ctx, cancel := a.readContextFor(ctx, reportShare)
	defer cancel()
	s, err := a.untracked().Reports.Snapshot(ctx)
	return inventory{s}, err
}

// visibleNodes returns the data stores or processes that a function selects and the client may see, sorted by ID.
func (a *runAnalysis) visibleNodes(ctx context.Context, all inventory, kind NodeKind, selects func(graph.Name) bool) ([]snapshot.Node, error) {
	if all.Snapshot == nil {
		return nil, nil
	}
	each := all.DataStores()
	if kind == NodeKindProcess {
		each = all.Processes()
	}
	var nodes []snapshot.Node
	for n := range each {
		if selects(all.Name(n)) {
			nodes = append(nodes, n)
		}
	}
	if a.view.restricted == nil {
		return nodes, nil
	}

	// Only its name tells whether a process without flows is hidden, so processes have to be read.
	if kind == NodeKindProcess {
		if _, err := a.view.restricted.Conceal(ctx, all.IDs(nodes...)...); err != nil {
			return nil, err
		}
	}
	visible := nodes[:0]
	for _, n := range nodes {
		if shown, _ := a.view.restricted.ConcealNow(all.ID(n)); shown == all.ID(n) {
			visible = append(visible, n)
		}
	}
	return visible, nil
}

// A coverage has the fields with which a list of the whole graph says what it lacks.
type coverage struct {
	Complete, Certain bool
	Doubts            []*Doubt
	Gaps              []*view.Gap
}

// maxInventoryAge is from which age on an answer says that its inventory lacks the latest changes.
const maxInventoryAge = 10 * time.Second

// coverageOf returns that of a list that was made from an inventory. The list is not complete if b.cut is set.
func (a *runAnalysis) coverageOf(ctx context.Context, all inventory, b basis) (c coverage, err error) {
	if all.Snapshot == nil {
		b.own = append(b.own, doubt.New(doubt.Pending, nil, "the names of all nodes are still being read"))
		b.complete = true // it is not cut
		c.Doubts, c.Certain, err = a.doubts(ctx, a.view, b)
		return c, err
	}
	if age := time.Since(all.Time); age > maxInventoryAge && !graph.SameRevisions(all.Marks, a.view.Marks()) {
		b.own = append(b.own, doubt.New(doubt.Pending, nil, "the names of all nodes were read %s ago, so newer ones may be missing", age.Round(time.Second)))
	}
	c.Complete, _, c.Gaps = a.completeness(b.cut != "", all.Gaps)
	b.complete, b.gaps = c.Complete, gapValues(c.Gaps)
	c.Doubts, c.Certain, err = a.doubts(ctx, a.view, b)
	return c, err
}
