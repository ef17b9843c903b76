package api

// This file lets the hits at a gateway share their requests to the regions; see dependency.go.

import (
	"context"
	"sync/atomic"

	"headwater/graph/view"
	"headwater/internal/cluster/readindex"
)

// ifRefreshed returns a dependency that calls reread only if a run may have refreshed one of some nodes. nodes returns
// their sorted prefixes once the answer is complete. Without any, all count that the view has read.
func (t *viewTracker) ifRefreshed(nodes func() []uint64, reread dependency) dependency {
	if t.session.readIndex == nil {
		return reread
	}
	finalReads := t.finalReads
	var checked atomic.Uint64
	checked.Store(uint64(t.refreshPosition))
	return func(ctx context.Context, s *session, v *sharedView) missReason {
		reads := *finalReads
		if own := nodes(); len(own) > 0 {
			reads.Nodes = own
		}
		if now, ok := s.readIndex.Unrefreshed(ctx, readindex.Position(checked.Load()), &reads); ok {
			checked.Store(uint64(now))
			return ""
		}
		changed := reread(ctx, s, v)
		if changed == "" {
			checked.Store(uint64(v.tracker.refreshPosition))
		}
		return changed
	}
}

// holdsUnread reports whether the answer to a restricted reader is valid by versions alone.
//
// Such a reader's view is usually pinned in all regions, so that nothing in it is newer than the tags. One from which
// nothing is read only needs the gateway to have caught up with them.
func (s *session) holdsUnread(ctx context.Context, all dependencies) bool {
	if len(s.denied) == 0 || s.readIndex == nil || s.currentView() != nil {
		return false
	}
	ctx, cancel := s.readContextFor(ctx, checkShare)
	defer cancel()
	if !s.readIndex.CatchUp(ctx) {
		return false
	}
	s.onlyVersions = true
	defer func() {
		s.close()
		s.onlyVersions = false
		s.prevented.Store(nil)
	}()
	v, err := s.view(ctx, view.At{})
	ctx, _ = withRecorder(ctx)
	return err == nil && len(v.gaps) == 0 && all.check(ctx, s, v) == ""
}

// An unpinnedView hides that a view has regions, so that a policy takes its marks as they are. It must not be read.
type unpinnedView struct{ view.View }
