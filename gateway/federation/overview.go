package federation

import (
	"context"
	"slices"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// Overview implements view.View. A container belongs to the region that the catalog says for its data stores. Aliases of
// single data stores are not applied, except for those of remote names. Global tables are.
func (v *federatedView) Overview(ctx context.Context) (*view.Overview, error) {
	v.markUntracked()
	aliases, missing, err := v.findRemoteAliases(ctx)
	if err != nil {
		return nil, err
	}
	found := make([]*view.Overview, len(v.regions))
	ask := func(ctx context.Context, r *region, opened walk.PartialWalker) error {
		o, err := opened.Overview(ctx)
		if err == nil {
			o, err = aliases.without(ctx, r, opened, o)
		}
		if err != nil {
			return err
		}
		found[slices.Index(v.regions, r)] = o
		v.mu.Lock()
		defer v.mu.Unlock()
		v.addReportedGaps(r, o.Gaps)
		return nil
	}
	gaps, err := v.askRegions(ctx, regionDeadline(ctx), v.regions, ask)
	if err != nil {
		return nil, err
	}
	merged := overviewMerger{flows: map[[2]int]int{}}
	for _, o := range found {
		if o != nil {
			merged.add(o, v.containerOf)
		}
	}
	joined, err := aliases.flows(ctx, v)
	if err != nil {
		return nil, err
	}
	global, err := v.globalFlows(ctx)
	if err != nil {
		return nil, err
	}
	for _, more := range [...]countedFlows{joined, global} {
		merged.addFlows(more, 1)
		gaps = mergeGaps(gaps, more.gaps)
	}
	o := merged.Overview(merged.flows)
	o.Gaps = v.withCommonGaps(mergeGaps(gaps, missing))
	return o, nil
}

// globalFlows counts the flows of tasks that read or write global tables: they are flows of the members.
func (v *federatedView) globalFlows(ctx context.Context) (countedFlows, error) {
	var members []graph.ID
	for id := range v.index.Members() {
		members = append(members, id)
	}
	return flowsAround(ctx, v, members, func(f view.Flow) bool { return !f.Via.IsZero() })
}

// containerOf returns the container that the data stores of a region's container belong to by the catalog.
func (v *federatedView) containerOf(c view.Container) view.Container {
	n := v.index.Resolve(c.Member("any"))
	c.Region, c.Namespace, c.Path = n.Region, n.Namespace, view.ContainerPath(n)
	return c
}

// An overviewMerger adds up the overviews of regions.
type overviewMerger struct {
	view.ContainerTable
	flows map[[2]int]int
}

// add adds the overview of a region. Several regions may report the same data stores of a container, so its number is
// the largest that one of them reports. Names of global tables are left to globalFlows.
func (m *overviewMerger) add(o *view.Overview, resolve func(view.Container) view.Container) {
	numbers := make([]int, len(o.Containers))
	counts := map[int]int{}
	for i, c := range o.Containers {
		if numbers[i] = -1; c.Namespace != border.GlobalNamespace {
			numbers[i] = m.Number(resolve(c))
			counts[numbers[i]] += c.DataStores
		}
	}
	for n, count := range counts {
		m.Containers[n].DataStores = max(m.Containers[n].DataStores, count)
	}
	for _, f := range o.Flows {
		if from, to := numbers[f.From], numbers[f.To]; from >= 0 && to >= 0 {
			m.flows[[2]int{from, to}] += f.Flows
		}
	}
}
