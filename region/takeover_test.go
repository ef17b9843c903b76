package region

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/google/go-cmp/cmp"

	"headwater/graph/nebula"
	"headwater/internal/testkit/nebulatest"
)

// A directory that is rebuilt from a space lacks the log, so all jobs are examined again.
func TestTakeOverReadsJobsTogether(t *testing.T) {
	const jobs = 400
	server, err := nebulatest.Start(nebulatest.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	open := func(takeOver bool) *testNode {
		dir := t.TempDir()
		store, err := nebula.Open(t.Context(), filepath.Join(dir, "graph"), nebula.Options{
			Addresses: []string{server.Addr()}, User: "root", Space: "test", Region: "eu", Init: true, Log: quietLog,
			TakeOver: takeOver, NoModel: true,
		})
		if err != nil {
			t.Fatal(err)
		}
		r := &testNode{t: t, fs: vfs.Default, dir: dir, store: store.Store}
		r.run(reconciling())
		return r
	}

	former := open(false)
	var lines []string
	for i := range jobs {
		lines = append(lines, fmt.Sprintf("1 j%d: t%d > t%d", i, i, i+1))
	}
	former.append(reportsOf(lines...)...)
	former.settle()
	want := former.answers()
	former.stop()

	before := server.Statements()
	r := open(true)
	r.settle()
	if n := server.Statements() - before; n > jobs/2 {
		t.Errorf("settling %d jobs took %d statements", jobs, n)
	}
	if diff := cmp.Diff(want, r.answers()); diff != "" {
		t.Errorf("the answers have changed (-before +after):\n%s", diff)
	}
}
