package view

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// maxTaskCandidates is how many processes each search of Tasks examines.
const maxTaskCandidates = 5000

// Tasks returns the descendants of a process, such as the tasks of a DAG and the jobs that these start.
// It returns none for any other node. cut is set if some may be missing because there are too many.
func Tasks(ctx context.Context, v View, parent *Node) (tasks []graph.ID, cut bool, gaps []Gap, _ error) {
	if parent.ID.Kind() != graph.ProcessKind {
		return nil, false, nil, nil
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

	// Few jobs that write have children, so their answers should not depend on regions that do not know them.
	written, gaps, err := Uses(ctx, v, []graph.ID{parent.ID}, graph.Downstream)
	if err != nil {
		return nil, false, nil, err
	}
	if len(written) > 0 {
		if found, more, err := hasChildren(ctx, v, parent); err != nil || !found {
			return nil, false, append(gaps, more...), err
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

// hasChildren reports whether a process has children in one of the regions in which it has a name.
func hasChildren(ctx context.Context, v View, parent *Node) (found bool, gaps []Gap, _ error) {
	asked := map[string]bool{}
	for i, name := range append([]graph.Name{parent.Name}, parent.Aliases...) {
		if asked[name.Region] {
			continue
		}
		asked[name.Region] = true
		q := SearchQuery{Ancestor: parent.ID, Region: name.Region, Processes: true, Limit: 1}
		if i > 0 {
			q.Ancestor = name.ID()
		}
		page, err := v.Search(ctx, q)
		if err != nil {
			return false, nil, err
		}
		gaps = append(gaps, page.Gaps...)
		if len(page.IDs) == 0 {
			continue
		}

		// A region of an earlier release ignores Ancestor, so it also finds children of a job that does not exist.
		name.Name += "\x00"
		q.Ancestor = name.ID()
		if page, err = v.Search(ctx, q); err != nil || len(page.IDs) == 0 {
			return err == nil, gaps, err
		}
	}
	return false, gaps, nil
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
