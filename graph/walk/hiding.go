package walk

import (
	"context"

	"headwater/graph"
	"headwater/graph/view"
)

// A Hiding leaves unimportant nodes out of a lineage. The walk passes through them as through deleted data stores:
// they take no hop, and edges between their neighbours replace them. The root is never hidden.
type Hiding struct {
	// Hides reports whether a data store, with all its columns, or a process is unimportant.
	Hides func(*view.Node) bool
	// Want is what Hides reads of a node.
	Want view.Want
	// Version identifies the rules of Hides. If it differs between two pages, Answer.Changed is set.
	Version uint64
}

// A hidingGraph marks the hops that lead to unimportant nodes as if those were deleted. It belongs to one collector.
type hidingGraph struct {
	view.HandleGraph
	view  view.View
	rules *Hiding
	// class is that of the nodes that may be hidden. When processes are walked, data stores only connect them.
	class int
	// hidden has the result for each data store or process that has been looked up.
	hidden map[view.Handle]bool
}

func newHidingGraph(g view.HandleGraph, v view.View, q *LineageQuery) *hidingGraph {
	h := &hidingGraph{HandleGraph: g, view: v, rules: q.Hiding, class: view.DataStoreClass, hidden: map[view.Handle]bool{}}
	for _, r := range q.allRoots() {
		root, _ := g.Handle(r.ID)
		h.hidden[g.Base(root)] = false
	}
	if q.Granularity == graph.Processes {
		h.class = view.ProcessClass
	}
	return h
}

// hides reports whether a data store or process was found to be unimportant. g may be nil.
func (g *hidingGraph) hides(h view.Handle) bool { return g != nil && g.hidden[h] }

// Hops implements view.HandleGraph. It ignores the bound: any neighbour may be hidden and lead to nodes of the page.
func (g *hidingGraph) Hops(ctx context.Context, frontier []view.Handle, q *view.FlowQuery, _ *view.Bound,
	emit view.Emit) ([]view.Gap, error) {
	// The hops are collected first, because a remote view is locked while it emits them.
	var all []view.Hop
	gaps, err := g.HandleGraph.Hops(ctx, frontier, q, nil, view.Emit{Hops: func(hops []view.Hop) error {
		all = append(all, hops...)
		return nil
	}})
	if err != nil {
		return gaps, err
	}
	more, err := g.lookUp(ctx, all)
	if err != nil {
		return gaps, err
	}
	for i := range all {
		all[i].ToDeleted = all[i].ToDeleted || g.hidden[g.Base(all[i].To)]
	}
	return append(more, gaps...), emit.Hops(all)
}

// lookUp decides, in one read, which of the nodes that hops lead to are hidden. One whose region is a gap is not.
func (g *hidingGraph) lookUp(ctx context.Context, hops []view.Hop) ([]view.Gap, error) {
	var ids []graph.ID
	for _, hop := range hops {
		base := g.Base(hop.To)
		if _, known := g.hidden[base]; !known && !hop.ToDeleted && base.Class() == g.class {
			g.hidden[base] = false
			ids = append(ids, g.ID(base))
		}
	}
	if len(ids) == 0 {
		return nil, nil
	}
	var node view.Node // Hides makes its argument escape, so all calls share one
	return g.view.Nodes(ctx, ids, g.rules.Want, func(n view.Node) error {
		if node = n; g.rules.Hides(&node) {
			if h, ok := g.Handle(n.ID); ok {
				g.hidden[h] = true
			}
		}
		return ctx.Err()
	})
}

// countUnimportant counts the hidden data stores and processes that the walks have reached.
func (g *collector) countUnimportant() int {
	reached := map[view.Handle]bool{}
	for _, w := range g.walks {
		for h := range w.deleted {
			if g.hiding.hides(h) {
				reached[h] = true
			}
		}
	}
	return len(reached)
}
