package gateway

import "headwater/gateway/feed"

// FeedGraph returns the regions and the naming that exports and the change feed read now. Until the catalog is known it
// returns graph.ErrUnavailable.
func (g *Gateway) FeedGraph() (*feed.Graph, error) {
	if err := g.checkCatalog(); err != nil {
		return nil, err
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	all := &feed.Graph{Reader: g.Reader(), Index: g.index, Regions: map[string]feed.Region{}}
	for r := range g.index.Catalog().Regions() {
		var region feed.Region
		if f := g.followers[r.Name]; f != nil {
			region = feed.Region{Source: f.link.Changes, Names: f}
		}
		all.Regions[r.Name] = region
	}
	return all, nil
}
