package ingest

import (
	"context"

	"headwater/graph"
)

// A Delivery is what a queue, such as a Kafka topic, has delivered.
type Delivery struct {
	// Events has the deltas of each message, in order. A message in Undecoded has none.
	Events [][]graph.Delta
	// Undecoded are the messages that could not be decoded, by their index in Events.
	Undecoded map[int]Undecoded
	// Positions says for parts of the queue, by name, where to continue after this delivery.
	Positions map[string]int64
	// Namespaces has the Decoded.Namespace of the messages.
	Namespaces []string
}

// An Undecoded is a message that could not be decoded. It becomes a dead letter.
type Undecoded struct {
	// Source says where the message comes from.
	Source string
	Reason string
	Body   []byte
}

// A QueueSink accepts messages of queues, and each of them once: it keeps the position in the queue together with them.
type QueueSink interface {
	// AppendDelivery durably writes a delivery. It accepts all of it or nothing.
	AppendDelivery(ctx context.Context, d Delivery) (Receipt, error)
	// Positions returns the newest positions of all queues. The map must not be modified.
	Positions() map[string]int64
}
