package topology

import (
	"context"
	"errors"

	"headwater/graph"
	"headwater/graph/view"
)

var _ view.Validator = (*View)(nil)

// MarkVersion implements view.Validator.
func (v *View) MarkVersion(t *view.ReadSet) { t.Source, t.Version = v.t.identity, v.version }

// StillValid implements view.Validator: it reports whether an answer that was computed from the reads in t is still
// right. A versioned reference that was written after t.Version makes it stale, and so does a later alias or deletion of a
// node that it has met, or a node that did not exist then. Answers of another topology, or of a newer version, are never
// valid.
func (v *View) StillValid(t *view.ReadSet) bool {
	switch {
	case t.Incomplete || t.Source != any(v.t.identity) || v.version < t.Version:
		return false
	case v.version == t.Version:
		return true
	}
	for _, l := range t.Lists {
		if !v.listValid(l, t.Version) {
			return false
		}
	}
	for _, id := range t.IDs {
		for _, name := range v.NamesOf(v.Resolve(id)) {
			if v.FactsVersion(name) > t.Version {
				return false
			}
		}
	}
	for _, id := range t.Absent {
		if _, ok := v.Handle(id); ok {
			return false
		}
	}
	return v.aliasVersion <= t.Version || v.sameResolutions(t)
}

// maxRecheckedHops is how many flows sameResolutions reads. An answer may have read only a few of those of a hub.
const maxRecheckedHops = 100_000

var errResolvedAgain = errors.New("a name may resolve to another node")

// sameResolutions reports whether the nodes in t, and the ends and reporters of its flows, have the same names and
// deletions as then. A name that joins or leaves a node changes both, so it is enough to look at today's nodes.
func (v *View) sameResolutions(t *view.ReadSet) bool {
	changed := func(h view.Handle) bool {
		return h.Class() != view.HubClass && version(v.load(v.slotRef(v.Base(h), slotNode))) > t.Version
	}
	for _, ids := range [...][]graph.ID{t.IDs, t.Absent} {
		for _, id := range ids {
			if h, ok := v.Handle(id.Base()); ok && changed(h) {
				return false
			}
		}
	}

	read := 0
	emit := view.Emit{Hops: func(hops []view.Hop) error {
		read += len(hops)
		for _, hop := range hops {
			if read > maxRecheckedHops || changed(hop.To) || changed(v.contributions.at(hop.Contribution).subject) {
				return errResolvedAgain
			}
		}
		return nil
	}}
	for _, l := range t.Lists {
		if changed(l.Node) {
			return false
		}
		q := view.FlowQuery{Layer: l.Layer, Dir: l.Dir, IncludeColumns: l.IncludeColumns, FromDeleted: true}
		if _, err := v.Hops(context.Background(), []view.Handle{l.Node}, &q, nil, emit); err != nil {
			return false
		}
	}
	return true
}

// listValid reports whether a list is unchanged since a version.
func (v *View) listValid(l view.ListRead, then uint32) bool {
	class := l.Node.Class()
	if !hasLayer(class, l.Layer) {
		return true
	}
	slot := slotOf(l.Layer, l.Dir)
	unchanged := func(c *versionedRef) bool { return version(v.load(c)) <= then }
	if class >= view.ProcessClass {
		for name := range v.namesOfProcess(l.Node) {
			if !unchanged(v.slotRef(name, slot)) {
				return false
			}
		}
		return true
	}
	base := v.Base(l.Node).Index()
	members := []uint32{base}
	if n := v.resolveName(base); len(n.members) > 0 {
		members = n.members
	}
	for _, m := range members {
		name := view.MakeHandle(view.DataStoreClass, m)
		if class == view.ColumnClass {
			if name = v.columnOr(m, v.columns.at(l.Node.Index()).tail, name); name.Class() != view.ColumnClass {
				continue
			}
		}
		if !unchanged(v.slotRef(name, slot)) {
			return false
		}
		if !l.IncludeColumns || l.Layer != graph.ColumnLayer || class != view.DataStoreClass {
			continue
		}
		for i := v.stores.at(m).newestColumn.Load(); i != 0; {
			if i > v.columns.n {
				i = v.t.latestColumns.Load().at(i - 1).older // newer than the view
				continue
			}
			column := v.columns.at(i - 1)
			if !unchanged(&column.refs[slot&1]) {
				return false
			}
			i = column.older
		}
	}
	return true
}
