package feed

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
)

// A Scope is the part of the graph that a snapshot has.
type Scope uint8

// The scopes.
const (
	// WholeGraph has everything.
	WholeGraph Scope = iota
	// TableLineage has the data stores and the flows between them. It is for snapshots that no user has asked for, and
	// fails with graph.ErrUnavailable if it would take too much memory.
	TableLineage
	// DataStoreNames and ProcessNames have only the names and deletions of one kind of node.
	DataStoreNames
	ProcessNames
)

func (s Scope) includes(id graph.ID) bool {
	return s == WholeGraph || (s == ProcessNames) == (id.Kind() == graph.ProcessKind)
}

func (s Scope) layers() []graph.Layer {
	switch s {
	case WholeGraph:
		return []graph.Layer{graph.TableLayer, graph.UseLayer, graph.ControlLayer}
	case TableLineage:
		return []graph.Layer{graph.TableLayer}
	}
	return nil
}

// Snapshot scans all regions into a snapshot. Unlike Scan it makes no events, and does not count as an export.
func (f *Feed) Snapshot(ctx context.Context) (*snapshot.Snapshot, error) {
	return f.SnapshotAfter(ctx, nil, "")
}

// SnapshotAfter is like Snapshot, but takes the nodes that have not changed from an earlier one, which had a cursor.
// earlier may be nil.
func (f *Feed) SnapshotAfter(ctx context.Context, earlier *snapshot.Nodes, cursor string) (*snapshot.Snapshot, error) {
	return f.Snapshots(WholeGraph, earlier, cursor)(ctx)
}

// Snapshots returns a function that returns a snapshot of the present graph. Its first call is like SnapshotAfter.
// Later calls apply the edits in the regions' change streams, and read only the nodes that these mention. They scan
// again only if a region is missing, or if the edits have expired or are too many. Calls must not be concurrent.
func (f *Feed) Snapshots(
	scope Scope, earlier *snapshot.Nodes, cursor string,
) func(context.Context) (*snapshot.Snapshot, error) {
	k := &keeper{feed: f, scope: scope}
	if at, err := parseCursor(cursor); err == nil && earlier != nil {
		k.nodes, k.cursor = earlier, at
	}
	return k.next
}

// A keeper has the state of the last snapshot without gaps.
//
//  1. flows has exactly the flows at cursor. It is nil until the regions have been scanned.
//  2. nodes are at least as new as cursor, so whatever they lack is mentioned by a later entry of a stream.
//  3. A name in flows resolves to the node that lists it, unless it is in unlisted.
type keeper struct {
	feed  *Feed
	scope Scope

	cursor *cursor
	nodes  *snapshot.Nodes
	flows  *ledger
	// unlisted has what the other names resolve to, such as those of global tables. They are few, and always read again.
	unlisted map[graph.ID]graph.ID
	last     *snapshot.Snapshot
	// compactAt is the number of names at which flows is compacted.
	compactAt int
}

func (k *keeper) next(ctx context.Context) (*snapshot.Snapshot, error) {
	began := time.Now()
	g, err := k.feed.Graph()
	if err != nil {
		return nil, err
	}
	s, err := k.update(ctx, g)
	if s == nil && err == nil {
		s, err = k.rebuild(ctx, g)
	}
	if err != nil {
		return nil, err
	}
	s = new(*s) // the caller may set its fields
	s.Time = began
	return s, nil
}

// rebuild scans all nodes and flows.
func (k *keeper) rebuild(ctx context.Context, g *Graph) (*snapshot.Snapshot, error) {
	o := k.feed.newOutline(g, k.scope)
	if err := o.scan.run(ctx); err != nil {
		return nil, err
	}
	if err := o.readReferences(ctx); err != nil {
		return nil, err
	}
	nodes, err := o.finish(ctx)
	if err != nil {
		return nil, err
	}
	return k.publish(o, nodes)
}

// update applies the changes since the last snapshot. It returns nil if that is not possible.
func (k *keeper) update(ctx context.Context, g *Graph) (*snapshot.Snapshot, error) {
	if k.nodes == nil {
		return nil, nil
	}
	now, missing := k.feed.now(ctx, g)
	if missing != nil {
		return nil, ctx.Err()
	}
	if k.last != nil && now.Naming == k.cursor.Naming && maps.Equal(now.Regions, k.cursor.Regions) {
		return k.last, nil
	}
	changes := newChangeSet(ctx, g, k.scope, k.nodes, k.cursor, now)
	if changes == nil {
		return nil, ctx.Err()
	}
	for name, node := range k.unlisted {
		changes.note("", name)
		changes.invalidate(node)
	}

	o := k.feed.newOutline(g, k.scope)
	o.changes = changes
	if k.flows != nil {
		o.ledger = k.flows
	} else if err := o.scan.run(ctx); err != nil || len(o.gaps) > 0 || !changes.readUpTo(ctx, o.scan.cursor) {
		return nil, err
	}
	if err := o.readChanged(ctx); err != nil {
		return nil, err
	}
	fresh, err := o.finish(ctx)
	if err != nil || len(o.gaps) > 0 {
		return nil, err
	}
	nodes, err := k.nodes.Replace(changes.stale, fresh)
	if err != nil {
		return nil, err
	}
	for region, edits := range changes.edits {
		for _, layer := range k.scope.layers() {
			o.ledger.edit(regionLayer{region, layer}, edits)
		}
	}
	o.scan.cursor.Regions = changes.reached
	return k.publish(o, nodes)
}

// publish connects nodes with the flows of an outline, and keeps the result unless it has gaps.
func (k *keeper) publish(o *outline, nodes *snapshot.Nodes) (*snapshot.Snapshot, error) {
	index := o.scan.index
	unlisted := o.unlistedNames(nodes)
	maps.DeleteFunc(unlisted, func(name, _ graph.ID) bool {
		return !o.ledger.names.has(keyOf(name)) && (index == nil || index.TableOf(name) == nil)
	})
	s, err := o.ledger.connect(nodes, &resolver{index, unlisted})
	if err != nil {
		k.flows = nil // it may have been edited
		return nil, err
	}
	if len(o.gaps) > 0 {
		slices.SortFunc(o.gaps, func(a, b view.Gap) int { return strings.Compare(a.Region, b.Region) })
		s.Gaps = o.gaps
		return s, nil
	}

	if o.ledger != k.flows {
		k.compactAt = 2 * len(o.ledger.names.keys)
	} else if len(o.ledger.names.keys) > k.compactAt {
		o.ledger.compact()
		k.compactAt = 2 * len(o.ledger.names.keys)
	}
	s.Cursor = o.scan.cursor.String()
	k.cursor, k.nodes, k.flows, k.unlisted, k.last = o.scan.cursor, nodes, o.ledger, unlisted, s
	return s, nil
}
