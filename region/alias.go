package region

import (
	"context"
	"errors"
	"fmt"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/internal/identity/dated"
	"headwater/region/internal/namer"
)

// OriginCatalog has the aliases that editors set at a server that runs alone.
const OriginCatalog = graph.AliasOrigin

// SetAlias makes one name resolve to another, or takes that back if to is zero. It returns once that is applied.
func (n *Node) SetAlias(ctx context.Context, from, to graph.Name) error {
	from, to = naming.Typed(from), naming.Typed(to)
	d := namer.AliasDelta(from, to, time.Now().UnixNano())
	d.Origin = OriginCatalog
	if to.IsZero() {
		d.State, d.Content = graph.Deleting, graph.Content{}
	} else if err := n.checkAlias(ctx, from, to); err != nil {
		return err
	}
	receipt, err := n.Append(ctx, [][]graph.Delta{{d}})
	if err != nil {
		return err
	}
	if namer.ConcernsSeries(from) || namer.ConcernsSeries(to) {
		defer n.WaitExamined(ctx)
	}
	return n.WaitApplied(ctx, receipt)
}

// checkAlias refuses an alias that would give a name a second target, and so make it ambiguous.
func (n *Node) checkAlias(ctx context.Context, from, to graph.Name) error {
	v, err := n.store.View(ctx, view.At{})
	if err != nil {
		return err
	}
	node, fromErr := v.Resolve(ctx, from.ID())
	target, toErr := v.Resolve(ctx, to.ID())
	switch err := errors.Join(fromErr, toErr, v.Close()); {
	case err != nil:
		return err
	case target == from.ID():
		return &graph.BadInputError{What: fmt.Sprintf("both names mean %s already", from)}
	case node != from.ID() && node != target && n.names.SeriesOf(from) == from: // the reconciler joins a series with the target
		return &graph.BadInputError{What: fmt.Sprintf("%s is an alias of the node %s; remove that alias, or use the node's name",
			from, node)}
	}
	return nil
}

// storedName returns the name under which a node that is to be deleted is stored, or the name itself if there is none.
func storedName(ctx context.Context, v view.View, name graph.Name) (graph.Name, error) {
	for _, candidate := range naming.Candidates(name) {
		var stored graph.Name
		if _, err := v.Nodes(ctx, []graph.ID{candidate.ID()}, view.WantBrief, func(n view.Node) error {
			stored = n.Name
			return nil
		}); err != nil {
			return name, err
		}
		if (naming.IsPart(name) || dated.IsPart(name, stored)) && !stored.IsZero() {
			return name, &graph.BadInputError{What: fmt.Sprintf("%q is a part of %q, which can only be deleted as a whole",
				name.Name, stored.Name)}
		}
		if !stored.IsZero() {
			return candidate, nil
		}
	}
	return name, nil
}
