package sharing

import (
	"context"
	"time"

	"headwater/ingest/naming"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/tracelink"
)

// linkTraces connects the traces of regions whenever the gateway leads, until ctx ends. See package tracelink.
func (s *Sharer) linkTraces(ctx context.Context) {
	var exchange tracelink.Exchange
	failing, enabled := false, false
	for {
		done, isAwaited := make(chan struct{}), false
		select {
		case <-time.After(exchange.Pause()):
		case s.linkRounds <- done:
			isAwaited = true
		case <-ctx.Done():
			return
		}
		enabled = s.Catalog.Leads() && (enabled || s.hasWholeCatalog(ctx, s.BorderIndex(), isAwaited))
		if !enabled {
			exchange = tracelink.Exchange{}
			close(done)
			continue
		}

		index := s.BorderIndex()
		rules := tracelink.Rules{Resolve: index.Resolve, Apart: map[string]bool{}}
		for r := range index.Catalog().NamespaceRules() {
			namespace, _ := naming.Namespace(r.Namespace)
			rules.Apart[namespace] = r.Apart
		}
		regions := map[string]*call.Client{}
		for _, name := range s.RegionNames() {
			regions[name] = nil
			if f := s.Region(name); f != nil && f.IsIndexed() && f.Silence() < s.RegionTimeout {
				regions[name] = f.Calls()
			}
		}

		err := exchange.Round(ctx, regions, rules)
		close(done)
		if err != nil && !failing && ctx.Err() == nil {
			s.Log.Info("can't link the traces of all regions for now; trying again", "why", err)
		}
		failing = err != nil
	}
}

// waitLinked starts a round of linkTraces and waits for its end, but no longer than for a region.
func (s *Sharer) waitLinked(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, s.RegionTimeout)
	defer cancel()
	select {
	case done := <-s.linkRounds:
		select {
		case <-done:
		case <-ctx.Done():
		}
	case <-ctx.Done():
	}
}
