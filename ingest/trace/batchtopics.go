package trace

import (
	"slices"
	"time"

	"go.opentelemetry.io/collector/pdata/ptrace"

	"headwater/ingest/application"
	"headwater/internal/cluster/tracelink"
)

const (
	// maxBatchTopics is the maximum number of distinct topics recorded for one span.
	maxBatchTopics = 64
	// unknownTopicsName is that of the placeholder for the topics of a broker that a span does not name.
	unknownTopicsName = "(unknown topics)"
)

// isMessageBatch reports whether a span without a destination may send or receive the messages that it links to.
func (a *attributes) isMessageBatch(in ptrace.Span) bool {
	if in.Links().Len() == 0 {
		return false
	}
	kind := in.Kind()
	isMessaging := kind == ptrace.SpanKindConsumer || kind == ptrace.SpanKindProducer
	return isMessaging || a.messagingSystem != "" && kind != ptrace.SpanKindServer
}

// readMessageBatch fills in the detail of such a span. By the conventions, an attribute that differs between the
// messages of a batch is on their links instead of the span. It returns false if the span uses no topic.
func (d *detail) readMessageBatch(a *attributes, in ptrace.Span, of *service) bool {
	sends := a.sends(in.Kind())
	accesses, links := a.linkedTopics(in.Links(), sends, of)
	name := foldName(in.Name())
	switch {
	case len(accesses) > 0:
		// The topics vary from batch to batch, so an operation for each combination would soon exhaust the limit.
		name = accesses[0].store.Name
		for _, other := range accesses[1:] {
			name = min(name, other.store.Name)
		}
		if len(accesses) > 1 {
			name += " and other topics"
		}
	case a.messagingSystem != "" && in.Kind() == ptrace.SpanKindConsumer:
		accesses, links = []access{a.unknownTopics(sends, of)}, make([][]tracelink.SpanHash, 1)
	default:
		return false
	}
	d.access, d.more = &accesses[0], accesses[1:]
	if !sends {
		d.operation = application.Operation{Kind: application.KindTask, Name: name}
		d.receives = in.Kind() == ptrace.SpanKindClient || a.messagingOperation == "receive"
	}
	if len(accesses) == 1 && !d.access.unclear {
		d.links = links[0]
	} else {
		d.topicLinks = links
	}
	return true
}

// linkedTopics returns an access for each topic that some links name, and the first spans that are linked for each.
func (a *attributes) linkedTopics(all ptrace.SpanLinkSlice, sends bool, of *service) (
	accesses []access, links [][]tracelink.SpanHash) {
	for _, l := range all.All() {
		message := *a
		message.marks, message.destinationTemplate = nil, ""
		message.read(l.Attributes())
		if message.destination == "" && message.routingKey == "" {
			continue
		}
		topic := access{store: message.topic(sends, of)}
		at := slices.Index(accesses, topic)
		if at < 0 && len(accesses) == maxBatchTopics {
			return append(accesses, a.unknownTopics(sends, of)), append(links, nil)
		}
		if at < 0 {
			at, accesses, links = len(accesses), append(accesses, topic), append(links, nil)
		}
		if !l.SpanID().IsEmpty() && len(links[at]) < maxSpanLinks {
			links[at] = append(links[at], hashTrace(traceID(l.TraceID())).span(spanID(l.SpanID())))
		}
	}
	return accesses, links
}

// unknownTopics returns the use of the placeholder, which casts a doubt.
func (a *attributes) unknownTopics(sends bool, of *service) access {
	store := a.topic(sends, of)
	store.Name = unknownTopicsName
	return access{store: store, unclear: true}
}

// useTopics counts the accesses of a span that has detail.topicLinks. Only its links connect it with the other ends
// of its messages: its own ID and its parent do not tell which of the topics a message was in.
func (e *evaluator) useTopics(o *operationFlows, spans []span, i int32, now time.Time) {
	d := spans[i].detail
	for at, a := range slices.Concat([]access{*d.access}, d.more) {
		w := e.flows.use(o, a, &spans[i], now)
		if w != nil && !a.store.Writes && !a.unclear {
			e.consumed = append(e.consumed, consumption{o, ensureEnd(&w.end, a.store), none, d.topicLinks[at]})
		}
	}
}
