package region

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/ingest"
	"headwater/region/log"
)

// A History keeps what events report about runs in the state, under keys that no transaction reads.
type History interface {
	// Record adds events to a state. It may be called concurrently. committed is called once they are durable, or have failed.
	Record(s ingest.State, events [][]graph.Delta) (committed func())
}

// appendWithHistory appends a delivery, and in the same write what it adds to the history.
func (n *Node) appendWithHistory(ctx context.Context, d log.Delivery) (uint64, error) {
	if n.options.History == nil {
		return n.log.AppendDelivery(ctx, d)
	}
	history := n.log.BeginBeside()
	defer n.options.History.Record(history, d.Events)()
	if d.State == nil {
		d.State = history
	} else {
		d.State.Include(history)
	}
	return n.log.AppendDelivery(ctx, d)
}

// addPartitions adds to completed runs the partitions that their SQL names, unless they report any themselves.
func (n *Node) addPartitions(events [][]graph.Delta) {
	reportsAny := func(o graph.Observation) bool { return len(o.Partitions) > 0 }
	for _, deltas := range events {
		for i := range deltas {
			d := &deltas[i]
			if n.options.Partitions != nil && d.State == graph.Completed && !slices.ContainsFunc(d.Observed, reportsAny) {
				d.Observed = append(slices.Clip(d.Observed), n.options.Partitions(d.Subject, &d.Content)...)
			}
		}
	}
}
