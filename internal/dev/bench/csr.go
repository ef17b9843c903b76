package main

import (
	"context"
	"iter"

	"headwater/graph"
	"headwater/graph/view"
)

// A csr is a graph in compressed sparse row format: the neighbours of node n are targets[offsets[n]:offsets[n+1]]. It
// is the baseline for walks.
type csr struct {
	offsets []uint32
	targets []uint32
	index   map[graph.ID]uint32
	ids     []graph.ID
}

func (c *csr) has(id graph.ID) bool {
	_, ok := c.index[id]
	return ok
}

// An adjacencyBuilder reads the graph of a view into a csr.
type adjacencyBuilder func(context.Context, view.View, iter.Seq2[graph.Name, error]) (*csr, error)

// An edge leads from one node to another, by their positions in csr.ids.
type edge struct{ from, to uint32 }

func (c *csr) add(id graph.ID) uint32 {
	n, ok := c.index[id]
	if !ok {
		n = uint32(len(c.ids))
		c.index[id] = n
		c.ids = append(c.ids, id)
	}
	return n
}

// build builds the graph from edges, without duplicates.
func (c *csr) build(pairs []edge) {
	c.offsets = make([]uint32, len(c.ids)+1)
	seen := make(map[edge]bool, len(pairs))
	once := pairs[:0]
	for _, p := range pairs {
		if !seen[p] {
			seen[p] = true
			once = append(once, p)
			c.offsets[p.from+1]++
		}
	}
	for i := range c.ids {
		c.offsets[i+1] += c.offsets[i]
	}
	c.targets = make([]uint32, len(once))
	next := append([]uint32(nil), c.offsets[:len(c.ids)]...)
	for _, p := range once {
		c.targets[next[p.from]] = p.to
		next[p.from]++
	}
}

// search returns how many nodes are within depth hops downstream of root, by breadth-first search. seen and queue are
// reusable memory; seen must be all false, and is again afterwards.
func (c *csr) search(root uint32, depth int, seen []bool, queue []uint32) int {
	queue = append(queue[:0], root)
	seen[root] = true
	for level, at := 0, 0; at < len(queue) && level < depth; level++ {
		for end := len(queue); at < end; at++ {
			n := queue[at]
			for _, to := range c.targets[c.offsets[n]:c.offsets[n+1]] {
				if !seen[to] {
					seen[to] = true
					queue = append(queue, to)
				}
			}
		}
	}
	for _, n := range queue {
		seen[n] = false
	}
	return len(queue)
}

// tableAdjacency returns the downstream graph of the data stores in a view. names yields their names.
func tableAdjacency(ctx context.Context, v view.View, names iter.Seq2[graph.Name, error]) (*csr, error) {
	c := &csr{index: map[graph.ID]uint32{}}
	var pairs []edge
	query := view.FlowQuery{Layer: graph.TableLayer, Kinds: graph.AllKinds &^ graph.Control}
	err := forEachFlow(ctx, v, names, query, func(f view.Flow) {
		pairs = append(pairs, edge{c.add(f.From), c.add(f.To)})
	})
	c.build(pairs)
	return c, err
}

// columnAdjacency returns the downstream graph of columns and data stores. A data store has two nodes: one for its
// rows, to which each of its columns leads, and one for the whole, which leads to the rows and the columns.
func columnAdjacency(ctx context.Context, v view.View, names iter.Seq2[graph.Name, error]) (*csr, error) {
	c := &csr{index: map[graph.ID]uint32{}}
	var pairs []edge
	rows := func(id graph.ID) uint32 { // an ID that no column has
		r := id.Base()
		r[23] = 1
		return c.add(r)
	}
	node := func(id graph.ID) uint32 {
		n, known := c.index[id]
		if known {
			return n
		}
		n = c.add(id)
		pairs = append(pairs, edge{n, rows(id)})
		if id.IsColumn() {
			pairs = append(pairs, edge{c.add(id.Base()), n})
			if _, ok := c.index[id.Base()]; ok {
				pairs = append(pairs, edge{c.index[id.Base()], rows(id)})
			}
		}
		return n
	}
	kinds := graph.AllKinds &^ graph.Control
	from := func(id graph.ID) uint32 {
		if id.IsColumn() {
			return node(id)
		}
		return rows(id)
	}
	query := view.FlowQuery{Layer: graph.ColumnLayer, IncludeColumns: true, Kinds: kinds}
	err := forEachFlow(ctx, v, names, query, func(f view.Flow) {
		pairs = append(pairs, edge{from(f.From), node(f.To)})
	})
	if err != nil {
		return nil, err
	}
	query = view.FlowQuery{Layer: graph.TableLayer, CoarseOnly: true, Kinds: kinds}
	err = forEachFlow(ctx, v, names, query, func(f view.Flow) {
		pairs = append(pairs, edge{from(f.From), node(f.To)})
	})
	c.build(pairs)
	return c, err
}

// forEachFlow calls f with the downstream flows of all data stores. It resolves hubs: each input of a hub flows into
// each of its outputs.
func forEachFlow(
	ctx context.Context, v view.View, names iter.Seq2[graph.Name, error], query view.FlowQuery, f func(view.Flow),
) error {
	var ids []graph.ID
	hubs := map[graph.ID][]view.Flow{}
	take := func() error {
		_, err := v.Flows(ctx, ids, query, func(fs []view.Flow) error {
			for _, x := range fs {
				if x.To.IsHub() {
					hubs[x.To] = append(hubs[x.To], x)
				} else {
					f(x)
				}
			}
			return nil
		})
		ids = ids[:0]
		return err
	}
	for n, err := range names {
		if err != nil {
			return err
		}
		if n.Kind != graph.DataStoreKind {
			continue
		}
		if ids = append(ids, n.ID()); len(ids) == 4096 {
			if err := take(); err != nil {
				return err
			}
		}
	}
	if err := take(); err != nil {
		return err
	}
	for hub, ins := range hubs {
		_, err := v.Flows(ctx, []graph.ID{hub}, query, func(fs []view.Flow) error {
			for _, in := range ins {
				for _, out := range fs {
					f(view.Flow{From: in.From, To: out.To})
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}
