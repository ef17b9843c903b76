package snapshot

import (
	"cmp"
	"encoding/gob"
	"errors"
	"iter"
	"slices"

	"headwater/graph"
	"headwater/internal/cachefile"
)

// Nodes are those of a snapshot, without its flows. A later snapshot takes the ones that have not changed from them, which
// saves reading them from disk. They are immutable.
type Nodes struct{ s Snapshot }

// Nodes returns the snapshot's nodes.
func (s *Snapshot) Nodes() *Nodes {
	return &Nodes{Snapshot{
		nodes: s.nodes, buckets: s.buckets, aliases: s.aliases, aliasOrder: s.aliasOrder, names: s.names, classes: s.classes, globals: s.globals,
		dataStores: s.dataStores, ranks: s.ranks, traits: s.traits,
	}}
}

// Len, Find and ID are those of the snapshot.
func (n *Nodes) Len() int              { return n.s.Len() }
func (n *Nodes) Find(id graph.ID) Node { return n.s.Find(id) }
func (n *Nodes) ID(node Node) graph.ID { return n.s.ID(node) }

// Names yields the ID and the region of each name of a node, its own first.
func (n *Nodes) Names(node Node) iter.Seq2[graph.ID, string] {
	return func(yield func(graph.ID, string) bool) {
		each := func(l *label) bool {
			var id graph.ID
			copy(id[:], l.id[:])
			return yield(id, n.s.classes[l.class].region)
		}
		more := each(&n.s.nodes[node].label)
		for _, a := range n.s.aliasesOf(node) {
			more = more && each(&a.label)
		}
	}
}

// Joined yields the nodes that have aliases, or are members of global tables. One may be yielded several times.
func (n *Nodes) Joined() iter.Seq[Node] {
	return func(yield func(Node) bool) {
		for _, a := range n.s.aliases {
			if !yield(a.node) {
				return
			}
		}
		for _, members := range n.s.GlobalTables() {
			if slices.ContainsFunc(members, func(m Node) bool { return !yield(m) }) {
				return
			}
		}
	}
}

// Reuse adds a node of an earlier snapshot, unless it has been added. Neither it nor the flows of its columns may have changed since.
func (b *Builder) Reuse(from *Nodes, n Node) {
	s := &from.s
	b.init(s.Len())
	if b.copier.from != s {
		b.copier = newCopier(b, s)
	}
	if _, ok := b.index[s.nodes[n].id]; ok {
		return
	}
	node := b.copier.copyRecord(n)
	b.index[s.nodes[n].id], b.reused = node, append(b.reused, true)
	b.columns.starts = append(b.columns.starts, int32(len(b.columns.items)))
	for _, a := range s.aliasesOf(n) {
		b.aliases = append(b.aliases, alias{b.copier.copyLabel(a.label), node})
	}
}

// The saved forms of a record or an alias, and of a class. Regions also send them to gateways of other releases.
type (
	savedNode struct {
		ID, Name           string
		Class              uint32
		Deleted, Irregular bool
		Columns            Columns
		Updated            int64
		// Of is the node of an alias.
		Of Node
	}
	savedClass struct {
		Region, Namespace, Kind, Platform string
		Owners, Tags                      []string
	}
)

// Save writes the nodes for Load.
func (n *Nodes) Save(out *gob.Encoder) error {
	s := &n.s
	saved := func(l *label) savedNode {
		return savedNode{ID: string(l.id[:]), Name: s.names[l.offset:][:l.length], Class: l.class, Deleted: l.deleted}
	}
	return cmp.Or(
		cachefile.SaveList(out, len(s.classes), func(i int) savedClass {
			c := &s.classes[i]
			return savedClass{c.region, c.namespace, c.kind, c.platform, c.owners, c.tags}
		}),
		cachefile.SaveList(out, len(s.nodes), func(i int) savedNode {
			node := saved(&s.nodes[i].label)
			node.Columns, node.Updated, node.Irregular = s.nodes[i].columns, s.nodes[i].updated, s.nodes[i].irregular
			return node
		}),
		cachefile.SaveList(out, len(s.aliases), func(i int) savedNode {
			a := saved(&s.aliases[i].label)
			a.Of = s.aliases[i].node
			return a
		}),
		out.Encode(s.aliasOrder), out.Encode(s.globals),
	)
}

// Load reads what Save has written into empty nodes.
func (n *Nodes) Load(in *gob.Decoder) error {
	s, version := &n.s, versions.Add(1)
	var names []byte
	loaded := func(saved *savedNode) label {
		l := label{offset: uint32(len(names)), length: uint16(len(saved.Name)), deleted: saved.Deleted, class: saved.Class}
		l.irregular = saved.Irregular
		copy(l.id[:], saved.ID)
		names = append(names, saved.Name...)
		return l
	}
	err := errors.Join(
		cachefile.LoadList(in, func(int) {}, func(c savedClass) {
			s.classes = append(s.classes, class{c.Region, c.Namespace, c.Kind, c.Platform, c.Owners, c.Tags})
		}),
		cachefile.LoadList(in, func(length int) { s.nodes = make([]record, 0, length) }, func(node savedNode) {
			s.nodes = append(s.nodes, record{label: loaded(&node), columns: node.Columns, updated: node.Updated, version: version})
		}),
		cachefile.LoadList(in, func(int) {}, func(a savedNode) { s.aliases = append(s.aliases, alias{loaded(&a), a.Of}) }),
		in.Decode(&s.aliasOrder), in.Decode(&s.globals),
	)
	if err != nil {
		return err
	}
	s.names = string(names)
	s.indexNodes()
	return nil
}
