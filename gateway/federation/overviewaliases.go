package federation

import (
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// A region does not know that its name for an address or a topic is an alias of another region's node. So the flows of
// such nodes are taken out of the overviews of the regions, and counted as the gateway sees them.

// remoteAliases are the nodes that have such an alias.
type remoteAliases struct {
	nodes []graph.ID
	// parts has what these nodes are in each region, and isAlias those parts that are such aliases.
	parts   map[*region][]graph.ID
	isAlias map[graph.ID]bool
}

func (v *federatedView) findRemoteAliases(ctx context.Context) (a remoteAliases, gaps []view.Gap, err error) {
	names := v.index.RemoteTargets()
	if gaps, err = v.Nodes(ctx, names, view.WantBrief, func(view.Node) error { return nil }); err != nil {
		return a, nil, err
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	a.parts, a.isAlias = map[*region][]graph.ID{}, map[graph.ID]bool{}
	for _, name := range names {
		if node := v.nodeID(name); node != name {
			a.nodes, a.isAlias[name] = append(a.nodes, node), true
		}
	}
	a.nodes = graph.SortedSet(a.nodes)
	for _, node := range a.nodes {
		for _, part := range v.regionNodes(v.entry(node)) {
			a.parts[part.region] = append(a.parts[part.region], part.entry.id)
		}
	}
	return a, gaps, nil
}

// without returns the overview of a region without the aliases, and without the flows of the nodes.
func (a *remoteAliases) without(
	ctx context.Context, r *region, opened walk.PartialWalker, o *view.Overview,
) (*view.Overview, error) {
	if len(a.parts[r]) == 0 || len(o.Containers) == 0 {
		return o, nil
	}
	own, err := flowsAround(ctx, opened, a.parts[r], func(view.Flow) bool { return true })
	if err != nil {
		return nil, err
	}
	m := overviewMerger{flows: map[[2]int]int{}}
	m.add(o, func(c view.Container) view.Container { return c })
	m.addFlows(own, -1)
	for id, c := range own.containers {
		if a.isAlias[id] {
			n := m.Number(c)
			m.Containers[n].DataStores--
		}
	}
	maps.DeleteFunc(m.flows, func(_ [2]int, n int) bool { return n <= 0 })
	rest := m.Overview(m.flows)
	rest.Gaps = mergeGaps(slices.Clone(o.Gaps), own.gaps)
	return rest, nil
}

// countedFlows has the number of flows between pairs of data stores, and the containers of these.
type countedFlows struct {
	counts     map[[2]graph.ID]int
	containers map[graph.ID]view.Container
	gaps       []view.Gap
}

// flowsAround counts those flows from and to some data stores that selects returns true for.
func flowsAround(
	ctx context.Context, v view.View, stores []graph.ID, selects func(view.Flow) bool,
) (c countedFlows, _ error) {
	if len(stores) == 0 {
		return c, nil
	}
	stores = graph.SortedSet(slices.Clone(stores))
	c.counts, c.containers = map[[2]graph.ID]int{}, map[graph.ID]view.Container{}
	down, err := view.TableFlows(ctx, v, stores, graph.Downstream, func(f view.Flow) {
		if selects(f) {
			c.counts[[2]graph.ID{f.From, f.To}]++
		}
	})
	if err != nil {
		return c, err
	}
	up, err := view.TableFlows(ctx, v, stores, graph.Upstream, func(f view.Flow) {
		f.From, f.To = f.To, f.From
		if _, counted := slices.BinarySearchFunc(stores, f.From, graph.ID.Compare); !counted && selects(f) {
			c.counts[[2]graph.ID{f.From, f.To}]++
		}
	})
	if err != nil {
		return c, err
	}

	var ids []graph.ID
	for ends := range c.counts {
		ids = append(ids, ends[:]...)
	}
	gaps, err := v.Nodes(ctx, graph.SortedSet(ids), view.WantBrief, func(n view.Node) error {
		path := view.ContainerPath(n.Name)
		c.containers[n.ID] = view.Container{Region: n.Name.Region, Namespace: n.Name.Namespace, Path: path}
		return nil
	})
	c.gaps = mergeGaps(mergeGaps(down, up), gaps)
	return c, err
}

// flows counts the flows of the nodes, but for those of global tables. A caller reports its flow under both the address
// and the endpoint, which counts once.
func (a *remoteAliases) flows(ctx context.Context, v view.View) (countedFlows, error) {
	seen := map[view.Flow]bool{}
	return flowsAround(ctx, v, a.nodes, func(f view.Flow) bool {
		key := view.Flow{From: f.From, To: f.To, Contribution: f.Contribution}
		isNew := !seen[key]
		seen[key] = true
		return isNew && f.Via.IsZero()
	})
}

// addFlows adds flows, or subtracts them if sign is -1.
func (m *overviewMerger) addFlows(c countedFlows, sign int) {
	numbers := map[graph.ID]int{}
	for _, id := range slices.SortedFunc(maps.Keys(c.containers), graph.ID.Compare) {
		numbers[id] = m.Number(c.containers[id])
	}
	for ends, n := range c.counts {
		from, hasFrom := numbers[ends[0]]
		to, hasTo := numbers[ends[1]]
		if hasFrom && hasTo {
			m.flows[[2]int{from, to}] += sign * n
		}
	}
}
