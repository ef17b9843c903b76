package gateway

import (
	"context"
	"reflect"
	"slices"
	"time"

	"headwater/graph"
	"headwater/internal/retry"
)

// pruneInterval is how often a follower drops the names that its region has forgotten. The stream only adds names.
const pruneInterval = 24 * time.Hour

// prunePeriodically prunes the names until ctx ends.
func (f *follower) prunePeriodically(ctx context.Context) {
	for retry.Sleep(ctx, pruneInterval) {
		if err := f.prune(ctx); err != nil && ctx.Err() == nil {
			f.g.o.Log.Debug("can't list the region's names; keeping all", "region", f.region.Name, "err", err)
		}
	}
}

// prune removes repeated names, and those that the region no longer has. If there are any of the latter, it has the
// border index rebuilt. The follower goes on meanwhile, so the region does not become a gap.
func (f *follower) prune(ctx context.Context) error {
	f.mu.Lock()
	before, filter, at, isCurrent := f.names, f.filter, f.cursor, f.complete && f.connected
	snapshots := f.snapshots
	f.mu.Unlock()
	if !isCurrent || len(before.text) == 0 {
		return nil
	}

	stored, examples := map[graph.ID]bool{}, map[string]graph.Name{}
	cursor, err := f.link.Stream.Snapshot(ctx, filter, func(names []graph.Name) error {
		for _, name := range names {
			stored[name.ID()] = true
			if f.isOwn(name) {
				examples[name.Namespace] = name
			}
		}
		return nil
	})
	if err != nil || cursor.Epoch != at.Epoch || cursor.Sequence < at.Sequence { // the region may be recovering
		return err
	}
	var kept []graph.Name
	seen := map[graph.Name]bool{}
	for name := range before.all() {
		if !seen[name] && stored[name.ID()] {
			kept = append(kept, name)
		}
		seen[name] = true
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	if f.snapshots != snapshots || !reflect.DeepEqual(filter, f.filter) {
		return nil
	}
	newer := f.names.since(before)
	f.names = nameList{}
	f.names.add(slices.AppendSeq(kept, newer)...)
	f.recountNamespaces()
	for namespace, name := range examples { // the one name of a namespace without a rule may be another now
		if !f.namespaces[namespace] {
			f.appendNames(name)
		}
	}
	if len(kept) < len(seen) {
		f.g.indexHasForgotten.Store(true)
		select {
		case f.g.relocated <- struct{}{}:
		default:
		}
	}
	return nil
}
