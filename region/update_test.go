package region

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/ingest"
	"headwater/region/internal/derivation"
	"headwater/region/internal/namer"
	"headwater/region/log"
)

func TestFailingExpiryWarnsOnce(t *testing.T) {
	l, err := log.Open("log", log.Options{FS: vfs.NewMem(), Log: quietLog})
	if err != nil || l.Close() != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		var logged strings.Builder
		n := &Node{log: l, stateTurn: make(chan struct{}, 1), options: Options{Region: "eu", MinFree: -1, Log: slog.New(slog.NewTextHandler(&logged, nil))}}
		n.options.defaults()
		n.names, n.derivation = &namer.Namer{}, &derivation.Engine{}
		ctx, cancel := context.WithTimeout(t.Context(), 3*expiryInterval+time.Second)
		defer cancel()
		n.ExpireState(ctx, func(s ingest.State, _ time.Time) ingest.Expired {
			s.Get("key") // the log is closed
			return ingest.Expired{}
		})
		if strings.Count(logged.String(), "level=WARN") != 1 {
			t.Errorf("logged: %s", &logged)
		}
	})
}
