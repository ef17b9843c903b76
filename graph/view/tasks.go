package view

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// maxTaskCandidates is how many processes each search of Tasks examines.
const maxTaskCandidates = 5000

// Tasks returns the descendants of a process that writes no data store itself, such as the tasks of a DAG and the jobs
// that these start. It returns none for any other node. cut is set if some may be missing because there are too many.
func Tasks(ctx context.Context, v View, parent *Node) (tasks []graph.ID, cut bool, gaps []Gap, _ error) {
	if parent.ID.Kind() != graph.ProcessKind {
		return nil, false, nil, nil
	}
	if written, gaps, err := Uses(ctx, v, []graph.ID{parent.ID}, graph.Downstream); err != nil || len(written) > 0 {
		return nil, false, gaps, err
	}

	// Each region finds the descendants of its own name for the parent. The search by name adds those whose chain of
	// parents crosses a border.
	queries := []SearchQuery{{Ancestor: parent.ID}}
	names, regions := []graph.ID{parent.ID}, []string{parent.Name.Region}
	for _, alias := range parent.Aliases {
		names = append(names, alias.ID())
		if !slices.Contains(regions, alias.Region) {
			queries, regions = append(queries, SearchQuery{Ancestor: alias.ID()}), append(regions, alias.Region)
		}
	}
	var candidates []graph.ID
	for _, q := range append(queries, SearchQuery{Text: parent.Name.Name}) {
		if q.Ancestor.IsZero() && len(candidates) == 0 {
			return nil, false, gaps, nil
		}
		q.Processes, q.Limit = true, maxTaskCandidates
		page, err := v.Search(ctx, q)
		if err != nil {
			return nil, false, nil, err
		}
		candidates, cut, gaps = append(candidates, page.IDs...), cut || page.Next != "", append(gaps, page.Gaps...)
	}
	tasks, more, err := descendants(ctx, v, names, graph.SortedSet(candidates))
	return tasks, cut, append(gaps, more...), err
}

// descendants returns those of some processes whose chain of parents leads to one of some names.
func descendants(ctx context.Context, v View, names, among []graph.ID) (found []graph.ID, _ []Gap, _ error) {
	children := map[graph.ID][]graph.ID{}
	gaps, err := v.Contributions(ctx, among, func(c plan.Version) error {
		if c.Content != nil && !c.Content.Parent.IsZero() {
			id := c.Content.Parent.ID()
			children[id] = append(children[id], c.Record.Subject.ID())
		}
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	for queue := slices.Clip(names); len(queue) > 0; queue = queue[1:] {
		for _, name := range children[queue[0]] {
			child, err := v.Resolve(ctx, name)
			if err != nil {
				return nil, nil, err
			}
			if !slices.Contains(names, child) {
				found, queue = append(found, child), append(queue, name, child)
			}
		}
		delete(children, queue[0]) // parents may form a cycle
	}
	return graph.SortedSet(found), gaps, nil
}
