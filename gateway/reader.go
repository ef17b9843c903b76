package gateway

import (
	"context"
	"fmt"

	"headwater/graph"
	"headwater/graph/view"
)

// A reader is the gateway's federation. It refuses queries until a catalog is known: over no regions every answer would
// be empty, and claim to be complete.
type reader struct{ g *Gateway }

// View implements view.Reader.
func (r reader) View(ctx context.Context, at view.At) (view.View, error) {
	if err := r.g.checkCatalog(); err != nil {
		return nil, err
	}
	r.g.awaitHandovers(ctx)
	return r.g.federation.View(ctx, at)
}

// checkCatalog returns an error until a catalog is known, and once the gateway has left its cluster.
func (g *Gateway) checkCatalog() error {
	g.mu.Lock()
	applied := g.catalogApplied && g.index.Catalog().Version() > 0
	g.mu.Unlock()
	if state, _ := g.Catalog.Now(); !applied || state.Version() == 0 {
		return fmt.Errorf("%w: gateway %q has not received the catalog yet; check that a majority of the gateways are running",
			graph.ErrUnavailable, g.o.Catalog.Self.Name)
	}
	if err := g.Catalog.CheckMember(); err != nil {
		return fmt.Errorf("%w: %w", graph.ErrUnavailable, err)
	}
	return nil
}
