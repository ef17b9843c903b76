package nebula

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/vesoft-inc/nebula-go/v3/nebula"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A snapshot reads the rows that are visible at one ordinal.
type snapshot struct {
	e       *engine
	ordinal uint64
	once    sync.Once
	// caches is set for the result of Caching.
	caches bool
}

var _ pebble.RemoteSnapshot = (*snapshot)(nil)

// Snapshot implements pebble.RemoteStore.
func (e *engine) Snapshot() pebble.RemoteSnapshot {
	e.hidden.acquire(e.last)
	return &snapshot{e: e, ordinal: e.last}
}

// Close implements pebble.RemoteSnapshot.
func (r *snapshot) Close() error {
	r.once.Do(func() { r.e.hidden.release(r.ordinal) })
	return nil
}

// readEdges reads the visible rows of an edge type that leave vertices, sorted by vertex.
func (r *snapshot) readEdges(ctx context.Context, table uint8, vids []graph.ID, f func(rows edgeRows) error) error {
	return r.e.readEdges(ctx, table, false, vids, nil,
		func(_ []graph.ID, rows edgeRows) error { return f(r.visibleRows(rows)) })
}

// visibleRows removes the rows that the snapshot does not see, and sorts the others by their start.
func (r *snapshot) visibleRows(rows edgeRows) edgeRows {
	r.e.hidden.visible(r.ordinal, func(visible func(*rowKey, uint64) bool) {
		rows = slices.DeleteFunc(rows, func(row edgeRow) bool { return !visible(&row.key, row.opened()) })
	})
	slices.SortFunc(rows, func(a, b edgeRow) int { return a.key.src.Compare(b.key.src) })
	return rows
}

// Names implements pebble.RemoteSnapshot.
func (r *snapshot) Names(ctx context.Context, ids []graph.ID, emit func(graph.ID, graph.Name) error) error {
	for len(ids) > 0 {
		chunk := ids[:min(len(ids), verticesPerQuery)]
		ids = ids[len(chunk):]
		err := r.e.readVertices(ctx, nodeTable, slices.Compact(slices.Clone(chunk)), func(id graph.ID, v []*nebula.Value) error {
			n := graph.Name{Kind: graph.Kind(v[0].GetIVal()), Region: string(v[1].GetSVal()),
				Namespace: string(v[2].GetSVal()), Name: string(v[3].GetSVal())}
			k := rowKey{table: nodeTable, src: id}
			in := false
			r.e.hidden.visible(r.ordinal, func(visible func(*rowKey, uint64) bool) {
				in = visible(&k, uint64(v[4].GetIVal()))
			})
			if !in {
				return nil
			}
			if n.ID() != id {
				return fmt.Errorf("vertex %s has the name %s, which has another id: the space is damaged", id, n)
			}
			return emit(id, n)
		})
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}

// A factsRef is a row of factsTable, without the facts themselves, which are in a blob.
type factsRef struct {
	key               rowKey
	by                graph.Key
	factsRank, digest int64
	since             int64
}

// Facts implements pebble.RemoteSnapshot. It first reads who reports facts, and then the facts, equal ones only once.
func (r *snapshot) Facts(ctx context.Context, names []graph.ID, emit func(graph.ID, view.ReportedFacts) error) error {
	return r.readEdges(ctx, factsTable, names, func(rows edgeRows) error {
		refs := make([]factsRef, len(rows))
		for i := range rows {
			row := &rows[i]
			by, err := parseContribution(row.text(0))
			if err != nil {
				return err
			}
			refs[i] = factsRef{row.key, by, row.number(1), row.number(2), row.number(3)}
		}
		slices.SortFunc(refs, func(a, b factsRef) int {
			return cmp.Or(a.key.src.Compare(b.key.src), cmp.Compare(a.factsRank, b.factsRank),
				cmp.Compare(uint64(a.digest), uint64(b.digest)), cmp.Compare(b.since, a.since), a.by.Compare(b.by))
		})
		refs = slices.CompactFunc(refs, func(a, b factsRef) bool {
			return a.key.src == b.key.src && a.factsRank == b.factsRank && a.digest == b.digest
		})
		for chunk := range slices.Chunk(refs, blobsPerQuery) {
			keys := make([]rowKey, len(chunk))
			for i := range chunk {
				keys[i] = chunk[i].key
			}
			encoded, err := r.e.blobsOf(ctx, keys)
			if err != nil {
				return err
			}
			for i, p := range chunk {
				facts, err := graph.DecodeFacts(encoded[i])
				if err != nil {
					return err
				}
				if err := emit(p.key.src, view.ReportedFacts{Rank: uint8(p.factsRank), From: p.since, Contribution: p.by,
					Facts: facts}); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// A observedRow is a facet that was seen; sliceRow is a partition.
type (
	observedRow struct {
		key   rowKey
		facet string
		at    int64
	}
	partitionRow struct {
		key     rowKey
		name    string
		created int64
	}
)

// Observed implements pebble.RemoteSnapshot.
func (r *snapshot) Observed(ctx context.Context, names []graph.ID, emit func(graph.ID, string, []byte) error) error {
	return r.facets(ctx, names, func(o pebble.Observation) error { return emit(o.Node, o.Name, o.Facet) })
}

// facets emits the observed facets of nodes.
func (r *snapshot) facets(ctx context.Context, nodes []graph.ID, emit func(pebble.Observation) error) error {
	rows, err := r.observedRows(ctx, nodes)
	if err != nil {
		return err
	}
	contents, err := r.e.observedContents(ctx, rows)
	if err != nil {
		return err
	}
	for i, row := range rows {
		if err := emit(pebble.Observation{Node: row.key.src, Name: row.facet, Time: row.at, Facet: contents[i]}); err != nil {
			return err
		}
	}
	return nil
}

// Observations implements pebble.ObservationReader.
func (r *snapshot) Observations(ctx context.Context, nodes []graph.ID, emit func(pebble.Observation) error) error {
	if err := r.facets(ctx, nodes, emit); err != nil {
		return err
	}
	return r.partitions(ctx, nodes, nil, func(row partitionRow) error {
		return emit(pebble.Observation{Node: row.key.src, Name: row.name, Time: row.created})
	})
}

func (r *snapshot) observedRows(ctx context.Context, names []graph.ID) (all []observedRow, err error) {
	err = r.readEdges(ctx, observedTable, names, func(rows edgeRows) error {
		for i := range rows {
			all = append(all, observedRow{rows[i].key, string(rows[i].text(0)), rows[i].number(1)})
		}
		return nil
	})
	return all, err
}

// observedContents reads the JSON of observed facets.
func (e *engine) observedContents(ctx context.Context, rows []observedRow) ([][]byte, error) {
	keys := make([]rowKey, len(rows))
	for i := range rows {
		keys[i] = rows[i].key
	}
	return e.blobsOf(ctx, keys)
}

// Partitions implements pebble.RemoteSnapshot.
func (r *snapshot) Partitions(ctx context.Context, names []graph.ID, emit func(graph.ID, view.Partition) error) error {
	return r.partitions(ctx, names, nil, func(row partitionRow) error {
		return emit(row.key.src, view.Partition{Name: row.name, Created: row.created})
	})
}

// partitions reads rows of partitions. If ends is not nil, rows to other vertices may be left out.
func (r *snapshot) partitions(ctx context.Context, names, ends []graph.ID, f func(partitionRow) error) error {
	return r.e.readEdges(ctx, partitionsTable, false, names, ends, func(_ []graph.ID, rows edgeRows) error {
		for _, row := range r.visibleRows(rows) {
			if err := f(partitionRow{row.key, string(row.text(0)), row.number(1)}); err != nil {
				return err
			}
		}
		return nil
	})
}

// Records implements pebble.RemoteSnapshot.
func (r *snapshot) Records(ctx context.Context, refs []pebble.RecordRef) ([]*plan.Record, error) {
	ids := make([]graph.ID, len(refs))
	for i, ref := range refs {
		ids[i] = recordID(ref.Key, ref.Hash)
	}
	contents, _, err := r.e.cachedBlobs(ctx, ids, r.caches)
	if err != nil {
		return nil, err
	}
	records := make([]*plan.Record, len(refs))
	for i, b := range contents {
		if b == nil {
			continue
		}
		record, err := plan.DecodeRecord(b)
		if err == nil && record.Key() != refs[i].Key {
			err = errors.New("it belongs to another contribution")
		}
		if err != nil {
			return nil, fmt.Errorf("record of %s by %s: %w", refs[i].Key.Subject, refs[i].Key.Origin, err)
		}
		records[i] = &record
	}
	return records, nil
}

// Parts implements pebble.RemoteSnapshot.
func (r *snapshot) Parts(ctx context.Context, refs []pebble.PartRef) ([][]byte, error) {
	contents, _, err := r.e.cachedBlobs(ctx, partIDs(refs), r.caches)
	return contents, err
}

func partIDs(refs []pebble.PartRef) []graph.ID {
	ids := make([]graph.ID, len(refs))
	for i, ref := range refs {
		ids[i] = partID(ref.Key, ref.Hash)
	}
	return ids
}
