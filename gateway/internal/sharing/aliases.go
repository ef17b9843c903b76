package sharing

import (
	"context"

	"headwater/gateway/border"
	"headwater/gateway/internal/crossaliases"
	"headwater/graph"
	"headwater/internal/cluster/shared"
	"headwater/region/bus"
)

// shareAliases makes regions agree on the aliases that are connected with some of their names; see package
// crossaliases. It returns the nodes on the border that must be shared once more.
func (s *Sharer) shareAliases(
	ctx context.Context, index *border.Index, names map[string][]graph.ID,
) (again []graph.ID, _ error) {
	// The aliases of one region lead to names that have further aliases in others.
	stored, asked := map[graph.ID]shared.Aliases{}, map[graph.ID]bool{}
	for len(names) > 0 {
		answers, err := CallEach(ctx, s, shared.AliasesAround, names)
		if err != nil {
			return nil, err
		}
		names = map[string][]graph.ID{}
		for _, answer := range answers {
			for _, a := range answer.Value {
				stored[a.From.ID()] = a
				for _, end := range append(append(a.Own, a.Learned...), a.From) {
					asked[end.ID()] = asked[end.ID()] || end.Region == answer.Region
					for region, name := range regionalNames(index, index.Node(end.ID())) {
						if !asked[name] {
							asked[name], names[region] = true, append(names[region], name)
						}
					}
				}
			}
		}
	}
	_, err := CallEach(ctx, s, shared.LearnAliases, crossaliases.Lessons(stored, index.Resolve))
	return s.watchAliases(stored), err
}

// watchAliases makes the changes of names that are not on the border concern a node that their aliases connect them
// with. It returns the nodes for which that is new: a name may have changed since it was read.
func (s *Sharer) watchAliases(stored map[graph.ID]shared.Aliases) (nodes []graph.ID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	extend := func(from, to graph.ID) {
		if node, ok := s.nodes[bus.ShortID(from)]; ok && s.nodes[bus.ShortID(to)].IsZero() {
			s.nodes[bus.ShortID(to)], nodes = node, append(nodes, node)
		}
	}
	for from, a := range stored {
		for _, to := range a.Own {
			extend(from, to.ID())
			extend(to.ID(), from)
		}
	}
	return nodes
}
