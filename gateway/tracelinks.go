package gateway

import (
	"context"
	"time"

	"headwater/ingest/naming"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/tracelink"
)

// linkTraces connects the traces of regions whenever the gateway leads, until ctx ends. See package tracelink.
func (g *Gateway) linkTraces(ctx context.Context) {
	var exchange tracelink.Exchange
	failing, enabled := false, false
	for {
		done, isAwaited := make(chan struct{}), false
		select {
		case <-time.After(exchange.Pause()):
		case g.linkRounds <- done:
			isAwaited = true
		case <-ctx.Done():
			return
		}
		enabled = g.Catalog.Leads() && (enabled || g.hasWholeCatalog(ctx, g.BorderIndex(), isAwaited))
		if !enabled {
			exchange = tracelink.Exchange{}
			close(done)
			continue
		}

		index := g.BorderIndex()
		rules := tracelink.Rules{Resolve: index.Resolve, Apart: map[string]bool{}}
		for r := range index.Catalog().NamespaceRules() {
			namespace, _ := naming.Namespace(r.Namespace)
			rules.Apart[namespace] = r.Apart
		}
		regions := map[string]*call.Client{}
		for _, name := range g.regionNames() {
			regions[name] = nil
			if f := g.follower(name); f != nil && f.isIndexed() && f.Silence() < g.o.RegionTimeout {
				regions[name] = f.link.Calls
			}
		}

		err := exchange.Round(ctx, regions, rules)
		close(done)
		if err != nil && !failing && ctx.Err() == nil {
			g.o.Log.Info("can't link the traces of all regions for now; trying again", "why", err)
		}
		failing = err != nil
	}
}

// waitLinked starts a round of linkTraces and waits for its end, but no longer than for a region.
func (g *Gateway) waitLinked(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, g.o.RegionTimeout)
	defer cancel()
	select {
	case done := <-g.linkRounds:
		select {
		case <-done:
		case <-ctx.Done():
		}
	case <-ctx.Done():
	}
}
