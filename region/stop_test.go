package region

import (
	"fmt"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func TestStopAppliesAllThatWasAcknowledged(t *testing.T) {
	for range 20 {
		r := start(t, vfs.NewMem(), "data", Options{})
		var last uint64
		for i := range 4 {
			last = r.append(job("export", i, "s", fmt.Sprint("t", i))).Offset
		}
		r.stop()
		if applied := r.node.mark().Position; applied < last {
			t.Fatalf("%d entries are applied, want %d", applied, last)
		}
	}
}
