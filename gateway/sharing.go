package gateway

import (
	"net/http"

	"headwater/gateway/catalog"
	"headwater/gateway/internal/sharing"
	"headwater/internal/cluster/call"
)

// newSharer connects a sharer with the catalog, the followers and the federation.
func (g *Gateway) newSharer() *sharing.Sharer {
	return sharing.New(sharing.Options{
		Catalog: g.Catalog, Self: g.o.Catalog.Self.Name, Loaded: g.o.Loaded, HasApplied: g.hasApplied,
		Graph: g.federation, BorderIndex: g.BorderIndex, Basis: g.sharingBasis, RegionNames: g.regionNames,
		Lease: g.o.Lease, RegionTimeout: g.o.RegionTimeout, Log: g.o.Log,
		Region: func(name string) sharing.Region {
			if f := g.follower(name); f != nil {
				return f
			}
			return nil
		},
		Peer: func(p catalog.Peer) (*call.Client, error) {
			url, err := (&forwarder{secure: g.o.TLS != nil}).url(p, "")
			return &call.Client{HTTP: g.o.HTTP, URLs: []string{url}}, err
		},
	})
}

// CallHandler answers the questions of other gateways about sharing. The caller must have checked that they come from a
// gateway.
func (g *Gateway) CallHandler() http.Handler { return g.sharer.CallHandler() }

func (g *Gateway) sharingBasis() sharing.Basis {
	g.mu.Lock()
	defer g.mu.Unlock()
	b := sharing.Basis{Index: g.index, Generations: map[sharing.Region]uint64{}}
	for _, f := range g.followers {
		b.Generations[f] = f.changes.Generation()
	}
	return b
}

// hasApplied reports whether the followers and the border index are those of a version of the catalog, or a later one.
func (g *Gateway) hasApplied(version uint64) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.catalogApplied && g.index.Catalog().Version() >= version
}

// Name implements sharing.Region.
func (f *follower) Name() string { return f.region.Name }

// Calls implements sharing.Region.
func (f *follower) Calls() *call.Client { return f.link.Calls }
