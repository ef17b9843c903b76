package region

import (
	"context"
	"errors"
	"fmt"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/region/internal/fault"
	"headwater/region/log"
)

// plan plans one delta. Errors and panics that are due to the delta are marked by fault.OfDelta.
func (n *Node) plan(ctx context.Context, s *plan.State, d *graph.Delta) (p plan.Planned, err error) {
	defer func() {
		if r := recover(); r != nil {
			fault.LogPanic(n.options.Log, "planning", d, r)
			err = fault.OfDelta(fmt.Errorf("planning panicked: %v", r))
		}
	}()
	if err := plan.LoadFor(ctx, n.store, s, d); err != nil {
		if fault.IsDamaged(err) {
			return p, fault.OfDelta(err)
		}
		return p, err
	}
	if p, err = n.options.Plan(s, d); err != nil {
		if _, ofStore := errors.AsType[*plan.ReadError](err); ofStore {
			return p, err
		}
		return p, fault.OfDelta(err)
	}
	for _, seen := range d.Observed {
		// Facets are split by the store, which cannot set a delta aside, so check them here.
		if err := graph.EachFacet(seen.Facets, func(string, []byte) {}); err != nil {
			return p, fault.OfDelta(err)
		}
	}
	return p, nil
}

// setAside stores a delta as a dead letter.
func (n *Node) setAside(e *log.Entry, index int, reason error) error {
	n.options.Log.Error("set aside as a dead letter", "region", n.options.Region, "offset", e.Offset, "index", index,
		"subject", e.Deltas[index].Subject.String(), "err", reason)
	n.Stats.Dead.Add(1)
	return n.log.AddDeadLetter(log.DeadLetter{
		Offset: e.Offset, Index: uint32(index), At: e.Appended, Reason: reason.Error(), Delta: e.Deltas[index],
	})
}
