package doubt

import (
	"context"
	"errors"
	"hash/maphash"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/mention"
)

// A Footprint has the names by which Find matches a scope with work that has not been done yet. That work changes with
// nearly every event, and a footprint tells whether it matters without reading the graph. It is immutable, and valid
// while the nodes that were read for it are unchanged.
type Footprint struct {
	// names are those that regions are asked about, and nodes those that are looked up in Unshared.
	names []scopeName
	nodes []graph.ID
	// tables has the last parts of the names of the scope's data stores.
	tables []mention.Word
}

// FootprintOf returns that of a scope, or nil if all work concerns it.
func FootprintOf(ctx context.Context, v view.View, s Scope) (*Footprint, error) {
	if s.Everything {
		return nil, nil
	}
	p := &Footprint{}
	for _, id := range slices.Concat(s.Readers, s.Writers) {
		p.nodes = append(p.nodes, id.Base())
	}
	p.nodes = graph.SortedSet(p.nodes)

	// A finder collects names while it has a busy backlog.
	f := &finder{Knowledge: &Knowledge{}, Scope: s, view: v, busy: []Backlog{{}}, tables: &p.tables}
	if err := f.examine(ctx); err != nil || f.Everything {
		return nil, err
	}
	upstream, err := f.schemaSources(ctx, p.nodes)
	if errors.Is(err, errTooManySources) {
		return nil, nil
	}
	p.names, p.nodes = slices.Clone(f.names), slices.Concat(p.nodes, upstream)
	return p, err
}

var footprintSeed = maphash.MakeSeed()

// Stamp is like Knowledge.Stamp, but ignores what is stale elsewhere. With a nil footprint, nothing is elsewhere.
func (p *Footprint) Stamp(k *Knowledge) uint64 {
	if p == nil || k == nil {
		return maphash.String(footprintSeed, k.Stamp())
	}
	leads := *k
	leads.Stale = nil
	stamp := maphash.String(footprintSeed, leads.Stamp())

	type match struct {
		message string
		name    graph.ID
		table   mention.Word
	}
	for _, s := range k.Stale {
		for _, n := range p.names {
			if _, ok := slices.BinarySearchFunc(s.Nodes, n.name, graph.ID.Compare); ok {
				stamp += maphash.Comparable(footprintSeed, match{message: s.Message, name: n.name})
			}
		}
		for _, table := range p.tables {
			if _, ok := slices.BinarySearch(s.Tables, table); ok {
				stamp += maphash.Comparable(footprintSeed, match{message: s.Message, table: table})
			}
		}
	}
	return stamp
}

// IsShared reports whether regions have nothing left to learn about the nodes, or about any if p is nil.
func (p *Footprint) IsShared(ctx context.Context, k *Knowledge, marks map[string]graph.Mark) bool {
	return k.Unshared == nil || !k.Unshared(ctx, marks, nil).Any() ||
		p != nil && !k.Unshared(ctx, marks, slices.Clone(p.nodes)).Any()
}

// IsClearOf asks a region, and reports whether its backlog does not concern the nodes in a view.
func (p *Footprint) IsClearOf(ctx context.Context, b Backlog, v view.View) bool {
	f := finder{view: v, names: p.names}
	return len(f.ask(ctx, b, false)) == 0
}

// IsStamped reports whether a doubt of the kind Pending follows from what Stamp covers, and not from a backlog.
func (k *Knowledge) IsStamped(d Doubt) bool {
	return slices.ContainsFunc(k.Stale, func(s Stale) bool { return s.Message == d.Message }) ||
		slices.ContainsFunc(k.Always, func(always Doubt) bool { return always.Message == d.Message })
}
