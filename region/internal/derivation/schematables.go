package derivation

// This file lists the tables to which a statement about a whole schema applies.

import (
	"cmp"
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A tableFilter selects a table, given the contributions that write or describe it.
type tableFilter func(table graph.ID, writers []*plan.Contribution) (bool, error)

// tablesAt returns the tables whose names begin with a prefix, that had not been dropped at a time, and that a filter
// selects.
func (x *Engine) tablesAt(
	ctx context.Context, prefix graph.Name, at int64, has tableFilter,
) (tables []graph.Name, _ error) {
	if err := x.openView(ctx); err != nil {
		return nil, err
	}
	names, err := view.StoredTablesIn(ctx, x.view, prefix)
	if err != nil {
		return nil, err
	}
	state := plan.NewState()
	for _, name := range names {
		id := name.ID()
		deletions, err := view.StoredDeletions(x.view, id)
		if err = cmp.Or(err, x.Store.Load(ctx, plan.Need{Writers: []graph.ID{id}}, state)); err != nil {
			return nil, err
		}
		if deletions.At(at) != nil {
			continue
		}
		var writers []*plan.Contribution
		for k := range state.Writers(id) {
			if err := plan.LoadContribution(ctx, x.Store, state, k); err != nil {
				return nil, err
			}
			if c := state.Contribution(k); c != nil && len(c.Record.Runs) > 0 {
				writers = append(writers, c)
			}
		}
		if ok, err := has(id, writers); err != nil {
			return nil, err
		} else if ok {
			tables = append(tables, name)
		}
	}
	return tables, nil
}

// wasWritten selects the tables that had been written before a turn.
func (t *turn) wasWritten(_ graph.ID, writers []*plan.Contribution) (bool, error) {
	isEarlier := func(c *plan.Contribution) bool { return c.Record.Runs[0].Start <= t.start-Instant }
	return slices.ContainsFunc(writers, isEarlier), nil
}

// isUndated selects the tables that no other job is known to have created, or renamed to their names.
func (t *turn) isUndated(table graph.ID, writers []*plan.Contribution) (bool, error) {
	begins := func(w graph.Dataset) bool {
		isNew := w.Lifecycle == "CREATE" || w.Lifecycle == graph.LifecycleRecreate || !w.RenamedFrom.IsZero()
		return isNew && w.Name.ID() == table
	}
	isDated := false
	for _, c := range writers {
		if c.Record.Key().Subject == t.key.Subject {
			continue
		}
		err := c.EachContent(func(content *graph.Content) {
			isDated = isDated || slices.ContainsFunc(content.Writes, begins)
		})
		if isDated || err != nil {
			return false, err
		}
	}
	return true, nil
}
