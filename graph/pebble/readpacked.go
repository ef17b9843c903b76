package pebble

import (
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/internal/packed"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// Flows implements view.RowReader.
func (r *rows) Flows(ctx context.Context, f view.FlowQuery, names []graph.ID,
	emit func(graph.ID, graph.Key, []graph.Target) error) error {
	names, err := r.readUnpacked(names, func(unpacked []graph.ID) error {
		return r.remoteFlows(ctx, f, unpacked, emit)
	})
	if err != nil {
		return err
	}
	if len(names) > 1 { // the columns of a data store share their rows, which are read once
		names = graph.SortedSet(slices.Clone(names))
	}
	g := flowGrouper{layer: f.Layer, dir: f.Dir, emit: byNode(emit), fetcher: rowFetcher{read: r.rowsForQueries()}}
	if !f.IncludeColumns {
		g.wanted = names
	}
	for i, name := range names {
		node := name.Base()
		if i > 0 && node == names[i-1].Base() {
			continue
		}
		prefix := inSpace(spacePacked).base(node).byte(byte(packed.SideOf(node, f.Dir)))
		if err := r.scanPacked(prefix, unpackedFlows(f.Layer, f.Dir), func(by, row []byte) (bool, error) {
			return true, g.add(ctx, node, by, row)
		}); err != nil {
			return err
		}
		if err := ctx.Err(); err != nil {
			return err
		}
	}
	return g.finish(ctx)
}

// AllFlows implements topology.Rows.
func (r *rows) AllFlows(ctx context.Context, layer graph.Layer, dir graph.Direction,
	emit func(graph.ID, graph.Key, []graph.Target) error) error {
	if r.remote != nil && r.unpacked != nil {
		if err := r.allRemoteFlows(ctx, layer, dir, emit); err != nil {
			return err
		}
	}
	return r.scanFlows(ctx, unpackedFlows(layer, dir), flowGrouper{layer: layer, dir: dir, emit: byNode(emit)})
}

// packedRows are rows that are all packed, so that one pass over them finds the flows of all layers and directions.
type packedRows struct{ *rows }

// AllLists emits what AllFlows does for each layer and direction, interleaved.
func (r packedRows) AllLists(ctx context.Context, emit func(graph.Row, graph.Key, []graph.Target) error) error {
	return r.scanFlows(ctx, nil, flowGrouper{all: true, emit: emit})
}

// scanFlows passes the rows of all nodes to a grouper. unpacked is as for scanPacked.
func (r *rows) scanFlows(ctx context.Context, unpacked key, g flowGrouper) error {
	g.fetcher.read = r.rowsForScans()
	n := 0
	if err := r.scanAllPacked(unpacked, func(k, row []byte) (bool, error) {
		if n++; n&0xffff == 0 && ctx.Err() != nil {
			return false, ctx.Err()
		}
		node, rest := cutBase(k)
		if !g.all && packed.Side(rest[0]) != packed.SideOf(node, g.dir) {
			return true, nil
		}
		return true, g.add(ctx, node, rest[1:], row)
	}); err != nil {
		return err
	}
	return g.finish(ctx)
}

func byNode(emit func(graph.ID, graph.Key, []graph.Target) error) func(graph.Row, graph.Key, []graph.Target) error {
	return func(row graph.Row, by graph.Key, to []graph.Target) error { return emit(row.Node, by, to) }
}

// A flowGrouper takes packed rows, those of a data store or process together, and emits their flows grouped by node.
type flowGrouper struct {
	// It emits those of one layer and direction, unless all is set.
	layer graph.Layer
	dir   graph.Direction
	all   bool
	// wanted are the nodes whose flows are emitted, sorted. If it is empty, those of all are.
	wanted []graph.ID
	emit   func(graph.Row, graph.Key, []graph.Target) error
	// fetcher has no reader if all rows are local.
	fetcher rowFetcher

	rows packed.Rows
	// first is the first wanted node in rows. Its flows need not wait, so a reader that stops after a few flows of a
	// hub reads no further. held are the other lists, which refer to targets.
	first   graph.ID
	held    []heldList
	targets []graph.Target
}

type heldList struct {
	row      graph.Row
	by       graph.Key
	from, to int
}

// add takes the row that a contribution, in the form of keys, has at a data store or process.
func (g *flowGrouper) add(ctx context.Context, node graph.ID, contribution, row []byte) error {
	switch {
	case !g.all && !packed.HasLayer(row, g.layer):
	case g.fetcher.read == nil:
		return g.decode(node, cutContribution(contribution), row)
	case g.fetcher.add(node, cutContribution(contribution), row):
		return g.fetcher.drain(ctx, g.decode)
	}
	return nil
}

func (g *flowGrouper) finish(ctx context.Context) error {
	if err := g.fetcher.drain(ctx, g.decode); err != nil {
		return err
	}
	return g.flush()
}

func (g *flowGrouper) decode(node graph.ID, by graph.Key, row []byte) error {
	if node != g.rows.Node {
		if err := g.flush(); err != nil {
			return err
		}
		g.first = node
		if at, _ := slices.BinarySearchFunc(g.wanted, node, graph.ID.Compare); at < len(g.wanted) {
			g.first = g.wanted[at]
		}
	}
	g.rows.Reset(node, by.Subject)
	if err := g.rows.AddLists(row); err != nil {
		return err
	}
	for _, l := range g.rows.Lists {
		switch {
		case !g.all && (l.Row.Layer != g.layer || l.Row.Dir != g.dir):
		case l.Row.Node == g.first:
			if err := g.emit(l.Row, by, l.Targets); err != nil {
				return err
			}
		case g.wants(l.Row.Node):
			g.held = append(g.held, heldList{l.Row, by, len(g.targets), len(g.targets) + len(l.Targets)})
			g.targets = append(g.targets, l.Targets...)
		}
	}
	return nil
}

func (g *flowGrouper) wants(node graph.ID) bool {
	_, found := slices.BinarySearchFunc(g.wanted, node, graph.ID.Compare)
	return found || len(g.wanted) == 0
}

// flush emits the lists that have been held back.
func (g *flowGrouper) flush() error {
	slices.SortFunc(g.held, func(a, b heldList) int {
		if order := a.row.Node.Compare(b.row.Node); order != 0 {
			return order
		}
		return a.from - b.from
	})
	for _, l := range g.held {
		if err := g.emit(l.row, l.by, g.targets[l.from:l.to:l.to]); err != nil {
			return err
		}
	}
	g.held, g.targets = g.held[:0], g.targets[:0]
	return nil
}

// Columns implements view.RowReader.
func (r *rows) Columns(ctx context.Context, base graph.ID, emit func(plan.ColumnRow) error) error {
	return r.columns(ctx, []graph.ID{base}, func(_ graph.ID, row plan.ColumnRow) error { return emit(row) })
}

// columns emits one row for each column of some data stores, with the spelling that sorts first.
func (r *rows) columns(ctx context.Context, bases []graph.ID, emit func(graph.ID, plan.ColumnRow) error) error {
	bases, err := r.readUnpacked(bases, func(unpacked []graph.ID) error {
		return r.remote.Columns(ctx, unpacked, emit)
	})
	if err != nil {
		return err
	}
	for _, base := range bases {
		var columns []plan.ColumnRow
		prefix := inSpace(spaceColumnCounts).base(base)
		if err := r.scanPacked(prefix, key{spaceUnpackedColumns}, func(_, counts []byte) (bool, error) {
			return false, packed.Counts(counts).Each(func(spelling []byte, _ int64) {
				display := string(spelling)
				columns = append(columns, plan.ColumnRow{Column: base.Column(display), Display: display})
			})
		}); err != nil {
			return err
		}
		slices.SortFunc(columns, func(a, b plan.ColumnRow) int {
			if order := a.Column.Compare(b.Column); order != 0 {
				return order
			}
			return strings.Compare(a.Display, b.Display)
		})
		for _, c := range slices.CompactFunc(columns, func(a, b plan.ColumnRow) bool { return a.Column == b.Column }) {
			if err := emit(base, c); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}

// Contributors implements view.RowReader. It emits those of a name in the order of their keys.
func (r *rows) Contributors(ctx context.Context, names []graph.ID, emit func(graph.ID, graph.Key) error) error {
	names, err := r.readUnpacked(names, func(unpacked []graph.ID) error {
		return r.remote.Contributors(ctx, unpacked, false, emit)
	})
	for i := 0; i < len(names) && err == nil; i++ {
		if name := names[i]; name == name.Base() {
			err = r.contributors(name, emit)
		}
	}
	return err
}

func (r *rows) contributors(name graph.ID, emit func(graph.ID, graph.Key) error) error {
	// The rows of writers come first, and are merged into those of the readers.
	var writers []graph.Key
	emitWriters := func(before *graph.Key) (err error) {
		for ; err == nil && len(writers) > 0; writers = writers[1:] {
			if before != nil && writers[0].Compare(*before) >= 0 {
				break
			}
			err = emit(name, writers[0])
		}
		return err
	}
	prefix := inSpace(spacePacked).base(name)
	if err := r.scanPacked(prefix, key{spaceUnpackedMentions}, func(k, row []byte) (bool, error) {
		if !packed.IsMentioned(row) {
			return true, nil
		}
		by := cutContribution(k[1:])
		if packed.Side(k[0]) == packed.WriterSide {
			writers = append(writers, by)
			return true, nil
		}
		if err := emitWriters(&by); err != nil {
			return false, err
		}
		return true, emit(name, by)
	}); err != nil {
		return err
	}
	return emitWriters(nil)
}

// writers emits the contributions that have ever written or dropped some data stores.
func (r *rows) writers(ctx context.Context, stores []graph.ID, emit func(graph.ID, graph.Key) error) error {
	stores, err := r.readUnpacked(stores, func(unpacked []graph.ID) error {
		return r.remote.Contributors(ctx, unpacked, true, emit)
	})
	for i := 0; i < len(stores) && err == nil; i++ {
		prefix := inSpace(spacePacked).base(stores[i]).byte(byte(packed.WriterSide))
		err = r.scanPacked(prefix, key{spaceUnpackedWriters}, func(by, row []byte) (bool, error) {
			if !packed.IsWritten(row) {
				return true, ctx.Err()
			}
			return true, emit(stores[i], cutContribution(by))
		})
	}
	return err
}
