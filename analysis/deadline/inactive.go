package deadline

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/jobs/jobstate"
)

// dropInactiveWriters removes the dormant and one-off writers from the inputs of each data store that has an active
// one. Only writers with runs count: a file that merely creates a table does not keep it filled.
func (c *chains) dropInactiveWriters(ctx context.Context, v view.View) error {
	writers := map[int][]int{}
	var jobs []graph.ID
	for node, inputs := range c.Inputs {
		if len(inputs) < 2 || c.IDs[node].Kind() != graph.DataStoreKind {
			continue
		}
		for _, input := range inputs {
			if h := c.histories[c.IDs[input]]; h != nil && len(h.Runs) > 0 {
				writers[node], jobs = append(writers[node], input), append(jobs, c.IDs[input])
			}
		}
	}
	index := jobstate.NewIndex(v)
	if err := index.Load(ctx, jobs); err != nil {
		return err
	}
	c.gaps = append(c.gaps, index.Gaps...)
	for store, list := range writers {
		hasStopped := func(writer int) bool {
			state := index.Job(c.IDs[writer]).Flow(graph.ID{}, c.IDs[store])
			return !state.IsActive() && max(state.Since, state.LastRun) <= c.now.UnixNano()
		}
		if len(slices.DeleteFunc(list, hasStopped)) > 0 {
			c.Inputs[store] = slices.DeleteFunc(c.Inputs[store], hasStopped)
		}
	}
	return nil
}

// findEnded notes the cores that are jobs which have ended.
func (c *chains) findEnded(ctx context.Context, v view.View, roots []graph.ID) error {
	missing := slices.DeleteFunc(slices.Clone(roots), func(id graph.ID) bool {
		node, _ := c.Index(id)
		return id.Kind() != graph.ProcessKind || c.Nodes[node] != nil
	})
	if len(missing) == 0 {
		return nil
	}
	c.ended = map[graph.ID]bool{}
	gaps, err := v.Nodes(ctx, missing, 0, func(n view.Node) error {
		c.ended[n.ID] = n.Deleted != 0
		return nil
	})
	c.gaps = append(c.gaps, gaps...)
	return err
}
