package federation

import (
	"slices"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// An expander computes the flows of one node after the other for a query: those of all regions that have the node, of
// all its names, and of global tables.
//
// What a region reports of a global table itself concerns members of the table, depending on the region and the kind of
// the table (border.Table.ReadBy and WrittenBy). Such flows have the table as Via. A table that is a root resolves to
// all its members; one without members is a node like others.
type expander struct {
	*federatedView
	walk    *remoteWalk
	handles *walkHandles
	query   *view.FlowQuery

	// The result of expand. hops are in memory of handles.freeHops, which the next call reuses unless the caller
	// advances it.

	hops       []view.Hop
	gaps       []view.Gap // of regions that can't be asked for a part of the flows
	incomplete bool       // some regions have yet to be asked; the walk has misses
}

// expand computes the flows of a node.
func (e *expander) expand(id graph.ID) {
	if cap(e.handles.freeHops) == 0 {
		e.handles.freeHops = make([]view.Hop, 0, hopBatch)
	}
	e.hops, e.gaps, e.incomplete = e.handles.freeHops, nil, false
	node := e.nodeOf(e.entry(id))
	if !e.query.FromDeleted && e.isDeleted(node) {
		return
	}
	from, _ := e.handles.Handle(node.id)
	e.addFlows(from, node)
	if table := e.tableOf(node); table != nil {
		e.addTableFlows(from, node, table)
	}
	if table := e.index.Table(node.base.id); table != nil {
		for _, member := range table.Members {
			e.addFlows(from, e.entry(node.id.WithBase(e.nodeID(member.ID))))
		}
	}
}

// addMiss notes that the walk needs something that a region has not sent yet.
func (e *expander) addMiss(n *regionNode, distance int) *miss {
	e.incomplete = true
	return e.walk.misses.add(n, e.query.Dir, distance)
}

// addFlows adds the flows of a node in all regions, as flows of from.
func (e *expander) addFlows(from view.Handle, node *nodeEntry) {
	for _, n := range e.regionNodes(node) {
		e.addRegionFlows(from, e.columnNode(n, node), nil)
	}
}

// addTableFlows adds the flows of a global table to those of a member, as far as they concern it: downstream those of
// its readers, upstream those of its writers.
func (e *expander) addTableFlows(from view.Handle, member *nodeEntry, table *border.Table) {
	for _, n := range e.regionNodes(e.entry(table.ID)) {
		members := table.ReadBy(n.region.Name)
		if e.query.Dir == graph.Upstream {
			members = table.WrittenBy(n.region.Name)
		}
		if slices.ContainsFunc(members, func(m border.Member) bool { return e.nodeOf(e.entry(m.ID)) == member.base }) {
			e.addRegionFlows(from, e.columnNode(n, member), table)
		}
	}
}

// tableOf returns the global table that a node is a member of, under any of its names; nil if there is none.
func (v *federatedView) tableOf(node *nodeEntry) *border.Table {
	res := v.resolve(node.base)
	if res.tableFound {
		return res.table
	}
	res.tableFound = true
	if res.table = v.index.TableOf(node.base.id); res.table != nil || res.unaliased {
		return res.table
	}
	names, _ := v.resolver.NamesOf(node.base.id) // AliasTargets has no errors
	for _, name := range names {
		if res.table = v.index.TableOf(name); res.table != nil {
			break
		}
	}
	return res.table
}

// addRegionFlows adds the flows of a node in one region, as flows of from. If they have not been sent it adds a miss,
// or a gap if the region can't be asked. via is the global table that they are reported of, or nil.
func (e *expander) addRegionFlows(from view.Handle, n *regionNode, via *border.Table) {
	e.gaps = mergeGaps(e.gaps, n.region.reportedGaps)
	q := e.query
	list, ok := e.findList(n, listKey{q.Layer, q.Dir, q.IncludeColumns, q.CoarseOnly})
	if !ok {
		if gap, failed := n.region.gap(); failed {
			e.gaps = mergeGaps(e.gaps, []view.Gap{gap})
			return
		}
		missed := e.addMiss(n, q.Level)
		missed.lists = append(missed.lists, walk.ListRequest{
			ID: n.entry.id, Layer: q.Layer, Dir: q.Dir, IncludeColumns: q.IncludeColumns, CoarseOnly: q.CoarseOnly,
		})
		return
	}
	if list == nil || len(list.hops) == 0 {
		return
	}
	tr := e.handles.translation(list.source)
	for i := range list.hops {
		e.addHop(from, tr, &list.hops[i], via)
	}
}

// addHop adds one flow that a region has sent, if the query wants it.
func (e *expander) addHop(from view.Handle, tr *translation, sent *walk.ListHop, via *border.Table) {
	handles, source := e.handles, tr.source
	key := &source.partial.Keys[sent.Contribution]
	if !e.query.Includes(sent.Kinds, key.Origin) {
		return
	}
	hop := view.Hop{From: from, Kinds: sent.Kinds, Coarse: sent.Coarse}
	if e.query.IncludeColumns { // the flow may be one of from's columns
		if end := handles.end(tr, sent.From); end.table == nil && handles.Base(end.handle) == handles.Base(from) {
			if hop.From = end.handle; hop.From != from {
				e.checkEnd(end, end.node, source.region, e.query.Level)
			}
		} else if id := source.partial.IDs[sent.From].WithBase(handles.ID(from).Base()); id != handles.ID(from) {
			// from is another node than the flow's in its region: a member of a table, or the table.
			hop.From, _ = handles.Handle(id)
			e.checkEnd(nil, e.entry(id), source.region, e.query.Level)
		}
	}
	to := handles.end(tr, sent.To)
	if to.table != nil && handles.ID(hop.From).Base() != to.table.ID {
		hop.Contribution = handles.AddContribution(*key, to.table.ID)
		for _, member := range e.tableMembers(to.table, source.region) {
			node := e.entry(source.partial.IDs[sent.To].WithBase(e.nodeID(member.ID)))
			hop.To, _ = handles.Handle(node.id)
			e.appendHop(hop, nil, node, source.region)
		}
		return
	}
	hop.To = to.handle
	if via != nil {
		hop.Contribution = handles.AddContribution(*key, via.ID)
	} else {
		hop.Contribution = handles.contribution(tr, sent.Contribution)
	}
	e.appendHop(hop, to, to.node, source.region)
}

// tableMembers lists the members at the far end of a flow that a region reports of a global table: downstream the flow
// writes the table, upstream it reads it.
func (e *expander) tableMembers(table *border.Table, r *region) []border.Member {
	if e.query.Dir == graph.Downstream {
		return table.WrittenBy(r.Name)
	}
	return table.ReadBy(r.Name)
}

// appendHop adds a flow that a region has sent. node is at its far end, and end is node's flowEnd, or nil.
func (e *expander) appendHop(hop view.Hop, end *flowEnd, node *nodeEntry, r *region) {
	if node.id.Kind() == graph.DataStoreKind {
		e.checkEnd(end, node, r, e.query.Level+1)
	}
	hop.ToDeleted = end != nil && end.deleted || end == nil && e.isDeleted(node)
	e.hops = append(e.hops, hop)
}

// checkEnd adds a miss for each region that has an end of a flow and has not reported what it resolves to, even if no
// flows of it are needed: which node it is, and whether that is deleted, can depend on any of them. If the walk wants
// details it adds one for those as well. r, which sent the flow, has resolved it.
func (e *expander) checkEnd(end *flowEnd, node *nodeEntry, r *region, distance int) {
	if end != nil && end.complete[e.query.Dir] {
		return
	}
	complete := true
	for _, n := range e.undecided(node) {
		complete = false
		e.addMiss(n, distance)
	}
	nodes := e.regionNodes(node)
	allResolved := e.resolve(node.base).allResolved // set by regionNodes
	for _, n := range nodes {
		if allResolved && n.region == r {
			continue
		}
		at := n
		if e.walk.request.Details {
			at = e.columnNode(n, node)
		}
		if n.resolved && !e.walk.wantsDetails(at, e.query.Dir) {
			continue
		}
		complete = false
		gap, failed := n.region.gap()
		switch {
		case !failed:
			e.addMiss(at, distance)
		case !n.resolved:
			e.gaps = mergeGaps(e.gaps, []view.Gap{gap})
		}
	}
	if end != nil {
		end.complete[e.query.Dir] = complete
	}
}
