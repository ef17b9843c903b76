package api

import (
	"context"
	"fmt"
	"slices"

	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/view"
)

// FlowFlags implements the GraphQL field Query.flowFlags.
func (q *query) FlowFlags(ctx context.Context, of *NodeRef, resolved bool) (list []*FlowFlag, _ error) {
	state := sessionOf(ctx).catalogState(ctx)
	if state == nil {
		return nil, errNoCatalog
	}
	isAsked, err := sameNode(ctx, of, state.Flags(), func(f catalog.Flag) catalog.Node { return f.To.Node })
	if err != nil {
		return nil, err
	}
	v, err := sessionOf(ctx).view(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	for _, f := range slices.Backward(slices.Collect(state.Flags())) {
		if !resolved && !f.IsOpen() || !isAsked(f.To.Node) {
			continue
		}
		ends := []graph.ID{f.To.Graph().ID()}
		if f.From != (catalog.FlagEnd{}) {
			ends = append(ends, f.From.Graph().ID())
		}
		shown, err := v.restricted.Conceal(ctx, ends...)
		if err != nil {
			return nil, err
		}
		if slices.Equal(shown, ends) {
			list = append(list, newFlowFlag(f))
		}
	}
	return list, nil
}

func newFlowFlag(f catalog.Flag) *FlowFlag {
	flag := &FlowFlag{
		Number: int(f.ID), Kind: FlowFlagKindWrong, To: newReportedName(f.To.Node.Graph()), ToColumn: optional(f.To.Column),
		FromColumn: optional(f.From.Column), Why: optional(f.Why), Who: f.Who, At: *Time(f.At).text(), State: FlowFlagStateOpen,
	}
	if f.Missing {
		flag.Kind = FlowFlagKindMissing
	}
	if f.From != (catalog.FlagEnd{}) {
		flag.From = newReportedName(f.From.Node.Graph())
	}
	if r := f.Resolution; !f.IsOpen() {
		flag.State, flag.ResolvedBy, flag.ResolvedAt, flag.Note = FlowFlagStateRejected, &r.Who, Time(r.At).text(), optional(r.Note)
		if r.Accepted {
			flag.State = FlowFlagStateAccepted
		}
	}
	return flag
}

// FlagFlow implements the GraphQL field Mutation.flagFlow.
func (m *mutation) FlagFlow(ctx context.Context, kind FlowFlagKind, from *NodeRef, to NodeRef, why, id *string) (*CatalogChange, error) {
	s := sessionOf(ctx)
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	target, _, err := s.findEnd(ctx, v, "to", to, true, false)
	if err != nil {
		return nil, err
	}
	flag := catalog.Flag{Missing: kind == FlowFlagKindMissing, To: catalog.FlagEndOf(target), Why: deref(why)}
	if from != nil {
		source, _, err := s.findEnd(ctx, v, "from", *from, true, false)
		if err != nil {
			return nil, err
		}
		if err := s.checkClaim(ctx, v, source.ID(), target.ID(), flag.Missing); err != nil {
			return nil, err
		}
		flag.From = catalog.FlagEndOf(source)
	}
	return m.change(ctx, id, catalog.AddFlag{Flag: flag})
}

// checkClaim returns an error if a flow that is said to be missing exists, or one that is said to be wrong does not. A data store
// includes all its columns.
func (s *session) checkClaim(ctx context.Context, v view.View, from, to graph.ID, missing bool) error {
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	exists := false
	note := func(f view.Flow) {
		exists = exists || (f.From == to || f.From.Base() == to) && (f.To == from || f.To.Base() == from)
	}
	gaps, err := view.TableFlows(ctx, v, []graph.ID{to.Base()}, graph.Upstream, note)
	if err == nil && (from.IsColumn() || to.IsColumn()) {
		q := view.FlowQuery{Layer: graph.ColumnLayer, Dir: graph.Upstream, IncludeColumns: true, FromDeleted: true}
		gaps, err = v.Flows(ctx, []graph.ID{to.Base()}, q, func(flows []view.Flow) error {
			for _, f := range flows {
				note(f)
			}
			return nil
		})
	}
	switch {
	case err != nil:
		return fmt.Errorf("read the flow: %w", err)
	case exists && missing:
		return badInput("from: this edge is already in the lineage")
	case !exists && !missing && len(gaps) == 0:
		return badInput("from: there is no direct edge between these nodes; flag the step that is wrong")
	}
	return nil
}

// ResolveFlag implements the GraphQL field Mutation.resolveFlag.
func (m *mutation) ResolveFlag(ctx context.Context, number int, accept bool, note, id *string) (*CatalogChange, error) {
	state := sessionOf(ctx).catalogState(ctx)
	if state == nil {
		return nil, errNoCatalog
	}
	if number < 1 {
		return nil, badInput("number: %d is not a valid flag number", number)
	}
	// The graph changes first. If the flag then stays open, accepting it again is safe.
	if f, ok := state.Flag(uint64(number)); ok && accept && f.IsOpen() && f.From != (catalog.FlagEnd{}) {
		change := &DeclarationInput{
			Kind: graph.FlowDeclaration, Action: graph.Remove, Why: new(fmt.Sprintf("flag %d of %s: %s", f.ID, f.Who, f.Why)),
			From: &NodeRef{ID: new(f.From.Graph().ID().String())}, Of: &NodeRef{ID: new(f.To.Graph().ID().String())},
		}
		if f.Missing {
			change.Action = graph.Declare
		}
		if _, err := m.Declare(ctx, []*DeclarationInput{change}, false); err != nil {
			return nil, err
		}
	}
	return m.change(ctx, id, catalog.ResolveFlag{ID: uint64(number), Accepted: accept, Note: deref(note)})
}

// TrackQuality implements the GraphQL field Mutation.trackQuality.
func (m *mutation) TrackQuality(ctx context.Context, on bool, id *string) (*CatalogChange, error) {
	return m.change(ctx, id, catalog.TrackQuality{On: on})
}
