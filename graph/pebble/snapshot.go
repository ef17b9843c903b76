package pebble

import (
	"context"
	"fmt"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/view"
)

// A Snapshot reads all of one state of a store, by name, as it was reported. While it is open the store keeps the rows
// that later batches replace.
type Snapshot struct{ rows *stateView }

// Snapshot returns the newest state. The caller must close it.
func (s *Store) Snapshot() (*Snapshot, error) {
	st, err := s.acquire()
	if err != nil {
		return nil, err
	}
	return &Snapshot{&stateView{state: st}}, nil
}

// Close releases the state.
func (s *Snapshot) Close() error { return s.rows.Close() }

// Mark returns the mark of the state.
func (s *Snapshot) Mark() graph.Mark { return s.rows.mark }

// Aliases returns the aliases and renames of the state.
func (s *Snapshot) Aliases() view.AliasReader { return s.rows }

// LinkedNames calls emit with the names that have aliases, or have ever been dropped or renamed.
func (s *Snapshot) LinkedNames(ctx context.Context, emit func(graph.ID) error) error {
	return s.rows.LinkedNames(ctx, emit)
}

// LastStreamEntry returns the newest entry of the change stream that the state includes, or nil if there is none.
func (s *Snapshot) LastStreamEntry() (value []byte, err error) {
	err = s.rows.iterate(inSpace(spaceStream), (*pebble.Iterator).Last, func(it *pebble.Iterator) (bool, error) {
		v, err := it.ValueAndErr()
		value = append(value, v...)
		return false, err
	})
	return value, err
}

// Names calls emit with the ID of every data store and process that was ever mentioned, in order.
func (s *Snapshot) Names(ctx context.Context, emit func(graph.ID) error) error {
	// IDs of column paths have no kind and sort before all others.
	return s.rows.seek(inSpace(spaceName), inSpace(spaceName).byte(1<<6), func(it *pebble.Iterator) (bool, error) {
		id, _ := cutID(it.Key()[1:])
		if err := emit(id); err != nil {
			return false, err
		}
		return it.Next(), ctx.Err()
	})
}

// Flows calls emit with the current flows of a layer, in the direction of the data.
func (s *Snapshot) Flows(ctx context.Context, layer graph.Layer,
	emit func(from graph.ID, by graph.Key, to []graph.Target) error) error {
	return s.rows.AllFlows(ctx, layer, graph.Downstream, emit)
}

// ColumnPath returns the path of a column that was ever mentioned, in the case in which some data store has it. It
// returns a graph.NotFoundError if the path has been forgotten.
func (s *Snapshot) ColumnPath(column graph.ID) (string, error) {
	b, err := get(s.rows.snap, inSpace(spaceName).id(pathID(column)))
	if err != nil {
		return "", err
	}
	if b == nil {
		return "", &graph.NotFoundError{What: "the path of column " + column.String()}
	}
	n, err := graph.DecodeName(b)
	if err != nil {
		return "", fmt.Errorf("path of column %s: %w", column, err)
	}
	return n.Column, nil
}

// ColumnEnds calls emit with the columns that current flows leave (read) or lead to (written). It may repeat a column.
// The flows of a field also count for the columns that contain it.
func (s *Snapshot) ColumnEnds(ctx context.Context, emit func(column graph.ID, read, written bool) error) error {
	emit = s.withOuterColumns(emit)
	if s.rows.flows != nil {
		return s.rows.flows.ColumnEnds(emit)
	}
	return s.Flows(ctx, graph.ColumnLayer, func(from graph.ID, _ graph.Key, targets []graph.Target) (err error) {
		if from.IsColumn() {
			err = emit(from, true, false)
		}
		for _, to := range targets {
			if err == nil && to.ID.IsColumn() {
				err = emit(to.ID, false, true)
			}
		}
		return err
	})
}
