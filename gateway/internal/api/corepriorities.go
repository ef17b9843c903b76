package api

import (
	"context"
	"encoding/json"
	"slices"

	"headwater/analysis/affected"
	"headwater/analysis/deadline"
	"headwater/gateway/core"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/runs"
)

// corePriorities returns the priorities of the core nodes in a result; 0 is the highest. A node is core if the catalog marks it, and
// so is a task whose definition has a priority.
func (s *session) corePriorities(ctx context.Context, v *sharedView, r *affected.Result) (map[graph.ID]int, []view.Gap, error) {
	tasks := tasksOf(r)
	found, err := memoize(ctx, s, v, len(tasks)*idSize, func(ctx context.Context, s *session, v *sharedView) (coreNodes, error) {
		return s.findCores(ctx, v, tasks)
	})
	priorities := map[graph.ID]int{}
	for _, c := range found.Nodes {
		priorities[c.ID] = c.Priority
	}
	return priorities, found.Gaps, err
}

// tasksOf returns the processes that make the flows of a result, sorted.
func tasksOf(r *affected.Result) (tasks []graph.ID) {
	for _, f := range r.Flows {
		if f.Task.Kind() == graph.ProcessKind {
			tasks = append(tasks, f.Task)
		}
	}
	return slices.Clone(graph.SortedSet(tasks))
}

// coreNodes lists nodes with a priority. Of several for one node, the last counts.
type coreNodes struct {
	Nodes []coreNode
	Gaps  []view.Gap
}

type coreNode struct {
	ID       graph.ID
	Priority int
}

// findCores returns those among some tasks, and then those of the catalog.
func (s *session) findCores(ctx context.Context, v *sharedView, tasks []graph.ID) (coreNodes, error) {
	readCtx := s.dependOnDefinitions(ctx)
	whole, ids := v.unrestricted(tasks...)
	found, err := coreTasks(readCtx, whole, slices.Clone(ids))

	// A policy searches every facet for secrets, so it gets only the few that matter.
	if err == nil && v.restricted != nil {
		ids = nil
		for _, c := range found.Nodes {
			ids = append(ids, c.ID)
		}
		var visible coreNodes
		visible, err = coreTasks(readCtx, v, ids)
		found.Nodes = visible.Nodes
	}
	if err != nil {
		return found, err
	}

	declared, err := core.DeclaredWithHistory(ctx, v, s.past(), s.catalogState(ctx))
	slices.SortFunc(declared, func(a, b deadline.Core) int { return b.Priority - a.Priority })
	for _, c := range declared {
		found.Nodes = append(found.Nodes, coreNode{c.Node, c.Priority})
	}
	return found, err
}

// coreTasks returns those of some tasks whose definitions make them core, sorted.
func coreTasks(ctx context.Context, v view.View, tasks []graph.ID) (found coreNodes, err error) {
	found.Gaps, err = v.Nodes(ctx, tasks, view.WantObserved, func(n view.Node) error {
		var plan runs.Plan
		if facet := n.Observed["task"]; facet != nil && json.Unmarshal(facet, &plan) == nil {
			if p, ok := core.TaskPriority(plan); ok {
				found.Nodes = append(found.Nodes, coreNode{n.ID, p})
			}
		}
		return nil
	})
	slices.SortFunc(found.Nodes, func(a, b coreNode) int { return a.ID.Compare(b.ID) })
	return found, err
}
