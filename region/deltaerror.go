package region

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/region/internal/reconcile"
	"headwater/region/log"
)

// A deltaError is an error of one delta, not of the store.
type deltaError struct{ error }

func (f deltaError) Unwrap() error { return f.error }

func isDeltaError(err error) bool {
	var f deltaError
	return errors.As(err, &f)
}

// plan plans one delta. Errors and panics that are due to the delta are deltaErrors.
func (n *Node) plan(ctx context.Context, s *plan.State, d *graph.Delta) (p plan.Planned, err error) {
	defer func() {
		if r := recover(); r != nil {
			n.logPanic("planning", d, r)
			err = deltaError{fmt.Errorf("planning panicked: %v", r)}
		}
	}()
	if err := plan.LoadFor(ctx, n.store, s, d); err != nil {
		if reconcile.IsDamaged(err) {
			return p, deltaError{err}
		}
		return p, err
	}
	if p, err = n.options.Plan(s, d); err != nil {
		if _, ofStore := errors.AsType[*plan.ReadError](err); ofStore {
			return p, err
		}
		return p, deltaError{err}
	}
	for _, seen := range d.Observed {
		// Facets are split by the store, which cannot set a delta aside, so check them here.
		if err := graph.EachFacet(seen.Facets, func(string, []byte) {}); err != nil {
			return p, deltaError{err}
		}
	}
	return p, nil
}

// logPanic logs a panic that a delta caused.
func (n *Node) logPanic(what string, d *graph.Delta, v any) {
	n.options.Log.Error(what+" panicked", "subject", d.Subject.String(), "origin", d.Origin,
		"panic", v, "stack", string(debug.Stack()))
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
