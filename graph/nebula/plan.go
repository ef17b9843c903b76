package nebula

import (
	"context"
	"encoding/binary"
	"fmt"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
)

// Prepare implements pebble.RemoteStore.
func (e *engine) Prepare(ctx context.Context, n uint64, b *plan.Batch, info *pebble.BatchInfo) ([]pebble.LocalEntry,
	error) {
	if n != e.last+1 {
		return nil, fmt.Errorf("batch %d follows batch %d", n, e.last)
	}
	if e.unfinished || e.health.isLost() {
		if err := e.resume(ctx); err != nil {
			return nil, err
		}
	}
	e.noteConversion(n)
	x := newBatch(expectedRows(b, info))
	for i := range info.Names {
		name := &info.Names[i]
		x.add(rowKey{table: nodeTable, src: info.NameIDs[i]}, nil,
			number(int64(name.Kind)), text(name.Region), text(name.Namespace), text(name.Name))
	}
	for i := range info.Records {
		r := &info.Records[i]
		if r.OldHash == r.NewHash {
			continue
		}
		if r.OldHash != 0 {
			x.remove(rowKey{table: blobTable, src: recordID(r.Key, r.OldHash)})
		}
		if r.NewHash != 0 {
			x.add(rowKey{table: blobTable, src: recordID(r.Key, r.NewHash)}, r.Record)
		}
	}
	for i := range b.Changes {
		x.change(&b.Changes[i])
	}
	if err := e.planObserved(ctx, x, b.Refreshes, info); err != nil {
		return nil, err
	}
	x.forget(&b.Expired)
	e.planWrites(n, x)
	return e.pendingLocalEntries(), nil
}

// expectedRows estimates how many rows a batch changes. Facts and facets are an edge and a blob each.
func expectedRows(b *plan.Batch, info *pebble.BatchInfo) int {
	rows := len(info.Names) + len(info.Records)
	for i := range b.Changes {
		rows += len(b.Changes[i].PutParts) + 2*len(b.Changes[i].Facts)
	}
	for i := range b.Refreshes {
		rows += 2 * len(b.Refreshes[i].Observed)
	}
	return rows
}

// A facetKey identifies a facet or a partition of a node.
type facetKey struct {
	name graph.ID
	text string
}

func (k facetKey) facetRow(s observation) rowKey {
	h := binary.BigEndian.AppendUint64(nil, uint64(s.at))
	return rowKey{table: observedTable, src: k.name, dst: textID(k.text), rank: rankOf(append(h, s.json...))}
}

func (k facetKey) partitionRow(created int64) rowKey {
	return rowKey{table: partitionsTable, src: k.name, dst: textID(k.text), rank: max(created, -(1<<63 - 1))}
}

// An observation is the content of a facet at a time.
type observation struct {
	at   int64
	json []byte
}

// planObserved plans rows for observed facets, of which the newest is kept, and for partitions, which keep the time of
// their first observation.
func (e *engine) planObserved(ctx context.Context, x *batch, refreshes []plan.Refresh, info *pebble.BatchInfo) error {
	facets, partitions := map[facetKey]observation{}, map[facetKey]int64{}
	add := func(o pebble.Observation) {
		k := facetKey{o.Node, o.Name}
		if o.Facet == nil {
			if have, ok := partitions[k]; !ok || o.Time < have {
				partitions[k] = o.Time
			}
		} else if have, ok := facets[k]; !ok || graph.Newer(o.Time, o.Facet, have.at, have.json) {
			facets[k] = observation{o.Time, o.Facet}
		}
	}
	for _, o := range info.Observations {
		add(o)
	}
	for i := range refreshes {
		t := &refreshes[i]
		for j := range t.Observed {
			s := &t.Observed[j]
			id := s.Name.ID()
			if err := graph.EachFacet(s.Facets, func(name string, facet []byte) {
				add(pebble.Observation{Node: id, Name: name, Time: t.Time, Facet: facet})
			}); err != nil {
				return err
			}
			for _, p := range s.Partitions {
				add(pebble.Observation{Node: id, Name: p, Time: t.Time})
			}
		}
	}
	if err := e.planFacets(ctx, x, facets, info.Unobserved); err != nil {
		return fmt.Errorf("read observed facets: %w", err)
	}
	if err := e.planPartitions(ctx, x, partitions, info.Unobserved); err != nil {
		return fmt.Errorf("read partitions: %w", err)
	}
	return nil
}

func (e *engine) planFacets(ctx context.Context, x *batch, facets map[facetKey]observation,
	unobserved map[graph.ID]bool) error {
	if len(facets) == 0 {
		return nil
	}
	now := snapshot{e: e, ordinal: e.last}
	rows, err := now.observedRows(ctx, names(facets, unobserved))
	if err != nil {
		return err
	}
	var ties []observedRow // stored at the same time as the new observation
	for _, r := range rows {
		k := facetKey{r.key.src, r.facet}
		s, ok := facets[k]
		switch {
		case !ok:
		case k.facetRow(s) == r.key || s.at < r.at:
			delete(facets, k)
		case s.at == r.at:
			ties = append(ties, r)
		default:
			x.removeWithBlob(r.key)
		}
	}
	contents, err := e.observedContents(ctx, ties)
	if err != nil {
		return err
	}
	for i, r := range ties {
		k := facetKey{r.key.src, r.facet}
		if s, ok := facets[k]; ok && graph.Newer(s.at, s.json, r.at, contents[i]) {
			x.removeWithBlob(r.key)
		} else {
			delete(facets, k)
		}
	}
	for k, s := range facets {
		x.addWithBlob(k.facetRow(s), s.json, text(k.text), number(s.at))
	}
	return nil
}

func (e *engine) planPartitions(ctx context.Context, x *batch, partitions map[facetKey]int64,
	unobserved map[graph.ID]bool) error {
	if len(partitions) == 0 {
		return nil
	}
	var ends []graph.ID
	for k := range partitions {
		ends = append(ends, textID(k.text))
	}
	now := snapshot{e: e, ordinal: e.last}
	if err := now.partitions(ctx, names(partitions, unobserved), ends, func(r partitionRow) error {
		k := facetKey{r.key.src, r.name}
		at, ok := partitions[k]
		switch {
		case !ok:
		case at < r.created:
			x.remove(r.key)
		default:
			delete(partitions, k)
		}
		return nil
	}); err != nil {
		return err
	}
	for k, at := range partitions {
		x.add(k.partitionRow(at), nil, text(k.text), number(at))
	}
	return nil
}

// names returns the nodes of some keys, except for those that are known to have no stored rows.
func names[V any](m map[facetKey]V, unobserved map[graph.ID]bool) []graph.ID {
	seen := map[graph.ID]bool{}
	var ids []graph.ID
	for k := range m {
		if !seen[k.name] && !unobserved[k.name] {
			seen[k.name] = true
			ids = append(ids, k.name)
		}
	}
	return ids
}

// planWrites decides which rows batch n inserts, hides, makes visible again and deletes.
func (e *engine) planWrites(n uint64, x *batch) {
	p := writePlan{ordinal: n, batch: x}
	oldest, pinned, settled := e.hidden.oldest(), e.pinnedRows(), e.unsettledUntil().IsZero()
	for i := range x.ops {
		o := &x.ops[i]
		adds, closes := o.net()
		h, known := e.hidden.get(o.key)
		since, isHidden := h.since()
		switch {
		case closes && !isHidden:
			p.hides = append(p.hides, o.key)
		case adds && known:
			if h.spans[len(h.spans)-1].to == forever {
				p.unhides = append(p.unhides, o.key)
			}
			if isHidden && since > oldest && !h.stray {
				// Older snapshots still see the row: it exists and stays as it is.
				o.isWritten = true
				continue
			}
			if !settled && (isHidden && h.deletionSent || pinned[o.key] != nil) {
				p.pin(o)
			}
			fallthrough
		case adds:
			p.inserts = append(p.inserts, i)
			o.isWritten = true
		}
	}
	for k := range e.pending {
		h, _ := e.hidden.get(k)
		_, isHidden := h.since()
		if !x.writes(k) && !isHidden {
			p.strays = append(p.strays, k)
		}
	}
	if settled {
		p.deletes = e.hidden.deletable(oldest, deletesPerBatch+len(p.hides)+len(p.strays), x.writes)
		p.unpin(pinned)
	}
	e.plan = p
}

// deletesPerBatch is the number of rows that a batch deletes, in addition to as many as it hides.
const deletesPerBatch = 20_000

// pendingLocalEntries returns the local entries that list the rows about to be written.
func (e *engine) pendingLocalEntries() []pebble.LocalEntry {
	var entries []pebble.LocalEntry
	b := make([]byte, 0, min(len(e.plan.inserts)*rowKeyLen, pendingEntryBytes+rowKeyLen))
	add := func() {
		if len(b) > 0 {
			entries = append(entries, pebble.LocalEntry{Key: pendingEntryKey(e.pendingEntries), Value: b})
			e.pendingEntries++
			b = nil
		}
	}
	for _, i := range e.plan.inserts {
		k := e.plan.batch.ops[i].key
		if _, ok := e.pending[k]; ok {
			continue
		}
		e.pending[k] = struct{}{}
		if b = k.append(b); len(b) > pendingEntryBytes {
			add()
		}
	}
	add()
	if e.pendingEntries == 0 {
		// An entry records that a batch was begun, even if it writes no rows.
		entries = append(entries, pebble.LocalEntry{Key: pendingEntryKey(0), Value: []byte{}})
		e.pendingEntries++
	}
	return entries
}

const pendingEntryBytes = 1 << 20

func pendingEntryKey(i int) []byte {
	return binary.BigEndian.AppendUint32([]byte{entryPending}, uint32(i))
}

func toBytes(n uint64) []byte { return binary.BigEndian.AppendUint64(nil, n) }

func fromBytes(b []byte) uint64 { return binary.BigEndian.Uint64(b) }
