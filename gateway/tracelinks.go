package gateway

import (
	"context"

	"headwater/ingest/naming"
	"headwater/internal/call"
	"headwater/internal/retry"
	"headwater/internal/tracelink"
)

// linkTraces connects the traces of regions whenever the gateway leads, until ctx ends. See package tracelink.
func (g *Gateway) linkTraces(ctx context.Context) {
	var exchange tracelink.Exchange
	failing := false
	for retry.Sleep(ctx, exchange.Pause()) {
		if !g.Catalog.Leads() {
			exchange = tracelink.Exchange{}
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
		if err != nil && !failing && ctx.Err() == nil {
			g.o.Log.Info("can't link the traces of all regions for now; trying again", "why", err)
		}
		failing = err != nil
	}
}
