package region

import (
	"context"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/internal/cluster/undo"
	"headwater/internal/identity/dated"
)

// Preview returns what events would change, and changes nothing. s is a state that is discarded afterwards, and name
// takes the place of Options.Name, which learns from what it sees. isListing is set for the events of a scan.
func (n *Node) Preview(ctx context.Context, s ingest.State, events [][]graph.Delta,
	name func(context.Context, []graph.Delta) []graph.Delta, isListing bool) (diff undo.Difference, err error) {
	if err := n.WaitApplied(ctx, n.Receipt()); err != nil {
		return diff, err
	}

	// These are the steps of prepare, without those that remember names.
	for e, deltas := range events {
		for i := range deltas {
			deltas[i] = naming.Delta(redact.Delta(deltas[i]))
		}
		if n.options.Splicer != nil {
			deltas = n.options.Splicer.Splice(s, deltas)
		}
		for i := range deltas {
			isDated := dated.InSQL(deltas[i].Content.SQL)
			deltas[i].Content.EachName(deltas[i].Subject, func(name graph.Name, _ bool) {
				isDated = isDated || n.names.IsDated(name.DataStore())
			})
			if isDated && n.options.FoldDates {
				deltas[i] = n.names.FoldDelta(deltas[i])
			}
		}
		events[e] = name(ctx, deltas)
	}
	n.derivation.MarkCovered(events)

	return n.retractor.Preview(ctx, events, isListing)
}

// Retract removes reports as if they had never arrived, and returns once that has settled. Unless apply is set, it
// only returns what it would do. Calls must not overlap with each other, or with listings of sources. If the
// region has inputs that remember messages, sources must be an undo.Inputs.
func (n *Node) Retract(ctx context.Context, q undo.Retraction, sources undo.Sources, apply bool) (undo.Result, error) {
	return n.retractor.Retract(ctx, q, sources, apply)
}

// RetractShared implements undo.RetractShared. Gateways share a drop or a write again if it still holds.
func (n *Node) RetractShared(ctx context.Context, times []int64) (offset uint64, _ error) {
	return n.retractor.RetractShared(ctx, times)
}

// RetractWrites implements undo.RetractWrites.
func (n *Node) RetractWrites(ctx context.Context, writes []undo.Writes) (offset uint64, _ error) {
	return n.retractor.RetractWrites(ctx, writes)
}

// RetireJobs ends the dormant and one-off jobs that q selects, except the creators of views that exist. Unless apply
// is set, it only lists them.
func (n *Node) RetireJobs(ctx context.Context, q undo.Retirement, apply bool) (undo.Result, error) {
	return n.retractor.RetireJobs(ctx, q, apply)
}
