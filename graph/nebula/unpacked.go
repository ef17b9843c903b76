package nebula

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/plan"
)

// Layout 2 has an edge for each flow, column, mention and write. The store packs these while it serves (see convert.go
// in graph/pebble), and reads them for the nodes that it has not reached. They never change meanwhile, except that
// hidden ones are deleted. Afterwards their edge types are dropped.
const unpackedLayout = graph.FormatVersion<<8 | 2

// isUnpacked reports whether only layout 2 has a table.
func isUnpacked(table uint8) bool {
	holdsFlows := table >= flowTables && table < factsTable
	return holdsFlows || table >= columnsTable && table <= writersTable
}

// currentTables are the tables of today's layout.
var currentTables = func() (current []table) {
	for i, t := range tables {
		if !isUnpacked(uint8(i)) {
			current = append(current, t)
		}
	}
	return current
}()

// A conversion follows the end of the store's conversion.
type conversion struct {
	// packedSince is the first batch of this process that came after it, or 0. Only the writer uses it.
	packedSince uint64
	// isOver is set once neither a snapshot nor a repair can need the edge types of layout 2.
	isOver atomic.Bool
	// isDropped is set once the space is known to lack them. Only dropUnpacked uses it.
	isDropped bool
}

// noteConversion is called before batch n is planned.
func (e *engine) noteConversion(n uint64) {
	c := &e.conversion
	if c.packedSince == 0 && !e.dir.Converting() {
		c.packedSince = n
	}
	if c.packedSince == 0 || len(e.redo.batches) == 0 {
		return
	}
	if e.hidden.oldest() >= c.packedSince && e.redo.batches[0].ordinal >= c.packedSince {
		c.isOver.Store(true)
	}
}

// isDropped reports whether the table of a row is dropped, or is going to be. Statements leave such rows out.
func (e *engine) isDropped(k rowKey) bool { return e.conversion.packedSince > 0 && isUnpacked(k.table) }

// dropUnpacked drops the edge types of layout 2, if the space has them and that is safe.
func (e *engine) dropUnpacked(ctx context.Context) error {
	c := &e.conversion
	if c.isDropped || !c.isOver.Load() {
		return nil
	}
	// They are dropped in order, so the last one tells whether any is left.
	_, err := e.pool.run(ctx, fmt.Sprintf(describeTable, "EDGE", tables[writersTable].name), nil)
	if err != nil && !errors.Is(err, graph.ErrUnavailable) {
		c.isDropped = true
		return nil
	}
	for i := 0; i < len(tables) && err == nil; i++ {
		if isUnpacked(uint8(i)) {
			_, err = e.pool.run(ctx, fmt.Sprintf(dropTable, "EDGE", tables[i].name), nil)
		}
	}
	c.isDropped = err == nil
	return err
}

// Flows implements pebble.RemoteSnapshot.
func (r *snapshot) Flows(ctx context.Context, layer graph.Layer, dir graph.Direction, nodes []graph.ID,
	emit func(graph.ID, graph.Key, []graph.Target) error) error {
	type flow struct {
		from graph.ID
		by   graph.Key
		to   graph.Target
	}
	reverse := dir == graph.Upstream
	return r.e.readEdges(ctx, flowTable(layer), reverse, nodes, nil, func(_ []graph.ID, rows edgeRows) error {
		var flows []flow
		for _, row := range r.visibleRows(rows) {
			by, err := parseContribution(row.text(0))
			if err != nil {
				return err
			}
			to := graph.Target{ID: row.start(!reverse), Kinds: graph.Kinds(row.number(1)), Coarse: row.boolean(2)}
			flows = append(flows, flow{row.start(reverse), by, to})
		}
		slices.SortFunc(flows, func(a, b flow) int {
			return cmp.Or(a.from.Compare(b.from), a.by.Compare(b.by), a.to.ID.Compare(b.to.ID))
		})
		var targets []graph.Target
		for i, f := range flows {
			targets = append(targets, f.to)
			if i+1 < len(flows) && flows[i+1].from == f.from && flows[i+1].by == f.by {
				continue
			}
			if err := emit(f.from, f.by, targets); err != nil {
				return err
			}
			targets = nil
		}
		return nil
	})
}

// Columns implements pebble.RemoteSnapshot. It emits one row for each column.
func (r *snapshot) Columns(ctx context.Context, bases []graph.ID, emit func(graph.ID, plan.ColumnRow) error) error {
	return r.readEdges(ctx, columnsTable, bases, func(rows edgeRows) error {
		slices.SortFunc(rows, func(a, b edgeRow) int {
			return cmp.Or(a.key.dst.Compare(b.key.dst), slices.Compare(a.text(0), b.text(0)))
		})
		for i := range rows {
			column := rows[i].key.dst
			if i > 0 && rows[i-1].key.dst == column {
				continue
			}
			if err := emit(rows[i].key.src, plan.ColumnRow{Column: column,
				Display: string(rows[i].text(0))}); err != nil {
				return err
			}
		}
		return nil
	})
}

// Contributors implements pebble.RemoteSnapshot.
func (r *snapshot) Contributors(ctx context.Context, names []graph.ID, wrote bool,
	emit func(graph.ID, graph.Key) error) error {
	table := uint8(contributorsTable)
	if wrote {
		table = writersTable
	}
	type contributor struct {
		name graph.ID
		by   graph.Key
	}
	return r.readEdges(ctx, table, names, func(rows edgeRows) error {
		all := make([]contributor, len(rows))
		for i := range rows {
			by, err := parseContribution(rows[i].text(0))
			if err != nil {
				return err
			}
			all[i] = contributor{rows[i].key.src, by}
		}
		slices.SortFunc(all, func(a, b contributor) int { return cmp.Or(a.name.Compare(b.name), a.by.Compare(b.by)) })
		for _, s := range all {
			if err := emit(s.name, s.by); err != nil {
				return err
			}
		}
		return nil
	})
}
