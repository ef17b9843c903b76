package nebula

import (
	"context"
	"errors"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/internal/identity/linked"
)

// A directory that has taken over lacks the queue of the former one. But the space says up to which revision the model
// is safe (modelState.safeRevision), and the change log which names have changed since. Their nodes are written again
// with distrust, at once and again when no late statement of the former writer can arrive any more.

// inheritModel continues the model of another directory, and reports whether that is possible.
func (e *engine) inheritModel(ctx context.Context, s *pebble.Store, safe, lastStep uint64) (ok bool, err error) {
	if e.model.state.Version != 0 || e.model.version.Load() != modelVersion || safe == 0 {
		return false, nil
	}
	err = withAliases(ctx, s, func(v aliasView, aliases *pebble.Snapshot) error {
		revision := v.Marks()[e.opts.Region].Revision
		if safe > revision {
			return nil
		}
		if err := e.recordResolutions(ctx, v, aliases); err != nil {
			return err
		}
		if ok, err = e.enqueueAfresh(ctx, s, v, aliases.Aliases(), safe, revision); !ok {
			return err
		}
		state := modelState{Version: modelVersion, Queued: revision, Complete: safe, Step: lastStep}
		if safe < revision {
			state.Distrust, state.Inherited = true, revisions{safe, revision}
		}
		return e.saveModelState(state)
	})
	return ok && err == nil, err
}

// isRecheckDue reports whether the inherited changes can be written for the second time.
func (e *engine) isRecheckDue() bool {
	return e.model.state.Inherited.Through > 0 && e.unsettledUntil().IsZero()
}

// recheckInherited queues the nodes of the inherited changes again. If these have expired, it begins a rebuild.
func (e *engine) recheckInherited(ctx context.Context, s *pebble.Store) error {
	return withAliases(ctx, s, func(v aliasView, aliases *pebble.Snapshot) error {
		if err := e.enqueueChanges(ctx, s, v); err != nil { // so that the recorded resolutions are those of the view
			return err
		}
		state := e.model.state
		ok, err := e.enqueueAfresh(ctx, s, v, aliases.Aliases(), state.Inherited.After, state.Inherited.Through)
		if err != nil {
			return err
		}
		state.Complete, state.Distrust, state.Inherited = state.Inherited.After, true, revisions{}
		if !ok {
			state.Queued, state.Complete = 0, 0
		}
		return e.saveModelState(state)
	})
}

// withAliases calls f with a view, and with a snapshot that has its aliases or newer ones.
func withAliases(ctx context.Context, s *pebble.Store, f func(aliasView, *pebble.Snapshot) error) error {
	v, err := s.View(ctx, view.At{})
	if err != nil {
		return err
	}
	snapshot, err := s.Snapshot()
	if err == nil {
		err = errors.Join(f(view.JoinJobs(v).(aliasView), snapshot), snapshot.Close())
	}
	return errors.Join(err, v.Close())
}

// recordResolutions records the nodes of all aliases.
func (e *engine) recordResolutions(ctx context.Context, v aliasView, aliases *pebble.Snapshot) error {
	var entries []pebble.LocalEntry
	if err := aliases.LinkedNames(ctx, func(name graph.ID) error {
		node, err := v.Resolve(ctx, name)
		if entries = append(entries, resolutionEntry(name, node)); err == nil && len(entries) == enqueueNames {
			entries, err = nil, e.dir.SetPrivate(entries)
		}
		return err
	}); err != nil {
		return err
	}
	return e.dir.SetPrivate(entries)
}

// enqueueAfresh queues the nodes that the changes between two revisions may concern, whatever their names resolved to
// before. It returns false if the change log lacks some of these.
func (e *engine) enqueueAfresh(ctx context.Context, s *pebble.Store, v aliasView, links view.AliasReader,
	after, through uint64) (ok bool, _ error) {
	var names []graph.ID
	flush := func() error {
		all, err := linked.Names(links, names)
		names = nil
		if err != nil {
			return err
		}
		return e.enqueue(ctx, v, all, true)
	}
	for c, err := range s.Changes(ctx, after) {
		if err != nil {
			return false, err
		}
		if c.Revision != after+1 || c.Revision > through {
			break
		}
		if after, names = c.Revision, append(names, c.Nodes...); len(names) >= enqueueNames {
			if err := flush(); err != nil {
				return false, err
			}
		}
	}
	return after == through, flush()
}
