package nebula

import (
	"testing"

	"headwater/graph"
	"headwater/internal/testkit/graphtest"
)

func TestReadAheadNeedsACache(t *testing.T) {
	for _, bytes := range []int64{1 << 20, -1} {
		p := openOnFakeServer(t, modes["neither"], func(o *Options) { o.CacheBytes, o.heartbeat = bytes, -1 })
		feed(t, graphtest.NewHistory(1), p.store, 3)
		var subjects []graph.ID
		for r, err := range p.store.Contributions(t.Context(), graph.Key{}) {
			must(t, err)
			subjects = append(subjects, r.Key().Subject)
		}

		before := p.server.Statements()
		must(t, p.store.ReadAhead(t.Context(), subjects, true))
		if sent := p.server.Statements() - before; sent > 0 != (bytes > 0) {
			t.Errorf("with a cache of %d bytes, reading ahead took %d statements", bytes, sent)
		}
	}
}
