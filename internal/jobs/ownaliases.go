package jobs

import (
	"cmp"
	"slices"

	"headwater/graph"
)

// stableRetirement is retirement for a report that may be retired already. That has withdrawn its aliases, although
// they may be what shows that it was overtaken. It would be revived and retired for ever, so it is judged with them
// too.
func (x *Examination) stableRetirement(p *process, r *report) int64 {
	at := x.retirement(p, r)
	if at != 0 || r.records[0].RetiredAt() == 0 {
		return at
	}
	g := aliasedGraph{x.graph, map[graph.ID]graph.ID{}}
	for _, a := range r.aliases {
		if from, to := g.Resolve(a.From), g.Resolve(a.To); from != to {
			g.targets[from] = to
		}
	}
	if len(g.targets) == 0 {
		return 0
	}

	with := NewExamination(g)
	same := with.process(p.id)
	for _, again := range same.reports {
		if again.records[0].Key() == r.records[0].Key() {
			at = with.retirement(same, again)
		}
	}
	x.Err = cmp.Or(x.Err, with.Err)
	return at
}

// An aliasedGraph is a Graph in which some more data stores are one.
type aliasedGraph struct {
	Graph
	// targets has the node that each of those is an alias of. They form no cycle.
	targets map[graph.ID]graph.ID
}

func (g aliasedGraph) follow(node graph.ID) graph.ID {
	if target, ok := g.targets[node]; ok {
		return g.follow(target)
	}
	return node
}

// parts returns the nodes of the underlying graph that make up a data store.
func (g aliasedGraph) parts(store graph.ID) []graph.ID {
	parts := []graph.ID{store}
	for alias := range g.targets {
		if g.follow(alias) == store {
			parts = append(parts, alias)
		}
	}
	return parts
}

func (g aliasedGraph) Resolve(store graph.Name) graph.ID { return g.follow(g.Graph.Resolve(store)) }

func (g aliasedGraph) Output(store graph.Name) graph.ID { return g.follow(g.Graph.Output(store)) }

func (g aliasedGraph) Writers(store graph.ID) (writers []graph.ID) {
	for _, part := range g.parts(store) {
		writers = append(writers, g.Graph.Writers(part)...)
	}
	return graph.SortedSet(writers)
}

func (g aliasedGraph) IsRead(store graph.ID) bool {
	return slices.ContainsFunc(g.parts(store), g.Graph.IsRead)
}
