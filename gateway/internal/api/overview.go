package api

import (
	"context"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/doubt"
)

// An overview collects what Query.overview shows.
type overview struct {
	*groupTree
	view *sharedView
	gaps []view.Gap
	// shownStores are the data stores of open groups that are shown.
	shownStores map[graph.ID]bool
}

// Overview implements the GraphQL field Query.overview.
func (q *query) Overview(ctx context.Context, by GroupBy, open []string, limit int) (*Overview, error) {
	if !byContainer(by) {
		return nil, badInput("by: the overview can't be grouped by %s; the groups of a lineage can", by)
	}
	if _, err := checkFirst(&limit, 0); err != nil {
		return nil, err
	}
	s := sessionOf(ctx)
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	readCtx, cancel := s.readContext(ctx)
	defer cancel()
	found, err := v.Overview(readCtx)
	if err != nil {
		return nil, fmt.Errorf("overview: %w", err)
	}
	o := overview{groupTree: newGroupTree(by, open), view: v, gaps: found.Gaps, shownStores: map[graph.ID]bool{}}
	stores, err := o.add(readCtx, found, limit)
	if err != nil {
		return nil, fmt.Errorf("overview: %w", err)
	}
	list, more, err := newNodeList(readCtx, s, v, selected(ctx).at("dataStores"), stores)
	if err != nil {
		return nil, fmt.Errorf("overview: %w", err)
	}
	grouped := o.graph()
	answer := &Overview{Groups: grouped.Groups, Flows: grouped.Flows, DataStores: []*dataStore{}, Gaps: s.gapPointers(v.gaps, o.gaps, more)}
	for _, id := range stores {
		answer.DataStores = append(answer.DataStores, &dataStore{list.get(id, nil)})
	}
	answer.Complete = len(answer.Gaps) == 0
	answer.Doubts, answer.Certain, err = s.doubts(ctx, v, basis{complete: answer.Complete, gaps: gapValues(answer.Gaps), Scope: doubt.Scope{Everything: true}})
	return answer, err
}

// add adds the containers and their flows, and returns the data stores of open groups, up to limit.
func (o *overview) add(ctx context.Context, found *view.Overview, limit int) ([]graph.ID, error) {
	paths := make([]groupPath, len(found.Containers))
	inUse := make([]bool, len(found.Containers))
	for _, f := range found.Flows {
		inUse[f.From], inUse[f.To] = true, true
	}
	for i := range found.Containers {
		if paths[i] = containerGroups(&found.Containers[i]); inUse[i] {
			o.groupTree.add(paths[i])
		}
	}
	groups := make([]string, len(paths))
	var stores []graph.ID
	for i := range paths {
		if !inUse[i] {
			continue
		}
		group, open := o.shown(paths[i])
		groups[i] = group.id()
		count := found.Containers[i].DataStores
		if open {
			members, err := o.members(ctx, &found.Containers[i], limit-len(stores))
			if err != nil {
				return nil, err
			}
			stores = append(stores, members...)
			count = max(0, count-len(members))
		}
		if count > 0 || !open {
			o.count(group, count, open)
		}
	}
	for _, f := range found.Flows {
		o.flows[[2]string{groups[f.From], groups[f.To]}] += f.Flows
	}
	return stores, o.moveFlows(ctx, stores)
}

// members returns data stores of a container that have flows.
func (o *overview) members(ctx context.Context, c *view.Container, limit int) (members []graph.ID, err error) {
	search := view.SearchQuery{Text: c.Member("").Name, Namespace: c.Namespace, DataStores: true, Limit: limit}
	for limit > 0 {
		page, err := o.view.Search(ctx, search)
		if err != nil {
			return nil, err
		}
		o.gaps = append(o.gaps, page.Gaps...)
		var found []graph.ID
		if _, err := o.view.Nodes(ctx, slices.SortedFunc(slices.Values(page.IDs), graph.ID.Compare), view.WantBrief, func(n view.Node) error {
			if n.Name.Region == c.Region && slices.Equal(view.ContainerPath(n.Name), c.Path) {
				found = append(found, n.ID)
			}
			return nil
		}); err != nil {
			return nil, err
		}
		withFlows := map[graph.ID]bool{}
		for _, dir := range []graph.Direction{graph.Downstream, graph.Upstream} {
			if err := o.eachFlow(ctx, found, dir, func(id, _ graph.ID) { withFlows[id] = true }); err != nil {
				return nil, err
			}
		}
		for _, id := range page.IDs { // in the order of names
			if withFlows[id] && len(members) < limit {
				members = append(members, id)
				o.shownStores[id] = true
			}
		}
		// Names that begin with the text come first.
		if search.After = page.Next; page.Next == "" || len(found) == 0 || len(members) == limit {
			break
		}
	}
	return members, nil
}

// eachFlow calls f for each flow of data stores in a direction.
func (o *overview) eachFlow(ctx context.Context, ids []graph.ID, dir graph.Direction, f func(id, other graph.ID)) error {
	gaps, err := view.TableFlows(ctx, o.view, ids, dir, func(flow view.Flow) { f(flow.From, flow.To) })
	o.gaps = append(o.gaps, gaps...)
	return err
}

// moveFlows moves the flows of data stores that are shown from their groups to them.
func (o *overview) moveFlows(ctx context.Context, stores []graph.ID) error {
	if len(stores) == 0 {
		return nil
	}
	flows := map[[2]graph.ID]int{}
	if err := o.eachFlow(ctx, stores, graph.Downstream, func(id, to graph.ID) { flows[[2]graph.ID{id, to}]++ }); err != nil {
		return err
	}
	if err := o.eachFlow(ctx, stores, graph.Upstream, func(id, from graph.ID) {
		if !o.shownStores[from] {
			flows[[2]graph.ID{from, id}]++
		}
	}); err != nil {
		return err
	}
	var ids []graph.ID
	for ends := range flows {
		ids = append(ids, ends[:]...)
	}
	slices.SortFunc(ids, graph.ID.Compare)
	groups := map[graph.ID]string{}
	gaps, err := o.view.Nodes(ctx, slices.Compact(ids), view.WantBrief, func(n view.Node) error {
		group, _ := o.shown(nodeGroups(o.by, &n))
		groups[n.ID] = group.id()
		return nil
	})
	o.gaps = append(o.gaps, gaps...)
	if err != nil {
		return err
	}
	shown := func(id graph.ID) string {
		if o.shownStores[id] {
			return id.String()
		}
		return groups[id]
	}
	for ends, n := range flows {
		if from, to := shown(ends[0]), shown(ends[1]); from != "" && to != "" {
			o.flows[[2]string{groups[ends[0]], groups[ends[1]]}] -= n
			o.flows[[2]string{from, to}] += n
		}
	}
	return nil
}
