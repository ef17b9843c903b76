package view

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
)

// maxTaskCandidates is how many processes each search of Tasks examines.
const maxTaskCandidates = 5000

// Tasks returns the descendants of a process that uses no data store itself, such as the tasks of a DAG. It returns
// none for any other node.
//
// Only children name their parent, so they are searched among the processes that have its name in theirs, and among
// those of its namespace. cut is set if some may be missing because there are too many of these.
func Tasks(ctx context.Context, v View, parent *Node) (tasks []graph.ID, cut bool, gaps []Gap, _ error) {
	if parent.ID.Kind() != graph.ProcessKind {
		return nil, false, nil, nil
	}
	for _, dir := range []graph.Direction{graph.Downstream, graph.Upstream} {
		if used, gaps, err := Uses(ctx, v, []graph.ID{parent.ID}, dir); err != nil || len(used) > 0 {
			return nil, false, gaps, err
		}
	}

	// A producer that names some tasks after their parent names all of them so, which spares the wider search.
	for _, q := range []SearchQuery{{Text: parent.Name.Name}, {Namespace: parent.Name.Namespace}} {
		q.Processes, q.Limit = true, maxTaskCandidates
		page, err := v.Search(ctx, q)
		if err != nil {
			return nil, false, nil, err
		}
		found, more, err := descendants(ctx, v, parent, page.IDs)
		tasks, cut, gaps = found, page.Next != "", append(append(gaps, page.Gaps...), more...)
		if err != nil || len(tasks) > 0 {
			return tasks, cut, gaps, err
		}
	}
	return nil, cut, gaps, nil
}

// descendants returns those of some processes whose chain of parents leads to a node.
func descendants(ctx context.Context, v View, parent *Node, among []graph.ID) (found []graph.ID, _ []Gap, _ error) {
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
	queue := []graph.ID{parent.ID}
	for _, alias := range parent.Aliases {
		queue = append(queue, alias.ID())
	}
	for ; len(queue) > 0; queue = queue[1:] {
		for _, name := range children[queue[0]] {
			child, err := v.Resolve(ctx, name)
			if err != nil {
				return nil, nil, err
			}
			if child != parent.ID {
				found, queue = append(found, child), append(queue, name, child)
			}
		}
		delete(children, queue[0]) // parents may form a cycle
	}
	return graph.SortedSet(found), gaps, nil
}
