package layers

import (
	"slices"

	"headwater/analysis/dag"
	"headwater/analysis/report"
	"headwater/graph/snapshot"
)

// findChains finds the ends of chains of more than limit flows, each of which leaves a data store that is a link. A chain ends where
// it would follow a cycle. Only storage takes part, so a page or a dashboard makes no chain longer. It returns the node before each
// one on its longest chain.
func (c *checker) findChains(r rule, limit int, isLink func(snapshot.Node) bool) (before []snapshot.Node) {
	s := c.graph
	successors := func(list []snapshot.Node, n snapshot.Node) []snapshot.Node {
		if !s.IsHub(n) && (len(s.Targets(n)) == 0 || !isLink(n) || !report.IsStorage(s.Kind(n))) {
			return list
		}
		for to := range snapshot.Ends(s.Targets(n)) {
			if s.IsHub(to) || report.IsStorage(s.Kind(to)) {
				list = append(list, to)
			}
		}
		return list
	}
	links := 0
	for n := range s.DataStores() {
		if isLink(n) {
			links++
		}
	}
	if links <= limit {
		return nil
	}
	d := dag.New(s.Len()+s.Hubs(), successors)
	length, before := make([]int32, len(d.Component)), slices.Repeat([]snapshot.Node{snapshot.None}, len(d.Component))
	// extend makes a chain the longest to a node if it is. Ties go by name, so that all servers show the same.
	extend := func(to, from snapshot.Node, steps int32) {
		if from != snapshot.None && (steps > length[to] || steps == length[to] && report.CompareNames(s, from, before[to]) < 0) {
			length[to], before[to] = steps, from
		}
	}
	var list []snapshot.Node
	for component := int32(d.Len()) - 1; component >= 0; component-- {
		for _, n := range d.Members(component) {
			from, steps := n, length[n]+1
			if s.IsHub(n) {
				from, steps = before[n], length[n]
			}
			isEnd := !s.IsHub(n)
			list = successors(list[:0], n)
			for _, to := range list {
				if d.Component[to] != component {
					extend(to, from, steps)
					isEnd = false
				}
			}
			if isEnd && int(length[n]) > limit {
				c.findings = append(c.findings, finding{n, r, length[n]})
			}
		}
	}
	return before
}

// chainTo returns the longest chain to a node, from its beginning.
func chainTo(before []snapshot.Node, n snapshot.Node) (chain []snapshot.Node) {
	for ; n != snapshot.None; n = before[n] {
		chain = append(chain, n)
	}
	slices.Reverse(chain)
	return chain
}
