package gateway

import (
	"context"
	"fmt"
	"slices"

	"headwater/gateway/internal/fanout"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/operator"
)

// Operator returns what passes the requests of operators on to the regions.
func (g *Gateway) Operator() operator.Regions { return regionOperator{g} }

type regionOperator struct{ gateway *Gateway }

// Copies implements operator.Regions.
func (o regionOperator) Copies(ctx context.Context) ([]operator.Copy, []view.Gap, error) {
	list, gaps := collect(ctx, o.gateway, operator.Copies, true)
	return list, gaps, nil
}

// DeadLetters implements operator.Regions.
func (o regionOperator) DeadLetters(ctx context.Context, limit int) ([]operator.DeadLetter, []view.Gap, error) {
	list, gaps := collect(ctx, o.gateway, operator.DeadLetters, limit)
	return list, gaps, nil
}

// ResolveDeadLetter implements operator.Regions.
func (o regionOperator) ResolveDeadLetter(ctx context.Context, a operator.Action) (none operator.Outcome, _ error) {
	g := o.gateway
	if !slices.Contains(g.regionNames(), a.Region) {
		return none, &graph.BadInputError{What: fmt.Sprintf("region: there is none named %.40q", a.Region)}
	}
	ask := func(ctx context.Context, f *follower) (operator.Outcome, error) {
		return operator.ResolveDeadLetter.Call(ctx, f.link.Calls, a)
	}
	answers, gaps := fanout.Ask(ctx, g.follower, []string{a.Region}, g.o.RegionTimeout, ask)
	if len(gaps) > 0 {
		return none, fmt.Errorf("%w: region %q: %s", graph.ErrUnavailable, a.Region, gaps[0].Reason)
	}
	if refusal := answers[0].Value.Refusal; refusal != "" {
		return none, &graph.BadInputError{What: refusal}
	}
	return answers[0].Value, nil
}

// collect joins the lists with which all regions answer a method.
func collect[Q, A any](ctx context.Context, g *Gateway, m call.Method[Q, []A], q Q) (all []A, _ []view.Gap) {
	ask := func(ctx context.Context, f *follower) ([]A, error) { return m.Call(ctx, f.link.Calls, q) }
	answers, gaps := fanout.Ask(ctx, g.follower, g.regionNames(), g.o.RegionTimeout, ask)
	for _, a := range answers {
		all = append(all, a.Value...)
	}
	return all, gaps
}
