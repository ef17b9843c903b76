package pebble

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"

	"headwater/graph"
	"headwater/graph/plan"
)

// Observations emits the facets and partitions that the newest state has under some names, in any order.
func (s *Store) Observations(ctx context.Context, names []graph.ID, emit func(plan.Observed) error) error {
	st, err := s.acquire()
	if err != nil {
		return err
	}
	return errors.Join(st.observations(ctx, names, emit), st.release())
}

func (r *rows) observations(ctx context.Context, names []graph.ID, emit func(plan.Observed) error) error {
	if r.remote != nil && len(names) > 0 {
		remote, ok := r.remote.(ObservationReader)
		if !ok {
			return errors.New("the remote store cannot list its observations")
		}
		return remote.Observations(ctx, names, func(o Observation) error { return emit(plan.Observed(o)) })
	}
	for _, space := range [...]byte{spaceObserved, spacePartition} {
		for _, name := range names {
			if err := r.scan(inSpace(space).id(name), func(rest, v []byte) (bool, error) {
				if len(v) < 8 {
					return false, graph.ErrFormat
				}
				o := plan.Observed{Node: name, Name: string(rest), Time: int64(binary.BigEndian.Uint64(v))}
				if space == spaceObserved {
					o.Facet = bytes.Clone(v[8:])
				}
				return true, emit(o)
			}); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}
