package server

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	"headwater/gateway"
	"headwater/gateway/api"
	"headwater/gateway/feed"
	"headwater/gateway/tagging"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/shared"
	"headwater/region"
)

// newTracker returns a tracker of tags with its metrics. Its feed is its own, so that it does not count as a client's.
func newTracker(graph func() (*feed.Graph, error), c tagging.Catalog, first *tagging.FirstTags, regions tagging.Regions,
	m *metrics, log *slog.Logger) *tagging.Tracker {
	t := tagging.New(tagging.Options{Feed: &feed.Feed{Graph: graph}, Catalog: c, First: first, Log: log, Regions: regions})
	m.gauge("headwater_tags", "Defined tags on nodes, both directly assigned and propagated.", func() float64 { return float64(t.Current().Len()) })
	m.counter("headwater_tag_propagations_total", "Times that tags were propagated.", func() float64 { return float64(t.Propagations.Load()) })
	m.gauge("headwater_tag_propagation_seconds", "Duration of the last tag propagation.", func() float64 { return time.Duration(t.Took.Load()).Seconds() })
	return t
}

// openTags prepares the tracker of a server that runs alone. One of several regions has no catalog, and so none.
func (s *Region) openTags(c api.Catalog) {
	if c == nil {
		return
	}
	s.tags = newTracker(s.feedGraph, c, s.indexes.firstTags, ownRegion{s.Node}, s.metrics, s.logger)
	s.senders = append(s.senders, s.tags.Run)
}

// ownRegion implements tagging.Regions for a server that runs alone.
type ownRegion struct{ *region.Node }

func (r ownRegion) OmittedFlows(ctx context.Context) ([][2][]graph.ID, []view.Gap, error) {
	flows, err := r.Node.OmittedFlows(ctx)
	return flows, nil, err
}

// allRegions implements tagging.Regions for a gateway.
type allRegions struct{ gateway *gateway.Gateway }

func (r allRegions) Settle(ctx context.Context) error {
	if gaps := r.gateway.WaitSettled(ctx); len(gaps) > 0 {
		return errors.New(gaps[0].Reason)
	}
	return nil
}

func (r allRegions) OmittedFlows(ctx context.Context) ([][2][]graph.ID, []view.Gap, error) {
	g, err := r.gateway.FeedGraph()
	if err != nil {
		return nil, nil, err
	}
	var mu sync.Mutex
	var all [][2][]graph.ID
	gaps := g.Ask(ctx, func(ctx context.Context, c *call.Client) error {
		flows, err := shared.OmittedFlows.Call(ctx, c, true)
		if errors.Is(err, call.ErrUnknown) { // the region runs an older release
			return nil
		}
		mu.Lock()
		defer mu.Unlock()
		all = append(all, flows...)
		return err
	})
	slices.SortStableFunc(all, func(a, b [2][]graph.ID) int { return slices.CompareFunc(a[0], b[0], graph.ID.Compare) })
	return all, gaps, nil
}
