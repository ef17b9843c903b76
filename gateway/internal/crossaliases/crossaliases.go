// Package crossaliases decides which aliases regions must learn from each other.
//
// A region merges a name into the table that its own symlinks lead to, and a gateway can't take the two apart again.
// That is right as long as the aliases of all regions together form a tree. If they fork or form a cycle, each region
// that has some of them learns the others, and then resolves them as one server would.
package crossaliases

import (
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/cluster/shared"
)

// A network has the aliases of all regions between the nodes of the catalog. It implements view.AliasReader.
type network struct {
	nodeOf           func(graph.Name) graph.ID
	targets, sources map[graph.ID][]graph.ID
	// spellings has the names that regions use for a node, and regions those that report an alias from it.
	spellings map[graph.ID][]graph.Name
	regions   map[graph.ID][]string
	resolver  *view.Resolver
}

func (w *network) AliasTargets(id graph.ID) ([]graph.ID, error) { return w.targets[id], nil }
func (w *network) AliasSources(id graph.ID) ([]graph.ID, error) { return w.sources[id], nil }
func (w *network) Deletions(graph.ID) (plan.Deletions, error)   { return nil, nil }

// Lessons returns what must change in each region. stored has connected aliases, by the ID of From, and resolve applies
// the rules of the catalog.
func Lessons(stored map[graph.ID]shared.Aliases, resolve func(graph.Name) graph.Name) map[string][]shared.Aliases {
	w := &network{
		nodeOf:  func(n graph.Name) graph.ID { return resolve(n).ID() },
		targets: map[graph.ID][]graph.ID{}, sources: map[graph.ID][]graph.ID{},
		spellings: map[graph.ID][]graph.Name{}, regions: map[graph.ID][]string{},
	}
	w.resolver = view.NewResolver(w, plan.Forever)
	wanted := map[graph.Name][]graph.Name{}
	for _, id := range slices.SortedFunc(maps.Keys(stored), graph.ID.Compare) {
		w.add(stored[id])
		wanted[stored[id].From] = nil
	}

	seen := map[graph.ID]bool{}
	for node := range w.targets {
		nodes, regions := w.tangleOf(node, seen)
		for _, region := range regions {
			for _, from := range nodes {
				if name, ok := w.nameIn(region, from); ok {
					wanted[name] = w.lacking(name, stored[name.ID()].Own)
				}
			}
		}
	}

	lessons := map[string][]shared.Aliases{}
	for _, from := range slices.SortedFunc(maps.Keys(wanted), graph.Name.Compare) {
		if !slices.Equal(wanted[from], stored[from.ID()].Learned) {
			lessons[from.Region] = append(lessons[from.Region], shared.Aliases{From: from, Learned: wanted[from]})
		}
	}
	return lessons
}

func (w *network) add(a shared.Aliases) {
	from := w.nodeOf(a.From)
	for _, target := range a.Own {
		to := w.nodeOf(target)
		if to == from {
			continue
		}
		w.spellings[from], w.spellings[to] = append(w.spellings[from], a.From), append(w.spellings[to], target)
		w.regions[from] = append(w.regions[from], a.From.Region)
		if !slices.Contains(w.targets[from], to) {
			w.targets[from], w.sources[to] = append(w.targets[from], to), append(w.sources[to], from)
		}
	}
}

// tangleOf returns the nodes that are connected with one and not yet seen, and the regions that have their aliases. It
// returns none if they form a tree, or one region has all of them.
func (w *network) tangleOf(node graph.ID, seen map[graph.ID]bool) (nodes []graph.ID, regions []string) {
	forks, ends := false, false
	for queue := []graph.ID{node}; len(queue) > 0; queue = queue[1:] {
		if id := queue[0]; !seen[id] {
			seen[id], nodes, regions = true, append(nodes, id), append(regions, w.regions[id]...)
			forks, ends = forks || len(w.targets[id]) > 1, ends || len(w.targets[id]) == 0
			queue = append(append(queue, w.targets[id]...), w.sources[id]...)
		}
	}
	slices.Sort(regions)
	if regions = slices.Compact(regions); len(regions) < 2 || ends && !forks {
		return nil, nil
	}
	return nodes, regions
}

// nameIn returns the name that a region has or would use for a node. If there is none, it returns that of another.
func (w *network) nameIn(region string, node graph.ID) (_ graph.Name, isOwn bool) {
	names := w.spellings[node]
	if i := slices.IndexFunc(names, func(n graph.Name) bool { return n.Region == region }); i >= 0 {
		return names[i], true
	}
	for _, name := range names {
		name.Region = region
		if w.nodeOf(name) == node {
			return name, true
		}
	}
	return names[0], false
}

// lacking returns the targets of a name that are not among its own. One that the region has no name for only serves to
// make the name ambiguous, since the region's flows must not end up under the name of another.
func (w *network) lacking(name graph.Name, own []graph.Name) (targets []graph.Name) {
	from := w.nodeOf(name)
	conflicting, _ := w.resolver.ConflictingTargets(from) // a network has no errors
	for _, to := range w.targets[from] {
		target, isOwn := w.nameIn(name.Region, to)
		isKnown := slices.ContainsFunc(own, func(n graph.Name) bool { return w.nodeOf(n) == to })
		if !isKnown && (isOwn || len(conflicting) > 0) {
			targets = append(targets, target)
		}
	}
	slices.SortFunc(targets, graph.Name.Compare)
	return targets
}
