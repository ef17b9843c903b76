package reconcile

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/doubt"
	"headwater/region/internal/fault"
)

const (
	// smallBacklog is the number of pending nodes up to which it is worth waiting a moment for them. With more, the
	// region is catching up with many events.
	smallBacklog = 2 * batchSize
	// queryWait is how long an answer that touches pending nodes waits for them. Mostly nothing follows from them, and
	// the answer needs no doubt.
	queryWait = 250 * time.Millisecond
	// maxSampled is how many pending nodes are looked at for an answer about the whole graph.
	maxSampled = 200
)

// Backlog returns what answers need to know about the pending work, for a region with a name.
func (r *Reconciler) Backlog(region string) doubt.Backlog {
	r.mu.Lock()
	defer r.mu.Unlock()
	last := max(r.replayEnd, r.followUps.last())
	quiet := doubt.Quiet{From: last, Through: r.settled}
	return doubt.Backlog{Region: region, Quiet: quiet, Deriving: last > r.applied, Defined: r.defined, Find: r.Find}
}

// mayRedefine reports whether a refresh may change the priority or the deadline in the facets of a job.
func mayRedefine(r plan.Refresh) bool {
	return slices.ContainsFunc(r.Observed, func(o graph.Observation) bool {
		isRun := r.Record != nil && !isDefinition(r.Key.Origin)
		return o.Name.Kind == graph.ProcessKind && (!isRun || bytes.Contains(o.Facets, []byte(`"priority"`)) ||
			bytes.Contains(o.Facets, []byte(`"deadline"`)))
	})
}

// WaitBriefly waits at most for a time until an offset is settled. It returns at once if many nodes are pending. The
// result is the position that has been applied, or 0.
func (r *Reconciler) WaitBriefly(ctx context.Context, offset uint64, most time.Duration) (applied uint64) {
	if r.Pending() > smallBacklog {
		return 0
	}
	ctx, cancel := context.WithTimeout(ctx, most)
	defer cancel()
	applied, _ = r.WaitSettled(ctx, offset) // the caller goes on either way
	return applied
}

// Find returns the nodes of an answer whose flows may be other than they will be once the view's position is settled.
func (r *Reconciler) Find(ctx context.Context, q doubt.PendingQuery) (found doubt.PendingNodes, err error) {
	// A batch can be read a moment before it is registered.
	err = r.waitApplied(ctx, min(q.Position, r.logEnd()))
	if err != nil || r.Backlog("").Quiet.Has(q.Position) {
		return found, err
	}
	found, err = r.find(ctx, q)
	if err != nil || !found.Any() || r.Settled() >= q.Position || r.Pending() > smallBacklog {
		return found, err
	}
	r.WaitBriefly(ctx, q.Position, queryWait)
	return r.find(ctx, q)
}

func (r *Reconciler) logEnd() uint64 {
	_, last := r.options.Log.Bounds()
	return last
}

// A candidate is a pending node that an answer depends on.
type candidate struct {
	stage *stage
	item
}

func (r *Reconciler) find(ctx context.Context, q doubt.PendingQuery) (found doubt.PendingNodes, err error) {
	// The view is opened first, so it has no conclusion that is not among the follow-ups.
	err = r.read(ctx, func(v view.View) error {
		near, err := neighbourhood(ctx, v, q)
		if err != nil {
			return err
		}
		names, candidates, all := r.pendingAmong(near, q)

		for _, c := range candidates {
			if all || len(names) >= doubt.MaxNodes {
				break
			}
			matters := true
			if c.stage.matters != nil {
				matters, err = c.stage.matters(ctx, v, c.item)
			}
			if err != nil && !fault.IsDamaged(err) {
				return err
			}
			if matters {
				names = append(names, c.id)
			}
		}

		found.All = all || q.Everything && len(names) > 0
		for _, name := range names {
			if node, ok := near[name]; ok {
				found.Nodes = append(found.Nodes, node)
			}
		}
		found.Nodes = graph.SortedSet(found.Nodes)
		return nil
	})
	return found, err
}

// pendingAmong looks up the names near an answer. It returns those that follow-ups change after the answer's position,
// and those that wait to be examined. all is set if any node may be concerned.
func (r *Reconciler) pendingAmong(
	near map[graph.ID]graph.ID, q doubt.PendingQuery,
) (changed []graph.ID, candidates []candidate, all bool) {
	names := slices.SortedFunc(maps.Keys(near), graph.ID.Compare)
	r.mu.Lock()
	defer r.mu.Unlock()
	if q.Position < max(r.replayEnd, r.followUps.forgotten) {
		return nil, nil, true
	}

	for _, u := range r.followUps.after(q.Position) {
		for _, id := range u.nodes {
			if _, isNear := near[id]; u.cause <= q.Position && (isNear || q.Everything) {
				changed = append(changed, id)
			}
		}
	}

	for _, s := range r.stages {
		for _, nodes := range [...]map[graph.ID]work{s.pending, s.examining} {
			w, isPending := nodes[everything]
			if isPending && w.cause <= q.Position || q.Everything && len(nodes) > maxSampled {
				return nil, nil, true
			}
			if q.Everything {
				names = slices.Collect(maps.Keys(nodes))
			}
			for i := 0; i < len(names) && len(nodes) > 0; i++ {
				if w, ok := nodes[names[i]]; ok && w.cause <= q.Position {
					candidates = append(candidates, candidate{s, item{names[i], w.reason}})
				}
			}
		}
	}
	return changed, candidates, false
}

// neighbourhood returns the names whose examination can change the flows that an answer rests on, each with the node of
// the answer that it leads back to. These are its own nodes, the jobs and data stores one hop further, and the other
// writers of what those jobs write: a new writer can make an old one history.
func neighbourhood(ctx context.Context, v view.View, q doubt.PendingQuery) (map[graph.ID]graph.ID, error) {
	near := map[graph.ID]graph.ID{}
	var failed error
	step := func(from []graph.ID, dir graph.Direction) (to []graph.ID) {
		query := view.FlowQuery{Layer: graph.UseLayer, Dir: dir, FromDeleted: true}
		_, err := v.Flows(ctx, graph.SortedSet(from), query, func(flows []view.Flow) error {
			for _, f := range flows {
				if _, known := near[f.To]; !known {
					near[f.To] = near[f.From]
				}
				to = append(to, f.To)
			}
			return nil
		})
		failed = cmp.Or(failed, err)
		return to
	}
	stores := func(names []graph.ID) (stores []graph.ID) {
		for _, name := range names {
			node, err := v.Resolve(ctx, name)
			failed = cmp.Or(failed, err)
			near[node] = name
			if node.Kind() == graph.DataStoreKind {
				stores = append(stores, node)
			}
		}
		return stores
	}

	read, written := stores(q.Readers), stores(q.Writers)
	outputs := step(step(read, graph.Downstream), graph.Downstream)
	step(step(written, graph.Upstream), graph.Upstream)
	step(slices.Concat(read, outputs), graph.Upstream)

	// Work is pending under the names that were reported.
	for _, node := range slices.Collect(maps.Keys(near)) {
		names, err := view.NodeNamesOf(ctx, v, node)
		if err != nil {
			return nil, err
		}
		for _, name := range names.Names {
			near[name] = near[node]
		}
	}
	return near, failed
}
