package temporary

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest"
)

// Origin is that of the reports which mark stored temporary tables as deleted.
const Origin = "temporary"

// A Sink is the region whose graph is pruned.
type Sink interface {
	ingest.Sink
	ingest.StateSink
}

// A replay is a stored report, in binary form.
type replay struct {
	time   int64
	report []byte
	// current is set if the report is to be replaced. Others only show what a table had earlier.
	current bool
}

// maxVersions is how many earlier contents of a contribution are replayed.
const maxVersions = 16

// Prune replaces what is stored about temporary tables by what would have been stored under the rules, and returns what there was.
// It replays the reports in the order of their times, and stores the results in the opposite order: a reader then has its new
// sources before the writers are gone, so an interruption leaves no hole.
func (s *Splicer) Prune(ctx context.Context, sink Sink) (Survey, error) {
	survey, err := s.Survey(ctx)
	if err != nil {
		return survey, err
	}
	var replays []replay
	for keys := range slices.Chunk(slices.SortedFunc(maps.Keys(survey.reports), graph.Key.Compare), batchSize) {
		if replays, err = s.appendReplays(ctx, replays, keys); err != nil {
			return survey, err
		}
	}
	slices.SortStableFunc(replays, func(a, b replay) int { return cmp.Compare(a.time, b.time) })
	results := make([][][]byte, len(replays))
	for first := 0; first < len(replays); first += batchSize {
		if _, err := sink.Update(ctx, func(state ingest.State) (_ ingest.Delivery, err error) {
			for i := first; i < min(first+batchSize, len(replays)) && err == nil; i++ {
				results[i], err = s.replay(state, replays[i])
			}
			return ingest.Delivery{}, err
		}); err != nil {
			return survey, err
		}
	}
	slices.Reverse(results)
	for batch := range slices.Chunk(results, batchSize) {
		if err := store(ctx, sink, batch); err != nil {
			return survey, err
		}
	}
	return survey, nil
}

// appendReplays appends the reports of contributions: each content at the time at which it began, and the current one also right
// after its last event.
func (s *Splicer) appendReplays(ctx context.Context, replays []replay, keys []graph.Key) ([]replay, error) {
	subjects := make([]graph.ID, len(keys))
	for i, key := range keys {
		subjects[i] = key.Subject
	}
	stored := map[graph.Key]plan.Version{}
	if err := s.read(ctx, view.At{}, subjects, func(v plan.Version) { stored[v.Record.Key()] = v }); err != nil {
		return nil, err
	}
	add := func(v plan.Version, at int64, current bool) {
		d := graph.Delta{Subject: v.Record.Subject, Origin: v.Record.Origin, Time: at, Content: *v.Content}
		replays = append(replays, replay{at, graph.AppendDelta(nil, &d), current})
	}
	for _, key := range keys {
		v, ok := stored[key]
		if !ok {
			continue
		}
		last, _ := v.Record.LastEvents()
		add(v, last+1, true)
		for n := 0; ok && n < maxVersions && len(v.Record.Runs) > 1; n++ {
			if v.From < last && s.writesTemporary(v.Content) {
				add(v, v.From, false)
			}
			if ok = false; v.From <= v.Record.Runs[0].End {
				break
			}
			if err := s.read(ctx, view.At{AsOf: time.Unix(0, v.From-1)}, []graph.ID{key.Subject}, func(earlier plan.Version) {
				if earlier.Record.Key() == key {
					v, ok = earlier, true
				}
			}); err != nil {
				return nil, err
			}
		}
	}
	return replays, nil
}

// writesTemporary reports whether a content writes or drops a temporary table, or may do so by its SQL.
func (s *Splicer) writesTemporary(c *graph.Content) bool {
	tables := s.Rules.tablesOf(c)
	return len(c.Writes) == 0 || slices.ContainsFunc(c.Writes, func(w graph.Dataset) bool { return tables[w.Name.ID()].treatment != keep })
}

// replay splices a report, and returns the deltas to store in binary form.
func (s *Splicer) replay(state ingest.State, r replay) (encoded [][]byte, err error) {
	d, err := graph.DecodeDelta(r.report)
	if err != nil {
		return nil, err
	}
	x := splicing{Splicer: s, memory: newMemory(state, time.Now())}
	x.add(d)
	own := func(result graph.Delta) bool { return result.Key() == d.Key() }
	if !r.current || s.Rules.Match(d.Subject) {
		x.result = slices.DeleteFunc(x.result, func(result graph.Delta) bool { return own(result) || !r.current && result.Time == d.Time })
	}
	if r.current {
		if !slices.ContainsFunc(x.result, own) {
			x.result = append(x.result, graph.Delta{Subject: d.Subject, Origin: d.Origin, State: graph.Deleting, Time: d.Time})
		}
		d = unsealed(d)
		x.makeExplicit(&d)
		x.result = append(x.result, s.Rules.deletions(&d.Content, d.Time)...) // a name that was reported once stays a node
	}
	for i := range x.result {
		encoded = append(encoded, graph.AppendDelta(nil, &x.result[i]))
	}
	return encoded, nil
}

// store appends events in binary form, and waits until they are applied.
func store(ctx context.Context, sink Sink, encoded [][][]byte) error {
	var events [][]graph.Delta
	for _, event := range encoded {
		deltas := make([]graph.Delta, len(event))
		for i := range event {
			var err error
			if deltas[i], err = graph.DecodeDelta(event[i]); err != nil {
				return err
			}
		}
		if len(deltas) > 0 {
			events = append(events, deltas)
		}
	}
	receipt, err := sink.Append(ctx, events)
	if err != nil {
		return err
	}
	return sink.WaitApplied(ctx, receipt)
}
