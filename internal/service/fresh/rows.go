package fresh

import (
	"context"
	"errors"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// batchRows is a view.RowReader for the nodes of fresh names, without their flows and observations.
type batchRows struct{ names *Names }

// nodeChunk is how many nodes are read together. The view sorts them, and larger chunks would not fit into the
// processor's cache.
const nodeChunk = 64

// nodes calls emit with the nodes of the names, which the store's own code merges.
func (n *Names) nodes(ctx context.Context, emit func(*view.Node)) error {
	var ids []graph.ID
	var node view.Node
	for rows := range slices.Chunk(n.rows, nodeChunk) {
		ids = ids[:0]
		for i := range rows {
			ids = append(ids, rows[i].id)
		}
		v := view.NewView(batchRows{n}, plan.Forever)
		if _, err := v.Nodes(ctx, ids, view.WantColumns, func(read view.Node) error {
			node = read
			emit(&node)
			return nil
		}); err != nil {
			return err
		}
	}
	return nil
}

// each calls f with the rows of some names, until it fails.
func (b batchRows) each(ids []graph.ID, f func(*nameRows) error) (err error) {
	for i := 0; i < len(ids) && err == nil; i++ {
		if r := b.names.find(ids[i]); r != nil {
			err = f(r)
		}
	}
	return err
}

// emitEach calls emit with each element of a list, until it fails.
func emitEach[T any](list []T, emit func(T) error) (err error) {
	for i := 0; i < len(list) && err == nil; i++ {
		err = emit(list[i])
	}
	return err
}

// The methods below implement view.RowReader.

func (b batchRows) Names(_ context.Context, ids []graph.ID, emit func(graph.ID, graph.Name) error) error {
	return b.each(ids, func(r *nameRows) error { return emit(r.id, r.name) })
}

func (b batchRows) Facts(_ context.Context, ids []graph.ID, emit func(graph.ID, view.ReportedFacts) error) error {
	return b.each(ids, func(r *nameRows) error {
		return emitEach(r.facts, func(f reportedFacts) error {
			return emit(r.id, view.ReportedFacts{Rank: f.Rank, From: f.From, Contribution: *f.by, Facts: *f.Facts})
		})
	})
}

func (b batchRows) Columns(_ context.Context, base graph.ID, emit func(plan.ColumnRow) error) error {
	return b.each([]graph.ID{base}, func(r *nameRows) error {
		return emitEach(r.columns, func(edits []plan.ColumnEdit) error {
			return emitEach(edits, func(e plan.ColumnEdit) error { return emit(e.ColumnRow) })
		})
	})
}

func (b batchRows) Contributors(_ context.Context, ids []graph.ID, emit func(graph.ID, graph.Key) error) error {
	return b.each(ids, func(r *nameRows) error {
		return emitEach(r.by, func(by graph.Key) error { return emit(r.id, by) })
	})
}

func (b batchRows) Records(_ context.Context, subject graph.ID, emit func(*plan.Record) error) error {
	return b.each([]graph.ID{subject}, func(r *nameRows) error { return emitEach(r.records, emit) })
}

func (batchRows) AliasTargets(graph.ID) ([]graph.ID, error)  { return nil, nil }
func (batchRows) AliasSources(graph.ID) ([]graph.ID, error)  { return nil, nil }
func (batchRows) Deletions(graph.ID) (plan.Deletions, error) { return nil, nil }
func (batchRows) Marks() map[string]graph.Mark               { return nil }
func (batchRows) Close() error                               { return nil }

func (batchRows) Flows(context.Context, view.FlowQuery, []graph.ID,
	func(graph.ID, graph.Key, []graph.Target) error) error {
	return errors.ErrUnsupported
}

func (batchRows) Observed(context.Context, graph.ID) (map[string][]byte, error) {
	return nil, errors.ErrUnsupported
}

func (batchRows) Partitions(context.Context, graph.ID, func(view.Partition) error) error {
	return errors.ErrUnsupported
}

func (batchRows) Contributions(context.Context, []graph.Key, func(*plan.Contribution) error) error {
	return errors.ErrUnsupported
}

func (batchRows) Search(context.Context, string, view.Rank, func(view.Rank) (bool, error)) error {
	return errors.ErrUnsupported
}

func (batchRows) AliasedNames(context.Context, graph.ID, func(graph.ID) (bool, error)) error {
	return nil
}

func (batchRows) ChangedSubjects(context.Context, func(graph.ID) (bool, error)) error {
	return errors.ErrUnsupported
}
