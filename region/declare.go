package region

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/ingest/declared"
	"headwater/internal/cluster/shared"
)

// Declare makes declarations, in order and atomically. It returns once they are applied, and the flows that they remove are hidden.
// Repeating a call changes nothing.
func (n *Node) Declare(ctx context.Context, list []graph.Declaration) (ingest.Receipt, error) {
	var targets []graph.ID // of flows
	delegated := map[graph.ID]shared.Standing{}
	for i := range list {
		d := &list[i]
		if err := declared.Check(d); err != nil {
			return ingest.Receipt{}, &graph.BadInputError{What: err.Error()}
		}
		crosses := !d.From.IsZero() && d.From.Region != n.options.Region
		if crosses && d.Kind == graph.JobDeclaration && n.reconciler.Delegation != nil {
			crosses, delegated[d.Of.ID()] = false, shared.Delegated
		}
		if d.Of.Region != n.options.Region || crosses {
			return ingest.Receipt{}, &graph.BadInputError{What: fmt.Sprintf("region: must be %q", n.options.Region)}
		}
		if d.Kind == graph.FlowDeclaration {
			targets = append(targets, d.Of.ID().Base())
		}
	}
	if len(delegated) > 0 {
		if _, err := n.learner.ConcludeJobs(ctx, shared.JobConclusions{Standings: delegated}); err != nil {
			return ingest.Receipt{}, err
		}
	}
	receipt, err := n.declare(ctx, list, targets)
	if err == nil && slices.ContainsFunc(list, func(d graph.Declaration) bool { return d.Kind == graph.JobDeclaration }) {
		n.WaitExamined(ctx)
		receipt = n.Receipt()
	}
	return receipt, err
}

// declare applies valid declarations, and then updates the removals of the flows into some data stores.
func (n *Node) declare(ctx context.Context, list []graph.Declaration, targets []graph.ID) (ingest.Receipt, error) {
	removals := n.reconciler.Removals
	removals.Changing.Lock()
	defer removals.Changing.Unlock()
	if err := n.WaitApplied(ctx, n.Receipt()); err != nil {
		return ingest.Receipt{}, err
	}
	now := time.Now().UnixNano()
	deltas, err := n.declarationDeltas(ctx, list, now)
	if err != nil || len(deltas) == 0 {
		return n.Receipt(), err
	}
	receipt, err := n.Append(ctx, [][]graph.Delta{deltas})
	if err == nil {
		err = n.WaitApplied(ctx, receipt)
	}
	if err != nil || len(targets) == 0 {
		return receipt, err
	}
	if err := removals.Update(ctx, targets, now); err != nil {
		return receipt, err
	}
	receipt = n.Receipt()
	return receipt, n.WaitApplied(ctx, receipt)
}

// declarationDeltas returns the deltas of declarations. They also delete the earlier ones about the same things that were made
// under other names of the nodes.
func (n *Node) declarationDeltas(ctx context.Context, list []graph.Declaration, now int64) (deltas []graph.Delta, err error) {
	v, err := n.store.View(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	var failed error
	defer func() { err = errors.Join(err, failed, v.Close()) }()
	resolve := func(name graph.Name) graph.ID {
		id, err := v.Resolve(ctx, name.ID())
		failed = errors.Join(failed, err)
		return id
	}
	// Declarations are the same if their keys are, once names have been resolved.
	resolvedKey := func(d *graph.Declaration) graph.Key {
		return graph.Key{Subject: resolve(d.Of.DataStore()), Origin: declared.Origin(d, resolve)}
	}
	subjects := make([]graph.ID, len(list))
	for i := range list {
		subjects[i] = resolve(list[i].Of.DataStore())
	}
	existing := map[graph.Key][]graph.Delta{} // only their subjects and origins
	_, err = v.Contributions(ctx, subjects, func(c plan.Version) error {
		if last, _ := c.Record.LastEvents(); graph.IsDeclaration(c.Record.Origin) {
			now = max(now, last+1) // the clock may have been set back
		}
		if c.Content != nil && c.Content.Declaration != nil {
			key := resolvedKey(c.Content.Declaration)
			existing[key] = append(existing[key], graph.Delta{Subject: c.Record.Subject, Origin: c.Record.Origin})
		}
		return nil
	})
	for i, d := range list {
		next, key := declared.Delta(d, now+int64(i)), resolvedKey(&d)
		for _, old := range existing[key] {
			if old.Key() != next.Key() || d.Action == graph.Withdraw {
				deltas = append(deltas, graph.Delta{Subject: old.Subject, Origin: old.Origin, State: graph.Deleting, Time: next.Time})
			}
		}
		if existing[key] = nil; d.Action != graph.Withdraw {
			deltas, existing[key] = append(deltas, next), []graph.Delta{next}
		}
	}
	return deltas, err
}
