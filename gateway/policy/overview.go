package policy

import (
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

// Overview implements view.View. Hidden data stores are counted in a container of placeholders, one for each region. A container
// that has nothing else is not listed.
func (v *View) Overview(ctx context.Context) (*view.Overview, error) {
	inner, err := v.inner.Overview(ctx)
	if err != nil {
		return nil, err
	}
	stores := slices.DeleteFunc(slices.Collect(maps.Values(v.set.byPlaceholder)), func(id graph.ID) bool { return id.Kind() != graph.DataStoreKind })
	if len(stores) == 0 {
		return inner, nil
	}
	o := overview{flows: map[[2]int]int{}, gaps: slices.Clone(inner.Gaps)}
	numbers := make([]int, len(inner.Containers))
	for i, c := range inner.Containers {
		numbers[i] = o.table.Number(c)
		o.table.Containers[numbers[i]].DataStores += c.DataStores
	}
	for _, f := range inner.Flows {
		o.flows[[2]int{numbers[f.From], numbers[f.To]}] += f.Flows
	}
	left, err := o.moveHidden(ctx, v, stores)
	if err != nil {
		return nil, err
	}
	// The counts may be some seconds old, so they do not decide whether a container has a visible data store.
	unlisted := map[int]bool{}
	for number, c := range o.table.Containers {
		// A missing region can't say where its hidden data stores are.
		unknown := slices.ContainsFunc(o.gaps, func(g view.Gap) bool { return g.Region == c.Region })
		if left[number] || unknown {
			visible, err := v.hasVisibleMember(ctx, c)
			if unlisted[number] = !visible; err != nil {
				return nil, err
			}
		}
	}
	return o.without(unlisted), nil
}

// An overview is one that is being changed.
type overview struct {
	table view.ContainerTable
	flows map[[2]int]int // by the numbers of containers
	gaps  []view.Gap
}

// placeholdersOf returns the container of the placeholders of a region.
func placeholdersOf(region string) view.Container {
	return view.Container{Region: region, Namespace: namespace}
}

// moveHidden moves hidden data stores and their flows to the containers of placeholders. It returns the containers that they left.
func (o *overview) moveHidden(ctx context.Context, v *View, stores []graph.ID) (left map[int]bool, err error) {
	flows, ends := map[[2]graph.ID]int{}, map[graph.ID]bool{}
	for _, dir := range []graph.Direction{graph.Downstream, graph.Upstream} {
		gaps, err := view.TableFlows(ctx, v.inner, stores, dir, func(f view.Flow) {
			if ends[f.From], ends[f.To] = true, true; dir == graph.Downstream {
				flows[[2]graph.ID{f.From, f.To}]++
			} else if !v.hides(f.To) {
				flows[[2]graph.ID{f.To, f.From}]++
			}
		})
		if o.gaps = append(o.gaps, gaps...); err != nil {
			return nil, err
		}
	}
	left = map[int]bool{}
	was, is := map[graph.ID]int{}, map[graph.ID]int{}
	gaps, err := v.inner.Nodes(ctx, graph.SortedSet(slices.AppendSeq(stores, maps.Keys(ends))), view.WantBrief, func(n view.Node) error {
		own := o.table.Number(view.Container{Region: n.Name.Region, Namespace: n.Name.Namespace, Path: view.ContainerPath(n.Name)})
		if was[n.ID], is[n.ID] = own, own; !v.hides(n.ID) {
			return nil
		}
		left[own], is[n.ID] = true, o.table.Number(placeholdersOf(n.Name.Region))
		for _, alias := range n.Aliases { // another region may count the data store under its own name
			for number, c := range o.table.Containers {
				if c.Region == alias.Region && c.Namespace == alias.Namespace && slices.Equal(c.Path, view.ContainerPath(alias)) {
					left[number] = true
				}
			}
		}
		if ends[n.ID] && n.Deleted == 0 && o.table.Containers[own].DataStores > 0 {
			o.table.Containers[own].DataStores--
			o.table.Containers[is[n.ID]].DataStores++
		}
		return nil
	})
	o.gaps = append(o.gaps, gaps...)
	for flow, n := range flows {
		from, fromKnown := was[flow[0]]
		to, toKnown := was[flow[1]]
		if fromKnown && toKnown {
			o.flows[[2]int{from, to}] -= n
			o.flows[[2]int{is[flow[0]], is[flow[1]]}] += n
		}
	}
	return left, err
}

// without returns the overview with some containers merged into those of placeholders.
func (o *overview) without(unlisted map[int]bool) *view.Overview {
	var table view.ContainerTable
	numbers := make([]int, len(o.table.Containers))
	for i, c := range o.table.Containers {
		count := c.DataStores
		if unlisted[i] {
			c = placeholdersOf(c.Region)
		}
		numbers[i] = table.Number(c)
		table.Containers[numbers[i]].DataStores += count
	}
	flows := map[[2]int]int{}
	for ends, n := range o.flows {
		if n > 0 {
			flows[[2]int{numbers[ends[0]], numbers[ends[1]]}] += n
		}
	}
	shown := table.Overview(flows)
	shown.Gaps = o.gaps
	return shown
}

// hasVisibleMember reports whether a search finds a data store in a container.
func (v *View) hasVisibleMember(ctx context.Context, c view.Container) (bool, error) {
	q := view.SearchQuery{Text: c.Member("").Name, Namespace: c.Namespace, Region: c.Region, DataStores: true, Limit: 1}
	page, err := view.SearchAmong(ctx, v.inner, q, func(ids []graph.ID) (map[graph.ID]bool, []view.Gap, error) {
		inside := map[graph.ID]bool{}
		gaps, err := v.Nodes(ctx, ids, view.WantBrief, func(n view.Node) error {
			inside[n.ID] = slices.Equal(view.ContainerPath(n.Name), c.Path)
			return nil
		})
		return inside, gaps, err
	})
	return len(page.IDs) > 0, err
}
