package snapshot

import (
	"slices"

	"headwater/graph"
	"headwater/internal/parallel"
)

// Replace returns the nodes without those that are stale, and with some fresh ones, which replace any with the same ID.
// stale is indexed by node and may be nil. The result has the global tables of fresh.
func (n *Nodes) Replace(stale []bool, fresh *Nodes) (*Nodes, error) {
	old, added := &n.s, &fresh.s
	if old.Len() == 0 {
		return fresh, nil
	}
	b := Builder{nodes: make([]record, 0, old.Len()+added.Len()), classOf: map[classKey]uint32{}}
	b.globals = added.globals
	b.names.Grow(len(old.names) + len(added.names))

	// Merge the two sorted lists, and note where each node goes.
	fromOld, fromAdded := newCopier(&b, old), newCopier(&b, added)
	kept, inserted := slices.Repeat([]Node{None}, old.Len()), make([]Node, 0, added.Len())
	for i, j := 0, 0; i < old.Len() || j < added.Len(); {
		order := -1
		if i == old.Len() {
			order = 1
		} else if j < added.Len() {
			order = compareKeys(&old.nodes[i].id, &added.nodes[j].id)
		}
		if order > 0 {
			inserted = append(inserted, fromAdded.copyRecord(Node(j)))
			j++
			continue
		}
		if order < 0 && (stale == nil || !stale[i]) {
			kept[i] = fromOld.copyRecord(Node(i))
		}
		i++
	}
	fromOld.copyAliases(kept)
	fromAdded.copyAliases(inserted)
	if err := b.Err(); err != nil {
		return nil, err
	}
	next := b.sortedNodes()
	next.s.inheritNameOrder(old, kept, inserted)
	return next, nil
}

// A copier copies nodes from a snapshot to a builder.
type copier struct {
	to   *Builder
	from *Snapshot
	// classes has the builder's number for each class of the snapshot, plus 1.
	classes []uint32
}

func newCopier(to *Builder, from *Snapshot) copier {
	return copier{to, from, make([]uint32, len(from.classes))}
}

func (c *copier) copyLabel(l label) label {
	if c.classes[l.class] == 0 {
		c.classes[l.class] = c.to.classNumber(c.from.classes[l.class]) + 1
	}
	name := c.from.names[l.offset:][:l.length]
	l.offset, l.class = uint32(c.to.names.Len()), c.classes[l.class]-1
	c.to.names.WriteString(name)
	return l
}

// copyRecord copies a node without its aliases, and returns its index in the builder.
func (c *copier) copyRecord(n Node) Node {
	r := c.from.nodes[n]
	r.label = c.copyLabel(r.label)
	c.to.nodes = append(c.to.nodes, r)
	return Node(len(c.to.nodes) - 1)
}

// copyAliases copies the aliases of all nodes that have been copied. moved has the new index of each node, or None.
func (c *copier) copyAliases(moved []Node) {
	for _, a := range c.from.aliases {
		if to := moved[a.node]; to != None {
			c.to.aliases = append(c.to.aliases, alias{c.copyLabel(a.label), to})
		}
	}
}

// Connect returns a snapshot of the nodes with the flows that list passes to add. The indexes from Len on are reported
// hubs. count estimates how many flows a layer has. The layer of columns is not listed.
func (n *Nodes) Connect(
	hubs int, count func(graph.Layer) int, list func(_ graph.Layer, add func(from, to, by Node, coarse bool)),
) (*Snapshot, error) {
	var layers [3][]edge
	for i, layer := range [...]graph.Layer{graph.TableLayer, graph.UseLayer, graph.ControlLayer} {
		edges := make([]edge, 0, count(layer))
		list(layer, func(from, to, by Node, coarse bool) { edges = append(edges, edge{from, to, by, coarse}) })
		if len(edges) > capacity {
			return nil, errTooLarge
		}
		layers[i] = edges
	}
	return n.connect(hubs, layers[0], layers[1], layers[2]), nil
}

func (n *Nodes) connect(hubs int, flows, uses, controls []edge) *Snapshot {
	s := new(n.s)
	parallel.Do(func() { s.setFlows(flows, hubs) }, func() {
		s.outOf, s.into = nodeLists(s.Len(), uses)
		s.next, s.before = nodeLists(s.Len(), controls)
	})
	return s
}
