package topology

import (
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

// expandBounded emits the part of a long list that the bound asks for: the flows to the first bound.Limit new nodes
// from bound.From on, and the flows to nodes that were visited before. Hubs are emitted as well, and all names that are
// not plain: their node has another ID, so the order of the list says nothing about them.
func (e *expansion) expandBounded(from view.Handle, dir []uint32) error {
	v, b := e.v, e.bound
	take := func(r *run, i int) error {
		if hop, ok := e.hop(from, r, i); ok {
			return e.add(hop)
		}
		return nil
	}
	begin := seek(v, dir, b.From)
	newNodes, last := 0, ^view.Handle(0)
	for at := begin; ; at = at.next(v, dir) {
		if at.run == len(dir) {
			// The list ends before that many nodes: nothing is left out.
			for at := (position{}); at != begin; at = at.next(v, dir) {
				r := readRun(v.slabs, dir[at.run])
				if err := take(&r, at.i); err != nil {
					return err
				}
			}
			return nil
		}
		r := readRun(v.slabs, dir[at.run])
		hop, ok := e.hop(from, &r, at.i)
		if newNodes == b.Limit && view.Handle(r.to[at.i]) != last {
			break
		}
		if !ok {
			continue
		}
		if to := view.Handle(r.to[at.i]); to == hop.To && !hop.ToDeleted && to != last && e.isNewNode(to) {
			newNodes, last = newNodes+1, to
		}
		if err := e.add(hop); err != nil {
			return err
		}
	}
	b.Truncated = true
	for _, visited := range b.Visited {
		// The columns of a data store follow it in the order of IDs.
		for at := seek(v, dir, v.id(visited)); at.run < len(dir); at = at.next(v, dir) {
			r := readRun(v.slabs, dir[at.run])
			if to := view.Handle(r.to[at.i]); to != visited && v.Base(to) != visited {
				break
			}
			if err := take(&r, at.i); err != nil {
				return err
			}
		}
	}
	var processes graph.ID // hubs follow all data stores in the order of IDs
	processes[0] = byte(graph.ProcessKind) << 6
	for at := seek(v, dir, processes); at.run < len(dir); at = at.next(v, dir) {
		r := readRun(v.slabs, dir[at.run])
		if view.Handle(r.to[at.i]).Class() != view.HubClass {
			break
		}
		if err := take(&r, at.i); err != nil {
			return err
		}
	}
	if v.plain {
		return nil
	}
	for _, ref := range dir {
		r := readRun(v.slabs, ref)
		for i := range r.to {
			to := view.Handle(r.to[i])
			if v.isSpecial(v.Base(to)) {
				if err := take(&r, i); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// isNewNode reports whether a node is certainly one of the next level that comes after the bound's start. Hubs are not
// nodes of the answer. A data store among columns may turn out to be nearer, and so may the columns of a visited data
// store.
func (e *expansion) isNewNode(to view.Handle) bool {
	class := to.Class()
	if class == view.HubClass || class == view.DataStoreClass &&
		(e.query.CoarseOnly || e.query.Layer == graph.ColumnLayer) {
		return false
	}
	base := e.v.Base(to)
	return !e.bound.IsVisited(to) && !e.bound.IsVisited(base) && e.v.id(base) != e.bound.From.Base()
}

// isSpecial reports whether a node is a data store or process that may not be plain.
func (v *View) isSpecial(h view.Handle) bool {
	i := h.Index()
	if h.Class() == view.ProcessClass {
		return i>>6 < v.joined.n && v.joined.at(i>>6).Load()&(1<<(i&63)) != 0
	}
	return h.Class() == view.DataStoreClass && i>>6 < v.special.n && v.special.at(i>>6).Load()&(1<<(i&63)) != 0
}

// A position is a flow in a list: the index of a run, and that of a flow in it.
type position struct{ run, i int }

// next returns the position after p.
func (p position) next(v *View, dir []uint32) position {
	ref := dir[p.run]
	if p.i++; p.i == int(v.slabs[ref>>slabShift][ref&(slabWords-1)]>>flagBits) {
		return position{run: p.run + 1}
	}
	return p
}

// seek returns the first position whose node has an ID of at least id.
func seek(v *View, dir []uint32, id graph.ID) position {
	below := func(h view.Handle) int {
		if v.id(h).Compare(id) < 0 {
			return -1
		}
		return 1
	}
	at, _ := slices.BinarySearchFunc(dir, id, func(ref uint32, _ graph.ID) int {
		return below(view.Handle(readRun(v.slabs, ref).to[0]))
	})
	at = max(0, at-1)
	r := readRun(v.slabs, dir[at])
	i, _ := slices.BinarySearchFunc(r.to, id, func(to uint32, _ graph.ID) int { return below(view.Handle(to)) })
	if i == len(r.to) {
		return position{run: at + 1}
	}
	return position{at, i}
}
