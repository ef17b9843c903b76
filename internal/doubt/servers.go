package doubt

import (
	"context"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/internal/problem"
)

// A ServerPair has the tables with the same names on two servers of one platform.
type ServerPair [][2]graph.ID

// sampledTables is how many tables of a pair are examined to tell whether its servers are one.
const sampledTables = 200

// ServerPairs returns the pairs of servers of which one has mostly the tables of the other, and at least two.
func ServerPairs(names []graph.Name) (pairs []ServerPair) {
	type server struct{ region, namespace string }
	sizes := map[server]int{}
	for _, n := range names {
		sizes[server{n.Region, n.Namespace}]++
	}
	platforms, counts := map[server]string{}, map[string]int{}
	for s := range sizes {
		if scheme := naming.PlatformOf(s.namespace).Scheme; scheme != "" && !naming.IsStorage(s.namespace) {
			platforms[s] = scheme
			counts[scheme]++
		}
	}

	// Only the tables of a platform with several servers need a closer look.
	namesakes := map[[3]string][]graph.Name{}
	for _, n := range names {
		if platform := platforms[server{n.Region, n.Namespace}]; counts[platform] > 1 {
			key := [3]string{n.Region, platform, strings.ToLower(n.Name)}
			namesakes[key] = append(namesakes[key], n)
		}
	}
	shared := map[[2]server]ServerPair{}
	for _, list := range namesakes {
		for _, a := range list {
			for _, b := range list {
				if len(list) <= maxNamesakes && a.Namespace < b.Namespace {
					key := [2]server{{a.Region, a.Namespace}, {b.Region, b.Namespace}}
					shared[key] = append(shared[key], [2]graph.ID{a.ID(), b.ID()})
				}
			}
		}
	}
	maps.DeleteFunc(shared, func(servers [2]server, tables ServerPair) bool {
		return len(tables) < 2 || 2*len(tables) < min(sizes[servers[0]], sizes[servers[1]])
	})
	for _, tables := range shared {
		slices.SortFunc(tables, func(a, b [2]graph.ID) int { return a[0].Compare(b[0]) })
		pairs = append(pairs, tables)
	}
	slices.SortFunc(pairs, func(a, b ServerPair) int { return slices.CompareFunc(a[0][:], b[0][:], graph.ID.Compare) })
	return pairs
}

// Twins returns the leads of the tables if these are written on one server and only read on the other, as when a BI tool has its
// own address for the warehouse. Environments are written on both, shards on both or neither, and a copy is made from its original.
func (p ServerPair) Twins(ctx context.Context, v view.View) (leads []Lead, err error) {
	sample := p[:min(len(p), sampledTables)]
	var ids []graph.ID
	for _, tables := range sample {
		ids = append(ids, tables[:]...)
	}
	ids = graph.SortedSet(ids)
	writers, _, err := view.Uses(ctx, v, ids, graph.Upstream)
	if err != nil {
		return nil, err
	}
	readers, _, err := view.Uses(ctx, v, ids, graph.Downstream)
	if err != nil {
		return nil, err
	}
	var isWritten [2]bool
	for _, tables := range sample {
		for side, table := range tables {
			isWritten[side] = isWritten[side] || len(writers[table]) > 0
			if slices.ContainsFunc(writers[table], func(job graph.ID) bool { return slices.Contains(readers[tables[1-side]], job) }) {
				return nil, nil
			}
		}
	}
	for i := 0; i < min(len(p), maxTwins) && isWritten[0] != isWritten[1]; i++ {
		leads = append(leads, Lead{Kind: Twin, Twins: p[i]}.Because(problem.TwinServers.New()))
	}
	return leads, nil
}
