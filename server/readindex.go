package server

import (
	"context"

	"headwater/ingest/usage"
	"headwater/internal/cluster/readindex"
	"headwater/internal/cluster/touched"
)

// readIndex answers readindex.Ask.
func (s *Region) readIndex(ctx context.Context, after touched.Cursor) (readindex.State, error) {
	state, err := s.Node.ReadIndex(ctx, after)
	if err != nil {
		return state, err
	}
	counts, err := s.usage(ctx, usage.Question{Topic: usage.Version})
	state.Usage = readindex.Usage{Version: counts.Version, HasLogs: counts.HasLogs}
	return state, err
}
