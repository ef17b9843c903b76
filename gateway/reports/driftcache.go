package reports

import (
	"context"
	"hash/maphash"
	"slices"

	"headwater/gateway/border"
	"headwater/gateway/feed"
	"headwater/gateway/internal/derived"
	"headwater/gateway/internal/drift"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/internal/cluster/touched"
)

// A touchedFunc is region.Node.Touched.
type touchedFunc = func(context.Context, map[string]touched.Cursor) (touched.Changes, error)

// CachingDefinitions is like Definitions, but the reports drift and connections share a summary of each job and data
// store, and read only the contributions that may have changed. own is the Touched method of the region that f reads,
// or nil at a gateway. The result must be used for only one Service.
func CachingDefinitions(f *feed.Feed, own touchedFunc) []Definition {
	cache, all := &summaryCache{feed: f, own: own}, Definitions()
	for _, d := range []Definition{newDriftReport(cache), newConnectionsReport(cache)} {
		all[slices.IndexFunc(all, func(other Definition) bool { return other.Name == d.Name })] = d
	}
	return all
}

// A summaryCache keeps the summaries of the last survey. Service.turn guards it.
//
// Each summary was read after a call of refresh. A change that it lacks is therefore listed in a later call.
type summaryCache struct {
	feed *feed.Feed
	own  touchedFunc

	cursors   map[string]touched.Cursor
	summaries []cachedSummary
}

type cachedSummary struct {
	drift.Summary
	id graph.ID
	// placement is the result of placementOf before the contributions were read.
	placement uint64
}

// refresh returns an entry for each node of a snapshot, which the caller may update. Its summary is zero unless the
// node's contributions are unchanged. The result is nil if c is nil, or if a region is missing or too old to tell.
func (c *summaryCache) refresh(ctx context.Context, s *snapshot.Snapshot) []cachedSummary {
	if c == nil || len(s.Gaps) > 0 {
		return nil
	}
	g, err := c.feed.Graph()
	if err != nil {
		return nil
	}
	changes, ok := c.askRegions(ctx, g)
	if !ok {
		return nil
	}
	isUnknown := func(in touched.Changes) bool { return !in.Complete }
	if len(changes) != len(c.cursors) || slices.ContainsFunc(changes, isUnknown) {
		c.summaries = nil
	}

	// Each snapshot numbers its nodes differently.
	next := make([]cachedSummary, s.Len())
	for n := range next {
		id := s.ID(snapshot.Node(n))
		next[n].id, next[n].placement = id, placementOf(g.Index, id)
	}
	for _, old := range c.summaries {
		if n := s.Find(old.id); n != snapshot.None && next[n].id == old.id && next[n].placement == old.placement {
			next[n] = old
		}
	}

	c.summaries, c.cursors = next, map[string]touched.Cursor{}
	for _, in := range changes {
		c.cursors[in.Region] = in.Cursor
		for _, name := range in.Names {
			if n := s.Find(name); n != snapshot.None {
				next[n].Summary = drift.Summary{}
			}
		}
	}
	return next
}

// askRegions returns the changes of all regions since the last refresh, or false.
func (c *summaryCache) askRegions(ctx context.Context, g *feed.Graph) ([]touched.Changes, bool) {
	if c.own != nil {
		changes, err := c.own(ctx, c.cursors)
		return []touched.Changes{changes}, err == nil
	}
	changes, gaps, ok := derived.AskAll(ctx, g, touched.Method, c.cursors)
	return changes, ok && len(gaps) == 0
}

var placementSeed = maphash.MakeSeed()

// placementOf returns a hash of the regions and names under which a gateway looks for the contributions of a node.
// These change with the Headwater catalog, and some time after the regions have changed.
func placementOf(index *border.Index, id graph.ID) uint64 {
	if index == nil {
		return 0
	}
	home, _ := index.Region(id)
	sum := maphash.String(placementSeed, home)
	for _, region := range index.Holders(id) {
		sum += maphash.String(placementSeed, region)
	}
	for _, name := range index.Sources(id) {
		sum += maphash.Comparable(placementSeed, name)
	}
	return sum
}
