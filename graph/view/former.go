package view

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
)

// formerColumn returns a column that an ended flow has referred to, under one of the names of its data store. It
// returns false if none has, or if a schema shows that the column is gone.
func (v *rowView) formerColumn(
	ctx context.Context, store *nodeFacts, names []graph.ID, id graph.ID,
) (n Node, found bool, err error) {
	if len(store.facts.Columns) > 0 || !id.IsColumn() {
		return n, false, nil
	}
	ids := make([]graph.ID, len(names))
	for i, name := range names {
		ids[i] = id.WithBase(name)
	}
	err = v.rows.Names(ctx, ids, func(_ graph.ID, name graph.Name) error {
		with := *store
		with.tags = nil
		with.indexColumns([]plan.ColumnRow{{Column: id, Display: name.Column}})
		n, found = with.node(id, 0)
		return nil
	})
	return n, found, err
}
