package snapshot

import (
	"cmp"
	"slices"
)

// maxGrowth is by which factor the flows into and out of a junction may grow if they are replaced by a flow for each pair.
// Beyond it they get a hub. So 16 by 16 data stores are connected directly, and so are 8 by any number.
const maxGrowth = 8

// setFlows sets the flows between data stores. The reported flows may lead through junctions: deleted data stores, and the
// reported hubs, which follow the nodes.
func (s *Snapshot) setFlows(reported []edge, reportedHubs int) {
	n := s.Len() + reportedHubs
	isJunction := func(n Node) bool { return s.IsHub(n) || s.Deleted(n) }
	var indirect []edge
	flows := slices.DeleteFunc(reported, func(e edge) bool {
		if isJunction(e.from) || isJunction(e.to) {
			indirect = append(indirect, e)
			return true
		}
		return e.from == e.to
	})
	sources, targets := flowLists(n, indirect)

	// A state of the search is a node, twice: reached by column, and reached over a coarse flow.
	visited := make([]Node, 2*n)
	var ins, outs, pending []Flow
	for junction := range Node(n) {
		if len(targets.of(junction)) == 0 || !isJunction(junction) {
			continue
		}
		outs = slices.DeleteFunc(append(outs[:0], targets.of(junction)...), func(f Flow) bool { return isJunction(f.Node) })
		if len(outs) == 0 {
			continue
		}
		ins, pending = ins[:0], append(pending, Flow{Node: junction})
		for len(pending) > 0 {
			at := pending[len(pending)-1]
			pending = pending[:len(pending)-1]
			for _, f := range sources.of(at.Node) {
				f.By, f.Coarse = outs[0].By, f.Coarse || at.Coarse
				mark := &visited[2*int(f.Node)+rank(f.Coarse)]
				if *mark == junction+1 {
					continue
				}
				if *mark = junction + 1; isJunction(f.Node) {
					pending = append(pending, f)
				} else {
					ins = append(ins, f)
				}
			}
		}
		flows = s.connect(flows, tidyFlows(ins), outs)
	}
	s.sources, s.targets = flowLists(s.Len()+s.hubs, flows)
}

// connect appends flows from each of ins to each of outs.
func (s *Snapshot) connect(flows []edge, ins, outs []Flow) []edge {
	if len(ins)*len(outs) > maxGrowth*(len(ins)+len(outs)) {
		hub := Node(s.Len() + s.hubs)
		s.hubs++
		for _, in := range ins {
			flows = append(flows, edge{in.Node, hub, in.By, in.Coarse})
		}
		for _, out := range outs {
			flows = append(flows, edge{hub, out.Node, out.By, out.Coarse})
		}
		return flows
	}
	for _, in := range ins {
		for _, out := range outs {
			if in.Node != out.Node {
				flows = append(flows, edge{in.Node, out.Node, out.By, in.Coarse || out.Coarse})
			}
		}
	}
	return flows
}

func flowLists(n int, edges []edge) (sources, targets lists[Flow]) {
	return group(n, edges, func(e edge) (Node, Flow) { return e.to, Flow{e.from, e.by, e.coarse} }, tidyFlows),
		group(n, edges, func(e edge) (Node, Flow) { return e.from, Flow{e.to, e.by, e.coarse} }, tidyFlows)
}

// tidyFlows sorts flows and merges those with the same end and reporter. The result is coarse only if all of them are.
func tidyFlows(flows []Flow) []Flow {
	slices.SortFunc(flows, func(a, b Flow) int {
		return cmp.Or(cmp.Compare(a.Node, b.Node), cmp.Compare(a.By, b.By), rank(a.Coarse)-rank(b.Coarse))
	})
	return slices.CompactFunc(flows, func(a, b Flow) bool { return a.Node == b.Node && a.By == b.By })
}

func rank(coarse bool) int {
	if coarse {
		return 1
	}
	return 0
}
