package pull

import (
	"context"
	"fmt"
	"slices"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/internal/footprint"
	"headwater/internal/budget"
	"headwater/internal/parallel"
)

// batchSize is how many events are decoded or appended at once.
const batchSize = 500

// A changeSink is a sink that can leave out the reports that it has already. region.Node documents the methods.
type changeSink interface {
	AppendChanges(ctx context.Context, events [][]graph.Delta) (ingest.Receipt, error)
	Fingerprint(d graph.Delta) uint64
	Unchanged(ctx context.Context, outlines []*graph.Delta, fingerprints []uint64) []bool
}

func (t *Tracker) append(ctx context.Context, events [][]graph.Delta) (ingest.Receipt, error) {
	return t.appendList(ctx, &eventList{events: events})
}

// appendList appends events in batches. Each waits until the one before it is applied, so that messages which arrive
// meanwhile never have more than one batch ahead of them.
func (t *Tracker) appendList(ctx context.Context, l *eventList) (ingest.Receipt, error) {
	receipt, err := t.options.Sink.Append(ctx, nil)
	for first := 0; first < len(l.events) && err == nil; first += batchSize {
		if err = t.options.Sink.WaitApplied(ctx, receipt); err == nil {
			receipt, err = t.appendBatch(ctx, l, first, min(first+batchSize, len(l.events)))
		}
	}
	return receipt, err
}

// appendBatch appends the events in a range of a list, except those that the sink has already.
func (t *Tracker) appendBatch(ctx context.Context, l *eventList, first, end int) (receipt ingest.Receipt, err error) {
	sink, compares := t.options.Sink.(changeSink)
	if !compares {
		return t.options.Sink.Append(ctx, l.events[first:end])
	}
	events, tables := slices.Clone(l.events[first:end]), make([]*listedTable, end-first)
	for i := range tables {
		tables[i] = l.table(first + i)
	}

	if l.repeats {
		var all []int
		for i, table := range tables {
			if table != nil {
				all = append(all, i)
			}
		}
		if err := t.decodeTables(ctx, l.update, tables, all, events); err != nil {
			return receipt, err
		}
		return t.options.Sink.Append(ctx, events)
	}

	// An event may overwrite a table that was skipped, for example under another spelling of its name. The skipped
	// tables are therefore compared again until none is appended.
	for {
		changed, skipped := compareTables(ctx, sink, tables)
		if err := t.decodeTables(ctx, l.update, tables, changed, events); err != nil {
			return receipt, err
		}
		events = slices.DeleteFunc(events, func(deltas []graph.Delta) bool { return deltas == nil })
		receipt, err = sink.AppendChanges(ctx, events)
		if err != nil || len(events) == 0 || len(skipped) == 0 {
			return receipt, err
		}
		events, tables = make([][]graph.Delta, len(skipped)), skipped
	}
}

// compareTables returns the indexes of the tables that a sink lacks, and the tables that it has. It ignores nil.
func compareTables(ctx context.Context, sink changeSink, tables []*listedTable) (changed []int, same []*listedTable) {
	var indexes []int
	for i, table := range tables {
		if table != nil {
			indexes = append(indexes, i)
		}
	}
	const tablesPerRead = 125 // a batch is spread over four cores
	parts := slices.Collect(slices.Chunk(indexes, tablesPerRead))
	unchanged := make([][]bool, len(parts))
	parallel.For(len(parts), func(p int) {
		outlines, fingerprints := make([]*graph.Delta, len(parts[p])), make([]uint64, len(parts[p]))
		for j, i := range parts[p] {
			outlines[j], fingerprints[j] = &tables[i].outline()[0], tables[i].fingerprint
		}
		unchanged[p] = sink.Unchanged(ctx, outlines, fingerprints)
	})
	for j, isUnchanged := range slices.Concat(unchanged...) {
		if isUnchanged {
			same = append(same, tables[indexes[j]])
		} else {
			changed = append(changed, indexes[j])
		}
	}
	return changed, same
}

// decodeTables decodes the tables at some indexes into the same indexes of events.
func (t *Tracker) decodeTables(ctx context.Context, u *pendingUpdate, tables []*listedTable, indexes []int,
	events [][]graph.Delta) error {
	bodies, decoded := make([][]byte, len(indexes)), make([][]graph.Delta, len(indexes))
	for j, i := range indexes {
		bodies[j] = u.body(tables[i].item)
	}

	// The first pass has not counted the messages whose digests it knew.
	var held footprint.Batch
	parallel.For(len(indexes), func(j int) {
		if held.Err(budget.PulledGrowth) == nil {
			d := t.options.Decode(ctx, bodies[j], time.Unix(0, tables[indexes[j]].time))
			held.Add(len(bodies[j]), &d)
			decoded[j] = d.Deltas
		}
	})
	if err := held.Err(budget.PulledGrowth); err != nil {
		return fmt.Errorf("the listing %w", err)
	}
	if err := t.options.Admit(ctx, decoded); err != nil {
		return err
	}
	for j, i := range indexes {
		events[i] = decoded[j]
	}
	return nil
}
