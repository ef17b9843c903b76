package pebble

import (
	"context"
	"errors"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// StoredIDs calls f with the IDs of all names, some at a time, and then with those that only have observations.
func (s *Store) StoredIDs(ctx context.Context, f func([]graph.ID) error) (err error) {
	st, err := s.acquire()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, st.release()) }()

	for _, space := range [...]byte{spaceName, spacePartition, spaceObserved, spaceUnnamed} {
		ids, err := st.ids(inSpace(space))
		if err != nil {
			return err
		}
		ids = slices.DeleteFunc(ids, func(id graph.ID) bool {
			isListed := space != spaceName && !id.IsColumn() && s.exists.hasName(id)
			return isListed || id.Kind() == 0 // the path of a column has no kind
		})
		for chunk := range slices.Chunk(ids, contributionsPerRead) {
			if err := errors.Join(f(chunk), ctx.Err()); err != nil {
				return err
			}
		}
	}
	return nil
}

// Expired returns what the newest state has under some distinct IDs, and no longer needs if it forgets the time up to
// a horizon. A batch may remove that only if it directly follows this state.
func (s *Store) Expired(ctx context.Context, ids []graph.ID, horizon int64) (x plan.Expired, err error) {
	st, err := s.acquire()
	if err != nil {
		return x, err
	}
	defer func() { err = errors.Join(err, st.release()) }()

	var bases []graph.ID
	for _, id := range ids {
		bases = append(bases, id.Base())
	}
	mentioned, used := map[graph.ID]bool{}, map[graph.ID]bool{}
	if err := st.Contributors(ctx, graph.SortedSet(bases), func(id graph.ID, by graph.Key) error {
		mentioned[id] = true
		describes := graph.System(by.Origin) != graph.RuleOrigin && !s.exists.hasDeletions(id)
		used[id] = used[id] || by.Subject != id || describes
		return nil
	}); err != nil {
		return x, err
	}

	// A node keeps its facets however old they are: a definition that does not change is not reported again.
	observed := map[graph.ID]bool{}
	if err := st.observations(ctx, ids, func(o plan.Observed) error {
		if o.Time <= horizon && (o.Facet == nil || !mentioned[o.Node.Base()]) {
			x.Observed = append(x.Observed, o)
		} else {
			observed[o.Node] = true
		}
		return nil
	}); err != nil {
		return x, err
	}

	for _, id := range ids {
		switch {
		case mentioned[id] && !used[id] && id.Kind() == graph.DataStoreKind:
			x.Unused = append(x.Unused, id)
		case !mentioned[id.Base()] && !observed[id]:
			linked, err := st.isLinked(id)
			if err != nil {
				return x, err
			}
			if !linked {
				x.IDs = append(x.IDs, id)
			}
		}
	}
	nodes := slices.DeleteFunc(slices.Clone(x.IDs), graph.ID.IsColumn)
	err = st.Names(ctx, nodes, func(_ graph.ID, n graph.Name) error {
		x.Names = append(x.Names, n)
		return nil
	})
	return x, err
}

// isLinked reports whether a name has a record or an alias, or is what another was renamed to.
func (r *rows) isLinked(id graph.ID) (linked bool, err error) {
	for _, space := range [...]byte{spaceRecord, spaceAlias, spaceAliasReverse} {
		err = errors.Join(err, r.scan(inSpace(space).id(id), func(_, _ []byte) (bool, error) {
			linked = true
			return false, nil
		}))
	}
	return linked, err
}
