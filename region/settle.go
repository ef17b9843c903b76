package region

import (
	"context"
	"fmt"
	"time"

	"headwater/graph"
	"headwater/ingest"
)

// WaitSettled blocks until all that follows from the events up to a receipt can be read: lineage that is derived again,
// joined jobs, tables that have had one name, removed flows, and doubts. Later events do not hold it up.
func (n *Node) WaitSettled(ctx context.Context, r ingest.Receipt) error {
	if err := n.WaitApplied(ctx, r); err != nil {
		return err
	}
	applied, err := n.reconciler.WaitSettled(ctx, r.Offset)
	if err != nil {
		const format = "%s is not settled yet, only %s@%d, and %d nodes wait to be examined: %w"
		return fmt.Errorf(format, r, r.Region, n.reconciler.Settled(), n.Unexamined(), err)
	}
	if err := n.waitOffset(ctx, applied); err != nil {
		return err
	}
	if err := n.leads.Await(ctx); err != nil {
		return fmt.Errorf("%s is not settled yet: %w", r, err)
	}
	return nil
}

// Settle is WaitSettled for all events that have been acknowledged, and for the listings that have begun.
func (n *Node) Settle(ctx context.Context) error {
	if err := n.listings.wait(ctx); err != nil {
		return err
	}
	return n.WaitSettled(ctx, n.Receipt())
}

// WaitDerived is WaitApplied, and also waits for the lineage that has to be derived again because of the events.
func (n *Node) WaitDerived(ctx context.Context, r ingest.Receipt) error {
	if err := n.WaitApplied(ctx, r); err != nil {
		return err
	}
	applied, err := n.reconciler.WaitFollowUps(ctx, r.Offset)
	if err != nil {
		return fmt.Errorf("the lineage that depends on %s has not been derived yet: %w", r, err)
	}
	return n.waitOffset(ctx, applied)
}

// waitOffset waits until the node has published a position. The reconciler learns of each a moment earlier.
func (n *Node) waitOffset(ctx context.Context, offset uint64) error {
	return n.WaitApplied(ctx, ingest.Receipt{Region: n.options.Region, LogPosition: graph.LogPosition{Offset: offset}})
}

// maxExaminedWait is the longest that WaitExamined waits.
const maxExaminedWait = time.Second

// WaitExamined waits a moment until what has been applied is settled, so that a client which has sent a source mostly
// finds its jobs joined. It returns at once if that would take long. WaitSettled gives certainty.
func (n *Node) WaitExamined(ctx context.Context) {
	applied := n.reconciler.WaitBriefly(ctx, n.mark().Position, maxExaminedWait)
	_ = n.waitOffset(ctx, applied) // it has been written, so this takes no time
}

// Unexamined returns how many names wait to be examined, such as for whether several tables have had them, or several
// are one job.
func (n *Node) Unexamined() int { return n.reconciler.Pending() }
