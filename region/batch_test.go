package region

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph/view"
	"headwater/internal/testkit/longtest"
)

func TestManyFlowsEndABatch(t *testing.T) {
	longtest.SkipShortRace(t)
	var read, written []string
	for i := 0; i*i < batchFlows; i++ {
		read, written = append(read, fmt.Sprint("a", i)), append(written, fmt.Sprint("x as o", i))
	}
	wide := "create table z as select " + strings.Join(written, ",") + " from (select concat(" + strings.Join(read, ",") + ") x from t) c"

	r := start(t, vfs.NewMem(), "/data", deriving())
	r.wait(r.append(sqlJob("wide", 1, wide), job("next", 2, "z", "y")))
	if got := downstream(t, r.node, view.At{}, "t"); !strings.Contains(got, "y") || r.node.Stats.Batches.Load() < 2 {
		t.Errorf("after %d batches, t leads to %q", r.node.Stats.Batches.Load(), got)
	}
}

func TestScriptIsNotDerivedAgainForEachOfItsTables(t *testing.T) {
	const tables = 100
	var script strings.Builder
	for i := range tables {
		fmt.Fprintf(&script, "create table t%d as select a, b from t%d;", i+1, i)
	}
	r := start(t, vfs.NewMem(), "/data", deriving())
	r.append(sqlJob("chain", 1, script.String()))
	r.settle()

	// The log has a task for the users of each table, and a few for the script.
	if entries := r.node.Receipt().Offset; entries > tables+10 {
		t.Errorf("the log has %d entries", entries)
	}
}
