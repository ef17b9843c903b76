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

// This file has the calls that guard against bad input: a preview before it is stored, and a retraction afterwards.

// Preview returns what events would change, and changes nothing. s is a state that is discarded afterwards. name does
// what Options.Name does, but must not remember the names that it sees. isListing is set for the events of a scan.
func (n *Node) Preview(ctx context.Context, s ingest.State, events [][]graph.Delta,
	name func(context.Context, []graph.Delta) []graph.Delta, isListing bool) (diff undo.Difference, err error) {
	if err := n.WaitApplied(ctx, n.Receipt()); err != nil {
		return diff, err
	}

	// Rewrite the events as Append would, but remember nothing: remove secrets, bypass temporary tables (Splicer),
	// group dated tables, and mark the outputs whose lineage will come from SQL (MarkCovered).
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

// RetractShared removes the drops and writes with certain event times that the region has learned from other regions.
// Gateways share them again if they still hold.
func (n *Node) RetractShared(ctx context.Context, times []int64) (offset uint64, _ error) {
	return n.retractor.RetractShared(ctx, times)
}

// RetractWrites is RetractShared for certain tables.
func (n *Node) RetractWrites(ctx context.Context, writes []undo.Writes) (offset uint64, _ error) {
	return n.retractor.RetractWrites(ctx, writes)
}

// RetireJobs ends the dormant and one-off jobs that q selects, except the creators of views that exist. Unless apply
// is set, it only lists them.
func (n *Node) RetireJobs(ctx context.Context, q undo.Retirement, apply bool) (undo.Result, error) {
	return n.retractor.RetireJobs(ctx, q, apply)
}
