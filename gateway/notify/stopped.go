package notify

import (
	"context"
	"slices"

	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/jobs/jobstate"
)

// A stop is why a node has had no open problems since some time, although nothing was repaired.
type stop struct {
	since  int64
	reason string
	// ofWriters is set for a data store.
	ofWriters bool
}

// openCauses returns the nodes that have caused the open incidents of all receivers.
func (n *Notifier) openCauses(l catalog.Ledger) (nodes []graph.ID, _ error) {
	for _, s := range n.senders {
		incidents, err := readEntries[*incident](l, keyOf(s.name, incidentKey))
		if err != nil {
			return nil, err
		}
		for _, in := range incidents {
			if in.Message == nil {
				continue
			}
			if id, err := graph.ParseID(in.Message.Node.ID); err == nil {
				nodes = append(nodes, id)
			}
		}
	}
	return nodes, nil
}

// findStops notes which causes have stopped running, among those of the findings and of the open incidents.
func (e *detection) findStops(ctx context.Context) error {
	// The node of an open incident may have been merged with another since.
	v, resolved := e.sources.View, make([]graph.ID, len(e.open))
	for i, id := range e.open {
		var err error
		if resolved[i], err = v.Resolve(ctx, id); err != nil {
			return err
		}
	}
	causes := slices.Clone(resolved)
	for _, f := range e.found.List {
		if !isChange(f.Cause.Event) && !f.Cause.Node.IsZero() {
			causes = append(causes, f.Cause.Node.ID())
		}
	}
	if causes = graph.SortedSet(causes); len(causes) == 0 {
		return nil
	}

	// A data store has stopped if all its writers have.
	isJob := func(id graph.ID) bool { return id.Kind() == graph.ProcessKind }
	stores := slices.DeleteFunc(slices.Clone(causes), isJob)
	writers, gaps, err := view.Uses(ctx, v, stores, graph.Upstream)
	if err != nil {
		return err
	}
	index, jobs := jobstate.NewIndex(v), slices.Clone(causes)
	for _, list := range writers {
		jobs = append(jobs, list...)
	}
	if err := index.Load(ctx, jobs); err != nil {
		return err
	}
	e.found.stops = map[string]stop{}
	more, err := v.Nodes(ctx, causes, 0, func(n view.Node) error {
		state := index.Of(n.ID, writers[n.ID])
		s := stop{since: state.Since, ofWriters: n.ID.Kind() == graph.DataStoreKind}
		switch {
		case n.Deleted != 0 && !s.ofWriters:
			s.since, s.reason = n.Deleted, "The job has ended: it was deleted, retired or replaced by another."
		case state.IsActive() || state.LastRun > state.Since:
			return nil
		case state.Activity == graph.OneOff:
			s.reason = "The job has not run again, and now counts as a one-off."
		default:
			s.reason = "The job has stopped running, and now counts as dormant."
		}
		e.found.stops[n.ID.String()] = s
		return nil
	})
	e.note("", false, slices.Concat(gaps, more, index.Gaps))
	for i, id := range e.open {
		e.found.stops[id.String()] = e.found.stops[resolved[i].String()]
	}
	return err
}

// stopOf returns why the cause of an incident that is over had stopped by then, or "". A test of a data store does not
// depend on its writers.
func (r *reconciler) stopOf(u *update) string {
	s := r.found.stops[u.Message.Node.ID]
	if s.since > u.Until || s.ofWriters && u.Message.Event == catalog.FailedTest {
		return ""
	}
	return s.reason
}
