package catalog

import (
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestRaftWarnsOnceAMinuteForEachPeer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		log := raftLog(slog.New(slog.NewTextHandler(&out, nil)))
		for range 90 {
			log.Error("failed to heartbeat to", "peer", "g2")
			log.Error("failed to heartbeat to", "peer", "g3")
			log.Warn("failed to get previous log")
			time.Sleep(time.Second)
		}
		if strings.Count(out.String(), "\n") != 4 {
			t.Errorf("want two lines for each peer:\n%s", &out)
		}
	})
}
