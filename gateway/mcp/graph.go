package mcp

import (
	"context"
	"maps"
	"slices"
)

// valueKinds are the kinds of dependency by which the values of a column come about.
var valueKinds = []string{"IDENTITY", "TRANSFORMATION", "AGGREGATION", "CONDITIONAL"}

const (
	// allHops is a depth that no lineage reaches.
	allHops = 1_000_000
	// maxLimit is the most nodes that a server returns at a time.
	maxLimit = 100_000
	// A large lineage is counted in pages, each of which is well within the time limit of a busy server.
	countedPage     = 25_000
	maxCountedPages = 20
	// smallLineage is up to how many nodes a lineage is read as a whole, and sorted by name within a hop.
	smallLineage = 1000
)

const (
	lineageCall = `query ($of: NodeRef!, $direction: Direction!, $granularity: Granularity!, $depth: Int!, $dependencies: [DependencyKind!],
    $filter: LineageFilter, $asOf: DateTime, $limit: Int!, $after: String) {
  lineage(of: $of, direction: $direction, granularity: $granularity, depth: $depth, dependencies: $dependencies, filter: $filter, asOf: $asOf,
    limit: $limit, after: $after) { ` + coverageFields + ` root { __typename } changed hidden { unimportant } `
	lineageQuery = lineageCall + `nodes { up: upstream down: downstream node { ` + nodeFields + ` } }
    edges { from to kinds coarse sources { expression process { name } } } } }`
	countQuery = lineageCall + `nodes { up: upstream down: downstream node { __typename ... on DataStore { kind } ... on Process { kind }
    ... on Column { dataStore { kind } } } } } }`
)

// A graph is a page of the GraphQL type Lineage.
type graph struct {
	coverage
	Root    description
	Changed bool
	Hidden  struct{ Unimportant int }
	Nodes   []reached
	Edges   []edge
}

// A reached is a node with its distances, which are 0 in a direction where it is not.
type reached struct {
	Upstream, Downstream int `json:"-"`
	// Up and Down are as the server counts them.
	Up, Down *int
	Node     node
}

type edge struct {
	From, To string
	Kinds    []string
	Coarse   bool
	Sources  []struct {
		Expression string
		Process    *node
	}
}

func (c *call) readGraph(ctx context.Context, query string, v variables, limit int, after string) (*graph, error) {
	v = maps.Clone(v)
	v["limit"], v["after"] = limit, after
	var data struct{ Lineage graph }
	err := c.query(ctx, query, v, &data)
	g := &data.Lineage
	for i := range g.Nodes {
		n := &g.Nodes[i]
		if n.Up != nil {
			n.Upstream = *n.Up
		}
		if n.Down != nil {
			n.Downstream = *n.Down
			if g.Root.Type == "Process" && n.Node.Type != "Process" {
				n.Downstream++ // for the server, what a process writes is 0 hops away
			}
		}
	}
	return g, err
}

// cut reports whether the graph has more nodes than were asked for.
func (g *graph) cut() bool { return g.Truncated != nil && g.Truncated.Reason == "LIMIT" }

func (g *graph) byID() map[string]reached {
	nodes := make(map[string]reached, len(g.Nodes))
	for _, n := range g.Nodes {
		nodes[n.Node.ID] = n
	}
	return nodes
}

// certain returns the IDs of the nodes that flows between columns connect with a column, in one direction. The others are only
// connected with a data store as a whole.
func (g *graph) certain(root node, direction int) map[string]bool {
	next := map[string][]string{}
	for _, e := range g.Edges {
		if ends := [...]string{up: e.To, down: e.From}; !e.Coarse {
			next[ends[direction]] = append(next[ends[direction]], ends[1-direction])
		}
	}
	found := map[string]bool{root.ID: true}
	for queue := []string{root.ID}; len(queue) > 0; queue = queue[1:] {
		for _, id := range next[queue[0]] {
			if !found[id] {
				found[id], queue = true, append(queue, id)
			}
		}
	}
	return found
}

// jobs returns the names of the processes of some edges.
func jobs(edges []edge) (names []string) {
	for _, e := range edges {
		for _, s := range e.Sources {
			if s.Process != nil {
				names = append(names, s.Process.short())
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// The directions, as indexes.
const (
	up = iota
	down
)

var directions = [...]string{up: "Upstream", down: "Downstream"}

func (n reached) hops(direction int) int {
	return [...]int{up: n.Upstream, down: n.Downstream}[direction]
}
