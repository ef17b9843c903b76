package view

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
)

// A life has the values of Node.Deleted, Reports.IsCurrent and Node.Irregular.
type life struct {
	deleted                int64
	isCurrent, isIrregular bool
}

// lifeOf reads the deletions of a data store, or the records of all names of a process.
func (v *rowView) lifeOf(ctx context.Context, engine RowReader, base graph.ID, names []graph.ID) (l life, _ error) {
	if base.Kind() == graph.DataStoreKind {
		deletions, err := engine.Deletions(base)
		if err != nil {
			return l, err
		}
		if p := deletions.At(v.at); p != nil {
			l.deleted = p.Dropped
		}
		return l, nil
	}

	for _, name := range names {
		err := heads(ctx, engine, name, func(r *plan.Record) error {
			if graph.IsDeclaration(r.Origin) || r.Origin == graph.JoinOrigin { // an owner keeps no process alive
				return nil
			}
			at := r.DeletedAt()
			l.deleted = max(l.deleted, at)
			l.isCurrent = l.isCurrent || at == 0 || at > v.at
			l.isIrregular = l.isIrregular || r.IsIrregular() || r.PauseAt(v.at) != nil
			return nil
		})
		if err != nil {
			return l, err
		}
	}
	if l.isCurrent {
		l.deleted = 0
	}
	return l, nil
}
