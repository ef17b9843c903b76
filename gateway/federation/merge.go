package federation

import (
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/fieldpath"
)

// requestedIDs lists the ids of a request in the order of PartialWalk.Resolved. The first entries of them are where
// walks start.
func requestedIDs(req *walk.PartialRequest) (ids []graph.ID, entries int) {
	ids = make([]graph.ID, 0, 1+len(req.Seeds)+len(req.Lists))
	if !req.Root.IsZero() {
		ids = append(ids, req.Root)
	}
	for _, s := range req.Seeds {
		ids = append(ids, s.ID)
	}
	entries = len(ids)
	for _, l := range req.Lists {
		ids = append(ids, l.ID)
	}
	return ids, entries
}

// mergeWalk adds a partial walk, the answer of a region to a request, to what is known. Its details that are still in
// flight belong to pending. It starts a new epoch if anything changed that had been read, or if the border index has
// grown.
func (v *federatedView) mergeWalk(
	r *region, req *walk.PartialRequest, partial *walk.PartialWalk, pending *pendingDetails,
) {
	v.received = true
	v.grow(len(partial.IDs) + len(partial.Keys)/2)
	source := &fetchedWalk{r, partial, make([]*nodeEntry, len(partial.IDs))}
	for i := range partial.IDs {
		source.entries[i] = v.entry(partial.IDs[i])
	}
	requested, entries := requestedIDs(req)
	v.mergeNames(r, requested, source)
	v.mergeLists(source)
	v.mergeNesting(source)
	if req.Details && !partial.TimedOut {
		// No details were wanted of lists. All others that are not in Nodes don't exist.
		for _, id := range partial.Resolved[:min(entries, len(partial.Resolved))] {
			if d := &v.regionNode(r, v.entry(id)).details; d.Node == nil {
				d.want, d.known = allDetails|req.Want&view.WantFormer, true
			}
		}
	}
	for i := range partial.Nodes {
		v.mergeDetails(r, v.entry(partial.Nodes[i].ID), &partial.Nodes[i], req.Want)
	}
	for _, i := range partial.Pending {
		v.regionNode(r, source.entries[i]).details.pending = pending
	}
	if v.reads != nil {
		v.reads.addWalk(requested, partial)
	}
	if position := v.index.Position(); v.epochStale || position != v.epochIndexPosition {
		v.epochIndexPosition = position
		v.startEpoch()
	}
}

// mergeNames adds what a partial walk reports of names: what they resolve to, and in which region they are.
func (v *federatedView) mergeNames(r *region, requested []graph.ID, source *fetchedWalk) {
	partial := source.partial
	for i, id := range requested[:min(len(requested), len(partial.Resolved))] {
		base, node := v.entry(id).base, v.entry(partial.Resolved[i]).base
		v.regionNode(r, base).resolved, v.regionNode(r, node).resolved = true, true
		if base != node {
			v.setTarget(base, node)
		}
	}
	for i := range partial.Lists {
		for j := range partial.Lists[i].Hops {
			hop := &partial.Lists[i].Hops[j]
			v.addFlowEnd(r, source.entries[hop.From])
			v.addFlowEnd(r, source.entries[hop.To])
		}
	}
	for i := range partial.Keys {
		v.setHome(v.entry(partial.Keys[i].Subject).base, r)
	}
	for i := range partial.Names {
		names := &partial.Names[i]
		node := v.entry(names.Node)
		v.setHome(node, r)
		if old := node.names; old != nil && names.Node.Kind() == graph.ProcessKind { // each region has a part of a job
			node.names = &view.NodeNames{Node: names.Node, Names: graph.SortedSet(slices.Concat(old.Names, names.Names))}
			if len(node.names.Names) > len(old.Names) {
				v.markChanged(node)
			}
		} else if old == nil || old.Deleted != names.Deleted || !slices.Equal(old.Names, names.Names) {
			node.names = names
			v.markChanged(node)
		}
		for _, id := range names.Names {
			if id != names.Node {
				name := v.entry(id)
				v.setHome(name, r)
				v.setTarget(name, node)
				v.regionNode(r, name).resolved = true
			}
		}
	}
}

// mergeLists adds the flow lists of a partial walk.
func (v *federatedView) mergeLists(source *fetchedWalk) {
	partial := source.partial
	for _, id := range partial.WithoutFlows {
		v.regionNode(source.region, v.entry(id)).withoutFlows = true
	}
	lists := make([]flowList, len(partial.Lists))
	for i := range partial.Lists {
		l := &partial.Lists[i]
		node := v.regionNode(source.region, source.entries[l.Node])
		if key := (listKey{l.Layer, l.Dir, l.IncludeColumns, l.CoarseOnly}); node.list(key) == nil {
			lists[i] = flowList{key, source, l.Hops, node.lists}
			node.lists = &lists[i]
		}
	}
}

// addFlowEnd notes that a region knows a node: it has sent a flow of it. The ends of flows are resolved already.
func (v *federatedView) addFlowEnd(r *region, e *nodeEntry) {
	node := v.regionNode(r, e.base)
	if node.resolved && e.base.home == r {
		return
	}
	v.setHome(e.base, r)
	node.resolved = true
}

// setHome sets the region of a data store or process.
func (v *federatedView) setHome(e *nodeEntry, r *region) {
	if holders := v.index.Holders(e.id); holders != nil {
		r = v.region(holders[0])
	}
	if e.home == r {
		return
	}
	old := e.home
	if old == nil {
		if name, ok := v.index.Region(e.id); ok {
			old = v.region(name)
		}
	}
	if e.home = r; old != r {
		v.markChanged(e)
	}
}

// setTarget sets what a name resolves to within its region.
func (v *federatedView) setTarget(name, node *nodeEntry) {
	if name.target != node {
		name.target = node
		v.markChanged(name)
	}
}

// markChanged notes that an entry has changed. If it was read in this epoch, what was derived from it may be wrong now.
func (v *federatedView) markChanged(e *nodeEntry) {
	v.epochStale = v.epochStale || e.readEpoch == v.epoch
}

// mergeDetails adds details of a node to those that the region sent before.
func (v *federatedView) mergeDetails(r *region, e *nodeEntry, n *view.Node, want view.Want) {
	v.setHome(e.base, r)
	if fieldpath.IsNested(n.Name.Column) {
		v.markNested(e.base)
	}
	d := &v.regionNode(r, e).details
	switch {
	case d.Node != nil && want == view.WantBrief: // what is known is as much, or more
	case d.Node == nil || d.want&^want&^view.WantBrief == 0:
		d.Node, d.want, d.known = n, want, true
	case d.want|want != d.want:
		both := *n
		if d.want&^want&view.WantColumns != 0 {
			both.Facts.Columns = d.Facts.Columns
		}
		if d.want&^want&view.WantPartitions != 0 {
			both.Partitions = d.Partitions
		}
		if d.want&^want&view.WantObserved != 0 {
			both.Observed = d.Observed
		}
		if d.want&^want&view.WantReports != 0 {
			both.Reports = d.Reports
		}
		d.Node, d.want = &both, d.want|want
	}
}
