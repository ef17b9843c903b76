package cdc

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/region/bus"
)

// An Arrival is the latest change of a process. Its times are in nanoseconds since 1970.
type Arrival struct {
	Process graph.ID
	// Changed is when it happened according to the producer, and Acknowledged when the region received it.
	Changed, Acknowledged int64
}

// arrivalEntries is how many of the newest entries Arrivals reads.
const arrivalEntries = 10_000

// Arrivals implements Source.
func (r Region) Arrivals(ctx context.Context) ([]Arrival, error) {
	return (&cachingRegion{Region: r}).Arrivals(ctx)
}

// A cachingRegion remembers the processes of the entries that Arrivals has last read. Decoding their edits is three
// quarters of its work.
type cachingRegion struct {
	Region

	mu        sync.Mutex // guards processes
	processes map[bus.Cursor][]graph.ID
}

func (r *cachingRegion) Arrivals(ctx context.Context) (arrivals []Arrival, err error) {
	first, last, err := r.Store.StreamBounds(ctx)
	if err != nil || last == 0 {
		return nil, err
	}
	first = max(first, last-min(last, arrivalEntries)+1)
	mentions, began, err := r.processMentions(ctx, first, last)
	if err != nil {
		return nil, err
	}
	snapshot, err := r.Store.Snapshot()
	if err != nil {
		return nil, err
	}
	processes, changed := slices.SortedFunc(maps.Keys(mentions), graph.ID.Compare), map[graph.ID]int64{}
	err = snapshot.CurrentSince(ctx, processes, func(k graph.Key, since int64) {
		_, isDerived := graph.SourceOrigin(k.Origin)
		if !isDerived && !graph.IsDeclaration(k.Origin) && k.Origin != graph.JoinOrigin {
			changed[k.Subject] = max(changed[k.Subject], since)
		}
	})
	for _, id := range processes {
		// A process is mentioned again when its SQL is derived again, so only the first mention after the change counts. If the
		// change is older than the entries, that one may be gone.
		i := slices.IndexFunc(mentions[id], func(at int64) bool { return at >= changed[id] })
		if i >= 0 && changed[id] > 0 && (first == 1 || changed[id] >= began) {
			arrivals = append(arrivals, Arrival{id, changed[id], mentions[id][i]})
		}
	}
	return arrivals, errors.Join(err, snapshot.Close())
}

// processMentions returns for each process the times of those entries in a range that list it, and the time of the first entry.
func (r *cachingRegion) processMentions(
	ctx context.Context, first, last uint64,
) (mentions map[graph.ID][]int64, began int64, _ error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	known := r.processes
	mentions, r.processes = map[graph.ID][]int64{}, make(map[bus.Cursor][]graph.ID, len(known))
	for stored, err := range r.Store.Stream(ctx, first) {
		if err != nil || stored.Sequence > last {
			return mentions, began, err
		}
		entry, err := bus.DecodeEntry(stored.Value)
		processes, ok := known[entry.Cursor()]
		if err == nil && !ok {
			processes, err = r.editedProcesses(stored.Sequence)
		}
		if err != nil {
			return nil, 0, fmt.Errorf("entry %d of the change stream: %w", stored.Sequence, err)
		}
		r.processes[entry.Cursor()] = processes
		if began == 0 {
			began = entry.At
		}
		for _, id := range processes {
			mentions[id] = append(mentions[id], entry.At)
		}
	}
	return mentions, began, nil
}

// editedProcesses returns the processes that the edits of an entry list.
func (r Region) editedProcesses(sequence uint64) (processes []graph.ID, _ error) {
	encoded, err := r.Store.Edits(sequence)
	var edits plan.Edits
	if err == nil && encoded != nil { // an earlier release has written none
		err = edits.UnmarshalBinary(encoded)
	}
	for _, id := range edits.Nodes {
		if id.Kind() == graph.ProcessKind {
			processes = append(processes, id)
		}
	}
	return processes, err
}
