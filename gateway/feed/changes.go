package feed

import (
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/snapshot"
	"headwater/region/bus"
	"headwater/region/cdc"
)

// A changeSet collects what the regions have changed since a snapshot.
type changeSet struct {
	graph *Graph
	scope Scope
	nodes *snapshot.Nodes
	// reached is how far the stream of each region has been read.
	reached map[string]bus.Cursor

	// stale is set for the nodes that must be replaced. All of their names are in queued.
	stale  []bool
	queued map[graph.ID]bool
	// pending has the queued names that have not been read yet, by region. The region is "" if it is not known.
	pending map[string][]graph.ID
	// edits has the edited flows of each region, in order.
	edits map[string][]plan.EditedFlow
}

// A scan reads about nodesPerEntry nodes in the time that it takes to follow one entry of the stream. Up to minEntries
// entries are always followed.
const nodesPerEntry, minEntries = 20, 2000

// newChangeSet returns the changes to some nodes between two cursors. It returns nil if they are not known, or if a
// scan is quicker.
func newChangeSet(ctx context.Context, g *Graph, scope Scope, nodes *snapshot.Nodes, then, now *cursor) *changeSet {
	var entries uint64
	for region, at := range then.Regions {
		end, ok := now.Regions[region]
		if !ok || end.Sequence < at.Sequence {
			return nil
		}
		entries += end.Sequence - at.Sequence
	}
	isRenamed := then.Naming != now.Naming
	if len(then.Regions) != len(now.Regions) || entries > uint64(max(nodes.Len()/nodesPerEntry, minEntries)) ||
		isRenamed && (g.Index == nil || then.Catalog == 0) {
		return nil
	}
	c := &changeSet{
		graph: g, scope: scope, nodes: nodes, reached: maps.Clone(then.Regions), stale: make([]bool, nodes.Len()),
		queued: map[graph.ID]bool{}, pending: map[string][]graph.ID{}, edits: map[string][]plan.EditedFlow{},
	}
	if !c.readUpTo(ctx, now) {
		return nil
	}
	if g.Index != nil {
		for member := range g.Index.Members() { // they have each other's facts
			c.note("", member)
		}
	}

	// Another naming only concerns the data stores that are on the border, or were.
	if isRenamed {
		for n := range nodes.Joined() {
			if id := nodes.ID(n); id.Kind() == graph.DataStoreKind {
				c.invalidate(id)
			}
		}
		for _, id := range g.Index.IDs() {
			c.note("", id)
		}
	}
	return c
}

// readUpTo reads the streams at least up to a cursor, and reports whether that was possible.
func (c *changeSet) readUpTo(ctx context.Context, to *cursor) bool {
	for name, end := range to.Regions {
		region := c.graph.Regions[name]
		for more := c.reached[name] != end; more; more = c.reached[name].Sequence < end.Sequence {
			b, err := cdc.ReadEdits(ctx, region.Source, c.reached[name], 0)
			if err != nil || len(b.Entries) == 0 || region.awaitNames(ctx, b.Revision) != nil {
				return false
			}
			for i := range b.Entries {
				c.noteEntry(name, &b.Entries[i])
			}
			c.reached[name] = b.Cursor
		}
	}
	return true
}

func (c *changeSet) noteEntry(region string, e *cdc.Entry) {
	for _, id := range e.Edits.Nodes {
		c.note(region, id)
	}
	for _, a := range e.Edits.Aliases {
		c.note(region, a.From)
		c.note(region, a.To)
	}
	layers := c.scope.layers()
	for i := range e.Edits.Flows {
		f := &e.Edits.Flows[i]
		if slices.Contains(layers, f.Layer) {
			c.edits[region] = append(c.edits[region], *f)
		}
		for _, end := range [...]graph.ID{f.From, f.To.ID} {
			if end.IsColumn() || c.nodes.Find(end) == snapshot.None { // nodes count their columns that have flows
				c.note(region, end.Base())
			}
		}
	}
}

// note queues a name, and invalidates the node that it was a part of.
func (c *changeSet) note(region string, name graph.ID) {
	if name.IsZero() || c.queued[name] || !c.scope.includes(name) {
		return
	}
	if _, ok := c.graph.Regions[region]; !ok {
		region = ""
	}
	c.queued[name], c.pending[region] = true, append(c.pending[region], name)
	c.invalidate(name)

	// That node may have been known only by a name that the catalog makes the same.
	if index := c.graph.Index; index != nil {
		target := index.Node(name)
		c.invalidate(target)
		for _, same := range index.Sources(target) {
			c.invalidate(same)
		}
	}
}

// invalidate marks the node with a name as stale. It queues all its names, since they may belong to several nodes now.
func (c *changeSet) invalidate(name graph.ID) {
	n := c.nodes.Find(name)
	if n == snapshot.None || c.stale[n] {
		return
	}
	c.stale[n] = true
	for id, region := range c.nodes.Names(n) {
		c.note(region, id)
	}
}
