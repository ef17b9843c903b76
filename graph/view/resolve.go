package view

import (
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// An AliasReader reads the aliases that contributions report. An alias leads from one name to another name of the same
// data store or job. Names are passed as IDs.
type AliasReader interface {
	// AliasTargets returns the names that from is an alias of.
	AliasTargets(from graph.ID) ([]graph.ID, error)
	// AliasSources returns the names that are aliases of to or were renamed to it.
	AliasSources(to graph.ID) ([]graph.ID, error)
	// Deletions returns when a name was deleted, and what it was renamed to.
	Deletions(node graph.ID) (plan.Deletions, error)
}

// A Resolver finds the node that a name resolves to. It caches results for one view and is not safe for concurrent use.
//
//  1. A name without aliases resolves to itself.
//  2. An alias resolves to whatever its target resolves to.
//  3. The names in a cycle of aliases resolve to the same node: the one that aliases from the cycle to other names lead
//     to, or if there are none, the name with the smallest ID. Names that are aliases of themselves come first.
//  4. A name whose aliases lead to several nodes is ambiguous and resolves to itself. In a cycle, this applies to all
//     names.
//
// So the result does not depend on where a cycle is entered, and a node resolves to itself.
type Resolver struct {
	aliases AliasReader
	nodes   map[graph.ID]graph.ID
	names   map[graph.ID][]graph.ID
	deleted map[graph.ID]bool
	asOf    int64
}

// NewResolver returns a resolver for a view as of a time, or of the current state if the time is [plan.Forever]. Only
// deletions depend on the time: views of the past use the current aliases, too.
func NewResolver(aliases AliasReader, asOf int64) *Resolver {
	return &Resolver{aliases: aliases, asOf: asOf, nodes: map[graph.ID]graph.ID{}, names: map[graph.ID][]graph.ID{}, deleted: map[graph.ID]bool{}}
}

// Node returns the node that id resolves to. A column resolves to the same column of the node that its data store
// resolves to.
func (r *Resolver) Node(id graph.ID) (graph.ID, error) {
	if id.IsHub() {
		return id, nil
	}
	base := id.Base()
	if _, ok := r.nodes[base]; !ok {
		if err := r.resolve(base); err != nil {
			return graph.ID{}, err
		}
	}
	return id.WithBase(r.nodes[base]), nil
}

// targets returns the names that id is an alias of or was renamed to.
func (r *Resolver) targets(id graph.ID) ([]graph.ID, error) {
	targets, err := r.aliases.AliasTargets(id)
	if err != nil || id.Kind() != graph.DataStoreKind {
		return targets, err
	}
	deletions, err := r.aliases.Deletions(id)
	if err != nil {
		return nil, err
	}
	if d := deletions.At(plan.Forever); d != nil && !d.RenamedTo.IsZero() {
		targets = append(slices.Clip(targets), d.RenamedTo.ID())
	}
	return targets, nil
}

// resolve caches the nodes of id and of all names that its aliases lead to.
func (r *Resolver) resolve(id graph.ID) error {
	s := aliasSearch{resolver: r, visited: map[graph.ID]int{}}
	_, err := s.visit(id)
	return err
}

// An aliasSearch resolves names with Tarjan's algorithm for strongly connected components: a component is a cycle of
// aliases or a single name.
type aliasSearch struct {
	resolver *Resolver
	visited  map[graph.ID]int // the order in which names were visited, from 1
	stack    []graph.ID       // names whose cycle is not complete yet
}

// visit visits id and all names that its aliases lead to. It returns the position in the order of visits of the
// earliest name that they lead back to, or that of id if there is none (Tarjan's lowlink).
func (s *aliasSearch) visit(id graph.ID) (int, error) {
	position := len(s.visited) + 1
	earliest := position
	s.visited[id] = position
	s.stack = append(s.stack, id)
	targets, err := s.resolver.targets(id)
	if err != nil {
		return 0, err
	}
	for _, t := range targets {
		if _, done := s.resolver.nodes[t]; done {
			continue
		}
		p := s.visited[t]
		if p == 0 {
			if p, err = s.visit(t); err != nil {
				return 0, err
			}
		}
		earliest = min(earliest, p)
	}
	if earliest == position {
		err = s.closeCycle(slices.Index(s.stack, id))
	}
	return earliest, err
}

// closeCycle removes the names on the stack from an index on, which form a cycle or are a single name, and caches the
// node that they resolve to.
func (s *aliasSearch) closeCycle(from int) error {
	names := s.stack[from:]
	s.stack = s.stack[:from]
	var outside []graph.ID // the nodes that aliases to names outside the cycle lead to
	var marked []graph.ID
	for _, n := range names {
		targets, err := s.resolver.targets(n)
		if err != nil {
			return err
		}
		if slices.Contains(targets, n) {
			marked = append(marked, n)
		}
		for _, t := range targets {
			if node := s.resolver.nodes[t]; !slices.Contains(names, t) && !slices.Contains(outside, node) {
				outside = append(outside, node)
			}
		}
	}
	if marked == nil {
		marked = names
	}
	for _, n := range names {
		switch len(outside) {
		case 0:
			s.resolver.nodes[n] = slices.MinFunc(marked, graph.ID.Compare)
		case 1:
			s.resolver.nodes[n] = outside[0]
		default:
			s.resolver.nodes[n] = n
		}
	}
	return nil
}

// NamesOf returns the names that resolve to a node, itself included, sorted. node must not be a column.
func (r *Resolver) NamesOf(node graph.ID) ([]graph.ID, error) {
	if node.IsHub() {
		return []graph.ID{node}, nil
	}
	if names, ok := r.names[node]; ok {
		return names, nil
	}
	names := []graph.ID{node}
	seen := map[graph.ID]bool{node: true}
	for i := 0; i < len(names); i++ {
		sources, err := r.aliases.AliasSources(names[i])
		if err != nil {
			return nil, err
		}
		for _, s := range sources {
			if seen[s] {
				continue
			}
			seen[s] = true
			n, err := r.Node(s)
			if err != nil {
				return nil, err
			}
			if n == node {
				names = append(names, s)
			}
		}
	}
	slices.SortFunc(names, graph.ID.Compare)
	r.names[node] = names
	return names, nil
}

// Deleted reports whether a node is deleted at the time of the view.
func (r *Resolver) Deleted(node graph.ID) (bool, error) {
	node = node.Base()
	if node.Kind() != graph.DataStoreKind {
		return false, nil
	}
	if deleted, ok := r.deleted[node]; ok {
		return deleted, nil
	}
	deletions, err := r.aliases.Deletions(node)
	if err != nil {
		return false, err
	}
	deleted := deletions.At(r.asOf) != nil
	r.deleted[node] = deleted
	return deleted, nil
}

// ConflictingTargets returns the nodes that the aliases of an ambiguous name lead to, sorted, or nil for other names.
func (r *Resolver) ConflictingTargets(id graph.ID) ([]graph.ID, error) {
	targets, err := r.targets(id)
	if err != nil {
		return nil, err
	}
	var nodes []graph.ID
	for _, t := range targets {
		n, err := r.Node(t)
		if err != nil {
			return nil, err
		}
		if n != id && !slices.Contains(nodes, n) {
			nodes = append(nodes, n)
		}
	}
	if len(nodes) < 2 {
		return nil, nil
	}
	slices.SortFunc(nodes, graph.ID.Compare)
	return nodes, nil
}
