package view

import (
	"context"
	"slices"

	"headwater/graph"
)

// NodeNames lists all names that resolve to a node.
type NodeNames struct {
	Node graph.ID
	// Names are sorted and include the node's own. Nil means that there are no others.
	Names   []graph.ID
	Deleted bool
}

// NodeNamesOf returns the names of a data store in any view.
func NodeNamesOf(ctx context.Context, v View, node graph.ID) (NodeNames, error) {
	s := NodeNames{Node: node}
	if wrapper, ok := v.(interface{ Unwrap() View }); ok {
		v = wrapper.Unwrap()
	}
	if own, ok := v.(*rowView); ok {
		names, err := own.names(node)
		if err != nil {
			return s, err
		}
		s.Names = names
		_, s.Deleted, err = own.resolveEnd(node)
		return s, err
	}
	_, err := v.Nodes(ctx, []graph.ID{node}, 0, func(n Node) error {
		s.Deleted = n.Deleted != 0
		s.Names = append(s.Names, n.ID)
		for _, a := range n.Aliases {
			s.Names = append(s.Names, a.ID())
		}
		slices.SortFunc(s.Names, graph.ID.Compare)
		return nil
	})
	return s, err
}

// NodesOf returns the nodes of those names that exist. Unlike View.Resolve, it asks the regions behind a gateway.
func NodesOf(ctx context.Context, v View, names []graph.ID) (map[graph.ID]graph.ID, []Gap, error) {
	nodes := make(map[graph.ID]graph.ID, len(names))
	if len(names) == 0 {
		return nodes, nil, nil
	}
	gaps, err := v.Nodes(ctx, graph.SortedSet(slices.Clone(names)), 0, func(n Node) error {
		nodes[n.ID] = n.ID
		for _, alias := range n.Aliases {
			nodes[alias.ID()] = n.ID
		}
		return nil
	})
	return nodes, gaps, err
}
