package nebula

import (
	"context"
	"fmt"
	"time"

	"github.com/vesoft-inc/nebula-go/v3/nebula"

	"headwater/graph"
)

// A storaged returns at most max_edge_returned_per_vertex edges of a vertex, without notice. Each has its own limit, and leaders
// change without notice too, so a check at the start is not enough. Instead, each answer is shown to be complete:
//
//  1. A vertex with Options.HubRows rows or more is continued page by page, until a page is empty.
//  2. For the others, a probe with more rows than any of them is counted in every partition, right after the answer.
//  3. Most answers need only the smallest probe, whose count is valid for a heartbeat.
const (
	smallestProbe = 16
	probeGrowth   = 4
	// hubPage is the number of rows of a page. Each costs reading all rows before it.
	hubPage = 50_000
)

// A lastEdge is the greatest of the n edges that have been read of a vertex, in the order of storaged.
type lastEdge struct {
	n    int
	rank int64
	end  []byte
}

func (l *lastEdge) add(row *nebula.Row) {
	end, rank := row.Values[1].GetSVal(), row.Values[2].GetIVal()
	if l.n == 0 || rank > l.rank || rank == l.rank && string(end) > string(l.end) {
		l.rank, l.end = rank, end
	}
	l.n++
}

// readWhole runs a GO over an edge type from the vertices $ids, which yields at least table.yieldKey. It returns all rows, or an
// error. Those that storaged had left out come without the statement's condition.
func (e *engine) readWhole(ctx context.Context, t *table, reverse bool, text string, ids []string) ([]*nebula.Row, error) {
	rs, err := e.read(ctx, text, map[string]any{"ids": ids})
	if err != nil {
		return nil, err
	}
	rows, starts := rs.GetRows(), map[string]*lastEdge{}
	for _, row := range rows {
		last := starts[string(row.Values[0].GetSVal())]
		if last == nil {
			last = &lastEdge{}
			starts[string(row.Values[0].GetSVal())] = last
		}
		last.add(row)
	}

	most := 0
	for start, last := range starts {
		if last.n < e.opts.HubRows {
			most = max(most, last.n)
			continue
		}
		for before := 0; before < last.n; {
			before = last.n
			page, err := e.read(ctx, goPage(t, reverse, start, last.rank, string(last.end), hubPage), nil)
			if err != nil {
				return nil, err
			}
			for _, row := range page.GetRows() {
				last.add(row)
			}
			rows = append(rows, page.GetRows()...)
		}
	}
	e.rowsRead.Add(uint64(len(rows)))
	if e.health == nil { // a migration reads tables without probes
		return rows, nil
	}

	size := smallestProbe
	for size <= most {
		size *= probeGrowth
	}
	if at := e.probedAt.Load(); size == smallestProbe && at != nil && (e.opts.heartbeat < 0 || time.Since(*at) < e.opts.heartbeat) {
		return rows, nil
	}
	return rows, e.checkEdgeLimit(ctx, min(size, e.opts.HubRows))
}

// checkEdgeLimit returns an error unless the leader of each partition returns so many rows of one vertex. It writes these rows if
// they are missing.
func (e *engine) checkEdgeLimit(ctx context.Context, size int) error {
	began, t := time.Now(), &tables[partitionsTable]
	vids := verticesByPartition(fmt.Sprintf("%08d", size), len(e.pool.anchors))
	isWhole := func() (bool, error) {
		rs, err := e.pool.run(ctx, countEdges(t, vids), nil)
		return err == nil && len(rs.GetRows()) == 1 && rs.GetRows()[0].Values[0].GetIVal() == int64(size*len(vids)), err
	}
	whole, err := isWhole()
	if err == nil && !whole {
		var w statementWriter
		for _, v := range vids {
			for i := range size {
				w.row(insertHeads[partitionsTable], edgeText(v, v, int64(i)), text(""), number(0), number(0))
			}
		}
		if err = e.pool.send(ctx, w.statements()...); err == nil {
			whole, err = isWhole()
		}
	}
	if err != nil {
		return err
	}
	if !whole {
		e.probedAt.Store(nil)
		return fmt.Errorf("%w: a storaged returns fewer than %d edges of a vertex: remove its setting max_edge_returned_per_vertex",
			graph.ErrUnavailable, size)
	}
	e.probedAt.Store(&began)
	return nil
}
