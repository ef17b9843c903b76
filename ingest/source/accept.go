package source

import (
	"context"
	"errors"
	"log/slog"
	"runtime/debug"
	"slices"

	"headwater/graph"
	"headwater/ingest"
)

var errNoState = errors.New("the message depends on earlier ones, but the sink keeps no state")

// Accept finishes the decoding of messages, and appends those that are valid. It replaces the elements of decoded by the final
// results. The receipt is zero if all are invalid.
func (h *HTTP) Accept(ctx context.Context, decoded []ingest.Decoded) (receipt ingest.Receipt, err error) {
	final := decoded
	switch sink, ok := h.options.Sink.(ingest.StateSink); {
	case needState(decoded) && !ok:
		err = errNoState
	case needState(decoded):
		receipt, err = sink.Update(ctx, func(s ingest.State) (ingest.Delivery, error) {
			final = resume(s, decoded, h.options.Log)
			d := ingest.Delivery{Events: eventsOf(final)}
			for i := range final {
				if n := final[i].Namespace; n != "" && !slices.Contains(d.Namespaces, n) {
					d.Namespaces = append(d.Namespaces, n)
				}
			}
			return d, nil
		})
	case len(decoded) == 0 || slices.ContainsFunc(decoded, func(d ingest.Decoded) bool { return !d.Fatal() }):
		receipt, err = h.options.Sink.Append(ctx, eventsOf(decoded))
	}
	if err != nil {
		return receipt, err
	}
	for i, d := range final {
		if d.Fatal() {
			h.Stats.Rejected.Add(1)
		} else {
			h.Stats.Accepted.Add(1)
			h.Stats.Warnings.Add(uint64(len(d.Rejected) - len(decoded[i].Rejected))) // Decode has counted the others
		}
		decoded[i] = d
	}
	return receipt, nil
}

// eventsOf returns the deltas of the messages that have any.
func eventsOf(decoded []ingest.Decoded) (events [][]graph.Delta) {
	for _, d := range decoded {
		if len(d.Deltas) > 0 {
			events = append(events, d.Deltas)
		}
	}
	return events
}

func needState(decoded []ingest.Decoded) bool {
	return slices.ContainsFunc(decoded, func(d ingest.Decoded) bool { return d.Resume != nil })
}

// resume returns the final results for messages. One whose decoder panics is rejected, since it would be retried forever otherwise.
func resume(s ingest.State, decoded []ingest.Decoded, log *slog.Logger) []ingest.Decoded {
	final := make([]ingest.Decoded, len(decoded))
	for i := range decoded {
		func() {
			defer func() {
				if p := recover(); p != nil {
					log.Error("decoding a message panicked", "panic", p, "stack", string(debug.Stack()))
					final[i] = ingest.Reject("$", "the message could not be decoded because of an internal error; see the server's log")
				}
			}()
			final[i] = decoded[i].Resumed(s)
		}()
	}
	return final
}
