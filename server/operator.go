package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/operator"
	"headwater/internal/cluster/undo"
	"headwater/region/log"
)

// A regionOperator implements operator.Regions for the region itself.
type regionOperator struct{ region *Region }

// Copies implements operator.Regions.
func (o regionOperator) Copies(context.Context) ([]operator.Copy, []view.Gap, error) {
	s := o.region
	copies := []operator.Copy{{Region: s.config.Region, Address: s.Address(), Primary: true, Connected: true}}
	if s.standbys != nil {
		copies[0].Address = cmp.Or(s.standbys.Roster().Primary.Address, s.Address())
		copies = append(copies, s.standbys.Standbys()...)
	}

	// A copy that has been down since a takeover, or for long, is no longer in the roster.
	for _, address := range s.config.Failover {
		isListed := slices.ContainsFunc(copies, func(c operator.Copy) bool { return c.Address == address })
		if !isListed && s.standbys.Roster().Primary.Address != "" { // otherwise it may be this copy's own
			copies = append(copies, operator.Copy{Region: s.config.Region, Address: address})
		}
	}
	return copies, nil, nil
}

// DeadLetters implements operator.Regions.
func (o regionOperator) DeadLetters(_ context.Context, limit int) (list []operator.DeadLetter, _ []view.Gap, _ error) {
	s := o.region
	gaps := s.ownGaps()
	letters, err := s.Node.Dead().DeadLetters("", limit)
	for _, stored := range letters {
		d := newDeadLetter(stored, false)
		list = append(list, operator.DeadLetter{
			Region: s.config.Region, ID: d.ID, At: d.At, Subject: d.Subject, Reason: d.Reason,
		})
	}
	return list, gaps, err
}

// ResolveDeadLetter implements operator.Regions.
func (o regionOperator) ResolveDeadLetter(ctx context.Context, a operator.Action) (err error) {
	s := o.region
	switch {
	case a.Region != s.config.Region:
		return &graph.BadInputError{What: fmt.Sprintf("region: there is none named %.40q", a.Region)}
	case a.Replay:
		_, err = replay(undo.WithSender(ctx, undo.Sender{Client: a.Who}), s.Node, s.intake.Decode, a.ID)
	default:
		err = s.Node.Dead().DeleteDeadLetter(a.ID)
	}
	if errors.Is(err, log.ErrNoDeadLetter) || errors.Is(err, errBadRequest) {
		return &graph.BadInputError{What: err.Error()}
	}
	return err
}

// serve answers gateways. The route of calls already refuses them while the region has a gap of its own.
func (o regionOperator) serve(calls *call.Server) {
	operator.Copies.Handle(calls, func(ctx context.Context, _ bool) ([]operator.Copy, error) {
		copies, _, err := o.Copies(ctx)
		return copies, err
	})
	operator.DeadLetters.Handle(calls, func(ctx context.Context, limit int) ([]operator.DeadLetter, error) {
		letters, _, err := o.DeadLetters(ctx, limit)
		return letters, err
	})
	operator.ResolveDeadLetter.Handle(calls, func(ctx context.Context, a operator.Action) (string, error) {
		err := o.ResolveDeadLetter(ctx, a)
		if bad, ok := errors.AsType[*graph.BadInputError](err); ok {
			return bad.What, nil
		}
		return "", err
	})
}
