package region

import (
	"context"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/arrival"
	"headwater/internal/bounds"
	"headwater/internal/cluster/undo"
	"headwater/internal/retry"
)

var _ ingest.StateSink = (*Node)(nil)

// A Splicer takes temporary tables out of events before they are stored.
type Splicer interface {
	// Concerns reports whether Splice may change an event.
	Concerns(deltas []graph.Delta) bool
	// Splice returns what is left of an event, whose names are canonical, and adds reports that it completes.
	Splice(s ingest.State, deltas []graph.Delta) []graph.Delta
}

// Update implements ingest.StateSink.
func (n *Node) Update(ctx context.Context, build func(ingest.State) (ingest.Delivery, error)) (ingest.Receipt, error) {
	if err := n.CanAppend(); err != nil {
		n.Stats.Refused.Add(1)
		return ingest.Receipt{}, err
	}
	d, receipt, err := n.update(ctx, build, allReports)
	if err != nil {
		return receipt, err
	}
	return receipt, n.awaitStandby(ctx, receipt, len(d.Positions) > 0)
}

// update is the part of Update during which no other transaction runs.
func (n *Node) update(ctx context.Context, build func(ingest.State) (ingest.Delivery, error),
	which selection) (ingest.Delivery, ingest.Receipt, error) {
	select {
	case n.stateTurn <- struct{}{}:
		defer func() { <-n.stateTurn }()
	case <-ctx.Done():
		return ingest.Delivery{}, ingest.Receipt{}, ctx.Err()
	}
	state := n.log.Begin()
	txn := &arrival.Txn{State: state, Sender: undo.SenderOf(ctx), Time: time.Now().UnixNano()}
	txn.Writable = bounds.Stores(ctx)
	var d ingest.Delivery
	var err error
	n.names.Within(txn.Writable, func() { d, err = build(txn) })
	if err != nil {
		return d, ingest.Receipt{}, err
	}
	receipt, err := n.deliver(context.WithValue(ctx, arrivalKey{}, txn), d, state, which)
	return d, receipt, err
}

// ReadState calls f with the state as it has been committed. It waits for no transaction.
func (n *Node) ReadState(f func(ingest.StateReader)) error {
	state := n.log.BeginReading()
	f(state)
	return state.Err()
}

// needsState reports whether events can only be prepared within a transaction.
func (n *Node) needsState(events [][]graph.Delta) bool {
	for _, deltas := range events {
		if n.options.Splicer != nil && n.options.Splicer.Concerns(deltas) {
			return true
		}
	}
	return false
}

// expiryInterval is the pause of ExpireState.
const expiryInterval = time.Minute

// ExpireState periodically removes from the state what is no longer needed, until ctx ends.
func (n *Node) ExpireState(ctx context.Context, expiries ...ingest.Expiry) {
	for failing := false; retry.Sleep(ctx, expiryInterval); {
		err := n.ExpireStateOnce(ctx, time.Now(), expiries...)
		switch {
		case ctx.Err() != nil:
		case err != nil && !failing:
			n.options.Log.Warn("removing expired runs, reads and sessions failed; trying again every minute", "region", n.options.Region, "err", err)
		case err == nil && failing:
			n.options.Log.Info("removing expired runs, reads and sessions works again", "region", n.options.Region)
		}
		failing = err != nil
	}
}

// ExpireStateOnce removes from the state what is no longer needed at a time.
func (n *Node) ExpireStateOnce(ctx context.Context, now time.Time, expiries ...ingest.Expiry) error {
	postponed := false
	_, _, err := n.update(ctx, func(s ingest.State) (ingest.Delivery, error) {
		d := ingest.Delivery{Undecoded: map[int]ingest.Undecoded{}}
		for _, expire := range expiries {
			expired := expire(s, now)
			d.Events = append(d.Events, expired.Events...)
			for _, abandoned := range expired.Abandoned {
				d.Undecoded[len(d.Events)] = abandoned
				d.Events = append(d.Events, nil)
			}
		}
		postponed = arrival.In(s).Postponed
		return d, nil
	}, allReports)
	if err == nil && postponed { // one write has the events of one sender
		return n.ExpireStateOnce(ctx, now, expiries...)
	}
	return err
}
