package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"headwater/gateway/api"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/operator"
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
func (o regionOperator) ResolveDeadLetter(ctx context.Context, a operator.Action) (operator.Outcome, error) {
	if a.Region != o.region.config.Region {
		what := fmt.Sprintf("region: there is none named %.40q", a.Region)
		return operator.Outcome{}, &graph.BadInputError{What: what}
	}
	outcome, err := o.region.resolveAudited(ctx, a)
	if errors.Is(err, log.ErrNoDeadLetter) || errors.Is(err, errBadRequest) {
		err = &graph.BadInputError{What: err.Error()}
	}
	return outcome, err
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
	operator.ResolveDeadLetter.Handle(calls, func(ctx context.Context, a operator.Action) (operator.Outcome, error) {
		outcome, err := o.ResolveDeadLetter(ctx, a)
		if bad, ok := errors.AsType[*graph.BadInputError](err); ok {
			return operator.Outcome{Refusal: bad.What}, nil
		}
		return outcome, err
	})
}

// A gatewayOperator adds what it does with the dead letters of regions to the audit trail.
type gatewayOperator struct {
	operator.Regions
	catalog api.Catalog
}

// ResolveDeadLetter implements operator.Regions.
func (o gatewayOperator) ResolveDeadLetter(ctx context.Context, a operator.Action) (operator.Outcome, error) {
	return withAuditEntry(ctx, o.catalog, a, o.Regions.ResolveDeadLetter)
}

// resolveAudited replays or drops a dead letter, with an entry in the audit trail if the region has a catalog.
func (s *Region) resolveAudited(ctx context.Context, a operator.Action) (operator.Outcome, error) {
	if s.catalog == nil {
		return s.resolveDeadLetter(ctx, a)
	}
	return withAuditEntry(ctx, s.catalog, a, s.resolveDeadLetter)
}

// withAuditEntry checks an action, adds it to the audit trail, and only then applies it. So no dead letter is removed
// without an entry, and an action that is refused leaves none.
func withAuditEntry(ctx context.Context, c api.Catalog, a operator.Action,
	resolve func(context.Context, operator.Action) (operator.Outcome, error)) (operator.Outcome, error) {
	check := a
	check.DryRun = true
	checked, err := resolve(ctx, check)
	if err != nil {
		return checked, err
	}
	entry := catalog.RecordDeadLetterReplay{Region: a.Region, ID: a.ID, Subject: checked.Subject}
	command := catalog.Command{Who: a.Author, Change: entry}
	if !a.Replay {
		command.Change = catalog.RecordDeadLetterDrop(entry)
	}
	if _, err := c.Change(ctx, command); err != nil {
		return checked, fmt.Errorf("add the action to the audit trail: %w", err)
	}
	return resolve(ctx, a)
}
