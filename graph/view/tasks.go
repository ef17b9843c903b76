package view

import (
	"cmp"
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

const (
	// maxTaskCandidates is how many processes each search of Tasks examines.
	maxTaskCandidates = 5000
	// usualTasks is the length of its first page, which is enough for most parents.
	usualTasks = 200
)

// Tasks returns the descendants of a process, such as the tasks of a DAG and the jobs that these start.
// It returns none for any other node. cut is set if some may be missing because there are too many.
func Tasks(ctx context.Context, v View, parent *Node) (tasks []graph.ID, cut bool, gaps []Gap, _ error) {
	if parent.ID.Kind() != graph.ProcessKind {
		return nil, false, nil, nil
	}

	// A search follows the chains of parents within each region. They cross a border at a job that spans regions.
	var candidates []graph.ID
	visited := map[graph.ID]bool{parent.ID: true}
	for parents := []Node{*parent}; len(parents) > 0; {
		known := len(candidates)
		for i := range parents {
			page, err := searchTasks(ctx, v, &parents[i])
			if err != nil {
				return nil, false, nil, err
			}
			candidates, cut, gaps = append(candidates, page.IDs...), cut || page.Next != "", append(gaps, page.Gaps...)
		}
		candidates = graph.SortedSet(candidates)
		if len(candidates) == known {
			break
		}

		// A gateway resolves only those aliases of a job that it has been asked for.
		nodeOf, spanning := map[graph.ID]graph.ID{}, map[graph.ID]Node{}
		missing, err := v.Nodes(ctx, append(slices.Clip(candidates), parent.ID), 0, func(n Node) error {
			for _, alias := range n.Aliases {
				nodeOf[alias.ID()] = n.ID
				if alias.Region != n.Name.Region {
					spanning[n.ID] = n
				}
			}
			return nil
		})
		if err != nil {
			return nil, false, nil, err
		}
		found, more, err := descendants(ctx, v, []graph.ID{parent.ID}, candidates, nodeOf)
		if err != nil {
			return nil, false, nil, err
		}
		tasks, gaps, parents = found, slices.Concat(gaps, missing, more), nil
		for _, id := range tasks {
			if n, ok := spanning[id]; ok && !visited[id] {
				visited[id], parents = true, append(parents, n)
			}
		}
	}
	return tasks, cut, gaps, nil
}

// searchTasks returns the descendants that a process has in its regions, and perhaps other processes.
func searchTasks(ctx context.Context, v View, parent *Node) (SearchPage, error) {
	q := SearchQuery{Ancestor: parent.ID, Processes: true, Limit: usualTasks}
	page, err := v.Search(ctx, q)
	if err != nil || page.Next == "" {
		return page, err
	}

	// A region of an earlier release ignores Ancestor, so it finds the parent too. Only the name narrows its search.
	q.Text, q.Limit = parent.Name.Name, maxTaskCandidates
	page, err = v.Search(ctx, q)
	if err != nil || slices.Contains(page.IDs, parent.ID) {
		return page, err
	}
	q.Text = ""
	return v.Search(ctx, q)
}

// descendants returns those of some processes whose chain of parents leads to one of some names. nodeOf has aliases
// of these processes.
func descendants(
	ctx context.Context, v View, names, among []graph.ID, nodeOf map[graph.ID]graph.ID,
) (found []graph.ID, _ []Gap, _ error) {
	children := map[graph.ID][]graph.ID{}
	gaps, err := v.Contributions(ctx, among, func(c plan.Version) error {
		if c.Content != nil && !c.Content.Parent.IsZero() {
			id := c.Content.Parent.ID()
			id = cmp.Or(nodeOf[id], id)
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
