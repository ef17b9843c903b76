package topology

import (
	"context"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

// Rows are the stored rows of an engine, as far as a topology needs them.
type Rows interface {
	view.AliasReader
	// Flows emits the current flows of the given names, as view.RowReader does.
	Flows(ctx context.Context, f view.FlowQuery, names []graph.ID,
		emit func(node graph.ID, by graph.Key, to []graph.Target) error) error
	// AllFlows emits all current flows of a layer and direction, grouped by node.
	AllFlows(ctx context.Context, layer graph.Layer, dir graph.Direction,
		emit func(node graph.ID, by graph.Key, to []graph.Target) error) error
	// LinkedNames emits the names that have aliases or have ever been deleted.
	LinkedNames(ctx context.Context, emit func(graph.ID) error) error
}

// flowLists are the kinds of lists that nodes have.
var flowLists = [...]struct {
	layer graph.Layer
	dir   graph.Direction
}{
	{graph.TableLayer, graph.Downstream}, {graph.TableLayer, graph.Upstream},
	{graph.ColumnLayer, graph.Downstream}, {graph.ColumnLayer, graph.Upstream},
	{graph.UseLayer, graph.Downstream}, {graph.UseLayer, graph.Upstream},
	{graph.ControlLayer, graph.Downstream}, {graph.ControlLayer, graph.Upstream},
}

// Build creates a topology from all rows of an engine. It returns ErrFull if that takes more than maxBytes of memory; 0
// means no limit.
func Build(ctx context.Context, rows Rows, maxBytes int64) (*Topology, error) {
	t := New()
	if err := t.build(ctx, rows, maxBytes); err != nil {
		return nil, err
	}
	return t, nil
}

func (t *Topology) build(ctx context.Context, rows Rows, maxBytes int64) error {
	var builders [graph.ControlLayer + 1][2]listBuilder // by layer and direction
	for _, l := range flowLists {
		builders[l.layer][l.dir] = listBuilder{t: t, slot: slotOf(l.layer, l.dir), maxBytes: maxBytes}
	}
	if err := allLists(ctx, rows, func(row graph.Row, by graph.Key, to []graph.Target) error {
		return builders[row.Layer][row.Dir].add(row.Node, by, to)
	}); err != nil {
		return fmt.Errorf("read flows: %w", err)
	}
	for _, l := range flowLists {
		if err := builders[l.layer][l.dir].flush(); err != nil {
			return err
		}
	}
	var linked []graph.ID
	if err := rows.LinkedNames(ctx, func(id graph.ID) error {
		linked = append(linked, id)
		return ctx.Err()
	}); err != nil {
		return fmt.Errorf("read aliases: %w", err)
	}
	if err := t.UpdateAliases(rows, linked); err != nil {
		return err
	}
	return t.Publish()
}

// allLists emits all flows, grouped by node within each layer and direction. Rows with a method AllLists do that in one
// pass.
func allLists(ctx context.Context, rows Rows, emit func(graph.Row, graph.Key, []graph.Target) error) error {
	if all, ok := rows.(interface {
		AllLists(context.Context, func(graph.Row, graph.Key, []graph.Target) error) error
	}); ok {
		return all.AllLists(ctx, emit)
	}
	for _, l := range flowLists {
		if err := rows.AllFlows(ctx, l.layer, l.dir, func(node graph.ID, by graph.Key, to []graph.Target) error {
			return emit(graph.Row{Node: node, Layer: l.layer, Dir: l.dir}, by, to)
		}); err != nil {
			return err
		}
	}
	return nil
}

// A listBuilder turns rows, which come grouped by node, into lists.
type listBuilder struct {
	t       *Topology
	slot    int
	node    graph.ID
	entries []entry
	// called with each node that has flows, may be nil
	onList   func(view.Handle)
	maxBytes int64 // 0 means no limit
	lists    int   // number of lists built
}

// sizeCheckInterval is the number of lists after which the memory in use is checked.
const sizeCheckInterval = 1 << 12

// add takes a row. It writes the list of the previous node when a new one begins.
func (g *listBuilder) add(node graph.ID, by graph.Key, to []graph.Target) error {
	if node != g.node {
		if err := g.flush(); err != nil {
			return err
		}
		g.node = node
	}
	n := g.t.contribution(by)
	for i := range to {
		g.entries = append(g.entries, entry{g.t.handle(to[i].ID), n, meta(to[i].Kinds, to[i].Coarse)})
	}
	return nil
}

// flush writes the list of the current node.
func (g *listBuilder) flush() error {
	if len(g.entries) == 0 {
		return nil
	}
	if g.lists++; g.maxBytes > 0 && g.lists%sizeCheckInterval == 0 && g.t.Stats().Bytes() > g.maxBytes {
		return ErrFull
	}
	h := g.t.handle(g.node)
	if g.onList != nil {
		g.onList(h)
	}
	err := g.t.replaceList(h, g.slot, g.entries)
	g.entries = g.entries[:0]
	return err
}

// replaceList makes entries the complete list of a node in a slot.
func (t *Topology) replaceList(h view.Handle, slot int, entries []entry) error {
	if t.full(t.maxNodes) {
		return ErrFull
	}
	c := t.slotRef(h, slot)
	old := ref(c.Load())
	if len(entries) == 0 && old == 0 {
		return nil
	}
	in := laneOf(h.Class(), slot)
	slices.SortFunc(entries, t.compareEntries)
	refs, err := t.writeRuns(in, t.runRefs[:0], entries)
	if err != nil {
		return err
	}
	to, err := t.writeList(in, refs, len(entries))
	t.runRefs = refs
	if err != nil {
		return err
	}
	if slot&1 == 0 {
		t.flows += len(entries) - listLen(t.arena.slabs, old)
	}
	if old != 0 {
		var one [1]uint32
		dir := directory(t.arena.slabs, old, &one)
		for _, r := range dir {
			t.retire(in, r)
		}
		if len(dir) > 1 {
			t.retire(in, old)
		}
	}
	t.setRef(c, to)
	return nil
}

// Refresh reads the flows, aliases and deletions of names again: those that have changed since a checkpoint was
// written. Publish makes the result visible.
func (t *Topology) Refresh(ctx context.Context, rows Rows, names []graph.ID) error {
	return t.fail(t.refresh(ctx, rows, names))
}

func (t *Topology) refresh(ctx context.Context, rows Rows, names []graph.ID) error {
	for _, name := range names {
		name = name.Base()
		for _, r := range flowLists {
			seen := map[view.Handle]bool{}
			g := listBuilder{t: t, slot: slotOf(r.layer, r.dir), onList: func(h view.Handle) { seen[h] = true }}
			if err := rows.Flows(ctx, view.FlowQuery{Layer: r.layer, Dir: r.dir, IncludeColumns: true},
				[]graph.ID{name}, g.add); err != nil {
				return fmt.Errorf("read flows of %s: %w", name, err)
			}
			if err := g.flush(); err != nil {
				return err
			}
			for _, h := range t.handlesOf(name) {
				if !seen[h] && hasLayer(h.Class(), r.layer) {
					if err := t.replaceList(h, g.slot, nil); err != nil {
						return err
					}
				}
			}
		}
	}
	return t.UpdateAliases(rows, names)
}

// handlesOf lists the handles of a name and of its columns or hubs.
func (t *Topology) handlesOf(name graph.ID) []view.Handle {
	h := t.handle(name)
	all := []view.Handle{h}
	if h.Class() == view.DataStoreClass {
		for i := t.stores.at(h.Index()).newestColumn.Load(); i != 0; i = t.columns.at(i - 1).older {
			all = append(all, view.MakeHandle(view.ColumnClass, i-1))
		}
		return all
	}
	for _, origin := range t.origins {
		if i, ok := findChild(&t.hubIndex, &t.hubs, h.Index(), tail(name.Hub(origin))); ok {
			all = append(all, view.MakeHandle(view.HubClass, i))
		}
	}
	return all
}
