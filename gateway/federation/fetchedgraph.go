package federation

import (
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// A fetchedGraph caches what the regions have sent for one view, by id. Ids are those of the regions. Everything in it
// is reached by pointers from an entry, so that the ids of a partial walk are looked up once, when it arrives.
type fetchedGraph struct {
	entries map[graph.ID]*nodeEntry
	// hasNested is set if any entry is nested. walkedStores are those that readingAhead has yet to read.
	hasNested    bool
	walkedStores []graph.ID
	// Memory for new entries, which are allocated many at a time.
	freeEntries     []nodeEntry
	freeRegionNodes []regionNode
}

// A nodeEntry is what is known of one id: the name of a data store or process, or a column.
//
//  1. home is set as soon as a region sends anything that has the id, and target and names as soon as the region
//     reports them. They are those of data stores and processes; a column has its data store's.
//  2. An unset target or names only means that the id resolves to itself once its regionNode is resolved.
//  3. Whoever derives something from an entry reads it with readEntry, and whoever changes one calls markChanged, so
//     that nothing outdated is used.
type nodeEntry struct {
	id   graph.ID
	base *nodeEntry // of a column: its data store's; otherwise the entry itself
	// inRegions is a linked list of the id in each region that sent it or was asked for it.
	inRegions *regionNode

	home   *region         // the region whose name it is
	target *nodeEntry      // what the name resolves to within its region
	names  *view.NodeNames // of the node of this id: its names there, and whether it is deleted
	// readEpoch is the last epoch in which something was derived from the entry, and resolution what was derived. It is
	// valid in its own epoch only.
	readEpoch  int
	resolution *resolution
	// nested is set for a data store with nested columns, and walked once it has been added to walkedStores.
	nested, walked bool
}

// A regionNode is an id in one region, with the flows and details that the region has sent.
//
// The list of its flows in a layer and direction is complete if the region has sent
//
//  1. that list, since regions send complete lists or none;
//  2. that the id, or the data store of a column, has no flows at all; or
//  3. for a column, the list of its data store with all columns, of which its own is a part.
//
// Otherwise the list has to be fetched. See findList. The flows of a node are complete if those of all its regionNodes
// are (federatedView.regionNodes), and those of its global table.
type regionNode struct {
	region *region
	entry  *nodeEntry
	next   *regionNode // the same id in another region
	// resolved is set once the region has reported what the id resolves to.
	resolved bool
	// withoutFlows is set if the region has reported that there are none.
	withoutFlows bool
	lists        *flowList
	details      nodeDetails
}

// A listKey says which flows of a node a list has.
type listKey struct {
	layer                      graph.Layer
	dir                        graph.Direction
	includeColumns, coarseOnly bool
}

func keyOf(l *walk.ListRequest) listKey {
	return listKey{l.Layer, l.Dir, l.IncludeColumns, l.CoarseOnly}
}

// A flowList is a complete list of flows of a regionNode, with the indexes of the partial walk that it came with.
type flowList struct {
	listKey
	source *fetchedWalk
	hops   []walk.ListHop
	next   *flowList // the next list of the node
}

// A fetchedWalk is a partial walk that a region has sent, and the entries of its IDs.
type fetchedWalk struct {
	region  *region
	partial *walk.PartialWalk
	entries []*nodeEntry
}

// nodeDetails is what a region returned about a node. Once known is set, a nil Node means that the region has no such
// node; want says which parts Node has.
type nodeDetails struct {
	*view.Node
	want    view.Want
	known   bool
	pending *pendingDetails // more of them is in flight
}

// allDetails is the want of nodes that don't exist. It covers every view.Want but the one that finds more nodes.
const allDetails = ^(view.WantBrief | view.WantFormer)

// pendingDetails are the details of a partial walk that are still in flight after its flows. done is closed when they,
// or the region's failure, have been merged.
type pendingDetails struct {
	want view.Want
	done chan struct{}
}

// allocBatch is how many entries are allocated at a time at least.
const allocBatch = 32

func newFetchedGraph() *fetchedGraph { return &fetchedGraph{entries: map[graph.ID]*nodeEntry{}} }

// grow allocates memory for n new ids.
func (g *fetchedGraph) grow(n int) {
	if len(g.entries) == 0 {
		g.entries = make(map[graph.ID]*nodeEntry, n)
	}
	if len(g.freeEntries) < n {
		g.freeEntries = make([]nodeEntry, n)
	}
	if len(g.freeRegionNodes) < n {
		g.freeRegionNodes = make([]regionNode, n)
	}
}

// entry returns the entry of an id, a new one if there is none.
func (g *fetchedGraph) entry(id graph.ID) *nodeEntry {
	e := g.entries[id]
	if e != nil {
		return e
	}
	if len(g.freeEntries) == 0 {
		g.freeEntries = make([]nodeEntry, allocBatch)
	}
	e, g.freeEntries = &g.freeEntries[0], g.freeEntries[1:]
	e.id, e.base = id, e
	g.entries[id] = e
	if base := id.Base(); base != id {
		e.base = g.entry(base)
	}
	return e
}

// regionNode returns an id in a region.
func (g *fetchedGraph) regionNode(r *region, e *nodeEntry) *regionNode {
	for n := e.inRegions; n != nil; n = n.next {
		if n.region == r {
			return n
		}
	}
	if len(g.freeRegionNodes) == 0 {
		g.freeRegionNodes = make([]regionNode, allocBatch)
	}
	n := &g.freeRegionNodes[0]
	g.freeRegionNodes = g.freeRegionNodes[1:]
	n.region, n.entry, n.next = r, e, e.inRegions
	e.inRegions = n
	return n
}

// columnNode returns the column of a data store n that is called as the column e; n itself if e is not a column.
func (g *fetchedGraph) columnNode(n *regionNode, e *nodeEntry) *regionNode {
	switch {
	case e.base == e:
		return n
	case e.base == n.entry || e.id.IsHub():
		return g.regionNode(n.region, e)
	}
	return g.regionNode(n.region, g.entry(e.id.WithBase(n.entry.id)))
}

// baseNode returns the data store of a column, in the same region, and any other node itself.
func (g *fetchedGraph) baseNode(n *regionNode) *regionNode {
	if n.entry.base == n.entry {
		return n
	}
	return g.regionNode(n.region, n.entry.base)
}

// list returns a list as the region sent it, or nil.
func (n *regionNode) list(key listKey) *flowList {
	for l := n.lists; l != nil; l = l.next {
		if l.listKey == key {
			return l
		}
	}
	return nil
}

// findList returns a complete list of a node's flows; false if it has to be fetched. The list is nil if the node has no
// flows at all.
func (g *fetchedGraph) findList(n *regionNode, key listKey) (l *flowList, ok bool) {
	if l = n.list(key); l != nil {
		return l, true
	}
	base := g.baseNode(n)
	if n.withoutFlows || base.withoutFlows {
		return nil, true
	}
	if key.layer != graph.ColumnLayer || key.includeColumns {
		return nil, false
	}
	ofBase := key
	ofBase.includeColumns = true
	if l = base.list(ofBase); l == nil {
		return nil, false
	}
	own := &flowList{listKey: key, source: l.source, next: n.lists}
	for _, hop := range l.hops {
		if l.source.entries[hop.From] == n.entry {
			own.hops = append(own.hops, hop)
		}
	}
	n.lists = own
	return own, true
}

// hasDetails reports whether the region has sent the wanted details of a node.
func (n *regionNode) hasDetails(want view.Want) bool {
	return n.details.known && n.details.want.Covers(want)
}

// expectsDetails reports whether it has sent them, or they are in flight.
func (n *regionNode) expectsDetails(want view.Want) bool {
	return n.hasDetails(want) || n.details.pending != nil && n.details.pending.want.Covers(want)
}
