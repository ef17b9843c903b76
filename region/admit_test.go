package region

import (
	"errors"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"headwater/graph"
	"headwater/region/internal/derivation"
	"headwater/region/internal/namer"
	"headwater/region/internal/reconcile"
	"headwater/region/log"
)

func TestStalledLogRefusesEvents(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var full atomic.Bool
		room := make(chan struct{})
		fs := errorfs.Wrap(vfs.NewMem(), errorfs.InjectorFunc(func(op errorfs.Op) error {
			if full.Load() && op.Kind == errorfs.OpFileWrite {
				<-room
			}
			return nil
		}))
		l, err := log.Open("log", log.Options{FS: fs, Log: slog.New(slog.DiscardHandler)})
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		n := &Node{log: l, options: Options{MinFree: -1}}
		n.reconciler, n.names, n.derivation = new(reconcile.Reconciler), new(namer.Namer), new(derivation.Engine)
		n.options.defaults()
		full.Store(true)
		go n.Append(t.Context(), [][]graph.Delta{{{Origin: "test"}}})
		time.Sleep(maxStall + time.Second)
		if err := n.Status().AppendError; !errors.Is(err, graph.ErrUnavailable) {
			t.Errorf("while a write hangs, AppendError = %v", err)
		}
		close(room)
		synctest.Wait()
		if err := n.Status().AppendError; err != nil {
			t.Errorf("afterwards, AppendError = %v", err)
		}
	})
}
