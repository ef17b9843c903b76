package doubt

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/mention"
)

// A need is a node of the scope, with the uses of it that would add to the answer.
type need struct {
	node graph.ID
	use  mention.Use
	// previous is the position of the one before it in its list, counted from 1.
	previous int32
}

// A needList has the position of its last need, and the uses of all.
type needList struct {
	use        mention.Use
	last       int32
	hasColumns bool
}

// loadColumns returns the columns that may be compared with leads, by data store. Of all other data stores the names
// are enough, which a gateway mostly has already.
func (f *finder) loadColumns(ctx context.Context) (map[graph.ID][]graph.Field, error) {
	if len(f.parts) == 0 {
		return nil, nil
	}
	var stores []graph.ID
	for id, list := range f.byStore {
		if list.hasColumns {
			stores = append(stores, id)
		}
	}
	if slices.ContainsFunc(f.parts, func(p *Part) bool { return len(p.byColumn) > 0 }) {
		for _, root := range append([]graph.ID{f.Root}, f.OtherRoots...) {
			if root.Kind() == graph.DataStoreKind {
				stores = append(stores, root.Base())
			}
		}
	}

	columns := map[graph.ID][]graph.Field{}
	gaps, err := f.view.Nodes(ctx, graph.SortedSet(stores), view.WantColumns, func(n view.Node) error {
		columns[n.ID] = n.Facts.Columns
		return nil
	})
	f.gaps = append(f.gaps, gaps...)
	return columns, err
}

// addNeeds adds the nodes of one direction, and what its processes lead to.
func (f *finder) addNeeds(ctx context.Context, ids []graph.ID, use mention.Use, dir graph.Direction) error {
	var processes []graph.ID
	for _, id := range ids {
		if f.addNeed(id, use); id.Kind() == graph.ProcessKind {
			processes = append(processes, id)
		}
	}
	if len(processes) == 0 || f.HasStores {
		return nil
	}
	used, gaps, err := view.Uses(ctx, f.view, graph.SortedSet(processes), dir)
	for _, stores := range used {
		for _, id := range stores {
			f.addNeed(id, use)
		}
	}
	f.gaps = append(f.gaps, gaps...)
	return err
}

// addNeed adds a need to the list of its data store or process. That is faster than sorting the needs.
func (f *finder) addNeed(id graph.ID, use mention.Use) {
	list := f.byStore[id.Base()]
	f.needs = append(f.needs, need{id, use, list.last})
	f.byStore[id.Base()] = needList{list.use | use, int32(len(f.needs)), list.hasColumns || id.IsColumn()}
}
