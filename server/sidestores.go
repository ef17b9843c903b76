package server

import (
	"cmp"
	"time"

	"headwater/ingest"
	"headwater/ingest/atlas"
	"headwater/ingest/runs"
	"headwater/ingest/temporary"
	"headwater/ingest/usage"
	"headwater/internal/sidestore"
	"headwater/region"
)

// sideStores lists all that the region keeps in the state of its log. TestLifeCycle fails for a key that is missing
// here, and for a store that keeps a secret or never expires.
func (s *Region) sideStores() sidestore.Set {
	return sidestore.Set{
		// A retraction edits these three in the same writes as the graph, or needs them for its preview.
		{Prefix: "sent/", Expire: s.expireArrivals, Redact: region.RedactArrivals},
		{Prefix: "run/", Expire: s.history.Expire, Redact: runs.Redact},
		{Prefix: sourcesPrefix, Redact: sidestore.RedactJSON},

		// These are what decoders remember between messages. The decoder of query logs ignores what has been retracted
		// (package arrival), and also expires the usage that it has counted. No retraction may erase who has read what.
		{Prefix: "temporary/", Expire: temporary.Expire, Retract: temporary.Retracted, Redact: temporary.Redact},
		{Prefix: "atlas/", Expire: atlas.Expire, Retract: atlas.Retracted, Redact: sidestore.RedactJSON},
		{Prefix: "audit/", Expire: s.queries.Expire, Redact: sidestore.RedactJSON},
		{Prefix: "usage/", Redact: usage.Redact},

		// These have marks on IDs, and what gateways have sent and keep up to date.
		{Prefix: "contested/"},
		{Prefix: "delegated/"},
		{Prefix: "learned/"},
		{Prefix: "series/"},
		{Prefix: "uncounted/"},
		{Prefix: restrictionKey},
	}
}

// expireArrivals is an ingest.Expiry. Arrivals are kept as long as runs, so every known run can be retracted.
func (s *Region) expireArrivals(state ingest.State, now time.Time) ingest.Expired {
	region.ExpireArrivals(state, now.Add(-time.Duration(cmp.Or(s.config.RunRetention, defaultRunRetention))))
	return ingest.Expired{}
}
