package feed

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"golang.org/x/sync/errgroup"

	"headwater/gateway/border"
	"headwater/gateway/federation"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/memory"
	"headwater/region/cdc"
)

// maxTableLineage returns how many names the scope TableLineage reads at most: one for each KiB of the heap limit.
func maxTableLineage() int64 {
	const withoutLimit = 5_000_000
	if limit := memory.HeapLimit(); limit != math.MaxInt64 {
		return limit >> 10
	}
	return withoutLimit
}

// An outline is the sink that collects nodes and flows for a snapshot. scan.mu guards it.
//
// Most nodes are known to one region only, which sends them in the compact form of a snapshot (outlinecalls.go). Those
// on the border are read through the federation, and their columns are counted here.
type outline struct {
	scan  *scan
	scope Scope
	// changes is nil if all nodes are read.
	changes *changeSet

	// sent has the nodes that regions have sent, and read the others.
	sent, read snapshot.Builder
	// references has the names that each region uses for another region's data stores. Most turn up in aliases, which
	// has those of the nodes in read, and need no lookup of their own.
	references map[string][]graph.ID
	aliases    nameTable
	// stores are the data stores in read. Their other names are in scan.targets.
	stores []graph.ID
	ledger *ledger
	gaps   []view.Gap
	// scanned counts the names of the scope that the scan has listed.
	scanned, maxScanned int64
}

func (f *Feed) newOutline(g *Graph, scope Scope) *outline {
	o := &outline{scope: scope, ledger: newLedger(), references: map[string][]graph.ID{}, maxScanned: math.MaxInt64}
	if scope == TableLineage {
		o.maxScanned = maxTableLineage()
	}
	o.scan = f.newScan(g, Selection{Layers: scope.layers(), outline: true}, o)
	return o
}

func (o *outline) gap(region, reason string) error {
	o.gaps = append(o.gaps, view.Gap{Region: region, Reason: reason})
	return nil
}

func (o *outline) flows(c *flowConverter, flows []plan.EditedFlow) error {
	o.ledger.add(c.region, flows)
	return nil
}

func (o *outline) names(ctx context.Context, _ *scan, region string, names []graph.ID) error {
	names = slices.DeleteFunc(names, func(name graph.ID) bool { return !o.scope.includes(name) })
	o.scanned += int64(len(names))
	if o.scanned > o.maxScanned {
		return fmt.Errorf("%w: not enough memory for more than %d data stores", graph.ErrUnavailable, o.maxScanned)
	}

	// Names that are numbered in the order of their IDs are much quicker to resolve.
	for i := 0; i < len(names) && len(o.scan.what.Layers) > 0; i++ {
		o.ledger.names.number(keyOf(names[i]))
	}
	if o.changes == nil {
		return o.readNames(ctx, region, o.deferReferences(region, names))
	}
	for _, name := range names {
		if o.changes.nodes.Find(name) == snapshot.None {
			o.changes.note(region, name)
		}
	}
	return nil
}

// deferReferences moves the names that the catalog maps to others into o.references, and returns the rest.
func (o *outline) deferReferences(region string, names []graph.ID) (rest []graph.ID) {
	if o.scan.index == nil {
		return names
	}
	for _, name := range names {
		if o.scan.index.Node(name) == name {
			rest = append(rest, name)
		} else {
			o.references[region] = append(o.references[region], name)
		}
	}
	return rest
}

// readReferences reads the deferred names that no node has listed. Call it after the scan.
func (o *outline) readReferences(ctx context.Context) error {
	isKnown := func(name graph.ID) bool {
		return o.aliases.has(keyOf(name)) && o.scan.table(o.scan.index.Node(name)) == nil
	}
	for region, names := range o.references {
		o.references[region] = slices.DeleteFunc(names, isKnown)
	}
	return o.readByRegion(ctx, o.references, func(region string) bool { return o.scan.gaps[region] })
}

// readChanged reads the pending names of the changes. Their nodes may have absorbed others, which are then read too.
func (o *outline) readChanged(ctx context.Context) error {
	for len(o.changes.pending) > 0 && len(o.gaps) == 0 {
		pending := o.changes.pending
		o.changes.pending = map[string][]graph.ID{}
		if err := o.readByRegion(ctx, pending, func(string) bool { return len(o.gaps) > 0 }); err != nil {
			return err
		}
	}
	return nil
}

// readByRegion reads names of several regions concurrently. It skips the rest of a region once giveUp returns true.
func (o *outline) readByRegion(ctx context.Context, all map[string][]graph.ID, giveUp func(region string) bool) error {
	var reading errgroup.Group
	for region, names := range all {
		reading.Go(func() (err error) {
			defer recoverInto(&err)
			o.scan.mu.Lock()
			defer o.scan.mu.Unlock()
			for chunk := range slices.Chunk(graph.SortedSet(names), lookupChunk) {
				if err != nil || giveUp(region) {
					break
				}
				err = o.readNames(ctx, region, chunk)
			}
			return err
		})
	}
	return reading.Wait()
}

// readNames adds the nodes that some names of a region resolve to. The region is "" if it is not known.
func (o *outline) readNames(ctx context.Context, region string, names []graph.ID) error {
	if len(names) == 0 {
		return nil
	}
	if o.scan.index == nil {
		return o.readOwn(ctx, names)
	}
	return o.scan.addNodes(ctx, region, o.request(ctx, region, names))
}

func (o *outline) nodes(nodes []*view.Node) error {
	for _, n := range nodes {
		o.add(n)
	}
	return o.read.Err()
}

func (o *outline) add(n *view.Node) {
	o.read.AddNode(n)
	o.supersede(n.ID)
	hasColumns := o.scope == WholeGraph && n.ID.Kind() == graph.DataStoreKind
	if hasColumns {
		o.stores = append(o.stores, n.ID)
	}
	for _, alias := range n.Aliases {
		id := alias.ID()
		o.supersede(id)
		o.aliases.number(keyOf(id))
		if hasColumns {
			o.scan.targets[id] = n.ID
		}
	}
}

// supersede invalidates the earlier node with a name that belongs to a node that has just been read.
func (o *outline) supersede(name graph.ID) {
	if o.changes != nil {
		o.changes.invalidate(name)
	}
}

// finish returns all nodes. Nothing else may use the outline meanwhile.
func (o *outline) finish(ctx context.Context) (*snapshot.Nodes, error) {
	if err := cmp.Or(o.countColumns(ctx), o.sent.Err()); err != nil {
		return nil, err
	}
	if _, err := o.scan.feed.graphOf(o.scan.cursor); err != nil {
		return nil, err
	}
	return o.sent.Build().Nodes().Replace(nil, o.read.Build().Nodes())
}

// countColumns asks the regions which columns of the data stores in o.read have flows.
func (o *outline) countColumns(ctx context.Context) error {
	if len(o.stores) == 0 {
		return nil
	}
	names := o.stores
	for name := range o.scan.targets {
		if name.Kind() == graph.DataStoreKind {
			names = append(names, name)
		}
	}
	names = graph.SortedSet(names)
	for region := range o.scan.graph.Regions {
		if o.scan.gaps[region] {
			continue
		}
		err := o.scan.graph.columnEnds(ctx, region, names, func(ends []cdc.ColumnEnd) { o.addColumns(region, ends) })
		if err != nil {
			err = cmp.Or(ctx.Err(), o.scan.addGap(region, federation.GapReason(err)))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (o *outline) addColumns(region string, ends []cdc.ColumnEnd) {
	r := &o.scan.resolver
	for _, e := range ends {
		t := r.table(e.Column.Base())
		if t == nil {
			o.read.AddColumn(e.Column.WithBase(r.resolve(e.Column.Base())), e.Read, e.Written)
			continue
		}
		add := func(members []border.Member, read, written bool) {
			for i := 0; i < len(members) && (read || written); i++ {
				o.read.AddColumn(e.Column.WithBase(r.resolve(members[i].ID)), read, written)
			}
		}
		add(t.ReadBy(region), e.Read, false)
		add(t.WrittenBy(region), false, e.Written)
	}
}

// unlistedNames returns the names that have been read but that nodes.Find does not resolve, each with its target.
func (o *outline) unlistedNames(nodes *snapshot.Nodes) map[graph.ID]graph.ID {
	unlisted := map[graph.ID]graph.ID{}
	for name, node := range o.scan.targets {
		if nodes.Find(name) != nodes.Find(node) || o.scan.table(name) != nil {
			unlisted[name] = node
		}
	}
	return unlisted
}
