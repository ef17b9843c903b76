package nebula

import (
	"slices"
	"testing"

	"headwater/internal/testkit/graphtest"
)

func TestRestartEndsSessionsOpenedAfterTheLastBatch(t *testing.T) {
	p := openOnFakeServer(t, modes["neither"], func(o *Options) { o.heartbeat = -1 })
	feed(t, graphtest.NewHistory(1), p.store, 3)
	e := p.store.e
	late, err := e.pool.openAt(e.pool.hosts[0])
	must(t, err)
	late.close(false) // as if the process had been killed
	waitFor(t, "the note of the session", func() bool {
		lists, err := e.notedSessions()
		return err == nil && len(lists) == 1 && slices.Contains(lists[0][0], late.id)
	})

	p.Reopen(t, 0)
	waitFor(t, "the end of the session", func() bool {
		return p.server.Sessions() == len(p.store.e.pool.sessionIDs()[0])
	})
}
