package topology

import (
	"iter"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// The reference in slotNode is 0 for a plain name: one that is not deleted, resolves to itself and has no aliases. Any
// other name has a block:
//
//	index of the node, members<<1 | deleted, members × index
//
// Members are the names that resolve to the node, itself included. Only the block of the node lists them. Columns that
// are reported under an alias have a handle under the node's name as well, since answers show them there.
const nodeHeaderWords = 2

// UpdateAliases resolves names again after aliases or deletions of the given names have changed. It follows their
// links, those before the change included, so that every name that may resolve differently is updated.
func (t *Topology) UpdateAliases(links view.AliasReader, changed []graph.ID) error {
	if t.err != nil {
		return t.err
	}
	return t.fail(t.updateAliases(links, changed))
}

func (t *Topology) updateAliases(links view.AliasReader, changed []graph.ID) error {
	links = &lastSources{AliasReader: links}
	resolver := view.NewResolver(links, plan.Forever)
	seen := map[graph.ID]bool{}
	queue := make([]graph.ID, 0, len(changed))
	add := func(ids ...graph.ID) {
		for _, id := range ids {
			if !seen[id.Base()] {
				seen[id.Base()] = true
				queue = append(queue, id.Base())
			}
		}
	}
	add(changed...)
	for len(queue) > 0 {
		id := queue[len(queue)-1]
		queue = queue[:len(queue)-1]
		linked, err := t.linkedNames(links, id)
		if err != nil {
			return err
		}
		add(linked...)
		node, err := resolver.Node(id)
		if err != nil {
			return err
		}
		deleted, err := resolver.Deleted(node)
		if err != nil {
			return err
		}
		var members []graph.ID
		if node == id {
			if members, err = resolver.NamesOf(id); err != nil {
				return err
			}
		}
		if err := t.setNode(id, node, members, deleted); err != nil {
			return err
		}
	}
	return nil
}

// lastSources keeps the last result of AliasSources, which updateAliases needs twice for each node. Reading it is slow
// after many of a node's aliases have ended, until the store has compacted them.
type lastSources struct {
	view.AliasReader
	to      graph.ID
	sources []graph.ID
}

func (l *lastSources) AliasSources(to graph.ID) ([]graph.ID, error) {
	if to != l.to {
		sources, err := l.AliasReader.AliasSources(to)
		if err != nil {
			return nil, err
		}
		l.to, l.sources = to, sources
	}
	return l.sources, nil
}

// linkedNames lists the names that id is linked to: by alias or renaming, and by what it has resolved to so far.
func (t *Topology) linkedNames(links view.AliasReader, id graph.ID) ([]graph.ID, error) {
	targets, err := links.AliasTargets(id)
	if err != nil {
		return nil, err
	}
	sources, err := links.AliasSources(id)
	if err != nil {
		return nil, err
	}
	deletions, err := links.Deletions(id)
	if err != nil {
		return nil, err
	}
	linked := slices.Concat(targets, sources)
	if p := deletions.At(plan.Forever); p != nil && !p.RenamedTo.IsZero() {
		linked = append(linked, p.RenamedTo.ID())
	}
	name := t.handle(id)
	if r := ref(t.slotRef(name, slotNode).Load()); r != 0 {
		b := readResolvedNode(t.arena.slabs, name.Class(), r)
		linked = append(linked, t.id(b.node))
		for _, m := range b.members {
			linked = append(linked, t.id(view.MakeHandle(name.Class(), m)))
		}
	}
	return linked, nil
}

// setNode records what a name resolves to. For the node itself, members are all names that resolve to it.
func (t *Topology) setNode(id, node graph.ID, members []graph.ID, deleted bool) error {
	name, base := t.handle(id), t.handle(node).Index()
	c := t.slotRef(name, slotNode)
	old := ref(c.Load())
	var previous, words []uint32
	if old != 0 {
		previous = nodeWords(t.arena.slabs, old)
	}
	if plain := node == id && len(members) == 1 && !deleted; !plain {
		words = append(words, base, uint32(len(members))<<1)
		if deleted {
			words[1] |= 1
		}
		for _, m := range members {
			words = append(words, t.handle(m).Index())
		}
	}
	if slices.Equal(previous, words) {
		return nil
	}
	t.aliasVersion = t.building
	to := uint32(0)
	if words != nil {
		r, b, err := t.arena.alloc(laneNode, uint32(len(words)))
		if err != nil {
			return err
		}
		copy(b, words)
		t.markSpecial(name)
		if name.Class() == view.DataStoreClass && base != name.Index() {
			for i := t.stores.at(name.Index()).newestColumn.Load(); i != 0; {
				column := t.columns.at(i - 1)
				t.column(base, column.tail)
				i = column.older
			}
		}
		to = r
	}
	if old != 0 {
		t.retired = append(t.retired, retiredBlock{t.building, block{old, uint32(len(previous)), laneNode}})
	}
	t.setRef(c, to)
	return nil
}

// addNodeColumns gives the batch's new columns under an alias a handle under the name of the node too.
func (t *Topology) addNodeColumns() {
	for _, i := range t.newColumns {
		column := t.columns.at(i)
		if r := ref(t.storeRefs[slotNode].at(column.base).Load()); r != 0 {
			if node := readResolvedNode(t.arena.slabs, view.DataStoreClass, r).node.Index(); node != column.base {
				t.column(node, column.tail)
			}
		}
	}
	t.newColumns = t.newColumns[:0]
}

// markSpecial records that a name is not plain.
func (t *Topology) markSpecial(h view.Handle) {
	bits, name := &t.special, h.Index()
	if h.Class() == view.ProcessClass {
		bits = &t.joined
	}
	bits.grow(name>>6 + 1)
	word := bits.at(name >> 6)
	if bit := uint64(1) << (name & 63); word.Load()&bit == 0 {
		word.Or(bit)
		t.specials++
	}
}

// A resolvedNode is the node that a name resolves to.
type resolvedNode struct {
	node    view.Handle
	deleted bool
	members []uint32 // all names of the node, empty if it has one only or was found by an alias
}

// nodeWords returns the words of a resolved name's block.
func nodeWords(slabs []*[slabWords]uint32, ref uint32) []uint32 {
	return slice(slabs, ref, nodeHeaderWords+slice(slabs, ref+1, 1)[0]>>1)
}

// readResolvedNode decodes the block of a resolved name.
func readResolvedNode(slabs []*[slabWords]uint32, class int, ref uint32) resolvedNode {
	b := nodeWords(slabs, ref)
	return resolvedNode{node: view.MakeHandle(class, b[0]), deleted: b[1]&1 != 0,
		members: b[nodeHeaderWords:]}
}

// resolveName returns the node that the name of a data store resolves to.
func (v *View) resolveName(name uint32) resolvedNode {
	plain := resolvedNode{node: view.MakeHandle(view.DataStoreClass, name)}
	if v.plain || name>>6 >= v.special.n || v.special.at(name>>6).Load()&(1<<(name&63)) == 0 {
		return plain
	}
	r := ref(v.load(v.storeRefs[slotNode].at(name)))
	if r == 0 {
		return plain
	}
	return readResolvedNode(v.slabs, view.DataStoreClass, r)
}

// resolveProcess returns the job that the name of a process resolves to.
func (v *View) resolveProcess(name uint32) resolvedNode {
	h := view.MakeHandle(view.ProcessClass, name)
	if v.isSpecial(h) {
		if r := ref(v.load(v.slotRef(h, slotNode))); r != 0 {
			return readResolvedNode(v.slabs, view.ProcessClass, r)
		}
	}
	return resolvedNode{node: h}
}

// namesOfProcess iterates over the names of a job. A hub has only its own.
func (v *View) namesOfProcess(node view.Handle) iter.Seq[view.Handle] {
	return func(yield func(view.Handle) bool) {
		var members []uint32
		if node.Class() == view.ProcessClass {
			members = v.resolveProcess(node.Index()).members
		}
		if len(members) == 0 {
			yield(node)
		}
		for _, m := range members {
			if !yield(view.MakeHandle(view.ProcessClass, m)) {
				return
			}
		}
	}
}

// resolveEnd returns the node that one end of a flow resolves to, and whether it is deleted.
func (v *View) resolveEnd(h view.Handle) (node view.Handle, deleted bool) {
	name := h.Index()
	switch h.Class() {
	case view.ColumnClass:
		name = v.columns.at(name).base
	case view.ProcessClass:
		return v.resolveProcess(name).node, false
	case view.DataStoreClass:
	default:
		return h, false
	}
	n := v.resolveName(name)
	switch {
	case n.node.Index() == name:
		return h, n.deleted
	case h.Class() == view.DataStoreClass:
		return n.node, n.deleted
	}
	return v.columnOr(n.node.Index(), v.columns.at(h.Index()).tail, h), n.deleted
}

// columnOr returns the handle of a column of a data store, or otherwise if there is none.
func (v *View) columnOr(base uint32, tail uint64, otherwise view.Handle) view.Handle {
	if i, ok := findChild(&v.t.columnIndex, &v.columns, base, tail); ok {
		return view.MakeHandle(view.ColumnClass, i)
	}
	return otherwise
}
