package view

import (
	"context"
	"maps"
	"slices"

	"headwater/graph"
)

// Uses returns, for each of ids, the other side of its uses, sorted: for a process the data stores that it reads
// (Upstream) or writes (Downstream), for a data store the processes that write (Upstream) or read it (Downstream), for
// a column the processes with flows that include it. Deleted data stores are omitted. IDs without
// any are missing from the result.
func Uses(ctx context.Context, v View, ids []graph.ID, dir graph.Direction) (map[graph.ID][]graph.ID, []Gap, error) {
	to := map[graph.ID][]graph.ID{}
	var whole, columns []graph.ID
	for _, id := range ids {
		if id.IsColumn() {
			columns = append(columns, id)
		} else {
			whole = append(whole, id)
		}
	}
	var gaps []Gap
	ask := func(layer graph.Layer, ids []graph.ID, each func(Flow)) error {
		if len(ids) == 0 {
			return nil
		}
		more, err := v.Flows(ctx, ids, FlowQuery{Layer: layer, Dir: dir, Fields: true}, func(fs []Flow) error {
			for _, f := range fs {
				if !f.ToDeleted {
					each(f)
				}
			}
			return nil
		})
		gaps = append(gaps, more...)
		return err
	}
	if err := ask(graph.UseLayer, whole, func(f Flow) { to[f.From] = append(to[f.From], f.To) }); err != nil {
		return nil, nil, err
	}
	if err := ask(graph.ColumnLayer, columns, func(f Flow) {
		if f.Contribution.Subject.Kind() == graph.ProcessKind {
			to[f.From] = append(to[f.From], f.Contribution.Subject)
		}
	}); err != nil {
		return nil, nil, err
	}
	for id, list := range to {
		slices.SortFunc(list, graph.ID.Compare)
		to[id] = slices.Compact(list)
	}
	return to, gaps, nil
}

// TableFlows calls f for each flow that leaves data stores in a direction and ends at a data store. Flows from data stores
// that are deleted are included.
func TableFlows(ctx context.Context, v View, stores []graph.ID, dir graph.Direction, f func(Flow)) ([]Gap, error) {
	q := FlowQuery{Layer: graph.TableLayer, Dir: dir, FromDeleted: true}
	hubs := map[graph.ID][]Flow{} // flows that lead to each
	stores = slices.SortedFunc(slices.Values(stores), graph.ID.Compare)
	gaps, err := v.Flows(ctx, stores, q, func(flows []Flow) error {
		for _, flow := range flows {
			if flow.To.IsHub() {
				hubs[flow.To] = append(hubs[flow.To], flow)
			} else {
				f(flow)
			}
		}
		return nil
	})
	if err != nil || len(hubs) == 0 {
		return gaps, err
	}
	more, err := v.Flows(ctx, slices.SortedFunc(maps.Keys(hubs), graph.ID.Compare), q, func(flows []Flow) error {
		for _, last := range flows {
			for _, first := range hubs[last.From] {
				last.From = first.From
				if !first.Via.IsZero() {
					last.Via = first.Via
				}
				f(last)
			}
		}
		return nil
	})
	return append(gaps, more...), err
}
