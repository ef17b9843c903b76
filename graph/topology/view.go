package topology

import (
	"context"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/fieldpath"
)

// A View is one version of a topology. It is safe for concurrent use until it is released.
type View struct {
	t       *Topology
	version uint32
	tables
	special      array[atomic.Uint64]
	joined       array[atomic.Uint64]
	plain        bool   // no name is special
	aliasVersion uint32 // last version that changed an alias or a deletion
	slabs        []*[slabWords]uint32
}

var _ view.Topology = (*View)(nil)

// Handle implements view.HandleGraph. Aliases resolve to their node.
func (v *View) Handle(id graph.ID) (view.Handle, bool) {
	switch class := view.ClassOf(id); class {
	case view.DataStoreClass, view.ColumnClass:
		name, ok := findStore(&v.t.storeIndex, &v.stores, head(id))
		if !ok {
			return 0, false
		}
		node := v.resolveName(name).node
		if class == view.DataStoreClass {
			return node, true
		}
		i, ok := findChild(&v.t.columnIndex, &v.columns, node.Index(), tail(id))
		return view.MakeHandle(view.ColumnClass, i), ok
	default:
		p, ok := findProcess(&v.t.processIndex, &v.processes, head(id))
		if !ok {
			return 0, false
		}
		if class == view.ProcessClass {
			return v.resolveProcess(p).node, true
		}
		i, ok := findChild(&v.t.hubIndex, &v.hubs, p, tail(id))
		return view.MakeHandle(view.HubClass, i), ok
	}
}

// ID implements view.HandleGraph.
func (v *View) ID(h view.Handle) graph.ID { return v.id(h) }

// IDs implements view.HandleGraph.
func (v *View) IDs(handles []view.Handle, ids []graph.ID) { v.ids(handles, ids) }

// Base implements view.HandleGraph.
func (v *View) Base(h view.Handle) view.Handle {
	if h.Class() == view.ColumnClass {
		return view.MakeHandle(view.DataStoreClass, v.columns.at(h.Index()).base)
	}
	return h
}

// Contribution implements view.HandleGraph.
func (v *View) Contribution(number uint32) graph.Key {
	s := v.contributions.at(number)
	return graph.Key{Subject: v.id(s.subject), Origin: v.origins[s.origin]}
}

// DataStores implements view.Topology.
func (v *View) DataStores() int { return int(v.stores.n) }

// Containers implements view.Topology.
func (v *View) Containers() *view.ContainerIndex { return v.t.containers }

// Resolve returns the node or column that an ID resolves to, whether or not it has any flows.
func (v *View) Resolve(id graph.ID) graph.ID {
	n, ok := v.resolveID(id)
	if !ok {
		return id
	}
	return id.WithBase(v.id(n.node))
}

// resolveID returns the node of a data store, of a column's data store or of a process. It may return false for a plain name.
func (v *View) resolveID(id graph.ID) (resolvedNode, bool) {
	switch {
	case v.plain || id.IsHub():
	case id.Kind() == graph.DataStoreKind:
		if name, ok := findStore(&v.t.storeIndex, &v.stores, head(id)); ok {
			return v.resolveName(name), true
		}
	case v.joined.n > 0:
		if name, ok := findProcess(&v.t.processIndex, &v.processes, head(id)); ok {
			return v.resolveProcess(name), true
		}
	}
	return resolvedNode{}, false
}

// NamesOf lists all names that resolve to a node, itself included.
func (v *View) NamesOf(node graph.ID) []graph.ID {
	n, _ := v.resolveID(node)
	if len(n.members) == 0 {
		return []graph.ID{node}
	}
	ids := make([]graph.ID, len(n.members))
	for i, m := range n.members {
		ids[i] = v.id(view.MakeHandle(n.node.Class(), m))
	}
	return ids
}

// Deleted reports whether a node is deleted.
func (v *View) Deleted(node graph.ID) bool {
	if node.Kind() != graph.DataStoreKind || v.plain {
		return false
	}
	name, ok := findStore(&v.t.storeIndex, &v.stores, head(node))
	return ok && v.resolveName(name).deleted
}

// FactsVersion returns a number that changes whenever the facts reported about a name change. It is 0 if they have not
// changed since the topology was opened.
func (v *View) FactsVersion(name graph.ID) uint32 {
	var c *versionedRef
	if name.Kind() == graph.DataStoreKind {
		i, ok := findStore(&v.t.storeIndex, &v.stores, head(name))
		if !ok {
			return 0
		}
		c = v.storeRefs[slotFacts].at(i)
	} else {
		i, ok := findProcess(&v.t.processIndex, &v.processes, head(name))
		if !ok {
			return 0
		}
		c = &v.processes.at(i).refs[processSlot(slotFacts)]
	}
	return version(v.load(c))
}

// ColumnEnds calls emit with each column that flows leave (read) or lead to (written), under the name that was reported.
func (v *View) ColumnEnds(emit func(column graph.ID, read, written bool) error) error {
	for i := range v.columns.n {
		refs := &v.columns.at(i).refs
		read, written := ref(v.load(&refs[graph.Downstream])) != 0, ref(v.load(&refs[graph.Upstream])) != 0
		if !read && !written {
			continue
		}
		if err := emit(v.id(view.MakeHandle(view.ColumnClass, i)), read, written); err != nil {
			return err
		}
	}
	return nil
}

// HopsAndNested is Hops. Without IncludeColumns it also returns the columns of the frontier whose paths may be among
// some. Looking them up in a pass of its own would cost a walk 7%.
func (v *View) HopsAndNested(
	ctx context.Context, frontier []view.Handle, f *view.FlowQuery, bound *view.Bound, emit view.Emit, paths fieldpath.Bits,
) ([]view.Handle, error) {
	e := expansions.Get().(*expansion)
	defer e.release()
	e.begin(v, f, bound, emit)
	e.paths = paths
	err := e.run(ctx, frontier)
	return e.nested, err
}
