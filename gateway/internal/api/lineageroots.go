package api

import (
	"context"
	"slices"

	"golang.org/x/sync/errgroup"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// maxRoots is the number of roots that a lineage may have.
const maxRoots = 100

// findRoots returns the roots of a lineage, or the error of the first that is not found.
func (s *session) findRoots(
	ctx context.Context, v *sharedView, of []NodeRef, q *walk.LineageQuery, want view.Want,
) (roots []*view.Node, _ []view.Gap, _ error) {
	if len(of) == 1 {
		s.prefetch(v, of[0], q, want)
		root, gaps, err := s.findNode(ctx, v, "of", of[0], want)
		return []*view.Node{root}, gaps, err
	}
	found, gaps, err := s.findNodes(ctx, v, of, elementOf, want)
	for i, f := range found {
		if f.err != nil {
			return nil, nil, s.withPending(ctx, v, s.withMentions(ctx, of[i], f.err))
		}
		roots = append(roots, f.node)
	}
	return roots, gaps, err
}

// setRoots sets the roots of a walk, each with its tasks. cut is set if tasks may be missing.
func setRoots(
	ctx context.Context, v *sharedView, q *walk.LineageQuery, roots []*view.Node,
) (cut bool, gaps []view.Gap, _ error) {
	if len(roots) > 1 {
		if err := prefetchRoots(ctx, v, q, roots); err != nil {
			return false, nil, err
		}
	}
	tasks, err := tasksOfAll(ctx, v.View, roots)
	if err != nil {
		return false, nil, err
	}
	for i, root := range roots {
		cut, gaps = cut || tasks[i].cut, append(gaps, tasks[i].gaps...)
		q.Roots = append(q.Roots, walk.Root{ID: root.ID, Tasks: tasks[i].ids, Deleted: root.Deleted != 0})
	}
	return cut, gaps, nil
}

// foundTasks are the results of view.Tasks.
type foundTasks struct {
	ids  []graph.ID
	cut  bool
	gaps []view.Gap
}

// maxTaskSearches is for how many processes a gateway asks the regions at a time.
const maxTaskSearches = 32

// tasksOfAll returns the tasks of each of some nodes, which may be nil.
func tasksOfAll(ctx context.Context, v view.View, nodes []*view.Node) ([]foundTasks, error) {
	found := make([]foundTasks, len(nodes))
	var searches errgroup.Group
	searches.SetLimit(maxTaskSearches)
	_, remote := v.(walk.RemoteView)
	for i, n := range nodes {
		if n == nil || n.ID.Kind() != graph.ProcessKind {
			continue
		}
		search := func() (err error) {
			found[i].ids, found[i].cut, found[i].gaps, err = view.Tasks(ctx, v, n)
			return err
		}
		if remote && len(nodes) > 1 {
			searches.Go(search)
		} else if err := search(); err != nil {
			return nil, err
		}
	}
	return found, searches.Wait()
}

// prefetchRoots fetches in batches what a gateway would otherwise ask the regions for root by root.
func prefetchRoots(ctx context.Context, v *sharedView, q *walk.LineageQuery, roots []*view.Node) error {
	var ids []graph.ID
	for _, root := range roots {
		ids = append(ids, root.ID)
	}
	whole, ids := v.unrestricted(ids...)
	if err := prefetchUses(ctx, whole, ids); err != nil {
		return err
	}
	if _, remote := whole.(walk.RemoteView); !remote || v.restricted == nil {
		return nil
	}

	// The view of a restricted reader fetches one hop at a time.
	ahead := walk.LineageQuery{
		Direction: q.Direction, Granularity: q.Granularity, Depth: q.Depth, Kinds: q.Kinds, Limit: q.Limit,
		NodesOnly: true,
	}
	for _, id := range ids {
		ahead.Roots = append(ahead.Roots, walk.Root{ID: id})
	}
	_, err := walk.Lineage(ctx, whole, ahead)
	return err
}

// prefetchUses has a view of remote regions fetch what the processes among some nodes read and write.
func prefetchUses(ctx context.Context, v view.View, ids []graph.ID) error {
	processes := slices.DeleteFunc(slices.Clone(ids), func(id graph.ID) bool { return id.Kind() != graph.ProcessKind })
	if _, remote := v.(walk.RemoteView); !remote || len(processes) == 0 {
		return nil
	}
	processes = graph.SortedSet(processes)
	for _, dir := range []graph.Direction{graph.Downstream, graph.Upstream} {
		if _, _, err := view.Uses(ctx, v, processes, dir); err != nil {
			return err
		}
	}
	return nil
}
