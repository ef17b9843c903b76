package federation

import (
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// conflictPage is how many conflicts a region returns at a time.
const conflictPage = 1000

// Conflicts implements view.View. Several regions may have one conflict, each under its own names, so all are read
// before a page is cut. They are rare.
func (v *federatedView) Conflicts(ctx context.Context, after graph.ID, limit int) ([]view.Conflict, []view.Gap, error) {
	v.markUntracked()
	byNode := map[graph.ID]view.Conflict{}
	ask := func(ctx context.Context, r *region, opened walk.PartialWalker) error {
		for from := (graph.ID{}); ; {
			own, more, err := opened.Conflicts(ctx, from, conflictPage)
			v.mu.Lock()
			for _, c := range own {
				v.addConflict(byNode, c)
			}
			v.addReportedGaps(r, more)
			v.mu.Unlock()
			if err != nil || len(own) < conflictPage {
				return err
			}
			from = own[len(own)-1].Name.ID()
		}
	}
	gaps, err := v.askRegions(ctx, regionDeadline(ctx), v.regions, ask)
	if err != nil {
		return nil, nil, err
	}
	gaps = v.withCommonGaps(gaps)

	v.mu.Lock()
	defer v.mu.Unlock()
	var conflicts []view.Conflict
	for _, id := range slices.SortedFunc(maps.Keys(byNode), graph.ID.Compare) {
		if id.Compare(after) > 0 && len(conflicts) < limit {
			conflicts = append(conflicts, byNode[id])
		}
	}
	return conflicts, gaps, nil
}

// addConflict adds a conflict of one region. Each name keeps its spelling, and gets the region that owns it.
func (v *federatedView) addConflict(byNode map[graph.ID]view.Conflict, c view.Conflict) {
	owned := func(n graph.Name) graph.Name {
		if target := v.index.Resolve(n); target.Namespace == n.Namespace && target.Name == n.Name {
			return target
		}
		return n
	}
	name := owned(c.Name)
	targets := byNode[name.ID()].Targets
	for _, target := range c.Targets {
		targets = append(targets, owned(target))
	}
	slices.SortFunc(targets, func(a, b graph.Name) int { return a.ID().Compare(b.ID()) })
	byNode[name.ID()] = view.Conflict{Name: name, Targets: slices.Compact(targets)}
}
