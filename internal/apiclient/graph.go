package apiclient

import (
	"context"
	"time"
)

// ValueKinds are the kinds of dependency by which the values of a column come about.
var ValueKinds = []string{"IDENTITY", "TRANSFORMATION", "AGGREGATION", "CONDITIONAL"}

// A GraphQuery has the arguments of a lineage. Those that are zero are left out, except for Depth and Limit.
type GraphQuery struct {
	Of                     NodeRef
	Direction, Granularity string
	Depth, Limit           int
	Dependencies           []string
	Filter                 LineageFilter
	AsOf                   time.Time
	After                  string
}

// A GraphPart says what is read of a lineage.
type GraphPart int

const (
	// NodesAndEdges and Nodes have the names of the nodes, and Kinds only what they are.
	NodesAndEdges GraphPart = iota
	Nodes
	Kinds
	// Root has the details of the root, and no other node.
	Root
)

// A Graph is a page of a lineage.
type Graph struct {
	Root  Node
	Nodes []struct {
		// Upstream and Downstream are nil in a direction where the node is not.
		Upstream, Downstream *int
		Node                 Node
	}
	Edges             []Edge
	Complete, Changed bool
	Truncated         Truncation
	Gaps              []Gap
	Doubts            []Doubt
	Hidden            struct{ Unimportant int }
}

// An Edge is one of a Graph.
type Edge struct {
	From, To  string
	Kinds     []string
	Coarse    bool
	Activity  string
	LastRunAt time.Time
	Sources   []struct {
		Expression string
		Process    *Node
	}
}

// ReadGraph returns a part of a lineage.
func ReadGraph(ctx context.Context, c *Client, part GraphPart, q GraphQuery) (Graph, error) {
	switch part {
	case Nodes:
		r, err := graphWithNodes(ctx, c, q.Of, q.Direction, q.Granularity, q.Depth, q.Dependencies, q.Filter, q.AsOf, q.Limit, q.After)
		return r.Lineage, err
	case Kinds:
		r, err := graphWithKinds(ctx, c, q.Of, q.Direction, q.Granularity, q.Depth, q.Dependencies, q.Filter, q.AsOf, q.Limit, q.After)
		return r.Lineage, err
	case Root:
		r, err := graphWithRoot(ctx, c, q.Of, q.Direction, q.Granularity, q.Depth, q.Dependencies, q.Filter, q.AsOf, q.Limit, q.After)
		return r.Lineage, err
	}
	r, err := graphWithEdges(ctx, c, q.Of, q.Direction, q.Granularity, q.Depth, q.Dependencies, q.Filter, q.AsOf, q.Limit, q.After)
	return r.Lineage, err
}
