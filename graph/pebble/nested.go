package pebble

import (
	"errors"

	"headwater/graph"
	"headwater/internal/fieldpath"
)

// loadNestedPaths fills the filter of nested paths. Their rows are local with every engine.
func (s *Store) loadNestedPaths() error {
	return scan(s.db, inSpace(spaceName).base(graph.ID{}), func(_, value []byte) (bool, error) {
		// A damaged row must not keep the store from opening. Queries that read it report the error.
		if n, err := graph.DecodeName(value); err == nil {
			s.exists.nested.Add(n.Column)
		}
		return true, nil
	})
}

// NestedPaths returns a filter with the nested paths of this state, and perhaps those of later ones.
func (v *stateView) NestedPaths() *fieldpath.Filter { return &v.store.exists.nested }

// withOuterColumns returns a function that calls emit for a column, and for the known columns that contain it.
func (s *Snapshot) withOuterColumns(emit func(graph.ID, bool, bool) error) func(graph.ID, bool, bool) error {
	return func(column graph.ID, read, written bool) error {
		if err := emit(column, read, written); err != nil || !s.rows.NestedPaths().Has(column.ColumnHash()) {
			return err
		}
		path, err := s.ColumnPath(column)
		if _, isForgotten := errors.AsType[*graph.NotFoundError](err); err != nil && !isForgotten {
			return err
		}
		for outer := range fieldpath.Outers(path) {
			id := column.Column(outer)
			known, err := get(s.rows.snap, inSpace(spaceColumn).u64(id.ColumnHash()).id(id))
			if known != nil {
				err = emit(id, read, written)
			}
			if err != nil {
				return err
			}
		}
		return nil
	}
}
