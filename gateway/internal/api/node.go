package api

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/metadata"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// A node implements the GraphQL interface Node: *dataStore, *column or *process.
type node interface{ listed() listedNode }

// A listedNode is a node with the list that it was loaded in. It has the fields that all types of nodes share, and is
// embedded in them.
type listedNode struct {
	list *nodeList
	*view.Node
}

func (n listedNode) listed() listedNode { return n }

func (n *listedNode) set(to listedNode) { *n = to }

// ID implements the GraphQL field Node.id.
func (n listedNode) ID() NodeID { return NodeID{n.Node.ID, n.list.view.asOf} }

// Region implements the GraphQL field Node.region.
func (n listedNode) Region() *string { return optional(n.Node.Name.Region) }

// Namespace implements the GraphQL field Node.namespace.
func (n listedNode) Namespace() string { return n.Node.Name.Namespace }

// Name implements the GraphQL field Node.name.
func (n listedNode) Name() string { return n.Node.Name.Name }

// Description implements the GraphQL field Node.description.
func (n listedNode) Description() *string { return optional(n.Node.Facts.Description) }

// Owners implements the GraphQL field Node.owners.
func (n listedNode) Owners() []string { return n.Node.Facts.Owners }

// UpdatedAt implements the GraphQL field Node.updatedAt.
func (n listedNode) UpdatedAt() Time { return Time(n.Node.Updated) }

// DeletedAt implements the GraphQL field Node.deletedAt.
func (n listedNode) DeletedAt() Time { return Time(n.Node.Deleted) }

// Facets implements the GraphQL field Node.facets.
func (n listedNode) Facets() JSON {
	if len(n.Node.Observed) == 0 || n.Node.ID.IsColumn() {
		return nil
	}
	var b []byte
	// The hashes of names tell people nothing, and might tell restricted readers too much. A model has its own fields.
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(n.Node.Observed)), func(name string) bool {
		return slices.Contains([]string{mention.Facet, mention.LookupsFacet, metadata.ModelFacet, problem.Facet}, name)
	})
	if len(names) == 0 {
		return nil
	}
	for i, name := range names {
		b = append(b, "{,"[min(i, 1)])
		b = append(appendQuoted(b, name), ':')
		if v := n.Node.Observed[name]; json.Valid(v) {
			b = append(b, v...)
		} else {
			b = appendQuoted(b, string(v))
		}
	}
	return append(b, '}')
}

// Producers implements the GraphQL fields DataStore.producers and Column.producers.
func (n listedNode) Producers(ctx context.Context) ([]*process, error) {
	return nodesIn[process](ctx, n, n.producers)
}

func (n listedNode) producers(ctx context.Context) (*relatedNodes, error) {
	return n.uses(ctx, "producers", false, graph.Upstream)
}

// Consumers implements the GraphQL fields DataStore.consumers and Column.consumers.
func (n listedNode) Consumers(ctx context.Context) ([]*process, error) {
	return nodesIn[process](ctx, n, n.consumers)
}

func (n listedNode) consumers(ctx context.Context) (*relatedNodes, error) {
	return n.uses(ctx, "consumers", false, graph.Downstream)
}

// uses is nodeList.loadUses for the list of the node.
func (n listedNode) uses(ctx context.Context, field string, processes bool,
	dir graph.Direction) (*relatedNodes, error) {
	r, err := n.list.loadUses(ctx, field, processes, dir)
	if err != nil {
		return nil, fmt.Errorf("%s of %s: %w", field, n.Node.Name, err)
	}
	return r, nil
}

// A nodePointer is a pointer to one of the types of nodes: dataStore, column or process.
type nodePointer[T any] interface {
	*T
	node
	set(listedNode)
}

// nodesIn returns the nodes that a relation leads to from n, as pointers to T.
func nodesIn[T any, P nodePointer[T]](ctx context.Context, n listedNode,
	relation func(context.Context) (*relatedNodes, error)) ([]P, error) {
	r, err := relation(ctx)
	if err != nil {
		return nil, err
	}
	nodes := make([]P, len(r.idsOf[n.Node.ID]))
	for i, id := range r.idsOf[n.Node.ID] {
		nodes[i] = new(T)
		nodes[i].set(r.get(id, nil))
	}
	return nodes, nil
}

// A typedNode has room for a node of each type.
type typedNode struct {
	dataStore dataStore
	column    column
	process   process
}

// set returns n as a pointer to the type that it has in the schema. The pointer is valid until the next call.
func (t *typedNode) set(n listedNode) node {
	switch {
	case n.Node.ID.IsColumn():
		t.column.listedNode = n
		return &t.column
	case n.Node.ID.Kind() == graph.ProcessKind:
		t.process.listedNode = n
		return &t.process
	}
	t.dataStore.listedNode = n
	return &t.dataStore
}

// optional returns nil for the zero value.
func optional[T comparable](v T) *T {
	var zero T
	if v == zero {
		return nil
	}
	return &v
}
