package region

import (
	"context"
	"math"
	"slices"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/redact"
	"headwater/internal/arrival"
	"headwater/internal/cluster/undo"
	"headwater/region/internal/journal"
	"headwater/region/internal/retract"
	"headwater/region/log"
)

// A History keeps what events report about runs in the state, under keys that no transaction reads.
type History interface {
	// Record adds events to a state. It may be called concurrently. committed is called once they are durable, or have failed.
	Record(s ingest.State, events [][]graph.Delta) (committed func())
}

// A context has the *arrival.Txn of its events under arrivalKey, so that the journal agrees with what decoders remember.
type arrivalKey struct{}

// appendWithHistory appends a delivery, and in the same write what it adds to the history and to the journal.
func (n *Node) appendWithHistory(ctx context.Context, d log.Delivery) (uint64, error) {
	if n.options.History == nil {
		return n.log.AppendDelivery(ctx, d)
	}
	history := n.log.BeginBeside()
	sender, now := undo.SenderOf(ctx), time.Now().UnixNano()
	if txn, ok := ctx.Value(arrivalKey{}).(*arrival.Txn); ok {
		sender, now = txn.Sender, txn.Time
	}
	n.journal.BeginWrite()
	defer n.journal.EndWrite()
	durable := n.journal.Record(history, sender, now, d.Events)
	defer n.options.History.Record(history, d.Events)()
	if d.State == nil {
		d.State = history
	} else {
		d.State.Include(history)
	}
	offset, err := n.log.AppendDelivery(ctx, d)
	if err == nil {
		durable()
	}
	return offset, err
}

// openJournal opens the record of arrivals, which is kept together with a History. If the region has data but no such
// record, that begins now.
func (n *Node) openJournal() error {
	var began int64
	if _, last := n.log.Bounds(); n.applied.Revision > 0 || last > n.applied.Position {
		began = time.Now().UnixNano()
	}
	if n.options.History == nil {
		began = math.MaxInt64
	}
	state := n.log.BeginBeside()
	n.journal = journal.Open(state, began, retract.IsRetractable)
	return state.Err()
}

// ExpireArrivals removes from a state the record of who has sent what, for the weeks that have ended by a time.
func ExpireArrivals(s ingest.State, t time.Time) { journal.Expire(s, t.UnixNano()) }

// RedactArrivals returns a value of the state without the secrets that the record of arrivals has there, or nil if it has none.
func RedactArrivals(key string, value []byte) ([]byte, error) {
	return journal.Rewrite(key, value, redact.Delta)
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
