// Package dag condenses a graph over the nodes of a snapshot: each cycle becomes one component, and the components form a
// directed acyclic graph.
package dag

import (
	"slices"

	"headwater/graph/snapshot"
)

// A DAG has the strongly connected components of a graph. They are numbered from 0, so that every edge leads to a lower number.
type DAG struct {
	// Component has the component of each node.
	Component []int32

	members        []snapshot.Node
	next           []int32
	memberAt, toAt []int32 // where the lists of each component begin
}

// New condenses the graph of the nodes below n. successors appends those of a node to a list.
func New(n int, successors func(list []snapshot.Node, of snapshot.Node) []snapshot.Node) *DAG {
	// The search jumps between nodes, so it is much faster if their successors have been listed in order before.
	starts, edges := make([]int, n+1), make([]snapshot.Node, 0, 2*n)
	for node := range snapshot.Node(n) {
		edges = successors(edges, node)
		starts[node+1] = len(edges)
	}
	successors = func(list []snapshot.Node, of snapshot.Node) []snapshot.Node {
		return append(list, edges[starts[of]:starts[of+1]]...)
	}

	// This is Tarjan's algorithm without recursion, since chains can be long.
	const unassigned = -1
	d := &DAG{
		Component: slices.Repeat([]int32{unassigned}, n), members: make([]snapshot.Node, 0, n),
		memberAt: make([]int32, 1, n+1), toAt: make([]int32, 1, n+1), next: make([]int32, 0, len(edges)),
	}
	type frame struct {
		node snapshot.Node
		// low is the lowest index that the node reaches. Its successors that are still to be visited are pending[from:].
		low, from int32
	}
	var (
		index          = make([]int32, n) // from 1 in the order of the visits
		visits         int32
		frames         []frame
		pending, stack []snapshot.Node
		list           []snapshot.Node
	)
	visit := func(node snapshot.Node) {
		visits++
		index[node], frames = visits, append(frames, frame{node, visits, int32(len(pending))})
		pending, stack = successors(pending, node), append(stack, node)
	}
	for root := range snapshot.Node(n) {
		if index[root] == 0 {
			visit(root)
		}
		for len(frames) > 0 {
			f := &frames[len(frames)-1]
			if last := len(pending) - 1; last >= int(f.from) {
				to := pending[last]
				if pending = pending[:last]; index[to] == 0 {
					visit(to)
				} else if d.Component[to] == unassigned {
					f.low = min(f.low, index[to])
				}
				continue
			}
			if frames = frames[:len(frames)-1]; f.low < index[f.node] {
				frames[len(frames)-1].low = min(frames[len(frames)-1].low, f.low)
				continue
			}
			first := len(stack) - 1
			for stack[first] != f.node {
				first--
			}
			list = list[:0]
			for _, member := range stack[first:] {
				list = successors(list, member)
			}
			d.add(stack[first:], list)
			stack = stack[:first]
		}
	}
	return d
}

// add adds a component. The successors of its members are in it, or in those before it.
func (d *DAG) add(members, successors []snapshot.Node) {
	c, start := int32(d.Len()), len(d.next)
	for _, n := range members {
		d.Component[n] = c
	}
	for _, n := range successors {
		if d.Component[n] != c {
			d.next = append(d.next, d.Component[n])
		}
	}
	slices.Sort(d.next[start:])
	d.next = d.next[:start+len(slices.Compact(d.next[start:]))]
	d.members = append(d.members, members...)
	d.memberAt, d.toAt = append(d.memberAt, int32(len(d.members))), append(d.toAt, int32(len(d.next)))
}

// Len returns the number of components.
func (d *DAG) Len() int { return len(d.memberAt) - 1 }

// Edges returns the number of edges between components.
func (d *DAG) Edges() int { return len(d.next) }

// Members returns the nodes of a component.
func (d *DAG) Members(c int32) []snapshot.Node { return d.members[d.memberAt[c]:d.memberAt[c+1]] }

// Next returns the other components that the edges of one lead to.
func (d *DAG) Next(c int32) []int32 { return d.next[d.toAt[c]:d.toAt[c+1]] }
