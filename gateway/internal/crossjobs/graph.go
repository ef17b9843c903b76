package crossjobs

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/cluster/shared"
)

// A remoteGraph implements jobs.Graph over all regions. What has not been fetched seems not to exist, and is noted for
// the next call of fetch.
type remoteGraph struct {
	*Cluster
	// regionOf has the region of each process that has been met.
	regionOf map[graph.ID]string
	// These have an entry for all that has been asked for, which is zero until it has been found.
	found   map[graph.ID]shared.Job
	reports map[graph.ID]shared.JobReports
	uses    map[graph.ID]shared.StoreUse
	nodes   map[graph.ID]graph.ID
	stores  map[graph.ID]*store

	// queries and unresolved have what has been missed, by region.
	queries    map[string]*shared.JobQuery
	unresolved map[string][]graph.ID
}

// A store is a data store as all regions together know it.
type store struct {
	// names has the region of each of its names.
	names   map[graph.ID]string
	dropped int64
}

func newRemoteGraph(c *Cluster) *remoteGraph {
	return &remoteGraph{
		Cluster: c, regionOf: map[graph.ID]string{}, found: map[graph.ID]shared.Job{},
		reports: map[graph.ID]shared.JobReports{}, uses: map[graph.ID]shared.StoreUse{},
		nodes: map[graph.ID]graph.ID{}, stores: map[graph.ID]*store{},
		queries: map[string]*shared.JobQuery{}, unresolved: map[string][]graph.ID{},
	}
}

func (g *remoteGraph) addJob(region string, job shared.Job) {
	g.regionOf[job.ID], g.found[job.ID] = region, job
}

// isNew adds a zero entry to a map unless it has one, and reports whether it has done so.
func isNew[V any](m map[graph.ID]V, id graph.ID) bool {
	v, known := m[id]
	m[id] = v
	return !known
}

// ask changes the next query of a region, or those of all if it is empty.
func (g *remoteGraph) ask(region string, add func(*shared.JobQuery)) {
	for _, r := range g.Regions {
		if r == region || region == "" {
			g.queries[r] = cmp.Or(g.queries[r], &shared.JobQuery{})
			add(g.queries[r])
		}
	}
}

// find returns a process of a region, or of any if that is empty.
func (g *remoteGraph) find(id graph.ID, region string) shared.Job {
	if isNew(g.found, id) {
		g.ask(region, func(q *shared.JobQuery) { q.Find = append(q.Find, id) })
	}
	return g.found[id]
}

func (g *remoteGraph) Namesakes(process graph.ID) (names []graph.Name) {
	name := g.find(process, g.regionOf[process]).Name
	if name.IsZero() {
		return nil
	}
	for _, name.Region = range g.Regions {
		if found := g.find(name.ID(), name.Region).Name; !found.IsZero() {
			names = append(names, found)
		}
	}
	if len(names) < 2 {
		return nil
	}
	return names
}

func (g *remoteGraph) Contributions(subject graph.ID) []*plan.Contribution {
	if region := g.regionOf[subject]; region != "" && isNew(g.reports, subject) {
		g.ask(region, func(q *shared.JobQuery) { q.Read = append(q.Read, subject) })
	}
	return g.reports[subject].Contributions
}

func (g *remoteGraph) Facet(subject graph.ID, name string) []byte {
	return g.reports[subject].Facets[name]
}

func (g *remoteGraph) Resolve(store graph.Name) graph.ID { return g.resolve(store.ID(), store.Region) }

func (g *remoteGraph) resolve(name graph.ID, region string) graph.ID {
	if isNew(g.nodes, name) {
		g.unresolved[region] = append(g.unresolved[region], name)
	}
	return cmp.Or(g.nodes[name], name)
}

// Output returns the member of a global table, if the region writes only one.
func (g *remoteGraph) Output(store graph.Name) graph.ID {
	node := g.Resolve(store)
	if table := g.Index.Table(node); table != nil {
		if members := table.WrittenBy(store.Region); len(members) == 1 {
			return g.resolve(members[0].ID, members[0].Region)
		}
	}
	return node
}

func (g *remoteGraph) store(node graph.ID) *store {
	if g.stores[node] == nil {
		g.stores[node] = &store{names: map[graph.ID]string{}}
	}
	return g.stores[node]
}

// use adds up how the regions use a data store.
func (g *remoteGraph) use(node graph.ID) (all shared.StoreUse) {
	for name, region := range g.store(node).names {
		if region != "" && isNew(g.uses, name) {
			g.ask(region, func(q *shared.JobQuery) { q.Stores = append(q.Stores, name) })
		}
		all.Writers, all.IsRead = append(all.Writers, g.uses[name].Writers...), all.IsRead || g.uses[name].IsRead
	}
	return all
}

func (g *remoteGraph) Writers(store graph.ID) []graph.ID {
	return graph.SortedSet(g.use(store).Writers)
}
func (g *remoteGraph) IsRead(store graph.ID) bool   { return g.use(store).IsRead }
func (g *remoteGraph) Dropped(store graph.ID) int64 { return g.store(store).dropped }

// fetch requests all that has been missed, and reports whether there was anything.
func (g *remoteGraph) fetch(ctx context.Context) (bool, error) {
	if len(g.queries)+len(g.unresolved) == 0 {
		return false, nil
	}
	queries := map[string]shared.JobQuery{}
	for region, q := range g.queries {
		queries[region] = *q
	}
	clear(g.queries)
	answers, err := g.Read(ctx, queries)
	if err != nil {
		return false, err
	}
	for region, a := range answers {
		for _, job := range a.Found {
			g.addJob(region, job)
		}
		maps.Copy(g.reports, a.Reports)
		maps.Copy(g.uses, a.Stores)
		for _, use := range a.Stores {
			for _, writer := range use.Writers {
				g.regionOf[writer] = region
			}
		}
	}
	return true, g.fetchStores(ctx)
}

// fetchStores finds the nodes of the unresolved names, with all their other names.
func (g *remoteGraph) fetchStores(ctx context.Context) error {
	var names []graph.ID
	for region, ids := range g.unresolved {
		if v, ok := g.View.(interface{ Locate(string, []graph.ID) }); ok {
			v.Locate(region, ids)
		}
		names = append(names, ids...)
	}
	clear(g.unresolved)

	gaps, err := g.View.Nodes(ctx, names, view.WantUncached, func(n view.Node) error {
		s := g.store(n.ID)
		s.dropped, s.names[n.ID] = n.Deleted, n.Name.Region
		for _, name := range n.WrittenNames() {
			s.names[name.ID()] = name.Region
		}
		return nil
	})
	for _, gap := range gaps {
		if err == nil && slices.Contains(g.Regions, gap.Region) {
			err = fmt.Errorf("region %q: %s", gap.Region, gap.Reason)
		}
	}
	for _, name := range names {
		g.nodes[name], _ = g.View.Resolve(ctx, name) // it asks no region

		// Only the index has the names in missing regions.
		for _, node := range []graph.ID{g.nodes[name], g.Index.Node(name)} {
			for _, same := range append([]graph.ID{node}, g.Index.Sources(node)...) {
				if region, ok := g.Index.Region(same); ok {
					g.store(g.nodes[name]).names[same] = region
				}
			}
		}
	}
	return err
}
