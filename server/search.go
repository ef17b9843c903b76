package server

import (
	"log/slog"

	"headwater/gateway/feed"
	"headwater/gateway/search"
)

// newWords returns the tracker of the index for searches, with its metrics. Its feed is its own, so that it does not count as a client's.
func newWords(graph func() (*feed.Graph, error), m *metrics, log *slog.Logger) *search.Tracker {
	t := search.NewTracker(&feed.Feed{Graph: graph}, log)
	m.gauge("headwater_search_index_nodes", "Data stores and jobs in the keyword search index. A gateway has this index only while a region runs an older release.", func() float64 { return float64(t.Len()) })
	return t
}
