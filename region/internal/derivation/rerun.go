package derivation

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// deriveRerun records a run from whose SQL nothing new is derived. That is needed if its tables come and go: it may
// have brought back a dropped table that it does not list, or dropped or renamed one again.
func (x *Engine) deriveRerun(ctx context.Context, s *plan.State, d *graph.Delta, planned func(plan.Planned)) error {
	if d.Content.SQL == "" || d.Task != graph.Report || d.State != graph.Completed || d.Run == "" || x.Deriver == nil {
		return nil
	}
	wasDropped := func(w graph.Dataset) bool { return s.HasDeletions(x.ids.ID(w.Name)) }
	listsOutputs := len(d.Content.Writes) > 0
	if listsOutputs && !slices.ContainsFunc(d.Content.Writes, wasDropped) {
		return nil
	}
	next := graph.Delta{Subject: d.Subject, Origin: graph.DerivedOrigin(d.Origin), Run: d.Run, State: graph.Completed}
	if err := x.loadSince(ctx, s, &next, d.Time); err != nil {
		return err
	}
	stored := s.Contribution(next.Key())
	if stored == nil || s.Contribution(d.Key()) == nil {
		return nil
	}
	began, late := changedSince(s, d)
	if late || stored.NextRun(began-1) != plan.Forever {
		return nil
	}
	if matters, err := x.writesDropped(ctx, s, stored, listsOutputs); !matters || err != nil {
		return err
	}

	// The period may have begun with a run of another variant.
	if err := x.loadSince(ctx, s, d, plan.Forever); err != nil {
		return err
	}
	reported, err := s.Contribution(d.Key()).PeriodAt(plan.Forever)
	statement := graph.WithoutLiterals(d.Content.SQL)
	reported.NoRun, reported.Newest = false, slices.IndexFunc(reported.Runs, func(c *graph.Content) bool {
		return graph.WithoutLiterals(c.SQL) == statement
	})
	if reported.Newest < 0 || err != nil {
		return err
	}
	derived, err := x.deriveRuns(ctx, s, d, &reported, &moment{from: began, at: began})
	if derived == nil || err != nil {
		return err
	}
	next.Content, next.Time = *sumOf(derived), began
	return x.planDerived(ctx, s, &next, planned)
}

// writesDropped reports whether a contribution now drops a table, or writes one that has ever been dropped.
// A job that lists its outputs brings these back itself.
func (x *Engine) writesDropped(
	ctx context.Context, s *plan.State, c *plan.Contribution, listsOutputs bool,
) (bool, error) {
	now, err := c.PeriodAt(plan.Forever)
	if now.Content == nil || err != nil {
		return false, err
	}
	var outputs []graph.ID
	for _, w := range now.Content.Writes {
		if w.Drops() {
			return true, nil
		}
		outputs = append(outputs, w.Name.ID())
	}
	if listsOutputs {
		return false, nil
	}
	err = x.Store.Load(ctx, plan.Need{Deletions: outputs}, s)
	return slices.ContainsFunc(outputs, s.HasDeletions), err
}
