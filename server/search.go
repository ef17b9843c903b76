package server

import (
	"log/slog"

	"headwater/gateway/feed"
	"headwater/gateway/search"
)

// newWords returns the tracker of the index for searches, with its metric. Its feed is its own, so that it does not count as a client's.
func newWords(graph func() (*feed.Graph, error), m *metrics, log *slog.Logger) *search.Tracker {
	t := search.NewTracker(&feed.Feed{Graph: graph}, log)
	m.gauge("headwater_search_index_nodes", "Data stores and processes in the index for searches by words.", func() float64 { return float64(t.Len()) })
	return t
}

// openWords prepares the index of the region's own graph.
func (s *Region) openWords() *search.Tracker {
	t := newWords(s.feedGraph, s.metrics, s.logger)
	s.senders = append(s.senders, t.Run)
	return t
}
