package region

import (
	"context"
	"errors"
	"fmt"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/naming"
)

// OriginCatalog has the aliases that editors set at a server that runs alone.
const OriginCatalog = graph.AliasOrigin

// SetAlias makes one name resolve to another, or takes that back if to is zero. It returns once that is applied.
func (n *Node) SetAlias(ctx context.Context, from, to graph.Name) error {
	from, to = naming.Typed(from), naming.Typed(to)
	d := aliasDelta(from, to, time.Now().UnixNano())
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
	if concernsSeries(from) || concernsSeries(to) {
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
	case node != from.ID() && node != target && n.seriesOf(from) == from: // the reconciler joins a series with the target
		return &graph.BadInputError{What: fmt.Sprintf("%s is an alias of the node %s; remove that alias, or use the node's name",
			from, node)}
	}
	return nil
}
