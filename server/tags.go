package server

import (
	"log/slog"
	"time"

	"headwater/gateway/api"
	"headwater/gateway/feed"
	"headwater/gateway/tagging"
)

// newTracker returns a tracker of tags with its metrics. Its feed is its own, so that it does not count as a client's.
func newTracker(graph func() (*feed.Graph, error), c tagging.Catalog, first *tagging.FirstTags, m *metrics, log *slog.Logger) *tagging.Tracker {
	t := tagging.New(tagging.Options{Feed: &feed.Feed{Graph: graph}, Catalog: c, First: first, Log: log})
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
	s.tags = newTracker(s.feedGraph, c, s.indexes.firstTags, s.metrics, s.logger)
	s.senders = append(s.senders, s.tags.Run)
}
