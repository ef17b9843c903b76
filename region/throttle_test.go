package region

import (
	"context"
	"runtime"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph/view"
)

// On a machine with few cores, changes are applied more slowly while there are queries, unless the changes have been
// pending for long.
func TestThrottledWhileQueried(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2)) // the quota of the process counts, whatever the machine has
	r := start(t, vfs.NewMem(), "data", Options{})
	if r.node.throttled() {
		t.Error("throttled before the first query")
	}
	v, err := r.node.View(context.Background(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	if err := v.Close(); err != nil {
		t.Fatal(err)
	}
	if !r.node.throttled() {
		t.Error("not throttled after a query")
	}
	// Changes are applied nevertheless.
	r.wait(r.append(job("j", 1, "a", "b")))
	r.node.lastQuery.Store(time.Now().UnixNano())
	if lag := r.node.lag(r.node.applied.Position + 1); lag <= 0 {
		t.Errorf("pending changes have a lag of %v, want more than 0", lag)
	}
	r.node.setOldestPending(time.Now().Add(-2 * maxThrottledLag))
	if r.node.lag(r.node.applied.Position+1) < maxThrottledLag {
		t.Error("lag of old pending changes is below maxThrottledLag")
	}
	runtime.GOMAXPROCS(fewCores + 1)
	r.node.lastQuery.Store(time.Now().UnixNano())
	if r.node.throttled() {
		t.Error("throttled on a machine with enough cores")
	}
}
