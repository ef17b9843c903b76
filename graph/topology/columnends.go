package topology

import (
	"headwater/graph"
	"headwater/graph/view"
)

// ColumnEndsOf is ColumnEnds for the columns that were reported under some names of data stores.
func (v *View) ColumnEndsOf(stores []graph.ID, emit func(column graph.ID, read, written bool) error) error {
	for _, id := range stores {
		name, ok := findStore(&v.t.storeIndex, &v.stores, head(id))
		if !ok {
			continue
		}
		i := v.stores.at(name).newestColumn.Load()
		for i > v.columns.n { // newer than the view
			i = v.t.latestColumns.Load().at(i - 1).older
		}
		for ; i != 0; i = v.columns.at(i - 1).older {
			refs := &v.columns.at(i - 1).refs
			read, written := ref(v.load(&refs[graph.Downstream])) != 0, ref(v.load(&refs[graph.Upstream])) != 0
			if !read && !written {
				continue
			}
			if err := emit(v.id(view.MakeHandle(view.ColumnClass, i-1)), read, written); err != nil {
				return err
			}
		}
	}
	return nil
}
