package gateway

import (
	"iter"
	"maps"
	"slices"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/ingest/redact"
	"headwater/internal/cluster/remote"
	"headwater/internal/doubt"
)

// isOwn reports whether a name in the region's stream refers to neither another region nor a global table.
func (f *follower) isOwn(n graph.Name) bool {
	return n.Region == f.region.Name && n.Namespace != border.GlobalNamespace && !remote.Is(n.Namespace)
}

// noteNamespaces adds those of some names to the region's. f.mu is held.
func (f *follower) noteNamespaces(names iter.Seq[graph.Name]) {
	for n := range names {
		if !f.namespaces[n.Namespace] && f.isOwn(n) {
			f.namespaces[n.Namespace] = true
			f.g.namespaceChanges.Add(1)
		}
	}
}

// recountNamespaces follows the removal of names. f.mu is held.
func (f *follower) recountNamespaces() {
	clear(f.namespaces)
	f.noteNamespaces(f.names.all())
	f.g.namespaceChanges.Add(1)
}

// Namespaces returns the namespaces of the data stores that each region reports, sorted.
func (g *Gateway) Namespaces() map[string][]string {
	g.mu.Lock()
	defer g.mu.Unlock()
	namespaces := make(map[string][]string, len(g.followers))
	for name, f := range g.followers {
		seen := map[string]bool{}
		f.mu.Lock()
		for namespace := range f.namespaces {
			seen[redact.Address(namespace)] = true
		}
		f.mu.Unlock()
		namespaces[name] = slices.Sorted(maps.Keys(seen))
	}
	return namespaces
}

// unruledNamespaces is a result of unruled, with what it was computed from.
type unruledNamespaces struct {
	state   *catalog.State
	changes uint64
	regions doubt.Unruled
}

// unruled returns the namespaces that need a rule.
func (g *Gateway) unruled() *unruledNamespaces {
	index, changes := g.BorderIndex(), g.namespaceChanges.Load()
	if last := g.lastUnruled.Load(); last != nil && last.state == index.Catalog() && last.changes == changes {
		return last
	}
	next := &unruledNamespaces{index.Catalog(), changes, doubt.Unruled{}}
	for _, s := range next.state.Suspects(g.Namespaces()) {
		// A naming rule may lead all of its names into one region.
		owners := map[string]bool{}
		for _, region := range s.Regions {
			table := graph.Name{Kind: graph.DataStoreKind, Region: region, Namespace: s.Namespace, Name: "any"}
			owners[index.Resolve(table).Region] = true
		}
		if len(owners) > 1 && doubt.NeedsRule(s.Namespace) {
			next.regions[s.Namespace] = s.Regions
		}
	}
	g.lastUnruled.Store(next)
	return next
}
