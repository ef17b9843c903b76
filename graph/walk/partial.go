package walk

import (
	"context"

	"headwater/graph"
	"headwater/graph/view"
)

// A PartialRequest asks a region for its part of a walk: what can be reached there from the root, or from nodes where
// the walk enters the region. The flows of deleted nodes are included. Whether they count depends on other regions too,
// so the caller decides.
type PartialRequest struct {
	// Root, if set, is the root of the whole walk. The partial walk then begins there as Lineage does.
	Root graph.ID
	// Seeds are where the walk enters the region.
	Seeds       []Entry
	Direction   graph.Direction // of the walk from Root
	Granularity graph.Granularity
	Depth       int
	Kinds       graph.Kinds // 0 means all but Control
	Origins     []string
	// Lists are lists of flows to be returned in addition to those that the walk reads.
	Lists []ListRequest
	// Limit is how many nodes are wanted: the walk ends with the level that reaches it. 0 is no limit.
	Limit int
	// Details asks for the details, as Want selects them, of the nodes that are reached, and of the root and the seeds
	// even beyond Depth.
	Details bool
	Want    view.Want
}

// An Entry is a node of the region that the walk reaches from another region, at a distance from the root and in one
// direction.
type Entry struct {
	ID       graph.ID
	Distance int
	Dir      graph.Direction // Downstream or Upstream
}

// A ListRequest asks for the flows of one node.
type ListRequest struct {
	ID                         graph.ID
	Layer                      graph.Layer
	Dir                        graph.Direction // Downstream or Upstream
	IncludeColumns, CoarseOnly bool
}

// A PartialWalk is the result of a region's part of a walk: the lists of flows that it read. With them, anyone can
// repeat the walk without reading.
type PartialWalk struct {
	// IDs are the nodes in the lists, which refer to them by index.
	IDs []graph.ID
	// Keys are the contributions that report the flows, which refer to them by index.
	Keys  []graph.Key
	Lists []FlowList
	// Resolved has what these resolve to in the region: Root, if set, then each seed, then the node of each requested
	// list.
	Resolved []graph.ID
	// Names lists the nodes among IDs that are deleted or have several names.
	Names []view.NodeNames
	// WithoutFlows lists the nodes among Resolved that have no flows in the region.
	WithoutFlows []graph.ID
	// Nested lists the data stores in which the walk has met a column that may be a field or have fields.
	Nested []graph.ID
	// Nodes are details of nodes: first those of Resolved, then those of Pending, which has indexes in IDs.
	Nodes   []view.Node
	Pending []uint32
	// TimedOut is set if ctx ended before the walk did. What is there is correct.
	TimedOut bool
	Gaps     []view.Gap
}

// A FlowList has the flows of one node.
type FlowList struct {
	Node  uint32
	Layer graph.Layer
	Dir   graph.Direction
	// With IncludeColumns, the flows of its columns or hubs are among them. With CoarseOnly, those that are known by
	// column are not.
	IncludeColumns, CoarseOnly bool
	Hops                       []ListHop
}

// A ListHop is a hop whose ends are indexes in PartialWalk.IDs and whose contribution is an index in PartialWalk.Keys.
type ListHop struct {
	From, To, Contribution uint32
	Kinds                  graph.Kinds
	Coarse                 bool
}

// A PartialWalker is a view that runs partial walks, such as that of a remote region.
type PartialWalker interface {
	view.View
	// PartialWalk returns a partial walk, after passing it to the receiver in parts as they arrive.
	PartialWalk(ctx context.Context, q PartialRequest, to PartialReceiver) (*PartialWalk, error)
}

// A PartialReceiver receives a partial walk in parts. Functions may be nil.
type PartialReceiver struct {
	// Flows is called once, as soon as everything but the details of Pending is there. After that the walk does not
	// change, except that Nodes, TimedOut and Gaps may grow.
	Flows func(*PartialWalk) error
	// Node is then called with the details of each pending node, which are not added to Nodes. The node is valid only
	// until Node returns.
	Node func(*view.Node) error
}
