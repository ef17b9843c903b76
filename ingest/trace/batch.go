package trace

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/arrival"
	"headwater/internal/cluster/undo"
)

// A batch has the spans of one request, or of one poll of Kafka.
type batch struct {
	sender  undo.Sender
	id      arrival.SenderID
	arrived time.Time
	// waiting counts its spans that have not been evaluated.
	waiting atomic.Int64
}

// newBatch returns one of the sender that a context has.
func newBatch(ctx context.Context, now time.Time) *batch {
	sender := undo.SenderOf(ctx)
	return &batch{sender: sender, id: arrival.IDOf(sender), arrived: now}
}

// take adds spans to the batch.
func (b *batch) take(spans []span) {
	for i := range spans {
		spans[i].from = b
	}
	b.waiting.Add(int64(len(spans)))
}

// maxSenders is how many senders of one flow are distinguished. Further ones count as unknown.
const maxSenders = 16

// count adds a span to the usage of an operation, or to that of one of its accesses.
func (o *operationFlows) count(u *usage, s *span, now time.Time) {
	o.stale = u.add(now, s) || o.stale
	o.stale = u.countVersion(s, now, u == &o.usage) || o.stale
	o.addSender(u, s.from)
	for c := s.copies; c != nil; c = c.next {
		o.addSender(u, c.batch)
	}
}

// A batchList takes a span only one pointer.
type batchList struct {
	*batch
	next *batchList
}

// addCopy records that a span has arrived again. It counts once, but outlives the retraction of one of its senders.
func (s *span) addCopy(from *batch) {
	for c := (&batchList{s.from, s.copies}); c != nil; c = c.next {
		if c.id == from.id {
			return
		}
	}
	s.copies = &batchList{from, s.copies}
}

func (o *operationFlows) addSender(u *usage, from *batch) {
	id, at := from.id, from.arrived
	isSender := func(known arrival.Span) bool { return known.SenderID == id }
	if len(u.Senders) >= maxSenders && !slices.ContainsFunc(u.Senders, isSender) {
		id = arrival.SenderID{}
	}
	if i := slices.IndexFunc(u.Senders, isSender); i >= 0 {
		if known := &u.Senders[i]; at.After(known.Last) {
			known.Last = at
		} else if at.Before(known.First) {
			known.First = at
		}
		return
	}
	u.Senders, o.changed = append(u.Senders, arrival.Span{SenderID: id, First: at, Last: at}), true
	if !slices.Contains(o.news, from.sender) {
		o.news = append(o.news, from.sender)
	}
}

// appendUpdates appends each update once for every sender that has added a flow to it, so that the journal lists them.
func (r *Receiver) appendUpdates(ctx context.Context, updates []update) (last ingest.Receipt, err error) {
	events := map[undo.Sender][][]graph.Delta{}
	for _, u := range updates {
		senders := u.operation.news
		if len(senders) == 0 {
			senders = []undo.Sender{{}}
		}
		events[senders[0]] = append(events[senders[0]], u.deltas)
		for _, s := range senders[1:] {
			copied := make([]graph.Delta, len(u.deltas)) // the sink takes ownership
			for i := range copied {
				if copied[i], err = graph.DecodeDelta(graph.AppendDelta(nil, &u.deltas[i])); err != nil {
					return last, err
				}
			}
			events[s] = append(events[s], copied)
		}
	}
	for sender, own := range events {
		if last, err = r.options.Sink.Append(undo.AsSender(ctx, sender), own); err != nil {
			break
		}
	}
	return last, err
}
