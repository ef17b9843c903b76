package pebble

import (
	"context"
	"errors"

	"headwater/graph"
	"headwater/graph/plan"
)

// ReadAhead is for a caller that will read the contributions of many subjects one by one. It fills the cache of a
// remote store with their records in a few requests, and with their parts too if withParts is set. Without such a cache
// it does nothing.
func (s *Store) ReadAhead(ctx context.Context, subjects []graph.ID, withParts bool) (err error) {
	now, err := s.acquire()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, now.release()) }()
	var caching rows
	if remote, ok := now.remote.(interface{ Caching() RemoteSnapshot }); ok {
		caching.remote = remote.Caching()
	}
	if caching.remote == nil {
		return nil
	}

	keys := make([]graph.Key, len(subjects))
	for i, id := range subjects {
		keys[i].Subject = id
	}
	refs, err := now.recordRefs(keys)
	if err != nil {
		return err
	}
	if withParts {
		return caching.fetchContributions(ctx, refs, func(*plan.Contribution) error { return nil })
	}
	_, err = caching.fetchRecords(ctx, refs)
	return err
}
